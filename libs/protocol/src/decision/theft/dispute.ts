/**
 * An item is disputed if a report covers its version or its conditions. Guardians cannot tell which of the key's acts were
 * hers, because the date can be too early, so nobody inherits until she or q guardians have said. Times are milliseconds since 1970.
 */
import { earliest, latest } from '../../times.js';
import { isVoid, madeAt, type OwnerAct, type PolicyAct, type SeenItem } from '../owner/records.js';
import { acceptedBy, enrolledPolicyId, isCovered, policiesInEffect } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';
import { choicesAfter, copiesOf, mixedPolicies } from './choice.js';
import { clearedAt, isStanding, isSuspect, voidFrom } from './overrides.js';

/**
 * When her choice settled a covered policy; null if none has. Whoever takes over a will has not shown that it is hers.
 * Ben could pose as Ada and choose the old conditions that name him, so a will must also be renewed, by that key or a later one.
 */
function findSettledAt(item: SeenItem, covered: PolicyAct): number | null {
  const times = choicesAfter(item, covered).map(({ by, body, receivedAt }) => {
    if (body.paths.recovery !== undefined) return receivedAt;
    const renewal = item.commits.find(
      (commit) => commit.by === by || (commit.notBefore > receivedAt && !isSuspect(item, commit.by, commit.notBefore)),
    );
    return renewal === undefined ? null : latest(receivedAt, renewal.receivedAt);
  });
  return earliest(...times);
}

const coveredPolicies = (item: SeenItem): PolicyAct[] =>
  item.reports.length === 0 ? [] : policiesInEffect(item).filter((act) => isCovered(item, act));

/** The covered policies that she has not settled, whether or not they are void for this claim. */
export const unsettledPolicies = (item: SeenItem): PolicyAct[] =>
  coveredPolicies(item).filter((act) => findSettledAt(item, act) === null);

/** A covered act as a veto. It objects from the report on, and a permission lifts it if that voids the act. */
function asVeto({ backupId, reports }: SeenItem, by: string, at: number): OwnerAct {
  const reportedAt = earliest(...reports.filter((each) => each.ownerKey === by).map(({ signedAt }) => signedAt));
  return { backupId, by, issuedAt: at, notBefore: at, receivedAt: latest(at, reportedAt) };
}

/** A covered version stops its own recovery. Its maker could otherwise take the item over, and settle the dispute himself. */
export const stopsOfVersion = (item: SeenItem, version: VersionState): OwnerAct[] =>
  version.isCurrent && version.isSuspect ? [asVeto(item, version.madeBy, madeAt(item, version))] : [];

/** A dispute stops all heirs as a veto does (promise 1). */
export function stopsForHeirs(item: SeenItem, versions: readonly VersionState[], now: number): OwnerAct[] {
  const unsettled = unsettledPolicies(item);
  const stops = [
    ...unsettled.map((act) => asVeto(item, act.by, act.notBefore)),
    ...versions.flatMap((version) => stopsOfVersion(item, version)),
  ];
  const isLifted = stops.every(({ by, notBefore }) => isVoid(item, by, notBefore, now));
  return isLifted ? [...stops, ...mixedPolicies(item, unsettled)] : stops;
}

/** Covered conditions do not bind heirs: the dispute stops them instead. A version keeps the policy that it was enrolled with. */
export function withoutCoveredPolicies(item: SeenItem, version: VersionState): VersionState {
  if (item.reports.length === 0) return version;
  const ownId = enrolledPolicyId(item, version);
  const { policies } = withoutCopies(item, version);
  return { ...version, policies: policies.filter((each) => each.isSuspect !== true || each.id === ownId) };
}

/**
 * For a recovery, nothing since the first disputed policy ends her earlier conditions (promise 2). Her new key may have carried
 * the thief's shorter delay over before she reported him.
 */
export function withDisputePending(item: SeenItem, version: VersionState): VersionState {
  const [first] = unsettledPolicies(item);
  if (first === undefined) return version;
  const policies = version.policies.map((each) =>
    each.body.number > first.body.number ? { ...each, replacesEarlier: false } : each,
  );
  return { ...version, policies };
}

export function withoutCopies(item: SeenItem, version: VersionState): VersionState {
  const copies = copiesOf(item);
  return copies.size === 0 ? version : { ...version, policies: version.policies.filter(({ id }) => !copies.has(id)) };
}

/** When a revocation last freed one of an item's policies; null if none has. */
export function findUnblockedAt(item: SeenItem): number | null {
  if (item.reports.length === 0) return null;
  return latest(...item.policies.map((act) => clearedAt(item, act.by, acceptedBy(item, act))));
}

/**
 * When her choice, or her renewal of a covered version, last ended a dispute; null if neither has. She had no reason to veto
 * heirs whom the dispute stopped, so their wait starts again, as every wait does after a revocation (promise 2).
 */
export function findDisputeEnd(item: SeenItem): number | null {
  const covered = item.commits.filter(({ by, notBefore }) => isSuspect(item, by, notBefore));
  const last = latest(...covered.map(({ backupVersion }) => backupVersion));
  const renewals = last === null ? [] : item.commits.filter(({ backupVersion }) => backupVersion > last);
  const choices = coveredPolicies(item).map((act) => findSettledAt(item, act));
  return latest(earliest(...renewals.map(({ receivedAt }) => receivedAt)), ...choices);
}

/** Whether a veto is the act of a key that guardians have overridden, and so may not be hers (promise 10). */
export const isDoubted = (item: SeenItem, { by, notBefore }: Pick<OwnerAct, 'by' | 'notBefore'>): boolean =>
  isSuspect(item, by, notBefore) || voidFrom(item, by, notBefore) !== null;

/** Whether an item is disputed, or held by a key that guardians have overridden. Nothing of it is erased then (promise 6). */
export const isInDoubt = (item: SeenItem): boolean =>
  [...item.reports, ...item.overrides].some((each) => isStanding(each) && each.ownerKey === item.ownerKey) ||
  unsettledPolicies(item).length > 0;
