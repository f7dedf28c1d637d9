import { Stack, Text } from '@mantine/core';
import type { RestoreItem } from '@wardkeep/client/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** The owner's conditions that a take-over will sign again. Beneficiaries' names are sealed until the backup opens. */
export function KeptConditions({ items }: { readonly items: readonly RestoreItem[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const period = (seconds?: number) => (seconds === undefined ? undefined : format.duration(seconds * 1000));
  const rows = items.flatMap(({ backupId, committedAt, conditions }) => {
    const { recovery, inheritance: heirs } = conditions ?? {};
    const facts = Object.entries({
      delay: period(recovery?.delaySeconds),
      approvals: recovery?.approvals,
      noHeirs: recovery?.heirs === false && heirs === undefined ? '' : undefined,
      named: heirs?.executors.length,
      waiting: period(heirs?.waitingSeconds),
      silence: period(heirs?.silenceSeconds),
    }).flatMap(([name, value]) => (value === undefined ? [] : [t(`restoring.conditions.${name}`, { value })]));
    return facts.length === 0 ? [] : [{ backupId, committedAt, facts }];
  });
  if (rows.length === 0) return null;
  return (
    <Stack gap="xs">
      <Text fw={600}>{t('restoring.kept')}</Text>
      {rows.map(({ backupId, committedAt, facts }) => (
        <Text key={backupId} size="sm">
          {t('guess.backupOf', { when: format.time(committedAt) })}. {facts.join(' ')}
        </Text>
      ))}
    </Stack>
  );
}
