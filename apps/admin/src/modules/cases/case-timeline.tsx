import { Button, Collapse, Group, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type CaseStep, caseSteps } from './case-steps.js';
import { useVerdicts } from './use-verdicts.js';
import { VerdictBadge } from './verdict-badge.js';
import type { SignatureVerdict } from './verify-signed.js';
import { VoteReasonText } from './vote-reason.js';

type Signed = Extract<CaseStep, { readonly kind: 'signed' }>;

function SignedStep(props: {
  readonly step: Signed;
  readonly verdict: SignatureVerdict | undefined;
  readonly isWithheld: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const { entry, vote } = props.step;
  const reason = vote?.reason ?? null;
  return (
    <li>
      <Group gap="xs">
        <Text fw={600}>
          {t(`statement.${entry.type}`, entry.type)}
          {vote === null ? '' : `: ${vote.name} ${t(`votes.${vote.decision}`)}`}
        </Text>
        <VerdictBadge verdict={props.verdict} />
      </Group>
      {reason === null ? null : <VoteReasonText reason={reason} />}
      <Hint>
        {format.time(entry.receivedAt)} ·{' '}
        {entry.guardian === null ? t('timeline.notGuardian') : t('timeline.guardian', { number: entry.guardian })} ·{' '}
        {entry.logIndex === null ? t('timeline.notLogged') : t('timeline.logged', { number: entry.logIndex })}
      </Hint>
      {props.isWithheld ? (
        <Hint>{t('byName.withheld')}</Hint>
      ) : (
        <>
          <Button variant="subtle" size="compact-sm" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t(isOpen ? 'timeline.hide' : 'timeline.show')}
          </Button>
          <Collapse expanded={isOpen}>
            <pre className="admin-statement" tabIndex={0} aria-label={t('timeline.statement')}>
              {entry.statement}
            </pre>
          </Collapse>
        </>
      )}
    </li>
  );
}

/** The history that the claimant also sees, with every signed statement. */
export function CaseTimeline({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const statements = useMemo(
    () => caseView.timeline.map(({ id, statement, guardian }) => ({ id, text: statement, guardian })),
    [caseView],
  );
  const verdicts = useVerdicts(statements);
  const unmatched = caseView.backups.filter(({ byName }) => byName?.isMatched === false);
  return (
    <SectionCard title={t('timeline.title')} text={t('timeline.text')}>
      <ol className="admin-timeline">
        {caseSteps(caseView).map((step) =>
          step.kind === 'signed' ? (
            <SignedStep
              key={step.entry.id}
              step={step}
              verdict={verdicts.get(step.entry.id)}
              isWithheld={unmatched.some(({ backupId }) => step.entry.statement.includes(backupId))}
            />
          ) : (
            <li key={step.kind}>
              <Text fw={600}>{t(`timeline.${step.kind}`)}</Text>
              <Hint>{format.time(step.at)}</Hint>
            </li>
          ),
        )}
      </ol>
    </SectionCard>
  );
}
