/** Which of an item's policies bind each of its versions. Times are milliseconds since 1970. */
import { PATHS, type Path } from '../../statements/fields.js';
import { earliest, latest } from '../../times.js';
import type { KnownPolicy } from '../conditions/applicable-policies.js';
import { takeOversOf } from './key-chain.js';
import { findFallback } from './lost-renewals.js';
import { isSuspect } from '../theft/overrides.js';
import { commitOf, isVoid, type ItemRecord, type PolicyAct, type SeenItem, type VersionRecord } from './records.js';
import type { NumberedPolicy } from './version-rules.js';

export interface StandingPolicy extends KnownPolicy {
  readonly id: string;
}

/** The policy that the guardians' receipts name. Its number proves nothing, since a thief could sign a lower one later. */
export const enrolledPolicyId = (item: ItemRecord, version: VersionRecord): string | undefined =>
  'policyId' in version.source ? version.source.policyId : commitOf(item, version)?.policyId;

/** By policy id: when a version that was staged with it was first committed. */
export function enrolmentTimes(item: ItemRecord): ReadonlyMap<string | undefined, number> {
  const times = [
    ...item.commits.map(({ policyId, receivedAt }) => [policyId, receivedAt] as const),
    ...item.versions.map((version) => [enrolledPolicyId(item, version), version.committedAt] as const),
  ];
  return new Map(times.toSorted(([, a], [, b]) => b - a));
}

/** A version is bound by its own policy, and by the item's other policies that took effect and are not void (promise 1). */
export function standingPoliciesOf(
  item: SeenItem,
  version: VersionRecord,
  enrolledAt: ReturnType<typeof enrolmentTimes>,
  now: number,
): StandingPolicy[] {
  const ownId = enrolledPolicyId(item, version);
  const own = item.policies.find(({ id }) => id === ownId);
  const fallback = findFallback(item, version);
  const paths = PATHS.filter(
    (path) => version.paths[path] !== undefined && fallback?.closedPaths.includes(path) !== true,
  );
  return item.policies.flatMap((act): StandingPolicy[] => {
    const receivedAt = policyCountsFrom(act, enrolledAt.get(act.id));
    if (receivedAt === null) return [];
    const restriction = isCovered(item, act) && { isSuspect: true, replacesEarlier: false };
    const policy = { id: act.id, body: act.body, receivedAt, ...restriction };
    if (act.id === ownId) return [policy];
    if (dropsPathOf(paths, act, own)) return [];
    if (isVoid(item, act.by, act.notBefore, now)) return [];
    // The override's date falls between the earliest and the latest time at which guardians can have accepted the policy.
    const mayBeVoid = isVoid(item, act.by, act.receivedAt, now);
    return [mayBeVoid || fallback?.isForDropped(act) === true ? { ...policy, replacesEarlier: false } : policy];
  });
}

/** The latest time at which guardians can have accepted a policy. Receipts date one that came with a version. */
export function acceptedBy({ commits }: ItemRecord, { id, receivedAt }: PolicyAct): number {
  return earliest(receivedAt, commits.find(({ policyId }) => policyId === id)?.committedAt);
}

export const isCovered = (item: SeenItem, act: PolicyAct): boolean =>
  item.reports.length > 0 && isSuspect(item, act.by, acceptedBy(item, act));

/** The policies that took effect and are now void or suspect, oldest first. */
export function disputedPoliciesOf(
  item: SeenItem,
  enrolledAt: ReturnType<typeof enrolmentTimes>,
  now: number,
): StandingPolicy[] {
  return item.policies
    .filter((act) => isCovered(item, act) || isVoid(item, act.by, act.notBefore, now))
    .flatMap((act) => {
      const receivedAt = policyCountsFrom(act, enrolledAt.get(act.id));
      return receivedAt === null ? [] : [{ id: act.id, body: act.body, receivedAt }];
    });
}

/** The changes of conditions, and the policies of committed versions, by number. */
export function policiesInEffect(item: ItemRecord): PolicyAct[] {
  const enrolledAt = enrolmentTimes(item);
  const inEffect = item.policies.filter(({ id, isChange }) => isChange || enrolledAt.has(id));
  return inEffect.sort((a, b) => a.body.number - b.body.number);
}

/**
 * A change of conditions counts from its acceptance. The policy of a renewal counts only from that renewal's commit, so an
 * uncommitted renewal changes no condition (promise 1).
 */
function policyCountsFrom({ isChange, receivedAt }: PolicyAct, committedAt: number | undefined): number | null {
  if (isChange) return receivedAt;
  return committedAt === undefined ? null : latest(receivedAt, committedAt);
}

/** A later policy without conditions for one of a version's paths is ignored, or anyone could open that path (promise 1). */
function dropsPathOf(paths: readonly Path[], { body }: PolicyAct, own: PolicyAct | undefined): boolean {
  const isLater = own === undefined || body.number >= own.body.number;
  return isLater && paths.some((path) => body.paths[path] === undefined);
}

/**
 * A will that was taken over unopened keeps the conditions that it had then (promise 1). The claimant has not shown that she
 * knows its secret, so she must not be able to make herself its heir. Versions that she makes afterwards are her own.
 *
 * @returns for each such take-over, the policies of the keys before it
 */
export function keptPoliciesOf(
  item: ItemRecord,
  version: VersionRecord,
  policies: readonly StandingPolicy[],
): StandingPolicy[][] {
  return takeOversOf(item).flatMap(({ isUnopened, manifestId, receivedAt }) => {
    if (isUnopened !== true) return [];
    const laterKeys = keysFirstInstalledSince(item, receivedAt);
    const isNewer = item.commits.some(
      (each) => each.manifestId === manifestId && each.backupVersion < version.backupVersion,
    );
    if (isNewer && laterKeys.has(version.madeBy)) return [];
    laterKeys.delete(version.madeBy);
    const later = new Set(item.policies.filter(({ by }) => laterKeys.has(by)).map(({ id }) => id));
    return [policies.filter(({ id }) => !later.has(id))];
  });
}

function keysFirstInstalledSince({ takeOvers }: ItemRecord, since: number): Set<string> {
  const keys = new Set(takeOvers.map(({ by }) => by));
  // A later `owner-key` can install any public key, also a former one.
  for (const { by, receivedAt } of takeOvers) if (receivedAt < since) keys.delete(by);
  return keys;
}

/**
 * The policy with the highest number among a version's own, the owner's changes, void or not, and dropped renewals'.
 *
 * @param assumed - stands in for the version's own policy if that is unknown, or if the version is only staged
 */
export function newestPolicyOf(item: ItemRecord, version: VersionRecord | undefined, assumed: NumberedPolicy) {
  const dropped = item.commits.filter(({ manifestId }) => item.dropped?.has(manifestId) === true);
  const policies = item.policies.map(({ id, body, isChange }) => ({
    id,
    number: body.number,
    isChange: isChange || dropped.some(({ policyId }) => policyId === id),
  }));
  const own = version && policies.find(({ id }) => id === enrolledPolicyId(item, version));
  return policies
    .filter(({ isChange }) => isChange)
    .reduce<NumberedPolicy>((newest, next) => (next.number > newest.number ? next : newest), own ?? assumed);
}
