import { Button, Stack } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { ErrorText, Hint, Icon } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { isMailFit } from '../../inheritance/plan/draft-fault.js';
import { findPeopleFault, type HeirsChoice, type Known } from '../../inheritance/plan/heirs-choice.js';
import { RenewedPeople } from '../../inheritance/plan/people-changes.js';
import { WhoGetsThis } from '../../inheritance/plan/who-gets-this.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { EnrolmentError } from '../overridden-notice.js';
import { RenewalDifferences } from './differences.js';
import { Folded } from './folded.js';
import { MailInput, MemorableFields, OwnerOptions, type RecoveryDraft, recoveryFault } from './owner-fields.js';
import type { OwnerDraft } from './person.js';
import { Review, type ReviewProps } from './review.js';
import type { Enrolment } from './use-enrolment.js';

interface LastStepProps extends Omit<ReviewProps, 'isWill' | 'delaySeconds'> {
  readonly replaces: BackupOverview | undefined;
  readonly isNewMemorable: boolean;
  readonly recovery: RecoveryDraft;
  readonly place: Known;
  readonly choice: HeirsChoice;
  readonly enrolment: Enrolment;
  /** Shown under “More options”. */
  readonly heirsOptions: ReactNode;
  /** Shown below the summary. */
  readonly children: ReactNode;
  readonly onOwner: (owner: OwnerDraft) => void;
  readonly onRecovery: (recovery: RecoveryDraft) => void;
  readonly onChoice: (choice: HeirsChoice) => void;
  readonly onNewKey: (() => void) | undefined;
  readonly onBack: () => void;
  readonly onDone: () => void;
}

/** Moves to the first field that is marked as wrong, which on a phone may be a screen above the button. */
function showFirstFault(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>('#content [aria-invalid=true]')?.focus());
}

function MemorableHint({
  backup,
  isNew,
}: {
  readonly backup: BackupOverview;
  readonly isNew: boolean;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const { backups = [], unfinishedChanges = [] } = useOverview().data ?? {};
  const lacked = unfinishedChanges.find(
    ({ subject, backupId }) => subject === 'memorable' && backupId === backup.backupId,
  );
  const changed = backups.find(({ backupId }) => backupId === lacked?.changedId);
  if (changed !== undefined) return <Hint>{t('catchUp.memorable.hint', { changed: changed.label })}</Hint>;
  return <Hint>{t(isNew ? 'change.newMemorable' : 'change.sameMemorable')}</Hint>;
}

/**
 * Shows what will be stored, asks for the memorable information, and commits. It is no form, so that Enter in a field
 * cannot commit before she has seen the rest.
 */
export function LastStep(props: LastStepProps): React.JSX.Element {
  const { federation, replaces, typed, recovery, place, choice, heirs, enrolment, onOwner, onRecovery } = props;
  const { t } = useTranslation('later');
  const { isWill } = recovery;
  const { preview } = enrolment;
  const [fault, setFault] = useState<ReturnType<typeof recoveryFault>>(null);
  // Someone who has never named an heir sees one button instead of the question.
  const [question, setQuestion] = useState<'hidden' | 'list' | 'form'>('hidden');
  if (question === 'hidden' && (heirs !== null || isWill || place.plans.length > 0)) setQuestion('list');
  const peopleFault = findPeopleFault(heirs, federation, place.now);
  const changeRecovery = (next: RecoveryDraft): void => {
    setFault(null);
    onRecovery(next);
  };
  const ifComplete = (commit: () => void) => (): void => {
    const found = recoveryFault(recovery);
    setFault(found);
    if (found === null && isMailFit(typed)) commit();
    else showFirstFault();
  };
  const rest = (
    <Stack gap="md">
      <Review {...props} isWill={isWill} delaySeconds={replaces?.delaySeconds} />
      {heirs === null ? null : <RenewedPeople plans={place.plans} heirs={heirs} />}
      {props.children}
      {isWill || replaces?.isWill !== false ? null : <MemorableHint backup={replaces} isNew={props.isNewMemorable} />}
      {isWill ? null : (
        <MemorableFields {...{ federation, fault, recovery }} identity={typed.identity} onRecovery={changeRecovery} />
      )}
      <MailInput value={typed.mail} onChange={(mail) => onOwner({ ...typed, mail })} />
      <div>
        {question === 'hidden' ? (
          <Button variant="light" fullWidth leftSection={<Icon name="plus" />} onClick={() => setQuestion('form')}>
            {t('review.addBeneficiary')}
          </Button>
        ) : null}
        <Folded title={t('protect.more')} mustShow={isWill}>
          <OwnerOptions owner={typed} {...{ onOwner, recovery }} onRecovery={changeRecovery} />
          {props.heirsOptions}
        </Folded>
      </div>
      {heirs !== null && heirs.previous !== null ? <Hint>{t('review.message')}</Hint> : null}
      {isWill ? <Hint>{t('protect.texts.will')}</Hint> : null}
      {peopleFault === null ? null : <ErrorText>{t(`family.faults.${peopleFault}`)}</ErrorText>}
      {isWill && heirs === null ? <ErrorText>{t('review.willNeedsBeneficiary')}</ErrorText> : null}
      <EnrolmentError error={enrolment.error} onNewKey={props.onNewKey && ifComplete(props.onNewKey)} />
      {preview === null ? null : <RenewalDifferences differences={preview.differences} />}
      <BackAndNext
        onBack={props.onBack}
        onNext={ifComplete(props.onDone)}
        next={t(preview === null ? 'review.go' : 'differences.go')}
        loading={enrolment.isRunning}
        disabled={(isWill && heirs === null) || peopleFault !== null}
      />
    </Stack>
  );
  if (question === 'hidden') return rest;
  return (
    <WhoGetsThis
      known={place}
      guardians={federation.guardians}
      choice={choice}
      startsWithForm={question === 'form'}
      onChange={props.onChoice}
    >
      {rest}
    </WhoGetsThis>
  );
}
