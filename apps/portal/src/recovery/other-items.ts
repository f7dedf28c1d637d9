/** Items under the claimed name that another key made: those of the owner's second device, or a namesake's. */
import type { ClaimStatusReport } from '@wardkeep/client/internal';

export type Answer = 'mine' | 'not-mine';

/** A status whose `progress.others` holds only the items about which the owner has not answered. */
export interface AnsweredReport extends ClaimStatusReport {
  /** Ids of the items that she has called hers, and has yet to prove so. */
  readonly mine?: readonly string[];
  readonly notMine?: readonly string[];
}

/** Counts the items that she calls hers, and drops those that she does not. Every item can still be opened. */
export function withAnswers(report: ClaimStatusReport, answerFor: (backupId: string) => Answer | null): AnsweredReport {
  const { progress, items = [] } = report;
  if (progress === undefined) return report;
  const answered = (answer: Answer | null): string[] =>
    (progress.others ?? []).filter((id) => answerFor(id) === answer);
  const mine = answered('mine');
  // Once the whole claim has expired, guardians no longer say which key made a backup, and `total` counts them all.
  const expired = progress.unavailable
    .filter(({ backupId, reason }) => items.length === 0 && reason === 'expired' && answerFor(backupId) === 'not-mine')
    .map(({ backupId }) => backupId);
  const notMine = [...answered('not-mine'), ...expired];
  return {
    ...report,
    mine,
    notMine,
    items: items.map((item) => (mine.includes(item.backupId) ? { ...item, isOfOtherKey: false } : item)),
    progress: {
      ...progress,
      total: progress.total + mine.length - expired.length,
      others: answered(null),
      unavailable: progress.unavailable.filter(({ backupId }) => !notMine.includes(backupId)),
    },
  };
}

/** How many items are, or may be, hers and not restored. */
export const countLeft = (progress: ClaimStatusReport['progress']): number =>
  progress === undefined ? 0 : progress.total - progress.restored + (progress.others?.length ?? 0);

/** The ids in `progress.others`, in groups that one answer covers: those that are known to share a key. */
export function groupOthers({ progress, items = [], wills = [] }: ClaimStatusReport): string[][] {
  const [onlyKey, ...moreKeys] = new Set(
    items.filter(({ status }) => status !== 'restored').map(({ madeBy }) => madeBy),
  );
  const keyOf = (id: string): string | undefined => {
    const will = wills.find(({ backupId }) => backupId === id);
    if (will === undefined) return items.find(({ backupId }) => backupId === id)?.madeBy;
    // Guardians do not report a will's key, but `needs-backup` says that it made a listed backup.
    return will.status === 'needs-backup' && moreKeys.length === 0 ? onlyKey : undefined;
  };
  const groups = new Map<string, string[]>();
  for (const id of progress?.others ?? []) {
    const key = keyOf(id) ?? id;
    groups.set(key, [...(groups.get(key) ?? []), id]);
  }
  return [...groups.values()];
}
