// The conditions that bind a claim, and whether its claimants and approvals meet them (promise 1).
import {
  admitsAnyone,
  configsSince,
  dateOf,
  lastOf,
  lineageOf,
  PERIODS,
  type Policy,
  type Reading,
  type Will,
} from './history.js';
import { deathCheckedAt, namedAt, standingQuorumAt } from './quorums.js';

/** Each entry binds until the delay of its successor is over, so the strictest of the result applies. */
export function sinceOpened<T extends { readonly at: number }>(reading: Reading, entries: readonly T[]): T[] {
  const { claim, bound } = reading;
  // Room: a continuation may be bound since the claim that it continues.
  const { openedAt } = bound === 'latest' ? lineageOf(claim).at(-1)! : claim;
  return entries.filter(
    (_, at) => dateOf(reading, entries[at + 1]?.at ?? Infinity, bound) + PERIODS[claim.kind].loosening > openedAt,
  );
}

/** A will taken over unopened may be an impostor's, so its earlier conditions bind until its content is replaced. */
export function bindingPolicies(reading: Reading): Policy[] {
  const { form, policies, versions, takeOvers } = reading.item;
  const unopened = form === 'will' ? takeOvers.filter(({ at }) => at > lastOf(versions)) : [];
  const kept = unopened.flatMap(({ at }) => policies.findLast((each) => each.at < at) ?? []);
  return [...kept, ...sinceOpened(reading, policies)];
}

export const bindingWills = (reading: Reading): Will[] => bindingPolicies(reading).flatMap(({ will }) => will ?? []);

/** Those whom every binding will names; null if anyone may claim. */
export function namedIn(reading: Reading): string[] | null {
  const lists = bindingWills(reading)
    .filter((will) => !admitsAnyone(will))
    .map(({ executors }) => executors);
  return lists[0]?.filter((name) => lists.every((each) => each.includes(name))) ?? null;
}

/**
 * Whether only policies that followed the claim's opening name the item's heirs, or the item itself is that new.
 * Room: nobody inherits who was named after her certified death (promise 1), and a false claim certifies its own opening day.
 */
export function hasOnlyLateHeirs(reading: Reading): boolean {
  const { openedAt } = lineageOf(reading.claim).at(-1)!;
  const isLate = ({ at }: Policy): boolean => at > openedAt;
  const naming = bindingPolicies(reading).filter(({ will }) => will !== null && will.executors.length > 0);
  return (naming.length > 0 ? naming : reading.item.policies).every(isLate);
}

/** By which right the heirs can claim; null if by none (docs/guides/heir-questions.md). */
export function rightOf(reading: Reading): 'will' | 'appointment' | null {
  const { claim, item, bound } = reading;
  if (item.form === 'unplanned') return claim.isAppointed ? 'appointment' : null;
  const [wills, named] = [bindingWills(reading), namedIn(reading)];
  if (named === null) return 'will';
  const together = Math.max(...wills.map((each) => each.together));
  const people = [claim.claimant, ...claim.joined];
  const present = people.filter((name) => named.includes(name));
  if (present.includes(claim.claimant) && present.length >= together) return 'will';
  if (!claim.isAppointed || !wills.every(({ allowsStandIn }) => allowsStandIn)) return null;
  // Room: the guide does not say who stands in for whom once successive wills name different people.
  const isPlain =
    named.length >= together && item.policies.every(({ will }) => will?.executors.includes(claim.claimant) !== true);
  return Math.min(people.length, present.length + 1) >= together && (isPlain || bound === 'earliest')
    ? 'appointment'
    : null;
}

/** A guardian who is an executor has no say, unless too few others are left. */
export function barredFrom(reading: Reading): string[] {
  const barred = bindingWills(reading).flatMap(({ guardian }) => guardian ?? []);
  const areNeeded = configsSince(reading.federation, reading.claim.openedAt).map(
    ({ guardians, q }) => guardians.filter((name) => !barred.includes(name)).length < q,
  );
  return (reading.bound === 'earliest' ? areNeeded.includes(true) : !areNeeded.includes(false)) ? [] : barred;
}

/** When the claim was approved for the item. For heirs that takes matches, which only approvers sign. */
export function approvedAt(reading: Reading): number {
  const { claim, item, bound } = reading;
  if (claim.kind === 'recovery') return standingQuorumAt(reading, claim, claim.approvals, bound);
  const barred = barredFrom(reading);
  const named = namedIn(reading) ?? [];
  const needed = [claim.claimant, ...(bound === 'latest' ? claim.joined : [])].filter((name) => named.includes(name));
  const mayStandIn = bound === 'earliest' && claim.isAppointed;
  const matches = claim.matches.filter(
    (each) =>
      each.item === item &&
      !barred.includes(each.guardian) &&
      (mayStandIn || needed.every((name) => each.identified.includes(name))),
  );
  return Math.max(
    standingQuorumAt(reading, claim, matches, bound),
    namedAt(reading, claim, bound),
    deathCheckedAt(claim, matches, bound),
  );
}
