import { Alert, Button, Checkbox, Group, NativeSelect } from '@mantine/core';
import { Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useLocation, useParams, useSearchParams } from 'react-router';
import { PendingActs } from '../../backups/notices/pending-acts.js';
import { type Arrival, EnrolledNotices } from '../../kit/enrolled-notices.js';
import { NameOption, useNameChoice } from '../../kit/name-option.js';
import { PaperActions, Papers } from '../../kit/paper-actions.js';
import { useRecordPrinting } from '../../kit/use-record-printing.js';
import { LetterSheet, SummarySheet } from './letter-sheets.js';
import { type Letter, letterFacts, lettersOf } from './letters.js';
import { OwnPlans } from './own-plans.js';
import type { InheritancePlan, PlanItem } from './plans.js';
import { fullName } from '../../shell/full-name.js';
import { MissedConditions } from './missed-conditions.js';
import { findMissedChange } from './save-plan.js';

/** Picks one letter, so that a downloaded file can go to one person. The empty key means all. */
function LetterChoice(props: {
  readonly letters: readonly Letter[];
  readonly value: string;
  readonly onChange: (key: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const each = props.letters.map(({ key, beneficiary }) => ({
    value: key,
    label: beneficiary === null ? t('letter.toAnybody') : t('letter.to', { name: fullName(beneficiary) }),
  }));
  return (
    <NativeSelect
      size="md"
      label={t('letters.which')}
      data={[{ value: '', label: t('letters.all') }, ...each]}
      value={props.value}
      onChange={(event) => props.onChange(event.currentTarget.value)}
    />
  );
}

function Letters(props: {
  readonly plans: readonly InheritancePlan[];
  /** Limits the page to the beneficiaries of one backup. */
  readonly backupId: string | null;
}): React.JSX.Element {
  const { plans, backupId } = props;
  const { t } = useTranslation('later');
  const arrival = (useLocation().state ?? {}) as Arrival;
  const choice = useNameChoice(plans.flatMap(({ items }) => items.map(({ backup }) => backup)));
  const [now] = useState(Date.now);
  const [chosen, setChosen] = useState('');
  const [hasSummary, setSummary] = useState(false);
  const [keepsConditions, setKeepsConditions] = useState(false);
  const [printed, setPrinted] = useState<readonly string[]>([]);
  const record = useRecordPrinting();
  const isWanted = ({ items }: { readonly items: readonly PlanItem[] }): boolean =>
    backupId === null || items.some(({ backup }) => backup.backupId === backupId);
  const all = lettersOf(plans, choice.findOwner, now);
  const letters = all.filter(isWanted);
  if (letters.length === 0) {
    return <Navigate replace to={backupId === null ? '/inheritance' : `/backups/${backupId}/family`} />;
  }
  const count = letters.length;
  const only = letters.find(({ key }) => key === chosen);
  const shown = only === undefined ? letters : [only];
  // The task to print new letters ends once no heir lacks one.
  const onUsed = (): void => {
    const keys = [...printed, ...shown.map(({ key }) => key)];
    setPrinted(keys);
    const lacking = all.filter(({ key }) => !keys.includes(key)).map(({ federation }) => federation.federationId);
    for (const federation of new Set(shown.map((letter) => letter.federation)))
      if (!lacking.includes(federation.federationId)) record(federation, 'letters');
  };
  const unnamed = letters.flatMap(({ owner, items }) => (owner === null ? items : []));
  const needsPhrase = letters.some(({ items, federation }) => letterFacts(items, federation, now).needsPhrase);
  const isNew = arrival.enrolled === true;
  const missed = isNew && !keepsConditions ? findMissedChange(plans.find(isWanted)?.items ?? [], backupId, now) : null;
  if (missed !== null) return <MissedConditions {...{ missed, arrival }} onKeep={() => setKeepsConditions(true)} />;
  const recoverable = letters.flatMap(({ items }) => items).find(({ backup }) => !backup.isWill);
  return (
    <Page
      title={t(isNew ? 'letters.doneTitle' : 'letters.title', { count })}
      text={t(needsPhrase ? 'letters.textWithPhrase' : 'letters.text', { count })}
    >
      <EnrolledNotices arrival={arrival} />
      <div className="ward-no-print" style={{ display: 'contents' }}>
        <PendingActs only={({ type }) => type === 'policy'} />
      </div>
      {arrival.saved === true ? (
        <Alert color="ward" role="status" icon={<Icon name="check" />}>
          {t('letters.saved')}
        </Alert>
      ) : null}
      <NameOption choice={choice} unnamed={unnamed.map(({ backup }) => backup.backupId)} />
      {count > 1 ? <LetterChoice letters={letters} value={only?.key ?? ''} onChange={setChosen} /> : null}
      <PaperActions title={t('paper.letter.title')} file="wardkeep-letters" onUsed={onUsed} />
      <Papers>
        {shown.map((letter) => (
          <LetterSheet key={letter.key} letter={letter} />
        ))}
        {(hasSummary ? plans.filter(isWanted) : []).map((plan) => (
          <SummarySheet key={plan.items[0].backup.backupId} plan={plan} />
        ))}
      </Papers>
      <Checkbox
        size="md"
        label={t('letters.summary')}
        checked={hasSummary}
        onChange={(event) => setSummary(event.currentTarget.checked)}
      />
      <Group gap="sm">
        {isNew && recoverable !== undefined ? (
          <Button
            size="lg"
            variant="default"
            component={Link}
            to={`/kit/${recoverable.backup.federationId}`}
            state={{ backupId: recoverable.backup.backupId }}
          >
            {t('letters.kit')}
          </Button>
        ) : null}
        <Button size="lg" variant="light" component={Link} to="/inheritance">
          {t('letters.done')}
        </Button>
      </Group>
    </Page>
  );
}

/** One printable letter for each beneficiary. The route's `backupId` or `?backup=` selects those of one backup. */
export default function LettersPage(): React.JSX.Element {
  const [query] = useSearchParams();
  const { backupId = query.get('backup') } = useParams();
  return <OwnPlans>{({ plans }) => <Letters plans={plans} backupId={backupId} />}</OwnPlans>;
}
