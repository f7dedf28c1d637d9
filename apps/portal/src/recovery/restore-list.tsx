import { Text } from '@mantine/core';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** How many items are restored, the way to each of the others, and whether the old device is locked out. */
export function RestoreList({ report }: { readonly report: ClaimStatusReport }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { items = [], wills = [], progress } = report;
  if (progress === undefined) return null;
  const oldDevice = (
    <Text size="sm" fw={600}>
      {t(progress.isLockedOut ? 'restoring.lockedOut' : 'restoring.oldDevice')}
    </Text>
  );
  if (wills.length === 0 && Math.max(items.length, progress.total) < 2) return progress.restored > 0 ? oldDevice : null;
  const left = items.filter(({ status }) => status !== 'restored');
  return (
    <SectionCard title={t('restoring.count', { done: progress.restored, all: Math.max(1, progress.total) })}>
      {left.map(({ backupId, committedAt, status, releasableAt, expiresAt, isOfOtherKey, deletedAt }) => (
        <Text key={backupId} size="sm">
          <strong>{t('guess.backupOf', { when: format.time(committedAt) })}: </strong>
          {isOfOtherKey ? `${t('restoring.otherKey')} ` : null}
          {deletedAt === undefined
            ? null
            : `${t('guess.deletedOn', { when: format.time(deletedAt) })}. ${t('guess.deleted')} `}
          {status === 'waiting' && releasableAt !== null
            ? t('restoring.from', { when: format.time(releasableAt) })
            : (status !== 'ready' || deletedAt === undefined) && t(`restoring.left.${status}`)}
          {expiresAt !== undefined && deletedAt === undefined && ['ready', 'waiting'].includes(status)
            ? ` ${t('restoring.until', { when: format.time(expiresAt) })}`
            : null}
        </Text>
      ))}
      {wills.map(({ backupId, committedAt, status, readyAt, approvalsNeeded }) => (
        <Text key={backupId} size="sm">
          <strong>{t('restoring.willOf', { when: format.time(committedAt) })}: </strong>
          {status === 'waiting' && readyAt !== null
            ? t('restoring.willFrom', { when: format.time(readyAt) })
            : t(`restoring.will.${status}`, { needed: approvalsNeeded })}
        </Text>
      ))}
      {oldDevice}
    </SectionCard>
  );
}
