import { Alert, Button, Checkbox, Stack } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { ErrorText, Hint, Icon } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { admitsAnyone, findPeopleFault, type HeirsChoice, type Known } from '../../inheritance/plan/heirs-choice.js';
import { RenewedPeople } from '../../inheritance/plan/people-changes.js';
import { mayBelongTo } from '../../inheritance/plan/plans.js';
import { WhoGetsThis } from '../../inheritance/plan/who-gets-this.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { EnrolmentError } from '../overridden-notice.js';
import { RenewalDifferences } from './differences.js';
import { Folded } from './folded.js';
import {
  isByName,
  LockQuestion,
  MemorableFields,
  type RecoveryDraft,
  recoveryFault,
  WillOption,
} from './owner-fields.js';
import type { OwnerDraft } from './person.js';
import { type ReachEntry, ReachInput } from './reach-input.js';
import { Review, type ReviewProps } from './review.js';
import type { Enrolment } from './use-enrolment.js';

interface LastStepProps extends Omit<ReviewProps, 'isWill' | 'delaySeconds' | 'isByName'> {
  readonly typed: OwnerDraft;
  readonly entry: ReachEntry;
  readonly replaces: BackupOverview | undefined;
  readonly isNewMemorable: boolean;
  readonly recovery: RecoveryDraft;
  readonly place: Known;
  readonly choice: HeirsChoice;
  readonly enrolment: Enrolment;
  /** Shown under “More options”. */
  readonly heirsOptions: ReactNode;
  /** Shown below the summary. */
  readonly notice: ReactNode;
  /** Shown below the lock. */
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
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('#content :is([aria-invalid=true], [data-invalid])')?.focus(),
  );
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
  if (backup.lock === 'name') {
    return (
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t('lock.added')}
      </Alert>
    );
  }
  return <Hint>{t(isNew ? 'change.newMemorable' : 'change.sameMemorable')}</Hint>;
}

/**
 * Shows what will be stored, asks for the lock and a way to warn her, and commits. It is no form, so that Enter in a field
 * cannot commit before she has seen the rest.
 */
export function LastStep(props: LastStepProps): React.JSX.Element {
  const { federation, replaces, typed, entry, owner, recovery, place, choice, heirs, enrolment, onOwner, onRecovery } =
    props;
  const { t } = useTranslation('later');
  const { isWill } = recovery;
  const { preview } = enrolment;
  const [fault, setFault] = useState<ReturnType<typeof recoveryFault>>(null);
  // Someone who has never named an heir sees one button instead of the question.
  const [question, setQuestion] = useState<'hidden' | 'list' | 'form'>('hidden');
  const hasPlans = place.plans.some((plan) => mayBelongTo(plan, place.owner ?? {}, place.now));
  if (question === 'hidden' && (heirs !== null || isWill || hasPlans)) setQuestion('list');
  const byName = isByName(recovery);
  const hasSentence = !isWill && recovery.lock === 'memorable';
  const peopleFault =
    byName && heirs !== null && admitsAnyone(heirs) ? 'anyoneByName' : findPeopleFault(heirs, federation, place.now);
  const [wasSent, setSent] = useState(false);
  const isUnreachable = entry.fault === null && owner.contact === '' && owner.mail === '';
  const isUnanswered = isUnreachable && typed.hasNeither !== true;
  const changeRecovery = (next: RecoveryDraft): void => {
    setFault(null);
    onRecovery(next);
  };
  const ifComplete = (commit: () => void) => (): void => {
    const found = recoveryFault(recovery);
    setFault(found);
    setSent(true);
    if (found === null && entry.fault === null && !isUnanswered) commit();
    else showFirstFault();
  };
  const rest = (
    <Stack gap="sm">
      <Review {...props} isWill={isWill} isByName={byName} delaySeconds={replaces?.delaySeconds} />
      {heirs === null ? null : <RenewedPeople plans={place.plans} heirs={heirs} />}
      {props.notice}
      {isWill ? null : <LockQuestion {...{ federation, fault, recovery }} onRecovery={changeRecovery} />}
      {hasSentence && replaces?.isWill === false ? (
        <MemorableHint backup={replaces} isNew={props.isNewMemorable} />
      ) : null}
      {hasSentence ? (
        <MemorableFields {...{ federation, fault, recovery }} identity={typed.identity} onRecovery={changeRecovery} />
      ) : null}
      {props.children}
      <ReachInput
        entry={entry}
        error={wasSent && isUnanswered ? t('protect.reachMissing') : null}
        onChange={(reach) => onOwner({ ...typed, reach })}
      />
      {isUnreachable ? (
        <Checkbox
          size="md"
          label={t('protect.neither')}
          description={
            typed.hasNeither === true && t(byName && !typed.slip ? 'protect.neitherByName' : 'protect.neitherText')
          }
          checked={typed.hasNeither === true}
          onChange={(event) => onOwner({ ...typed, hasNeither: event.currentTarget.checked })}
        />
      ) : null}
      <div>
        {question === 'hidden' ? (
          <Button variant="light" fullWidth leftSection={<Icon name="plus" />} onClick={() => setQuestion('form')}>
            {t('review.addBeneficiary')}
          </Button>
        ) : null}
        <Folded title={t('protect.more')} mustShow={isWill}>
          <WillOption recovery={recovery} onRecovery={changeRecovery} />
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
        loading={enrolment.isRunning || entry.fault === 'loading'}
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
      isByName={byName}
      startsWithForm={question === 'form'}
      onChange={props.onChoice}
    >
      {rest}
    </WhoGetsThis>
  );
}
