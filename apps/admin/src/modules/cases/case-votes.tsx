import { Badge, Group, Stack, Text } from '@mantine/core';
import { type CaseView, NO_DOCUMENT } from '@wardkeep/operator';
import { Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { noonOf } from './case-state.js';
import { useVerdicts } from './use-verdicts.js';
import { VerdictBadge } from './verdict-badge.js';
import { VoteReasonText } from './vote-reason.js';

export function useVoteVerdicts(caseView: CaseView): ReturnType<typeof useVerdicts> {
  const statements = useMemo(
    () =>
      caseView.votes.map(({ id, text, guardian, decision, method, documents, death, reason }) => ({
        id,
        text,
        guardian,
        // The statement omits fields that the view gives as null.
        expected: {
          claimId: caseView.claimId,
          decision,
          method: method ?? undefined,
          documents,
          death: death === null ? undefined : { ...death, independent: true },
          reason: reason ?? undefined,
        },
      })),
    [caseView],
  );
  return useVerdicts(statements);
}

/** Every guardian's vote, with its signature verified in this browser. */
export function CaseVotes({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const verdicts = useVoteVerdicts(caseView);
  return (
    <SectionCard title={t('votes.title')} text={t('votes.text')}>
      {caseView.votes.length === 0 ? <Text c="dimmed">{t('votes.none')}</Text> : null}
      <ul className="admin-list">
        {caseView.votes.map((vote) => (
          <li key={vote.id} className="admin-row">
            <Stack gap={6}>
              <Group justify="space-between" gap="xs">
                <Text fw={650}>
                  {vote.guardian}. {vote.name}
                </Text>
                <Group gap={6}>
                  <Badge color={vote.decision === 'approve' ? 'green' : 'red'}>{t(`votes.${vote.decision}`)}</Badge>
                  <VerdictBadge verdict={verdicts.get(vote.id)} />
                  {vote.counts ? null : (
                    <Badge color="red" variant="filled">
                      {t('votes.notCounted')}
                    </Badge>
                  )}
                </Group>
              </Group>
              {vote.reason === null ? null : <VoteReasonText reason={vote.reason} />}
              {vote.death === null ? null : (
                <Text size="sm">
                  {t('votes.death', {
                    date: format.date(noonOf(vote.death.date)),
                    check: t(`death.checks.${vote.death.check}`),
                  })}
                </Text>
              )}
              {vote.method === null && vote.documents.length === 0 ? null : (
                <Text size="sm">
                  {[
                    ...(vote.method === null ? [] : [t(`method.${vote.method}`)]),
                    ...vote.documents.map((name) => (name === NO_DOCUMENT ? t('documents.none') : name)),
                  ].join(' · ')}
                </Text>
              )}
              <Hint>{t('votes.when', { time: format.time(vote.issuedAt), known: format.time(vote.knownAt) })}</Hint>
            </Stack>
          </li>
        ))}
      </ul>
      {caseView.heirs?.laterChecks.map(({ id, name, check, issuedAt }) => (
        <Text key={id} size="sm">
          {t('votes.later', { name, time: format.time(issuedAt), check: t(`death.checks.${check}`) })}
        </Text>
      ))}
    </SectionCard>
  );
}
