import { Button, Group, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { type Answer, type AnsweredReport, groupOthers } from './other-items.js';
import { savedAtIn } from './saved-at.js';
import { storeAnswer } from './stored-answers.js';
import { unrestoredQuery } from './unrestored-query.js';

/** Asks, for each other device, whether its items are hers. No answer spends a guess or erases a key. */
export function OthersQuestion({ report }: { readonly report: AnsweredReport }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const queries = useQueryClient();
  const { claimId, items = [], wills = [], mine = [], notMine = [] } = report;
  const groups = groupOthers(report);
  const answer = (ids: readonly string[], given: Answer | null): void => {
    storeAnswer(claimId, ids, given);
    void queries.resetQueries({ queryKey: unrestoredQuery.queryKey });
  };
  const names = new Map<string, string>();
  const savedAt = savedAtIn(report, format.time);
  for (const item of items) names.set(item.backupId, t('guess.backupOf', { when: savedAt(item) }));
  for (const will of wills) names.set(will.backupId, t('restoring.willOf', { when: savedAt(will) }));
  const deadlines = items.flatMap(({ backupId, expiresAt }) =>
    groups.flat().includes(backupId) ? (expiresAt ?? []) : [],
  );
  return (
    <>
      {groups.length === 0 ? null : (
        <SectionCard title={t('restoring.others.title')} text={t('restoring.others.text')}>
          {groups.map((ids, at) => (
            <Stack key={ids[0]} gap="xs" role="group" aria-label={t('restoring.others.group', { number: at + 1 })}>
              <ul className="portal-rows" style={{ margin: 0 }}>
                {ids.map((id) => (
                  <li key={id}>{names.get(id)}</li>
                ))}
              </ul>
              <Group gap="sm">
                <Button onClick={() => answer(ids, 'mine')}>{t('restoring.others.yes')}</Button>
                <Button variant="default" onClick={() => answer(ids, 'not-mine')}>
                  {t('restoring.others.no')}
                </Button>
              </Group>
            </Stack>
          ))}
          {deadlines.length === 0 ? null : (
            <Text size="sm">{t('restoring.others.until', { when: format.time(Math.min(...deadlines)) })}</Text>
          )}
        </SectionCard>
      )}
      {mine.length + notMine.length === 0 ? null : (
        <Group gap="xs">
          {notMine.length === 0 ? null : (
            <Text size="sm">{t('restoring.others.notMine', { count: notMine.length })}</Text>
          )}
          <Button variant="subtle" onClick={() => answer([...mine, ...notMine], null)}>
            {t('restoring.others.change')}
          </Button>
        </Group>
      )}
    </>
  );
}
