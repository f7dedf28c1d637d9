/**
 * An item is disputed if a report covers its version or its conditions. Guardians cannot tell which of the key's acts were
 * hers, because the date can be too early, so nobody inherits until she or q guardians have said. Times are milliseconds since 1970.
 */
import { earliest, isReached, latest } from '../../times.js';
import { looserForHeirs } from '../conditions/heirs-terms.js';
import { isVoid, madeAt, type OwnerAct, type PolicyAct, type SeenItem } from '../owner/records.js';
import { acceptedBy, enrolledPolicyId, isCovered, policiesInEffect } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';
import { clearedAt, covers, isStanding, isSuspect, standingOverrides, voidFrom } from './overrides.js';

/**
 * The policies that an unreported key signed once an override covered another policy. Her device has asked her for each.
 * An earlier override with too late a date does not count: her recovery had no reason to ask then.
 */
export function choicesAfter(item: SeenItem, doubted: PolicyAct): PolicyAct[] {
  const overrides = standingOverrides(item).filter((each) => covers(each, doubted.by, acceptedBy(item, doubted)));
  const signedAt = earliest(...overrides.map((each) => each.signedAt));
  return policiesInEffect(item).filter(
    (act) => act.by !== doubted.by && isReached(signedAt, act.receivedAt) && !isCovered(item, act),
  );
}

/**
 * When her choice settled a covered policy; null if none has. Whoever takes over a will has not shown that it is hers.
 * Ben could pose as Ada and choose the old conditions that name him, so a will must also be renewed.
 */
function findSettledAt(item: SeenItem, covered: PolicyAct): number | null {
  const times = choicesAfter(item, covered).map(({ by, body, receivedAt }) => {
    if (body.paths.recovery !== undefined) return receivedAt;
    const renewal = item.commits.find((commit) => commit.by === by);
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
  return isLifted ? [...stops, ...carriedCopies(item, unsettled)] : stops;
}

const heirsIn = ({ body: { paths } }: PolicyAct): string =>
  JSON.stringify(paths.inheritance?.executors.map(({ digest }) => digest) ?? paths.recovery?.heirs !== false);

function loosenedIn({ body: later }: PolicyAct, { body: earlier }: PolicyAct): readonly string[] {
  const [a, b] = [later.paths.inheritance, earlier.paths.inheritance];
  return a === undefined || b === undefined ? [] : looserForHeirs(a, b);
}

/** Whether a policy has a covered one's heirs, and like it names others than she did or asks less of them. */
function repeatsChange(act: PolicyAct, covered: PolicyAct, hers: PolicyAct | undefined): boolean {
  if (heirsIn(act) !== heirsIn(covered)) return false;
  if (hers === undefined || heirsIn(act) !== heirsIn(hers)) return true;
  return loosenedIn(act, hers).some((field) => loosenedIn(covered, hers).includes(field));
}

/**
 * A recovery before the report may have signed the thief's conditions again, with her new key. A permission voids only his own
 * policy, so the copy must go on stopping heirs, or he would inherit through it.
 */
function carriedCopies(item: SeenItem, unsettled: readonly PolicyAct[]): PolicyAct[] {
  const [first] = unsettled;
  if (first === undefined) return [];
  const others = policiesInEffect(item).filter((act) => !isCovered(item, act));
  const hers = others.findLast(({ body }) => body.number < first.body.number);
  const isCopy = (act: PolicyAct): boolean => unsettled.some((each) => repeatsChange(act, each, hers));
  return others.slice(-1).filter((act) => isCopy(act) && !choicesAfter(item, first).includes(act));
}

/** Covered conditions do not bind heirs: the dispute stops them instead. A version keeps the policy that it was enrolled with. */
export function withoutCoveredPolicies(item: SeenItem, version: VersionState): VersionState {
  if (item.reports.length === 0) return version;
  const ownId = enrolledPolicyId(item, version);
  return { ...version, policies: version.policies.filter((each) => each.isSuspect !== true || each.id === ownId) };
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
