import { Text } from '@mantine/core';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { AnsweredReport } from './other-items.js';
import { OthersQuestion } from './others-question.js';
import { savedAtIn } from './saved-at.js';
import { useDisputeStep } from './use-dispute-step.js';
import { WillRow } from './will-row.js';

/** How many items are restored, the way to each of the others, and whether the old device is locked out. */
function Progress({ report }: { readonly report: AnsweredReport }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const disputeStep = useDisputeStep('recovery');
  const { items = [], wills = [], notMine = [], progress } = report;
  if (progress === undefined) return null;
  const oldDevice = (
    <Text size="sm" fw={600}>
      {t(progress.isLockedOut ? 'restoring.lockedOut' : 'restoring.oldDevice')}
    </Text>
  );
  if (wills.length === 0 && Math.max(items.length, progress.total) < 2) return progress.restored > 0 ? oldDevice : null;
  const { others = [] } = progress;
  const isDateUnknown = report.awaitedGuardians !== undefined;
  const isListed = ({ backupId }: { readonly backupId: string }): boolean =>
    ![...others, ...notMine].includes(backupId);
  const savedAt = savedAtIn(report, format.time);
  const left = items.filter(isListed).filter(({ status }) => status !== 'restored');
  return (
    <SectionCard
      title={t('restoring.count', { done: progress.restored, all: Math.max(1, progress.total + others.length) })}
    >
      {left.map(({ backupId, committedAt, status, releasableAt, expiresAt, isOfOtherKey, deletedAt, ...item }) => (
        <Text key={backupId} size="sm">
          <strong>{t('guess.backupOf', { when: savedAt({ backupId, committedAt }) })}: </strong>
          {isOfOtherKey ? `${t('restoring.otherKey')} ` : null}
          {deletedAt === undefined
            ? null
            : `${t(item.isDeletionVoid ? 'guess.voidDeletedOn' : 'guess.deletedOn', { when: format.time(deletedAt) })}. ${t('guess.deleted')} `}
          {status === 'waiting' && releasableAt !== null
            ? t(isDateUnknown ? 'restoring.undated' : 'restoring.from', { when: format.time(releasableAt) })
            : (status !== 'ready' || deletedAt === undefined) &&
              t(item.dispute ? 'claim.dispute.item' : `restoring.left.${status}`, { step: disputeStep(item.dispute) })}
          {expiresAt !== undefined &&
          deletedAt === undefined &&
          (status === 'ready' || (status === 'waiting' && !isDateUnknown))
            ? ` ${t('restoring.until', { when: format.time(expiresAt) })}`
            : null}
        </Text>
      ))}
      {wills.filter(isListed).map((will) => (
        <WillRow
          key={will.backupId}
          claimId={report.claimId}
          will={will}
          savedAt={savedAt(will)}
          isDateUnknown={isDateUnknown}
        />
      ))}
      {oldDevice}
    </SectionCard>
  );
}

/** What a recovery has left, and the question about the items of other devices. */
export function RestoreList({ report }: { readonly report: AnsweredReport }): React.JSX.Element {
  return (
    <>
      <Progress report={report} />
      <OthersQuestion report={report} />
    </>
  );
}
