// May this claimant get this version from this guardian today?
import { approvedAt, bindingPolicies, hasOnlyLateHeirs, rightOf } from './conditions.js';
import {
  type Bound,
  type Claim,
  dateOf,
  DAY,
  type Item,
  lastOf,
  MARGIN,
  PERIODS,
  type Reading,
  type Situation,
  type Version,
  type Kind,
  lineageOf,
} from './history.js';
import { counts } from './keys.js';
import { endOfNameWait, isLeftOnLostDevice, matchedAt, mayOutlastDrop } from './name-lock.js';
import { isDisproved, isRejected, lastLowering, quorumAt, upheld } from './quorums.js';
import { isDeletedFor, mustBeKept } from './retention.js';
import { afterPause, endFrom, endOfHolds, endOfWait } from './wait.js';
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
  const releases = lineageOf(claim).flatMap((each) => each.releases);
  if (version.isRenamed === true) return 'it carries another name';
  if (releases.some(({ at }) => at < version.at)) return 'it was committed after a release to this claim (promise 4)';
  if (claim.openedAt < (version.broughtBackAt ?? 0)) return 'it was brought back after the claim opened';
  if (lastOf(item.versions) > version.at && !mayOutlastDrop(reading, version)) return 'a newer version has replaced it';
  if (item.deletions.some((each) => isDeletedFor(reading, version, each))) return 'it is deleted';
  if (bound === 'latest' && !mustBeKept(version)) return 'it may be erased';
  return null;
}

/** Obstacles that waiting does not remove. */
function findObstacle(reading: Reading, version: Version): string | null {
  const { claim, item, bound } = reading;
  if (claim.vetoes.some((veto) => counts(reading, veto))) return 'the claim is vetoed (promise 3)';
  if (isLeftOnLostDevice(reading, version)) return 'she has claimed again after a further loss (promise 1)';
  // Room: a version that the claim has opened holds no secret from it, whatever has changed since.
  if (bound === 'earliest' && hasOpened(claim, version)) return null;
  if (isDisproved(reading, claim, bound)) return 'guardians have met her alive since (promise 5)';
  if (claim.kind === 'recovery' && item.form === 'will') return 'nobody can recover a will (promise 1)';
  if (approvedAt(reading) === Infinity) return 'too few guardians approve (promise 1)';
  if (matchedAt(reading, version) === Infinity)
    return 'too few guardians have matched it on more than papers (promise 1)';
  if (claim.kind === 'inheritance') {
    if (version.policy.will === null) return 'it has no heirs (promise 1)';
    if (rightOf(reading) === null) return 'the named heirs do not take part (promise 1)';
    if (bound === 'latest' && hasOnlyLateHeirs(reading)) return 'its heirs were named after the claim opened';
    // Room: adding heirs is a loosening, but it opens only the secret that was enrolled with it.
    if (bound === 'latest' && bindingPolicies(reading).some(({ will }) => will === null)) return 'its heirs are new';
  }
  return findVersionObstacle(reading, version);
}

const hasOpened = ({ releases }: Claim, version: Version): boolean => releases.some((each) => each.version === version);

function readyAt(reading: Reading, version: Version): number {
  if (findObstacle(reading, version) !== null) return Infinity;
  const decidedAt = Math.max(approvedAt(reading), matchedAt(reading, version));
  return afterPause(
    reading,
    Math.max(endOfWait(reading, version, decidedAt), endOfNameWait(reading, version, decidedAt)),
  );
}

/** When a version opens if only time passes; Infinity if it does not. */
export function opensAt(situation: Situation, claim: Claim, item: Item, version: Version, bound: Bound): number {
  const reading = { ...situation, claim, item, bound };
  const heldUntil = endOfHolds(reading);
  // Room: a pause may follow a hold, or run beside it.
  return Math.max(readyAt(reading, version), bound === 'latest' ? afterPause(reading, heldUntil) : heldUntil);
}

/** Until when the claimant is promised time to fetch a version; -Infinity if it may never open. */
export function fetchableUntil(situation: Situation, claim: Claim, item: Item, version: Version): number {
  const anywhere = { ...situation, guardian: undefined };
  if (version.isLost || opensAt(anywhere, claim, item, version, 'latest') === Infinity) return -Infinity;
  const reading: Reading = { ...anywhere, claim, item, bound: 'earliest' };
  const { ready } = PERIODS[claim.kind];
  // A commit after the claim's original lifetime does not prolong it, or old approvals would last for ever. She is told so.
  const original = endFrom(reading, approvedAt(reading) - MARGIN);
  const isTooLate = dateOf(anywhere, version.at, 'latest') > original + ready;
  return Math.min(readyAt(reading, version), isTooLate ? original : Infinity) + ready;
}

/** How long a claim lasts even if it can open nothing. */
export function shortestLife(situation: Situation, claim: Claim): number {
  const { undecided, ready } = PERIODS[claim.kind];
  const { epoch, at } = lastLowering(situation.federation, 'earliest');
  // Promise 7: guardians who have to sign again get the whole time for it.
  const loweredAt = claim.approvals.some((each) => each.epoch < epoch) ? at : 0;
  const undecidedUntil = Math.max(claim.voidedAt ?? claim.openedAt, loweredAt) + undecided;
  const end = Math.min(undecidedUntil, quorumAt(situation, claim.approvals, 'earliest') + ready) - MARGIN;
  // Promise 11: no claim runs out while guardians are paused.
  return situation.federation.fires?.some(({ from, to }) => from < end && to === Infinity) === true ? Infinity : end;
}

/** Room: the limits do not say which wait counts for a claim that is blocked, so this takes the longest there is. */
function longestLife(situation: Situation, claim: Claim): number {
  const { owner, federation } = situation;
  const { undecided, ready } = PERIODS[claim.kind];
  const decidedAt = Math.max(
    claim.voidedAt ?? claim.openedAt,
    lastLowering(federation, 'latest').at,
    lastOf([...claim.approvals, ...claim.matches, ...claim.backupMatches, ...claim.releases]),
  );
  const ends = owner.items.flatMap((item) => {
    const reading: Reading = { ...situation, claim, item, bound: 'latest' };
    const newest = item.versions.at(-1)!;
    const byName = item.versions.some(({ isByName }) => isByName)
      ? dateOf(reading, newest.at, 'latest') + PERIODS[claim.kind].loosening
      : 0;
    return [endOfWait(reading, newest, decidedAt), byName, endOfHolds(reading)];
  });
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
  const obstacle = findObstacle({ ...situation, claim, item, bound: 'earliest' }, version);
  if (obstacle !== null) return { verdict: 'never', reason: obstacle };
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
