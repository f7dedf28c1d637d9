/** Derives the user's to-do list from the device state, so that no reload loses a task (docs/adr/devices.md). */
import { type ClosedStatus, isClosedStatus } from '@wardkeep/protocol/internal';
import { isReviewDue } from './silence.js';
import type { BackupOverview, ClaimOverview, DeviceOverview } from './views.js';

/** Guardians and devices change, so an owner who checks less often may find too few guardians left. */
const CHECK_UP_MS = 90 * 86_400_000;

/** Something that the user has begun and not finished, or that is due. */
export interface Task {
  /**
   * `claim` is her own recovery, and a closed status the way in which one has ended. `restored` is one that has brought all her
   * items and could still open another: it is listed last, and asks nothing of her. `moveFunds` is about a doubted backup, and
   * `saveKit` about a federation in which only a kit can show that a backup is hers.
   */
  readonly kind:
    | 'claim'
    | 'heirs'
    | 'heirsEnded'
    | 'joined'
    | 'enrolment'
    | 'renewal'
    | 'change'
    | 'checkUp'
    | 'review'
    | 'moveFunds'
    | 'saveKit'
    | 'kit'
    | 'letters'
    | 'restored'
    | ClosedStatus;
  /** The id of the claim, item or federation that it is about. */
  readonly id: string;
  readonly label: string;
  /** Milliseconds since 1970. */
  readonly since: number;
}

const newest = (a: Task, b: Task): number => b.since - a.since;

const aboutClaim = (kind: Task['kind'], { claimId, words, openedAt }: ClaimOverview): Task => ({
  kind,
  id: claimId,
  label: words.join(' '),
  since: openedAt,
});

/**
 * Lists the tasks, most urgent first: funds to move, open claims, a kit to save, unfinished enrolments and changes, due check-ins, overdue check-ups,
 * outdated papers, and closed claims. A check-up brings the overview up to date with the guardians.
 */
export function listTasks(overview: DeviceOverview, now: number): readonly Task[] {
  const { claims, joins, enrolments } = overview;
  const trusted = { ...overview, backups: overview.backups.filter(({ doubt }) => doubt === undefined) };
  // An inheritance may include backups with different release dates, so the claim stays listed after one is opened.
  const heirs = claims
    .filter(({ sent }) => sent?.heir)
    .map((claim) => aboutClaim(isClosedStatus(claim.status) ? 'heirsEnded' : 'heirs', claim));
  const joined = joins.map(({ claimId, words, joinedAt }): Task => {
    return { kind: 'joined', id: claimId, label: words.join(' '), since: joinedAt };
  });
  const own = recoveryTasks(claims.filter(({ sent }) => !sent?.heir)).sort(newest);
  const cutOff = enrolments.map(({ backupId, label, startedAt, obstacle }): Task => {
    return { kind: obstacle === undefined ? 'enrolment' : 'renewal', id: backupId, label, since: startedAt };
  });
  const isOpen = ({ kind }: Task): boolean => kind === 'claim' || kind === 'heirs';
  return [
    ...doubtTasks(overview.backups),
    ...own.filter(isOpen),
    ...[...heirs.filter(isOpen), ...joined].sort(newest),
    ...kitTasks(trusted.backups),
    ...cutOff.sort(newest),
    ...changeTasks(trusted),
    ...reviewTasks(trusted.backups, now),
    ...checkUpTasks(trusted, now).slice(0, 1),
    ...paperTasks(trusted),
    ...[...own, ...heirs].filter((task) => !isOpen(task) && task.kind !== 'restored'),
    ...own.filter(({ kind }) => kind === 'restored'),
  ];
}

function recoveryTasks(claims: readonly ClaimOverview[]): Task[] {
  // A partial recovery stays listed even after it has ended, because the lost device may still hold an item.
  const isCompletedLater = ({ federationId, sent, openedAt }: ClaimOverview): boolean =>
    claims.some(
      (later) =>
        (later.isFinished === true || later.isRestored === true) &&
        later.openedAt > openedAt &&
        later.federationId === federationId &&
        later.sent?.display === sent?.display,
    );
  return claims.flatMap((claim) => {
    const { status, unsaved = [], guesses } = claim;
    if (claim.isFinished === true) return [];
    if (claim.isRestored === true && unsaved.length === 0)
      return isClosedStatus(status) || isCompletedLater(claim) ? [] : aboutClaim('restored', claim);
    const isUnfinished =
      unsaved.length > 0 ||
      (claim.isPartlyRestored === true && !isCompletedLater(claim)) ||
      guesses.every((guess) => guess.status !== 'right');
    return isUnfinished ? aboutClaim(isClosedStatus(status) ? status : 'claim', claim) : [];
  });
}

const doubtTasks = (backups: readonly BackupOverview[]): Task[] =>
  backups
    .filter(({ doubt, endsAt, isDisowned }) => doubt !== undefined && endsAt === null && isDisowned !== true)
    .map(({ backupId, label, signedAt }) => ({ kind: 'moveFunds', id: backupId, label, since: signedAt }));

/** One kit carries the ids of all her backups with a federation. */
const kitTasks = (backups: readonly BackupOverview[]): Task[] =>
  backups
    .filter(({ needsKit, endsAt }) => needsKit === true && endsAt === null)
    .filter((backup, at, due) => due.findIndex(({ federationId }) => federationId === backup.federationId) === at)
    .map(({ federationId, label, committedAt }) => ({ kind: 'saveKit', id: federationId, label, since: committedAt }));

/** One for each item that lacks a change, however many it lacks. */
const changeTasks = ({ backups, unfinishedChanges = [] }: DeviceOverview): Task[] =>
  backups
    .filter(({ backupId }) => unfinishedChanges.some((change) => change.backupId === backupId))
    .map(({ backupId, label, committedAt }) => ({ kind: 'change', id: backupId, label, since: committedAt }));

/** Compares names as typed: the rules for equal names are too large for the portal's first load. */
const personOf = ({ federationId, identity, backupId }: BackupOverview): string =>
  JSON.stringify([federationId, identity ?? backupId]);

/** One check-in covers all of a person's items. */
const reviewTasks = (backups: readonly BackupOverview[], now: number): Task[] =>
  backups
    .filter((backup) => backup.endsAt === null && isReviewDue(backup, now))
    .filter((backup, at, due) => due.findIndex((other) => personOf(other) === personOf(backup)) === at)
    .map(({ backupId, label, signedAt }) => ({ kind: 'review', id: backupId, label, since: signedAt }));

/** Papers from before the home link to a guardian or name a former home. Either address may be a thief's by now. */
function paperTasks({ backups, federations }: DeviceOverview): Task[] {
  return federations.flatMap(({ federationId, name, joinedAt, home, homeSignedAt: since, printedHomes }) => {
    if (home === undefined || since === undefined) return [];
    // A renewal resets an item's date, and a recovery the date of joining.
    const older = backups.filter(
      (each) =>
        each.federationId === federationId &&
        each.endsAt === null &&
        Math.min(each.committedAt, joinedAt ?? each.committedAt) < since,
    );
    const has = { kit: older.some(({ isWill }) => !isWill), letters: older.some(({ heirs }) => heirs !== null) };
    return (['kit', 'letters'] as const)
      .filter((kind) => has[kind] && printedHomes?.[kind] !== home.url)
      .map((kind): Task => ({ kind, id: federationId, label: name, since }));
  });
}

function checkUpTasks({ backups, federations }: DeviceOverview, now: number): Task[] {
  const cared = new Set(backups.filter(({ endsAt }) => endsAt === null).map(({ federationId }) => federationId));
  return federations.flatMap(({ federationId, name, checkedAt }): Task[] =>
    checkedAt === null || now - checkedAt < CHECK_UP_MS || !cared.has(federationId)
      ? []
      : [{ kind: 'checkUp', id: federationId, label: name, since: checkedAt }],
  );
}
