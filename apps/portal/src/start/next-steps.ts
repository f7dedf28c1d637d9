import type { DeviceOverview } from '@wardkeep/client/browser';
import { type ClosedStatus, isClosedStatus } from '@wardkeep/protocol/internal';
import { isReviewDue } from '../inheritance/plan/silence.js';
import { isOfHeirs } from '../recovery/of-heirs.js';

/** Guardians and devices change, so an owner who checks less often may find too few guardians left. */
const CHECK_UP_MS = 90 * 86_400_000;

/** Compares names as typed: the rules for equal names are too large for the first load. */
const personOf = ({ federationId, identity, backupId }: DeviceOverview['backups'][number]): string =>
  JSON.stringify([federationId, identity ?? backupId]);

interface NextStep {
  readonly kind:
    | 'claim'
    | 'heirs'
    | 'heirsEnded'
    | 'joined'
    | 'enrolment'
    | 'renewal'
    | 'checkUp'
    | 'review'
    | ClosedStatus;
  readonly to: string;
  readonly label: string;
  /** Milliseconds since 1970. */
  readonly since: number;
}

/**
 * The user's pending tasks, which follow all notices. Most urgent first: open claims, unfinished enrolments, due
 * check-ins, overdue check-ups, and closed claims.
 */
export function nextSteps(
  { claims, joins, enrolments, backups, federations }: DeviceOverview,
  now: number,
): readonly NextStep[] {
  const newest = (a: NextStep, b: NextStep): number => b.since - a.since;
  // An inheritance may include backups with different release dates, so the claim stays listed after one is opened.
  const heirs = claims.filter(isOfHeirs).map(({ claimId, words, openedAt, status }): NextStep => {
    const kind = isClosedStatus(status) ? 'heirsEnded' : 'heirs';
    return { kind, to: `/heirs/${claimId}`, label: words.join(' '), since: openedAt };
  });
  const joined = joins.map(({ claimId, words, joinedAt }): NextStep => {
    return { kind: 'joined', to: `/heirs/joined/${claimId}`, label: words.join(' '), since: joinedAt };
  });
  // A partial recovery stays listed even after it has ended, because the lost device may still hold an item.
  const isCompletedLater = ({ federationId, sent, openedAt }: (typeof claims)[number]): boolean =>
    claims.some(
      (later) =>
        later.isFinished === true &&
        later.openedAt > openedAt &&
        later.federationId === federationId &&
        later.sent?.display === sent?.display,
    );
  const own = claims
    .filter((claim) => !isOfHeirs(claim) && claim.isFinished !== true)
    .filter(
      (claim) =>
        (claim.unsaved ?? []).length > 0 ||
        (claim.isPartlyRestored === true && !isCompletedLater(claim)) ||
        !claim.guesses.some((guess) => guess.status === 'right'),
    )
    .map(({ claimId, words, openedAt, status }): NextStep => {
      const kind = isClosedStatus(status) ? status : 'claim';
      return { kind, to: `/claims/${claimId}`, label: words.join(' '), since: openedAt };
    })
    .sort(newest);
  const cutOff = enrolments.map(({ backupId, label, startedAt, obstacle }): NextStep => {
    const kind = obstacle === undefined ? 'enrolment' : 'renewal';
    return { kind, to: `/enrolments/${backupId}`, label, since: startedAt };
  });
  const cared = new Set(backups.filter(({ endsAt }) => endsAt === null).map(({ federationId }) => federationId));
  const forgotten = federations.flatMap(({ federationId, name, checkedAt }): NextStep[] =>
    checkedAt === null || now - checkedAt < CHECK_UP_MS || !cared.has(federationId)
      ? []
      : [{ kind: 'checkUp', to: '/backups', label: name, since: checkedAt }],
  );
  const silent = backups
    .filter((backup) => backup.endsAt === null && isReviewDue(backup, now))
    // One check-in covers all of a person's items.
    .filter((backup, at, due) => due.findIndex((other) => personOf(other) === personOf(backup)) === at)
    .map(({ backupId, label, signedAt }): NextStep => {
      return { kind: 'review', to: `/backups/${backupId}/review`, label, since: signedAt };
    });
  const isOpen = ({ kind }: NextStep): boolean => kind === 'claim' || kind === 'heirs';
  const ended = [...own, ...heirs].filter((step) => !isOpen(step));
  return [
    ...own.filter(isOpen),
    ...[...heirs.filter(isOpen), ...joined].sort(newest),
    ...cutOff.sort(newest),
    ...silent,
    ...forgotten.slice(0, 1),
    ...ended,
  ];
}
