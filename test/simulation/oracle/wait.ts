// The conditions that bind a claim (promise 1), and the end of its wait (promises 2, 4 and 5).
import { dateOf, DAY, lastOf, MARGIN, PERIODS, type Policy, type Version, type Will } from './history.js';
import { actsOf, counts, isVoid, type Reading } from './keys.js';

const HOLD = 14 * DAY;
const LONG_SILENCE = 400 * DAY;
const LONGEST_WAIT = 365 * DAY;
const NEWCOMERS_WARNING = 7 * DAY;
const MAIL_RETRIES = 60 * DAY;

/** Each entry binds until the delay of its successor is over, so the strictest of the result applies. */
function sinceOpened<T extends { readonly at: number }>(reading: Reading, entries: readonly T[]): T[] {
  const { claim, bound } = reading;
  return entries.filter(
    (_, at) => dateOf(reading, entries[at + 1]?.at ?? Infinity, bound) + PERIODS[claim.kind].loosening > claim.openedAt,
  );
}

export const bindingPolicies = (reading: Reading): Policy[] =>
  sinceOpened(
    reading,
    reading.item.policies.filter((each) => !isVoid(reading, each)),
  );

export const bindingWills = (reading: Reading): Will[] => bindingPolicies(reading).flatMap(({ will }) => will ?? []);

function periodOf(reading: Reading, version: Version): number {
  const { claim, item, bound, federation } = reading;
  const terms = sinceOpened(reading, federation.terms);
  const daysOf = (policy: Policy): number => {
    const chosen = claim.kind === 'recovery' ? policy.delayDays : policy.will === null ? 0 : policy.will.waitingDays;
    // Room: a default that changed after she had replaced this policy may bind or not.
    const replacedAt = bound === 'latest' ? Infinity : (item.policies.find(({ at }) => at > policy.at)?.at ?? Infinity);
    return chosen ?? Math.max(0, ...terms.filter(({ at }) => at < replacedAt).map((each) => each[claim.kind]));
  };
  const days = bindingPolicies(reading).map(daysOf);
  // Room: an override in a recovery has no date, so what it leaves is the default, one of her own delays or that of the version.
  if (claim.kind === 'recovery' && bound === 'latest' && item.policies.some((each) => isVoid(reading, each))) {
    const hers = item.policies.filter((each) => !each.isByThief || each === version.policy);
    days.push(...hers.map(daysOf), ...terms.map(({ recovery }) => recovery));
  }
  return Math.max(0, ...days) * DAY;
}

function startOf(reading: Reading, version: Version, approvedAt: number): number {
  const { owner, claim, item, bound } = reading;
  const versions = item.versions.filter(({ at }) => at <= version.at);
  const releases = owner.claims.flatMap((each) => each.releases);
  // Room: promise 4 restarts the wait at the first commit after a release, and can be read to do so at each later one.
  const freshStarts = releases.flatMap((release) =>
    versions
      .filter((each) => each.at > release.at && !isVoid(reading, each))
      .slice(0, bound === 'earliest' ? 1 : undefined),
  );
  const start = dateOf(reading, Math.max(approvedAt, versions[0]!.at, lastOf(freshStarts)), bound);
  if (bound === 'earliest') return start;
  // Room: time under a veto or a thief's conditions may count as waiting or not.
  const overridden = reading.overrides.map(({ earliest, latest }) =>
    latest < Infinity ? latest : earliest + 2 * MARGIN,
  );
  // Room: for heirs, an item may be said to exist only since it has had heirs.
  const heirsAdded =
    claim.kind === 'recovery' ? [] : versions.filter((_, at) => versions[at - 1]?.policy.will === null);
  return Math.max(start, ...overridden, dateOf(reading, lastOf(heirsAdded), bound));
}

/**
 * Her last sign of life before a time. `latest` includes all that may count as one.
 * Room: promise 5 counts any statement, but the guide says that a check-up is no check-in, and few may see a failed renewal.
 */
function lastSign(reading: Reading, before: number): number {
  const signs = actsOf(reading.owner)
    .filter((act) => counts(reading, act))
    .map(({ at }) => at);
  const possible = reading.bound === 'latest' ? reading.owner.contacts : [];
  return Math.max(...[...signs, ...possible].filter((at) => at < before));
}

function isDoubled(reading: Reading): boolean {
  const { owner, claim, item, bound, guardian } = reading;
  const isOwn = (each: { guardian: string }): boolean => each.guardian === guardian?.name;
  if (bound === 'latest') {
    // Room: the guide does not say whether a bounce also concerns her other items, later claims or a new address.
    const bounces = owner.claims.flatMap((each) => each.bounces);
    const silence = claim.openedAt - lastSign({ ...reading, bound: 'earliest' }, claim.openedAt);
    return silence > LONG_SILENCE - MARGIN || bounces.some((each) => guardian === undefined || isOwn(each));
  }
  // Room: the reason for doubling is that her device may be lost, which any later sign disproves.
  const silence = claim.openedAt - lastSign({ ...reading, bound: 'latest' }, Infinity);
  const hasBounced = claim.bounces.some((each) => isOwn(each) && each.item === item && each.at > lastOf(item.policies));
  return silence > LONG_SILENCE + MARGIN || hasBounced;
}

/** When she has had her time after this guardian's warning; Infinity while it has not arrived. */
function warnedEnd(reading: Reading, start: number, period: number): number {
  const { owner, claim, bound, guardian } = reading;
  const isNewMachine = guardian !== undefined && guardian.heldSince > claim.openedAt;
  if (bound === 'earliest') {
    // Room: "a first warning" can be the one about the claim's admission.
    const full = owner.fullMailbox.find(({ from, to }) => from <= claim.openedAt && claim.openedAt < to);
    return (full?.to ?? 0) - MARGIN + (isNewMachine ? Math.min(period, NEWCOMERS_WARNING) : period);
  }
  if (guardian === undefined || bindingPolicies(reading).some(({ mail }) => mail === null)) return Infinity;
  const sentAt = Math.max(start, dateOf(reading, guardian.heldSince, bound));
  const full = owner.fullMailbox.findLast(({ from, to }) => from <= sentAt && claim.openedAt < to);
  if (full === undefined) return sentAt + (isNewMachine && !guardian.wasRestored ? NEWCOMERS_WARNING : period);
  const isGivenUp = full.to - Math.max(full.from, claim.openedAt) > MAIL_RETRIES;
  return isGivenUp ? Infinity : Math.max(sentAt, dateOf(reading, full.to, bound)) + period;
}

/** When the waiting period, her earliest date and the required silence are all over. */
export function endOfWait(reading: Reading, version: Version, approvedAt: number): number {
  const start = startOf(reading, version, approvedAt);
  const period = periodOf(reading, version);
  if (reading.claim.kind === 'recovery') return start + period;
  const doubled = start + Math.min(2 * period, LONGEST_WAIT);
  const margin = reading.bound === 'earliest' ? -MARGIN : MARGIN;
  return Math.max(
    start + period,
    isDoubled(reading) ? doubled : Math.min(doubled, warnedEnd(reading, start, period)),
    ...bindingWills(reading).flatMap(({ notBefore, silenceDays }) => [
      notBefore + margin,
      silenceDays === 0 ? 0 : lastSign(reading, Infinity) + silenceDays * DAY + margin,
    ]),
  );
}

/** Room: the guide does not say whether a hold outlasts its guardian. */
export function endOfHolds(reading: Reading): number {
  const { claim, bound, federation } = reading;
  const { guardians } = federation.configs.at(-1)!;
  const holds = claim.holds.filter(({ guardian }) => bound === 'latest' || guardians.includes(guardian));
  return dateOf(reading, lastOf(holds), bound) + HOLD;
}
