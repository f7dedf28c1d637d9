/**
 * What an owner must still do for an item that she has taken over (docs/protocol/recovery.md). Guardians cannot tell which of a
 * stolen key's policies are hers, because the date of an override can be too early. Times are milliseconds since 1970.
 */
import { LIMITS } from '../limits.js';
import type { Membership } from '../membership/membership.js';
import { samePaths } from '../statements/fields.js';
import { addSeconds, isReached } from '../times.js';
import { isAfterRecordedLoss } from './by-name/recorded-losses.js';
import { findCarriedPolicy } from './conditions/carried-policy.js';
import { strictest } from './conditions/heirs-terms.js';
import { termsForHeirs } from './heirs-version.js';
import type { ItemState } from './owner/owner-state.js';
import type { PolicyAct } from './owner/records.js';
import { enrolledPolicyId, isCovered, type StandingPolicy } from './owner/standing-policies.js';
import type { VersionState } from './owner/versions.js';
import { choicesAfter } from './theft/choice.js';
import { stopsForHeirs, withoutCoveredPolicies } from './theft/dispute.js';
import { voidFrom } from './theft/overrides.js';

/** One of the policies that may be the owner's last. */
export interface CandidatePolicy extends StandingPolicy {
  /** Whether an override covers it, in effect or not. */
  readonly isVoid: boolean;
  /** Whether a former key signed it after the loss that guardians recorded in a match. */
  readonly isAfterLoss: boolean;
  /** Set on a policy that her new key signed before the theft was known. It may be a copy of the thief's. */
  readonly isCarried?: boolean;
}

/** A candidate with a text that is equal for equal conditions and plans. */
type ComparedPolicy = CandidatePolicy & { readonly content: string };

/** Her own changes precede a thief's, so a list that is too long keeps its beginning and only this many of its newest. */
const NEWEST_KEPT = 8;

/**
 * The last policy that stands, those that were replaced since 30 days before the claim opened or since a recorded loss, and all since the
 * first that an override covers (promise 1). Oldest first; empty once her new key has signed a policy, unless a covered one is still unanswered.
 *
 * @param item - as a recovery sees it
 * @param version - the one that she took over, or her renewal of it
 * @param lostAt - the earliest loss in the claim's matches of any backup, because one phone also holds her other items
 */
export function candidatePolicies(
  item: ItemState,
  version: VersionState,
  claimOpenedAt: number,
  lostAt: number | null = null,
): CandidatePolicy[] {
  const { record } = item;
  const all = markedPolicies(item, version, lostAt);
  const openAt = all.findIndex(({ isVoid, act }, at) => {
    const isReplaced = all.slice(at).some((later) => !later.isVoid && later.act.by === act.by);
    return isVoid && !isReplaced && choicesAfter(record, act).length === 0;
  });
  if (openAt < 0 && all.some(({ act }) => act.by === record.ownerKey)) return [];
  const standing = (openAt < 0 ? all : all.slice(0, openAt)).filter(({ isVoid }) => !isVoid);
  const isSettled = ({ receivedAt, isAfterLoss }: CandidatePolicy): boolean =>
    !isAfterLoss && addSeconds(receivedAt, LIMITS.looserInheritanceSeconds) <= claimOpenedAt;
  const open = openAt < 0 ? [] : all.slice(openAt);
  const found = [
    ...standing.slice(Math.max(0, standing.findLastIndex(isSettled))),
    // She may notice the theft only after a recovery has carried the thief's conditions over.
    ...open.map((each) => (each.isVoid ? each : { ...each, isCarried: true })),
  ];
  return found.filter((_, at) => at < LIMITS.offeredPolicies - NEWEST_KEPT || at >= found.length - NEWEST_KEPT);
}

/** An undated override covers all that a key ever signed, but leaves the oldest version its own policy. */
function markedPolicies(
  { record, versions }: ItemState,
  version: VersionState,
  lostAt: number | null,
): (CandidatePolicy & { readonly act: PolicyAct })[] {
  const [oldest = version] = versions.toSorted((a, b) => a.backupVersion - b.backupVersion);
  const known = [...version.policies, ...version.disputedPolicies];
  const marked = record.policies.flatMap((act) => {
    const { id, by, notBefore } = act;
    const policy = known.find((each) => each.id === id);
    if (policy === undefined) return [];
    const isVoided = voidFrom(record, by, notBefore) !== null && id !== enrolledPolicyId(record, oldest);
    const { receivedAt } = policy;
    const isAfterLoss =
      isAfterRecordedLoss(record, { by, receivedAt }) || (by !== record.ownerKey && isReached(lostAt, receivedAt));
    return [{ ...policy, act, isAfterLoss, isVoid: isVoided || isCovered(record, act) }];
  });
  return marked.sort((a, b) => a.body.number - b.body.number);
}

/**
 * The owner must choose if the candidates differ, or if all are void. Equal ones are offered once, as standing and from before a loss if one is.
 * Only a policy with the version's paths can be signed for it.
 *
 * @returns null if her device may sign the standing policy again unasked
 */
export function findPolicyChoice<P extends ComparedPolicy>(
  candidates: readonly P[],
  { paths, fallback }: Pick<VersionState, 'paths' | 'fallback'>,
): { readonly reason: 'void' | 'changed'; readonly offered: readonly P[] } | null {
  const distinct = candidates.filter((policy) => {
    const equal = candidates.filter(({ content, isCarried }) => content === policy.content && isCarried !== true);
    const standing = equal.filter(({ isVoid }) => !isVoid);
    return (
      policy === (standing.findLast(({ isAfterLoss }) => !isAfterLoss) ?? standing.at(-1) ?? equal.at(-1) ?? policy)
    );
  });
  const offered = distinct.filter(({ body }) => samePaths(body.paths, paths));
  // Conditions for a path that a lost renewal had removed must not come back.
  if (offered.length === 0 || (fallback?.closedPaths.length ?? 0) > 0) return null;
  if (distinct.some(({ isVoid }) => isVoid)) return { reason: 'void', offered };
  return distinct.length > 1 ? { reason: 'changed', offered } : null;
}

/**
 * Whether a former key's version or conditions would still stand in her heirs' way once every pending change has taken effect.
 * A renewal ends that, and her device must say so (promise 10).
 *
 * @param own - the version that she took over, as a recovery sees it
 * @param forHeirs - the same version and its item, as heirs see them
 */
export function areHeirsBlocked(
  own: VersionState,
  forHeirs: { readonly item: ItemState; readonly version: VersionState },
  membership: Membership,
  now: number,
): boolean {
  const { item, version } = forHeirs;
  const on = own.paths.inheritance === undefined ? 'recovery' : 'inheritance';
  const [path, ownerPolicy] = [own.paths[on], findCarriedPolicy(own.policies, own.paths)];
  if (path === undefined || ownerPolicy === null) return false;
  const termsOf = (each: VersionState) =>
    termsForHeirs({ version: each, on, path }, addSeconds(now, LIMITS.looserInheritanceSeconds), membership);
  const wanted = termsOf({ ...own, policies: [ownerPolicy], keptPolicies: [] });
  if (wanted === null) return false;
  const actual = termsOf(withoutCoveredPolicies(item.record, version));
  if (actual === null || !version.isCurrent || stopsForHeirs(item.record, item.versions, now).length > 0) return true;
  return JSON.stringify(strictest(wanted, actual)) !== JSON.stringify(strictest(wanted, wanted));
}
