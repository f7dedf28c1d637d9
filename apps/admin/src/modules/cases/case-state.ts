/** Derives the case page's actions and messages from a case's status. */
import { type CaseBackup, type CaseView, findLookupGap } from '@wardkeep/operator';
import { isFinalClaimStatus, LIMITS } from '@wardkeep/protocol/internal';

/** Includes vetoed claims, because only an approver can override a stolen key. */
export const isDecidable = ({ status }: Pick<CaseView, 'status'>): boolean => !isFinalClaimStatus(status);

/** Whether a backup can still be released. After a claim's first release, others may follow, also under another name. */
export function isUnderWay(
  caseView: Pick<CaseView, 'status' | 'hasEnded' | 'backups' | 'wills'> & Partial<Pick<CaseView, 'heirs'>>,
): boolean {
  if (caseView.hasEnded === true) return false;
  if (caseView.status !== 'released') return true;
  if (caseView.heirs?.names.some(({ isSearched }) => !isSearched) === true) return true;
  const hasBackup = caseView.backups.some((each) => isInReach(each) && each.status !== 'released');
  const hasWill = (caseView.wills ?? []).some(({ status }) => status !== 'taken-over' && status !== 'expired');
  return hasBackup || hasWill;
}

/** Whether the backup's release date holds. A veto or the end of the claim voids it, and a restore makes it unknown. */
export const hasReleaseDate = ({ awaitedGuardians }: CaseView, { status }: CaseBackup): boolean =>
  awaitedGuardians === undefined && (status === 'waiting' || status === 'releasable');

/** A path that guardians alone unlock has nothing to guess, and a nominal limit above the maximum. */
export const isGuessed = ({ guesses }: CaseBackup): boolean => guesses.limit <= LIMITS.guessLimitMaximum;

/** Whether the claim can open a version, or could once an override has undone its deletion or renaming. */
export function isInReach({ isSuperseded, unclaimable, renamedAt }: CaseBackup): boolean {
  return !isSuperseded || unclaimable === 'deleted' || renamedAt !== null;
}

/** The current versions of the backups on which a task of this kind waits. */
export function backupsWithTask(
  caseView: CaseView,
  kind: 'unlock' | 'override' | 'restore-earlier',
): readonly CaseBackup[] {
  const ids = caseView.progress.tasks.find((task) => task.kind === kind)?.backupIds ?? [];
  return ids.flatMap((id) => caseView.backups.findLast((each) => each.backupId === id && isInReach(each)) ?? []);
}

const outranks = (a: CaseBackup, b: CaseBackup): boolean =>
  a.isSuperseded === b.isSuperseded ? a.backupVersion > b.backupVersion : b.isSuperseded;

/** The version of each backup that can be claimed, which after an override need not be the latest. */
export const currentVersions = ({ backups }: Pick<CaseView, 'backups'>): readonly CaseBackup[] =>
  backups.filter((backup) => !backups.some((other) => other.backupId === backup.backupId && outranks(other, backup)));

/** The message that says why a case lists no backup. */
export function noBackupMessage(caseView: CaseView): string {
  const gap = findLookupGap(caseView);
  if (gap !== null) return `backup.gap.${gap}`;
  return caseView.heirs === null ? 'backup.noneText' : 'match.none';
}

/** The message that explains a case's stage. */
export function meaningOf(caseView: CaseView): string {
  const { stage, isDisputed } = caseView.progress;
  if (stage === 'vetoed' && isDisputed === true) return 'case.meaning.disputed';
  if (stage === 'ready' && caseView.isDateEstimated === true) return 'case.overHere';
  if (stage === 'approved' && caseView.practice) return 'case.practiceOver';
  if (caseView.wills !== undefined && (stage === 'approved' || stage === 'matching')) return 'wills.meaning';
  return stage === 'approved' && findLookupGap(caseView) !== null ? noBackupMessage(caseView) : `case.meaning.${stage}`;
}

/**
 * Whether the case has a bounce to record or show. A node without mail may still count the owner as warned, for example
 * by push, and must then be able to record another guardian's bounce.
 */
export const hasBounces = ({ sendsMail, backups }: CaseView): boolean =>
  backups.some(({ heirs }) => heirs !== null && (sendsMail || (heirs.notifiedAt ?? heirs.bouncedAt ?? null) !== null));

/** Local noon of a calendar day (YYYY-MM-DD). `Date.parse` gives UTC midnight, which is the day before in America. */
export const noonOf = (day: string): number => new Date(`${day}T12:00`).getTime();
