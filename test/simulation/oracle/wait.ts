// The end of a claim's wait (promises 2, 4 and 5).
import { approvedAt, bindingPolicies, bindingWills, rightOf, sinceOpened } from './conditions.js';
import {
  type Situation,
  dateOf,
  DAY,
  lastOf,
  MARGIN,
  type Policy,
  type Reading,
  type Version,
  lineageOf,
  waitsRestartedAt,
} from './history.js';
import { actsOf, counts } from './keys.js';

const HOLD = 14 * DAY;
const PAUSE = 7 * DAY;
const LONG_SILENCE = 400 * DAY;
const LONGEST_WAIT = 365 * DAY;
const NEWCOMERS_WARNING = 7 * DAY;
const SHORTEST_DEFAULT_DAYS = 7;
const SHORTEST_WITHOUT_PHRASE = 30 * DAY;
const CONTINUED = 7 * DAY;
const AFTER_FIRE = 7 * DAY;
const MAIL_RETRIES = 60 * DAY;

/** Room: a newcomer gets no terms from before the previous epoch, and so dates their change from the reshare that followed it. */
function knownTerms({ federation: { terms, configs }, guardian, bound }: Reading) {
  if (bound === 'earliest') return terms;
  return terms.map((each) => {
    const [next, second] = configs.filter(({ at }) => at > each.at);
    const isUnknown = second !== undefined && (guardian?.heldSince ?? Infinity) > next!.at;
    return { ...each, at: isUnknown ? next!.at : each.at };
  });
}

function periodOf(reading: Reading): number {
  const { claim, item, bound } = reading;
  const terms = sinceOpened(reading, knownTerms(reading));
  const daysOf = (policy: Policy): number => {
    const chosen = claim.kind === 'recovery' ? policy.delayDays : policy.will === null ? 0 : policy.will.waitingDays;
    // Room: a default that changed after she had replaced this policy may bind or not.
    const replacedAt = bound === 'latest' ? Infinity : (item.policies.find(({ at }) => at > policy.at)?.at ?? Infinity);
    const defaults = terms.filter(({ at }) => at < replacedAt).map((each) => each[claim.kind]);
    return chosen ?? Math.max(SHORTEST_DEFAULT_DAYS, ...defaults);
  };
  const days = bindingPolicies(reading).map(daysOf);
  // Room: the promises do not say that an executor who needs no sentence waits as long as an heir who needs no phrase.
  const needsNoWords =
    item.form === 'no-phrase' || (bound === 'latest' && item.versions.some(({ isByName }) => isByName));
  const shortest = claim.kind === 'inheritance' && needsNoWords ? SHORTEST_WITHOUT_PHRASE : 0;
  return Math.max(shortest, ...days.map((each) => each * DAY));
}

/** Room: the longest default that a recovery may have to wait. Only then, or after a release, is it told of what it cannot open. */
export const longestDefaultOf = ({ federation }: Situation): number =>
  Math.max(SHORTEST_DEFAULT_DAYS, ...federation.terms.map(({ recovery }) => recovery)) * DAY;

/** Every version has a whole period of its own (promise 4). */
const startOf = (reading: Reading, version: Version, decidedAt: number): number =>
  dateOf(reading, Math.max(decidedAt, version.at), reading.bound);

/**
 * Her last sign of life before a time. `latest` includes all that may count as one.
 * Room: promise 5 counts any statement, but the guide says that a check-up is no check-in, and few may see a failed renewal.
 */
function lastSign(reading: Reading, before: number): number {
  const { owner, bound } = reading;
  const signs = actsOf(owner)
    .filter((act) => counts(reading, act))
    .map(({ at }) => at);
  const possible = bound === 'latest' ? owner.contacts : [];
  return Math.max(...[...signs, ...possible].filter((at) => at < before));
}

function isDoubled(reading: Reading): boolean {
  const { owner, claim, item, bound, guardian } = reading;
  if (rightOf(reading) === 'appointment') return true;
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

/** The claim whose waiting a continuation inherits (promise 2). */
function findInherited(reading: Reading, decidedAt: number): Reading | null {
  const { claim, owner, bound } = reading;
  if (claim.continues === null) return null;
  const first = { ...reading, claim: claim.continues };
  if (first.claim.vetoes.some((veto) => counts(first, veto)) || rightOf(first) === null) return null;
  // Room: the first claim may have expired before a later approval, and the guide does not say which claim's doubling counts.
  const isCertain = decidedAt < claim.openedAt + MARGIN && !isDoubled(reading) && owner.fullMailbox.length === 0;
  return bound === 'earliest' || isCertain ? first : null;
}

/** When the waiting period, her earliest date and the required silence are all over. */
export function endOfWait(reading: Reading, version: Version, decidedAt: number): number {
  const start = startOf(reading, version, decidedAt);
  const own = endFrom(reading, start);
  const first = findInherited(reading, decidedAt);
  if (first === null) return own;
  const firstStart = startOf(first, version, approvedAt(first));
  const ends = [first, ...(reading.bound === 'earliest' ? [reading] : [])].map((each) => endFrom(each, firstStart));
  return Math.min(own, Math.max(Math.min(...ends), start + Math.min(periodOf(reading), CONTINUED)));
}

/** As `endOfWait`, for a period that starts at a given time. */
export function endFrom(reading: Reading, start: number): number {
  return afterFire(reading, start, (at) => endOfPeriod(reading, at));
}

/** Promise 11: after a fire every wait starts again, and lasts at least a week. */
export function afterFire(reading: Reading, start: number, endOf: (start: number) => number): number {
  const again = dateOf(reading, waitsRestartedAt(reading), reading.bound);
  return Math.max(again + AFTER_FIRE, endOf(Math.max(start, again)));
}

function endOfPeriod(reading: Reading, start: number): number {
  const period = periodOf(reading);
  if (reading.claim.kind === 'recovery') return start + period;
  const doubled = start + Math.min(2 * period, LONGEST_WAIT);
  const margin = reading.bound === 'earliest' ? -MARGIN : MARGIN;
  return Math.max(
    start + period,
    isDoubled(reading) ? doubled : Math.min(doubled, warnedEnd(reading, start, period)),
    ...bindingWills(reading).flatMap(({ notBefore, silenceDays }) => [
      notBefore + margin,
      silenceDays === 0
        ? 0
        : Math.max(lastSign(reading, Infinity), waitsRestartedAt(reading)) + silenceDays * DAY + margin,
    ]),
  );
}

/** Room: the guide does not say whether a hold outlasts its guardian. */
export function endOfHolds(reading: Reading): number {
  const { claim, bound, federation } = reading;
  const { guardians } = federation.configs.at(-1)!;
  const holds =
    bound === 'latest'
      ? lineageOf(claim).flatMap((each) => each.holds)
      : claim.holds.filter(({ guardian }) => guardians.includes(guardian));
  return dateOf(reading, lastOf(holds), bound) + HOLD;
}

/** A paused claim waits a week from the end of its wait or from the first pause, whichever is later. Further pauses add nothing. */
export function afterPause(reading: Situation & Pick<Reading, 'claim' | 'bound'>, end: number): number {
  const { claim, bound } = reading;
  // Room: a continuation may inherit a pause.
  const firsts = (bound === 'latest' ? lineageOf(claim) : [claim]).flatMap(({ pauses }) => pauses.slice(0, 1));
  return firsts.length === 0 ? end : Math.max(end, dateOf(reading, lastOf(firsts), bound)) + PAUSE;
}
