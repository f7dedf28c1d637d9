/** Derives the case page's actions and messages from a case's status. */
import {
  type CaseBackup,
  type CaseView,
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
  const hasBackup = one.backups.some(({ isSuperseded, status }) => !isSuperseded && status !== 'released');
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

/** The current versions of the backups on which a task of this kind waits. */
export function backupsWithTask(one: CaseView, kind: 'unlock' | 'override'): readonly CaseBackup[] {
  const ids = progressOfCase(one).tasks.find((task) => task.kind === kind)?.backupIds ?? [];
  return ids.flatMap((id) => one.backups.findLast((each) => each.backupId === id && !each.isSuperseded) ?? []);
}

/** Local noon of a calendar day (YYYY-MM-DD). `Date.parse` gives UTC midnight, which is the day before in America. */
export const noonOf = (day: string): number => new Date(`${day}T12:00`).getTime();
