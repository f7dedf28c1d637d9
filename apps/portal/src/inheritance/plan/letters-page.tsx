import { Alert, Button, List, Stack, Text, TextInput, Title } from '@mantine/core';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { LIMITS, type HeirPaper } from '@wardkeep/protocol';
import { Hint, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useLocation } from 'react-router';
import { LABEL_LENGTH } from '../../backups/enrolment/draft.js';
import { GuardiansOnPaper } from '../../kit/guardians-on-paper.js';
import { kitContent, type KitContent } from '../../kit/kit-content.js';
import { PaperActions } from '../../kit/paper-actions.js';
import { Facts } from '../../shell/facts.js';
import { startOf } from './days.js';
import { draftOf, type FamilyDraft, fullName } from './family-draft.js';
import { type Own, OwnBackup } from './own-backup.js';

interface LetterFacts {
  /** Documents that heirs must bring. */
  readonly bring: readonly ('death' | 'identity' | HeirPaper)[];
  readonly waitingSeconds: number;
  readonly together: number;
  readonly needsPhrase: boolean;
}

/** The effective rules for heirs, with the minimums that guardians enforce. */
function letterFacts(
  draft: Pick<FamilyDraft, 'papers' | 'waitingSeconds' | 'together'>,
  { policies }: Pick<FederationView, 'policies'>,
  { unlock }: Pick<NonNullable<BackupOverview['heirs']>, 'unlock'>,
): LetterFacts {
  const floor = unlock === 'quorum' ? LIMITS.shortestQuorumWaitingSeconds : LIMITS.shortestWaitingSeconds;
  const waiting = draft.waitingSeconds ?? policies.inheritanceWaitingSeconds;
  return {
    bring: ['death', 'identity', ...draft.papers],
    waitingSeconds: policies.trial === true ? waiting : Math.max(waiting, floor),
    together: draft.together,
    needsPhrase: unlock !== 'quorum',
  };
}

interface Arrival {
  readonly saved?: boolean;
}

const STEPS = ['call', 'open', 'words', 'wait', 'phrase'] as const;

interface LetterProps {
  /** The recipient; empty for any holder of the phrase. */
  readonly name: string;
  /** May be empty. */
  readonly owner: string;
  readonly facts: LetterFacts;
  readonly kit: KitContent;
}

function WhatToBring({ facts }: Pick<LetterProps, 'facts'>): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <SectionCard order={3} title={t('letter.bringTitle')}>
      <List spacing={4}>
        {facts.bring.map((paper) => (
          <List.Item key={paper}>{t(`letter.bring.${paper}`)}</List.Item>
        ))}
      </List>
      {facts.together > 1 ? <Text>{t('letter.together', { count: facts.together })}</Text> : null}
    </SectionCard>
  );
}

/** A letter to an executor. It contains no phrase or other secret. */
function Letter({ name, owner, facts, kit }: LetterProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { needed, all } = kit.approvals;
  const steps = STEPS.filter((step) => step !== 'phrase' || facts.needsPhrase);
  const waiting = format.duration(facts.waitingSeconds * 1000);
  return (
    <article className="portal-sheet">
      <Stack gap="lg">
        <Title order={2}>{name === '' ? t('letter.toAnybody') : t('letter.to', { name })}</Title>
        <Text>{owner === '' ? t('letter.intro') : t('letter.introOf', { owner })}</Text>
        <SectionCard order={3} title={t('letter.stepsTitle')}>
          <ol className="portal-kit-steps">
            {steps.map((step) => (
              <li key={step}>{t(`letter.steps.${step}`, { needed, all, waiting })}</li>
            ))}
          </ol>
        </SectionCard>
        <WhatToBring facts={facts} />
        <GuardiansOnPaper kit={kit} order={3} />
        <Hint>{t('letter.noSecrets')}</Hint>
      </Stack>
    </article>
  );
}

interface PlanSheetProps {
  readonly label: string;
  readonly plan: FamilyDraft;
  readonly facts: LetterFacts;
  readonly kit: KitContent;
}

/** A one-page summary of the plan for the owner's records. */
function PlanSheet({ label, plan, facts, kit }: PlanSheetProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { executors, informed, silenceSeconds, notBefore } = plan;
  const names = executors.map(({ identity }) => fullName(identity));
  const told = informed.map(({ name }) => name);
  const none = t('summary.none');
  return (
    <article className="portal-sheet">
      <Stack gap="lg">
        <Title order={2}>{t('summary.title', { label })}</Title>
        <SectionCard order={3} title={t('summary.rules')}>
          <Facts
            facts={[
              [t('summary.who'), names.length === 0 ? t('summary.anybody') : format.list(names)],
              [t('summary.opens'), t(facts.needsPhrase ? 'summary.byPhrase' : 'summary.byGuardians')],
              [t('summary.waiting'), format.duration(facts.waitingSeconds * 1000)],
              [t('summary.silence'), silenceSeconds === 0 ? none : format.duration(silenceSeconds * 1000)],
              [t('summary.notBefore'), notBefore === '' ? none : format.date(startOf(notBefore))],
              [t('summary.informed'), told.length === 0 ? none : format.list(told)],
            ]}
          />
        </SectionCard>
        <WhatToBring facts={facts} />
        <GuardiansOnPaper kit={kit} order={3} />
      </Stack>
    </article>
  );
}

function Letters({ backup, federation, policy }: Own): React.JSX.Element {
  const { t } = useTranslation('later');
  const { saved = false } = (useLocation().state ?? {}) as Arrival;
  const [owner, setOwner] = useState('');
  const plan = useMemo(() => draftOf(policy), [policy]);
  const kit = useMemo(() => kitContent(federation, null, window.location.href), [federation]);
  const { backupId, heirs, label } = backup;
  if (heirs === null) return <Navigate replace to={`/backups/${backupId}/family`} />;
  const facts = letterFacts(plan, federation, heirs);
  const names = plan.executors.map(({ identity }) => fullName(identity));
  return (
    <Page title={t('letters.title')} text={t('letters.text')}>
      {saved ? (
        <Alert className="ward-no-print" color="ward" role="status" icon={<Icon name="check" />}>
          {t('letters.saved')}
        </Alert>
      ) : null}
      <TextInput
        className="ward-no-print"
        label={t('letters.owner')}
        description={t('letters.ownerText')}
        value={owner}
        maxLength={LABEL_LENGTH}
        onChange={(event) => setOwner(event.currentTarget.value)}
      />
      <PaperActions of="letters" title={t('letters.title')} file="wardkeep-letters" />
      <Stack id="letters" gap="xl">
        <PlanSheet label={label} plan={plan} facts={facts} kit={kit} />
        {(names.length === 0 ? [''] : names).map((name, at) => (
          <Letter key={`${String(at)} ${name}`} name={name} owner={owner.trim()} facts={facts} kit={kit} />
        ))}
      </Stack>
      <Button className="ward-no-print" size="lg" variant="light" component={Link} to="/backups">
        {t('kit.toBackups')}
      </Button>
    </Page>
  );
}

/** Printable papers for the family: a summary of the plan, and a letter to each executor. */
export default function LettersPage(): React.JSX.Element {
  return <OwnBackup>{(own) => <Letters {...own} />}</OwnBackup>;
}
