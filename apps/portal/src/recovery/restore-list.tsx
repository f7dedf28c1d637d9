import { Text } from '@mantine/core';
import type { RestoreItem } from '@wardkeep/client/internal';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** How many of several backups are restored, and what each of the others needs. */
export function RestoreList({ items }: { readonly items: readonly RestoreItem[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (items.length < 2) return null;
  const left = items.filter(({ status }) => status !== 'restored');
  return (
    <SectionCard title={t('restoring.count', { done: items.length - left.length, all: items.length })}>
      {left.map(({ backupId, committedAt, status, releasableAt }) => (
        <Text key={backupId} size="sm">
          <strong>{t('guess.backupOf', { when: format.time(committedAt) })}: </strong>
          {status === 'waiting' && releasableAt !== null
            ? t('restoring.from', { when: format.time(releasableAt) })
            : t(`restoring.left.${status}`)}
        </Text>
      ))}
    </SectionCard>
  );
}
