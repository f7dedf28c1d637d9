/** Derives the next step of a wallet's restore from the status of its claim. */
import { isClosedStatus, earliest, latest } from '@wardkeep/protocol/internal';
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import type { RestoreItem } from '../claimant/claim/restore-progress.js';
import type { Dispute } from '../core/index.js';
import type { RestoreStep } from './restoration.js';

type Waiting = Omit<Extract<RestoreStep, { status: 'waiting' }>, 'releasableAt'>;

export const canOpen = ({ status, isFinished }: RestoreItem): boolean =>
  status === 'ready' || (status === 'restored' && !isFinished);

/** @param left - the ids of backups that the user has left to another app */
export function restoreStepOf(report: ClaimStatusReport, left: readonly string[] = []): RestoreStep {
  const {
    status,
    outlook,
    approvalsNeeded,
    delayEndsAt,
    items = [],
    progress,
    unavailable = [],
    dispute,
    awaitedGuardians,
  } = report;
  if (report.isFinished === true) return { status: 'stopped', reason: 'finished' };
  const waiting = {
    status: 'waiting',
    approvals: report.approvals.length,
    approvalsNeeded,
    ...(awaitedGuardians && { awaitedGuardians }),
  } as const;
  if (outlook === 'unknown') return { ...waiting, releasableAt: delayEndsAt };
  if (status === 'vetoed' && dispute !== undefined) return stepOfDispute(dispute, report, waiting);
  if (isClosedStatus(status)) return { status: 'stopped', reason: status };
  const ready = findReadyStep({ ...report, items: items.filter(({ backupId }) => !left.includes(backupId)) });
  if (ready !== null) return ready;
  const later = items.filter((item) => item.status === 'waiting' || item.status === 'unknown');
  if (later.length > 0 || (!report.isListed && items.length + unavailable.length === 0)) {
    const times = later.length > 0 ? later.flatMap((item) => item.releasableAt ?? []) : [delayEndsAt ?? []].flat();
    return { ...waiting, releasableAt: times.length === 0 ? null : Math.min(...times) };
  }
  const disputed = items.find((item) => item.dispute !== undefined)?.dispute;
  if (disputed !== undefined) return stepOfDispute(disputed, report, waiting);
  const reason =
    (['locked', 'vetoed', 'expired'] as const).find((each) => items.some((item) => item.status === each)) ??
    (progress?.unavailable ?? unavailable)[0]?.reason;
  // Guardians can still match it, and a new claim would only repeat the meetings.
  if (report.hasUnmatched === true && items.length === 0) return { ...waiting, releasableAt: null };
  if (reason !== undefined) return { status: 'stopped', reason };
  if (!report.isListed) return { ...waiting, releasableAt: delayEndsAt };
  return items.length === 0 ? { status: 'stopped', reason: 'not-found' } : stepOfWills(report, waiting);
}

/** A claim that has its override only waits. Starting again would lose that override. */
function stepOfDispute({ endsAt }: Dispute, { delayEndsAt }: ClaimStatusReport, waiting: Waiting): RestoreStep {
  if (endsAt === null) return { status: 'stopped', reason: 'vetoed', isDisputed: true };
  return { ...waiting, releasableAt: latest(endsAt, delayEndsAt), isDisputed: true };
}

/** A restore is not finished while one of her wills is with the lost phone. One that still needs proof is another key's. */
function stepOfWills(report: ClaimStatusReport, waiting: Waiting): RestoreStep {
  const { wills = [] } = report;
  const deletedWills = wills.flatMap(({ backupId, status, voidDeletedAt: deletedAt }) =>
    status === 'ready' && deletedAt !== undefined ? [{ backupId, deletedAt }] : [],
  );
  if (deletedWills.length > 0) return { status: 'stopped', reason: 'deleted', deletedWills };
  const disputed = wills.find(({ dispute }) => dispute !== undefined)?.dispute;
  if (disputed !== undefined) return stepOfDispute(disputed, report, waiting);
  const reason = (['vetoed', 'expired'] as const).find((each) => wills.some(({ status }) => status === each));
  const moving = wills.filter(({ status }) => ['ready', 'waiting', 'needs-approvals', 'unsupported'].includes(status));
  if (reason !== undefined || moving.length === 0) return { status: 'stopped', reason: reason ?? 'finished' };
  return { ...waiting, releasableAt: earliest(...moving.map(({ readyAt }) => readyAt)) };
}

/**
 * Anyone can enrol under a name, and a restore undoes a deletion, so only the user can pick in those cases. Among doubted backups
 * she need not, since all are swept and none is adopted. They come last, so that a planted one never keeps her from her own.
 */
function findReadyStep({ items = [], backups: versions }: ClaimStatusReport): RestoreStep | null {
  const isLikely = (item: RestoreItem): boolean => !item.isOfOtherKey && item.deletedAt === undefined;
  const rank = (item: RestoreItem): number =>
    (item.doubt === undefined ? 0 : 3) + (item.status === 'restored' ? 0 : isLikely(item) ? 1 : 2);
  const open = items.filter(canOpen).toSorted((a, b) => rank(a) - rank(b));
  const [first] = open;
  if (first === undefined) return null;
  const versionsOf = (item: RestoreItem) => versions.filter(({ backupId }) => backupId === item.backupId);
  const hasOneKey = items.filter(isLikely).every(({ madeBy }) => madeBy === first.madeBy);
  const isOnlySwept =
    first.deletedAt === undefined && items.every(({ doubt, isFinished }) => doubt !== undefined || isFinished);
  const isPlain =
    versionsOf(first).length === 1 && (first.status === 'restored' || isOnlySwept || (isLikely(first) && hasOneKey));
  return { status: isPlain ? 'ready' : 'choose', backups: open.flatMap(versionsOf) };
}
