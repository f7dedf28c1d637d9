import { opensNow, type ClaimedBackupStatus, type ClaimStatusReport } from '@wardkeep/client/internal';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { type ClaimStatus, type ClosedStatus, isClosedStatus } from '@wardkeep/protocol/internal';

/**
 * `unknown`: the claim was approved, and too few guardians have said where it stands now.
 * `unmatched`: nothing opens until guardians have matched a backup to the claim.
 * `items`: nothing of hers is to be opened now, but there are wills or restored backups to report on.
 */
export type ClaimStage =
  | 'unknown'
  | 'votes'
  | 'delay'
  | 'memorable'
  | 'items'
  | 'unmatched'
  | 'nothing-found'
  | 'unavailable'
  | 'disputed'
  | ClosedStatus;

export function claimStage(report: ClaimStatusReport): ClaimStage {
  const { status, backups, outlook } = report;
  const stopped = report.dispute === undefined ? 'vetoed' : 'disputed';
  if (isClosedStatus(status)) return status === 'vetoed' ? stopped : status;
  if (hasOwnToOpen(report)) return 'memorable';
  if ((report.progress?.restored ?? 0) > 0 || (backups.length === 0 && report.wills !== undefined)) return 'items';
  if (backups.some(opensNow)) return backupsToOpen(report).length === 0 ? 'unavailable' : 'memorable';
  if (backups.length > 0 && backups.every((backup) => backup.status === 'vetoed')) return stopped;
  if (status === 'open') return 'votes';
  if (outlook === 'unknown') return 'unknown';
  if (outlook === 'unmatched') return 'unmatched';
  if (outlook === 'not-found') return 'nothing-found';
  return outlook === 'waiting' ? 'delay' : 'unavailable';
}

/** The stage to show until guardians respond, from the status that they reported last. */
export function lastKnownStage(status: ClaimStatus): ClaimStage {
  if (isClosedStatus(status)) return status;
  return status === 'open' ? 'votes' : 'unknown';
}

/**
 * The backups that can be opened now, newest first. There may be several, because anyone can enrol under the same name.
 * Only the right memorable information opens one.
 */
export function openBackups({ backups }: Pick<ClaimStatusReport, 'backups'>): readonly ClaimedBackupStatus[] {
  return backups.filter(opensNow).sort((a, b) => b.committedAt - a.committedAt);
}

/** The {@link openBackups} that are not finished, expired or among the ids in `except`. */
export function backupsToOpen(
  report: ClaimStatusReport,
  except: readonly string[] = [],
): readonly ClaimedBackupStatus[] {
  const over = (report.items ?? [])
    .filter(({ isFinished, status }) => isFinished || status === 'expired')
    .map(({ backupId }) => backupId);
  return openBackups(report).filter(({ backupId }) => ![...over, ...except].includes(backupId));
}

/** Whether one of {@link backupsToOpen} is neither deleted nor known to be of another owner key. */
export const hasOwnToOpen = (report: ClaimStatusReport, except: readonly string[] = []): boolean =>
  backupsToOpen(report, except).some(
    ({ backupId, deletedAt }) =>
      deletedAt === undefined && report.items?.find((item) => item.backupId === backupId)?.isOfOtherKey !== true,
  );

/** Whether guardians have restored other versions of the same backup. */
export function hasVersions({ backupId }: ClaimedBackupStatus, backups: readonly ClaimedBackupStatus[]): boolean {
  return backups.filter((each) => each.backupId === backupId).length > 1;
}

/** The default among {@link openBackups}. Undefined if only the user can tell which version is meant. */
export function likelyBackup(backups: readonly ClaimedBackupStatus[]): ClaimedBackupStatus | undefined {
  const [newest] = backups;
  const meant = backups.find(({ isMeant }) => isMeant);
  return meant ?? (newest === undefined || hasVersions(newest, backups) ? undefined : newest);
}

/** Finds the backup this device opened and has not saved, or its renewal, in {@link openBackups}, to save choosing again. */
export function openedBefore(
  backups: readonly ClaimedBackupStatus[],
  claim: Pick<DeviceOverview['claims'][number], 'guesses' | 'unsaved'>,
  owned: readonly Pick<DeviceOverview['backups'][number], 'backupId'>[],
): ClaimedBackupStatus | undefined {
  const right = claim.guesses.filter(
    ({ status, manifestId }) => status === 'right' && claim.unsaved?.includes(manifestId) !== false,
  );
  if (right.length === 0) return undefined;
  return (
    backups.find(({ manifestId }) => right.some((guess) => guess.manifestId === manifestId)) ??
    backups.find(({ backupId }) => owned.some((backup) => backup.backupId === backupId))
  );
}

/**
 * The backup on which a text is tried unless the user chooses. Undefined if only she can tell: among several keys, between
 * one that she has opened and one that is left, or if it is deleted.
 *
 * @param before - from {@link openedBefore}
 */
export function preselectedBackup(
  backups: readonly ClaimedBackupStatus[],
  items: NonNullable<ClaimStatusReport['items']>,
  before: ClaimedBackupStatus | undefined,
): ClaimedBackupStatus | undefined {
  const own = items.filter(
    (item) =>
      !item.isOfOtherKey && item.deletedAt === undefined && backups.some(({ backupId }) => backupId === item.backupId),
  );
  const left = own.filter(({ status, backupId }) => status !== 'restored' && backupId !== before?.backupId);
  if (before !== undefined) return left.length === 0 && before.deletedAt === undefined ? before : undefined;
  if (new Set(own.map(({ madeBy }) => madeBy)).size !== 1) return undefined;
  const wanted = left.length > 0 ? left : own;
  return likelyBackup(backups.filter((each) => wanted.some(({ backupId }) => backupId === each.backupId)));
}

/** End of the waiting period in milliseconds since 1970, or null if unknown. */
export function waitEndsAt({ backups, delayEndsAt, awaitedGuardians }: ClaimStatusReport): number | null {
  if (awaitedGuardians !== undefined) return null;
  const ends = backups.flatMap(({ releasableAt }) => (releasableAt === null ? [] : [releasableAt]));
  return ends.length === 0 ? delayEndsAt : Math.min(...ends);
}

/** Remaining guesses. The count in the last guess's error is newer than the one in the status report. */
export function guessesLeft(backup: Pick<ClaimedBackupStatus, 'guessesLeft'>, error: unknown): number {
  const said = typeof error === 'object' && error !== null && 'guessesLeft' in error ? error.guessesLeft : null;
  return typeof said === 'number' ? Math.min(said, backup.guessesLeft) : backup.guessesLeft;
}
