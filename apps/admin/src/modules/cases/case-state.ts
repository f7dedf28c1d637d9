/** Derives the case page's actions and messages from a case's status. */
import {
  type CaseBackup,
  type CaseView,
  findLookupGap,
  isFinalClaimStatus,
  LIMITS,
  progressOfCase,
} from '@wardkeep/protocol/internal';

/** Includes vetoed claims, because only an approver can override a stolen key. */
export const isDecidable = ({ status }: Pick<CaseView, 'status'>): boolean => !isFinalClaimStatus(status);

/** Whether a backup can still be released. After a claim's first release, others may follow, also under another name. */
export function isUnderWay(
  one: Pick<CaseView, 'status' | 'expiresAt' | 'backups' | 'wills'> & Partial<Pick<CaseView, 'heirs'>>,
  now: number,
): boolean {
  if (one.status !== 'released') return isDecidable(one);
  if (one.heirs?.names.some(({ isSearched }) => isSearched === false) === true) return now <= one.expiresAt;
  const hasBackup = one.backups.some((each) => isInReach(each) && each.status !== 'released');
  const hasWill = (one.wills ?? []).some(({ status }) => status !== 'taken-over' && status !== 'expired');
  return now <= one.expiresAt && (hasBackup || hasWill);
}

/** Whether the backup's release date holds. A veto or the end of the claim voids it. */
export const hasReleaseDate = (one: CaseView, backup: CaseBackup, now: number): boolean =>
  isUnderWay(one, now) &&
  !backup.isSuperseded &&
  ['waiting', 'releasable'].includes(backup.status) &&
  backup.heirs?.missing !== 'CLAIM_EXPIRED';

/** A path that guardians alone unlock has nothing to guess, and a nominal limit above the maximum. */
export const isGuessed = ({ guesses }: CaseBackup): boolean => guesses.limit <= LIMITS.guessLimitMaximum;

/** Whether the claim can open a version, or could once an override has undone its deletion or renaming. */
export function isInReach({ isSuperseded, unclaimable, renamedAt = null }: CaseBackup): boolean {
  return !isSuperseded || unclaimable === 'deleted' || renamedAt !== null;
}

/** The current versions of the backups on which a task of this kind waits. */
export function backupsWithTask(one: CaseView, kind: 'unlock' | 'override'): readonly CaseBackup[] {
  const ids = progressOfCase(one).tasks.find((task) => task.kind === kind)?.backupIds ?? [];
  return ids.flatMap((id) => one.backups.findLast((each) => each.backupId === id && isInReach(each)) ?? []);
}

const outranks = (a: CaseBackup, b: CaseBackup): boolean =>
  a.isSuperseded === b.isSuperseded ? a.backupVersion > b.backupVersion : b.isSuperseded;

/** The version of each backup that can be claimed, which after an override need not be the latest. */
export const currentVersions = ({ backups }: Pick<CaseView, 'backups'>): readonly CaseBackup[] =>
  backups.filter((one) => !backups.some((other) => other.backupId === one.backupId && outranks(other, one)));

/** The message that says why a case lists no backup. */
export function noBackupMessage(one: CaseView): string {
  const gap = findLookupGap(one);
  if (gap !== null) return `backup.gap.${gap}`;
  return one.heirs === null ? 'backup.noneText' : 'match.none';
}

/** The message that explains a case's stage. */
export function meaningOf(one: CaseView): string {
  const { stage } = progressOfCase(one);
  if (stage === 'ready' && one.isDateEstimated === true) return 'case.overHere';
  if (stage === 'approved' && one.practice) return 'case.practiceOver';
  if (one.wills !== undefined && (stage === 'approved' || stage === 'matching')) return 'wills.meaning';
  return stage === 'approved' && findLookupGap(one) !== null ? noBackupMessage(one) : `case.meaning.${stage}`;
}

/**
 * Whether the case has a bounce to record or show. A node without mail may still count the owner as warned, for example
 * by push, and must then be able to record another guardian's bounce.
 */
export const hasBounces = ({ sendsMail, backups }: CaseView): boolean =>
  backups.some(
    ({ heirs }) => heirs !== null && (sendsMail === true || (heirs.notifiedAt ?? heirs.bouncedAt ?? null) !== null),
  );

/** Local noon of a calendar day (YYYY-MM-DD). `Date.parse` gives UTC midnight, which is the day before in America. */
export const noonOf = (day: string): number => new Date(`${day}T12:00`).getTime();
