// Which versions and plans guardians have to keep (promise 6), and which they have to erase.
import {
  type Act,
  type Bound,
  type Claim,
  dateOf,
  DAY,
  type Item,
  lastOf,
  PERIODS,
  type Situation,
  type Version,
  waitsRestartedAt,
  lineageOf,
  type Policy,
  type Reading,
} from './history.js';

/** How long a replaced plan stays that no version needs. */
const RETENTION = 120 * DAY;

const hasPathForHeirs = ({ form }: Item, { policy }: Version): boolean => policy.will !== null && form !== 'unplanned';
const deletionDelayOf = (item: Item, version: Version): number =>
  PERIODS[hasPathForHeirs(item, version) ? 'inheritance' : 'recovery'].loosening;

/** The renewals and deletions after a version, oldest first. */
const endsOf = (item: Item, version: Version): Act[] =>
  [...item.versions, ...item.deletions].filter(({ at }) => at > version.at).sort((a, b) => a.at - b.at);

/** Room: a live claim may hold up a deletion or an erasure, since a thief may have asked for it. */
const afterClaims = (
  situation: Situation,
  due: number,
  endOf = ({ closedAt }: Claim) => closedAt ?? Infinity,
): number =>
  situation.owner.claims.reduce(
    (time, claim) => (claim.openedAt < time ? Math.max(time, dateOf(situation, endOf(claim), 'latest')) : time),
    due,
  );

/** Room: a claim that has opened an item stays open for the others, and guardians may not know yet that it has ended. */
const keptUntil = ({ closedAt, kind }: Claim): number =>
  (closedAt ?? Infinity) + PERIODS[kind].undecided + PERIODS[kind].ready;

/** Room: a take-over preserves earlier statements, yet whoever recovers an item wants to keep it. */
const mayBeUndone = (item: Item, act: Act): boolean => item.deletions.includes(act) && lastOf(item.takeOvers) > act.at;

/** Whether a deletion keeps claimants from a version. */
export function isDeleted(situation: Situation, item: Item, version: Version, deletion: Act, bound: Bound): boolean {
  if (deletion.at < version.at) return false;
  if (bound === 'latest')
    return situation.now > dateOf(situation, deletion.at, 'earliest') + deletionDelayOf(item, version);
  const due =
    dateOf(situation, Math.max(deletion.at, waitsRestartedAt(situation)), 'latest') +
    Math.max(...item.versions.map((each) => deletionDelayOf(item, each)));
  return !mayBeUndone(item, deletion) && situation.now > afterClaims(situation, due);
}

/** A claim that opens after a deletion's delay is shut out, whatever other claims hold the deletion up. */
export function isDeletedFor(reading: Reading, version: Version, deletion: Act): boolean {
  const { owner, claim, item, bound } = reading;
  const alone = { ...reading, owner: { ...owner, claims: lineageOf(claim).reverse() } };
  return isDeleted(alone, item, version, deletion, bound);
}

export const isCurrent = (item: Item, version: Version): boolean => endsOf(item, version).length === 0;

/** No key and no lapse of time erases a version. */
export const mustBeKept = ({ erasure }: Version): boolean => erasure === undefined;

/** Room: a replaced version waits for copies of its successor, which only scripts make. */
export function mustBeErased(situation: Situation, item: Item, { erasure }: Version): boolean {
  if (erasure?.isDeleted !== true || Math.max(lastOf(item.versions), lastOf(item.takeOvers)) > erasure.at) return false;
  const from = Math.max(dateOf(situation, erasure.at, 'latest'), situation.guardian?.heldSince ?? 0);
  return situation.now > afterClaims(situation, from, keptUntil);
}

/** Promise 7: whenever a theft comes to light, guardians must be able to identify the heirs to whom she had left a version. */
const namesHeirs = ({ form }: Item, { will }: Policy): boolean =>
  form !== 'unplanned' && will !== null && will.executors.length > 0;

/** A replaced plan is kept for 120 days, and with a retained version if it is its last or names its heirs, or the version has no sentence. */
export function mustKeepPlan(situation: Situation, item: Item, policy: Policy): boolean {
  const version = item.versions.findLast(({ at }) => at <= policy.at)!;
  if (version.isLost || !mustBeKept(version)) return false;
  const next = item.policies.find(({ at }) => at > policy.at);
  if (
    next === undefined ||
    version.isByName ||
    namesHeirs(item, policy) ||
    item.versions.some((each) => each.policy === next)
  )
    return true;
  return situation.now < dateOf(situation, next.at, 'earliest') + RETENTION;
}

/** Room: a retained version may need the plan that it was enrolled with, or its last one. */
export function mustErasePlan(situation: Situation, item: Item, policy: Policy): boolean {
  if (item.versions.every((each) => mustBeErased(situation, item, each))) return true;
  const version = item.versions.findLast(({ at }) => at <= policy.at)!;
  const next = item.policies.find(({ at }) => at > policy.at);
  if (next === undefined || version.broughtBackAt !== undefined) return false;
  const isOfVersion = item.versions.some((each) => each.policy === policy || each.policy === next);
  const isKeptCondition = item.form === 'will' && lastOf(item.takeOvers) > policy.at;
  if ((isOfVersion || isKeptCondition) && !mustBeErased(situation, item, version)) return false;
  const needing = item.versions.filter(({ at, isByName }) => at <= policy.at && (isByName || namesHeirs(item, policy)));
  if (needing.some((each) => !mustBeErased(situation, item, each))) return false;
  const from = Math.max(
    dateOf(situation, Math.max(next.at, waitsRestartedAt(situation)), 'latest'),
    situation.guardian?.heldSince ?? 0,
  );
  return situation.now > afterClaims(situation, from + RETENTION);
}

/** Between which times a claim's identities and evidence are erased (docs/protocol/claims.md, "Erasure"). */
export function claimErasedAt(situation: Situation, claim: Claim, bound: Bound): number {
  const opened = [...claim.releases, ...(bound === 'latest' ? claim.takenWills : [])];
  const kept = (opened.length > 0 ? 365 : 90) * DAY;
  if (bound === 'earliest') return dateOf(situation, opened[0]?.at ?? claim.openedAt, bound) + kept;
  const ends = situation.owner.claims
    .filter((each) => lineageOf(each).includes(claim))
    .map(({ closedAt }) => closedAt ?? Infinity);
  return (
    dateOf(situation, Math.max(...ends, waitsRestartedAt(situation), situation.guardian?.heldSince ?? 0), bound) + kept
  );
}
