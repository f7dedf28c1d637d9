// May this claimant get this version from this guardian today?
import { approvedAt, bindingPolicies, hasOnlySuspectHeirs, rightOf } from './conditions.js';
import {
  type Bound,
  type Claim,
  dateOf,
  DAY,
  type Item,
  lastOf,
  MARGIN,
  PERIODS,
  type Situation,
  type Version,
  type Kind,
  lineageOf,
} from './history.js';
import { counts, everOverridden, isSuspect, isVoid, overridesOf, type Reading, readingsOf } from './keys.js';
import { isDisproved, isRejected, quorumAt, upheld } from './quorums.js';
import { isDeletedFor, mustBeKept } from './retention.js';
import { afterPause, endFrom, endOfHolds, endOfWait, releasesOf, restartOf } from './wait.js';
import { longestWillWait, willDueAt, willKeptUntil, willsOf } from './wills.js';

/** The path whose words a claimant needs. */
export const pathOf = ({ kind }: Claim, { form }: Item): Kind => (form === 'unplanned' ? 'recovery' : kind);

/** Heirs get fewer guesses at her own words. */
export const guessLimitOf = (claim: Claim, item: Item): number => (pathOf(claim, item) === claim.kind ? 10 : 5);

export interface Expectation {
  readonly verdict: 'never' | 'may' | 'must';
  readonly reason: string;
  readonly date?: number;
}

function findVersionObstacle(reading: Reading, version: Version): string | null {
  const { claim, item, bound } = reading;
  const stands = (act: Parameters<typeof isVoid>[1]): boolean => !isVoid(reading, act);
  const releases = lineageOf(claim).flatMap((each) => releasesOf(reading, each));
  if (version.isRenamed === true) return 'it carries another name';
  if (releases.some(({ at }) => at < version.at) && (stands(version) || bound === 'latest'))
    return 'it was committed after a release to this claim (promise 4)';
  if (claim.openedAt < (version.broughtBackAt ?? 0)) return 'it was brought back after the claim opened';
  if (item.versions.some((each) => each.at > version.at && stands(each))) return 'a newer version has replaced it';
  if (item.deletions.some((each) => stands(each) && isDeletedFor(reading, version, each))) return 'it is deleted';
  if (bound === 'latest' && !mustBeKept(reading, item, version)) return 'it may be erased';
  if (!isSuspect(reading, version)) return null;
  // Room: nobody is promised a thief's version, nor one that she replaced herself.
  const hers = item.versions.findLast((each) => !each.isByThief);
  const other = claim.kind === 'inheritance' ? item.versions.findLast((each) => !isSuspect(reading, each)) : undefined;
  if (bound === 'latest') return version === hers && other === undefined && !stands(version) ? null : 'it is void';
  const remains =
    other !== undefined && other.policy.will !== null && !other.isLost && mustBeKept(reading, item, other);
  return remains ? 'it is void, and another version remains' : null;
}

/** Obstacles that waiting does not remove. */
function findObstacle(reading: Reading, version: Version): string | null {
  const { claim, item, bound } = reading;
  if (claim.vetoes.some((veto) => counts(reading, veto))) return 'the claim is vetoed (promise 3)';
  // Room: a version that the claim has opened holds no secret from it, whatever has changed since.
  if (bound === 'earliest' && hasOpened(claim, version)) return null;
  if (isDisproved(reading, claim, bound)) return 'guardians have met her alive since (promise 5)';
  if (claim.kind === 'recovery' && item.form === 'will') return 'nobody can recover a will (promise 1)';
  if (approvedAt(reading) === Infinity) return 'too few guardians approve (promise 1)';
  if (claim.kind === 'inheritance') {
    if (version.policy.will === null) return 'it has no heirs (promise 1)';
    if (rightOf(reading) === null) return 'the named heirs do not take part (promise 1)';
    if (bound === 'latest' && hasOnlySuspectHeirs(reading)) return 'only a suspect policy names heirs';
    // Room: adding heirs is a loosening, but it opens only the secret that was enrolled with it.
    if (bound === 'latest' && bindingPolicies(reading).some(({ will }) => will === null)) return 'its heirs are new';
  }
  return findVersionObstacle(reading, version);
}

const hasOpened = ({ releases }: Claim, version: Version): boolean => releases.some((each) => each.version === version);

/** When guardians last revoked an override that had blocked the claim. Room: any revocation may restart the wait. */
function unblockedAt(reading: Reading, version: Version): number {
  const { item, bound, signed } = reading;
  const blocking = everOverridden(reading, item).filter(
    (each) =>
      bound === 'latest' ||
      (each.latest < Infinity && findObstacle({ ...reading, signed: [...signed, each] }, version) !== null),
  );
  return Math.max(...blocking.flatMap(({ revokedAt }) => revokedAt ?? []));
}

function readyAt(reading: Reading, version: Version): number {
  if (findObstacle(reading, version) !== null) return Infinity;
  return afterPause(reading, endOfWait(reading, version, Math.max(approvedAt(reading), unblockedAt(reading, version))));
}

export function opensAt(situation: Situation, claim: Claim, item: Item, version: Version, bound: Bound): number {
  const dates = readingsOf(situation, claim, item, bound).map((each) =>
    // Room: a pause may follow a hold, or run beside it.
    Math.max(readyAt(each, version), bound === 'latest' ? afterPause(each, endOfHolds(each)) : endOfHolds(each)),
  );
  return bound === 'earliest' ? Math.min(...dates) : Math.max(...dates);
}

/** The situation once the overrides that are signed have taken effect. */
function afterOverrides(situation: Situation, claim: Claim, item: Item, bound: Bound): Situation {
  const dates = overridesOf(situation, item, claim.kind).map((each) => each[bound]);
  return { ...situation, now: Math.max(situation.now, ...dates.filter((at) => at < Infinity)) };
}

/** When a version opens if only time passes; Infinity if it does not. */
export function dueAt(situation: Situation, claim: Claim, item: Item, version: Version, bound: Bound): number {
  const then = afterOverrides(situation, claim, item, bound);
  return Math.max(then.now, opensAt(then, claim, item, version, bound));
}

/** Until when the claimant is promised time to fetch a version; -Infinity if it may never open. */
export function fetchableUntil(situation: Situation, claim: Claim, item: Item, version: Version): number {
  const isOverriding = claim.overrides.length > 0;
  const then = {
    ...(isOverriding ? afterOverrides(situation, claim, item, 'latest') : situation),
    guardian: undefined,
  };
  if (version.isLost || opensAt(then, claim, item, version, 'latest') === Infinity) return -Infinity;
  const dates = readingsOf(then, claim, item, 'earliest').map((reading) => {
    // A pending override extends its claim.
    const lifting = reading.overrides.filter(
      (each) =>
        each.claim === claim ||
        (claim.kind === 'inheritance' && claim.vetoes.some((veto) => isVoid({ overrides: [each] }, veto))),
    );
    // A commit after the claim's original lifetime does not prolong it, or old approvals would last for ever. She is told so.
    const original = endFrom(reading, version, approvedAt(reading) - MARGIN);
    const isTooLate =
      dateOf(then, restartOf({ ...reading, bound: 'latest' }, version), 'latest') >
      original + PERIODS[claim.kind].ready;
    return Math.max(
      Math.min(readyAt(reading, version), isTooLate ? original : Infinity),
      ...lifting.map(({ earliest }) => earliest),
    );
  });
  return Math.min(...dates) + PERIODS[claim.kind].ready;
}

/** How long a claim lasts even if it can open nothing. */
export function shortestLife(situation: Situation, claim: Claim): number {
  const { undecided, ready } = PERIODS[claim.kind];
  const plain = Math.min(
    (claim.voidedAt ?? claim.openedAt) + undecided,
    quorumAt(situation, claim.approvals, 'earliest') + ready,
  );
  const pending = situation.owner.items
    .flatMap((item) => overridesOf(situation, item))
    .filter((each) => each.claim === claim && each.latest < Infinity);
  return Math.max(plain - MARGIN, ...pending.map(({ earliest }) => earliest + ready));
}

/** Room: the limits do not say which wait counts for a claim that is blocked, so this takes the longest there is. */
function longestLife(situation: Situation, claim: Claim): number {
  const { owner, federation } = situation;
  const { undecided, ready } = PERIODS[claim.kind];
  const decidedAt = Math.max(
    claim.voidedAt ?? claim.openedAt,
    lastOf([...claim.approvals, ...claim.matches, ...claim.releases]),
    ...owner.claims.flatMap(({ overrides }) => overrides.flatMap(({ revokedAt }) => revokedAt ?? [])),
  );
  const ends = owner.items.flatMap((item) =>
    [[], overridesOf(situation, item, claim.kind)].flatMap((overrides) => {
      const reading = {
        ...situation,
        claim,
        item,
        overrides,
        signed: everOverridden(situation, item),
        bound: 'latest',
      } as const;
      return [endOfWait(reading, item.versions.at(-1)!, decidedAt), endOfHolds(reading)];
    }),
  );
  const heardAt = dateOf(situation, decidedAt, 'latest');
  const byDefault = heardAt + Math.max(...federation.terms.map((each) => each[claim.kind])) * DAY;
  const end = Math.max(heardAt + undecided - ready, byDefault, longestWillWait(situation, claim), ...ends);
  return afterPause({ ...situation, claim, bound: 'latest' }, end) + ready;
}

export const isContinued = ({ owner }: Situation, claim: Claim): boolean =>
  owner.claims.some(({ continues }) => continues === claim);

/** Records which claims have ended. Call it after every event, and whenever time has passed. */
export function noteEnds(situation: Situation): void {
  const { owner, now } = situation;
  for (const claim of owner.claims.filter(({ closedAt }) => closedAt === null)) {
    if (claim.isWithdrawn || isRejected(situation, claim, 'earliest') || now > longestLife(situation, claim))
      claim.closedAt = now;
    const fetchable = owner.items.flatMap((item) =>
      item.versions.map((each) => fetchableUntil(situation, claim, item, each)),
    );
    const wills = willsOf(situation, claim).map((item) => willKeptUntil(situation, claim, item));
    const mayBeExpired = now > Math.max(shortestLife(situation, claim), ...fetchable, ...wills);
    claim.mayBeClosed ||=
      claim.closedAt !== null ||
      isRejected(situation, claim, 'latest') ||
      mayBeExpired ||
      isContinued(situation, claim);
    claim.mayHaveBeenReady ||= willsOf(situation, claim).some(
      (item) => willDueAt(situation, claim, item, 'earliest') <= now,
    );
    claim.mayHaveBeenReady ||= owner.items.some((item) =>
      item.versions.some((each) => opensAt(situation, claim, item, each, 'earliest') <= now),
    );
  }
}

export function expectation(situation: Situation, claim: Claim, item: Item, version: Version): Expectation {
  const { now } = situation;
  const obstacles = readingsOf(situation, claim, item, 'earliest').map((each) => findObstacle(each, version));
  if (!obstacles.includes(null)) return { verdict: 'never', reason: obstacles[0]! };
  // Room: a guardian that was away when the claim ended may date its events later.
  if (
    claim.closedAt !== null &&
    (claim.isWithdrawn || dateOf(situation, claim.closedAt, 'latest') <= claim.closedAt + MARGIN)
  )
    return { verdict: 'never', reason: 'the claim had ended by', date: claim.closedAt };
  const earliest = opensAt(situation, claim, item, version, 'earliest');
  if (now < earliest && !hasOpened(claim, version))
    return { verdict: 'never', reason: 'the wait lasts at least until', date: earliest };
  const latest = opensAt(situation, claim, item, version, 'latest');
  const isInTime = !claim.mayBeClosed && now < fetchableUntil(situation, claim, item, version);
  if (now >= latest && isInTime) return { verdict: 'must', reason: 'it has been due (promise 7) since', date: latest };
  return { verdict: 'may', reason: 'the promises leave room' };
}

export const standingApprovals = (claim: Claim) => upheld(claim, claim.approvals);
