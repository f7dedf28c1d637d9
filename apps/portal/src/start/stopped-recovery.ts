import type { ClaimStatusReport } from '@wardkeep/client/internal';

/** Statuses that leave a claim nothing to do for an item. */
const SETTLED: ReadonlySet<string> = new Set(['restored', 'taken-over', 'deleted', 'expired', 'locked']);

/** Whether a veto has stopped all that a recovery has left of the owner's items. A disputed veto may still be lifted. */
export function isStoppedHalfway({
  items = [],
  wills = [],
  progress,
}: Pick<ClaimStatusReport, 'items' | 'wills' | 'progress'>): boolean {
  const own = [...items.filter(({ isOfOtherKey }) => !isOfOtherKey), ...wills];
  const left = own.filter(({ status, backupId }) => !SETTLED.has(status) && !progress?.others?.includes(backupId));
  return left.length > 0 && left.every(({ status, dispute }) => status === 'vetoed' && dispute === undefined);
}
