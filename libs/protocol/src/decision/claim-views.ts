/** Selects from a derived claim what its claimant and its owners are shown (promise 10). */
import { compareTimes, earliest, isReached } from '../times.js';
import { isUnmatched } from './by-name/backup-match.js';
import { isAtStake, type ClaimedVersion } from './claimed-versions.js';
import type { DerivedClaim } from './derive-claim.js';
import { commitOf } from './owner/records.js';
import type { BackupState } from './status/backup-state.js';
import { hasExpiredFor, type ClaimState } from './status/claim-state.js';
import type { ClaimedWill } from './wills.js';

const isLive = ({ status, approvedAt }: ClaimState): boolean =>
  approvedAt !== null && !['rejected', 'withdrawn', 'expired'].includes(status);

/**
 * Leaves out the items that a claimant must not learn of before guardians have matched them. An item stays if the claim can
 * open another of its versions with a sentence.
 */
export function withoutUnmatched<V extends ClaimedVersion>(versions: readonly V[]): V[] {
  const secret = new Set(versions.filter(isUnmatched).map(({ backupId }) => backupId));
  for (const each of versions) if (each.isClaimable && !isUnmatched(each)) secret.delete(each.backupId);
  return versions.filter((each) => !secret.has(each.backupId) && !isUnmatched(each));
}

/** From the q-th approval, a claimant is told that guardians could still match a backup to her (promise 7). */
export const hasUnmatched = (state: ClaimState, versions: readonly ClaimedVersion[]): boolean =>
  isLive(state) && versions.some((each) => awaitsMatch(each) && (each.isClaimable || explainsAbsence(each, versions)));

/** Another item can keep an heirs' claim alive after its deadline for matches (promise 10). */
const awaitsMatch = (version: ClaimedVersion): boolean =>
  isUnmatched(version) && version.state.heirs?.refusal?.code !== 'CLAIM_EXPIRED';

/** A thief may have deleted or renamed her only backup. She must learn of that, but only once it is matched to her. */
function explainsAbsence(version: ClaimedVersion, all: readonly ClaimedVersion[]): boolean {
  const { unclaimable, renamedAt, isHidden, isOlder } = version;
  const isGone = unclaimable === 'deleted' || unclaimable === 'loosened' || renamedAt !== null || isHidden || isOlder;
  return isGone && all.every(({ byName }) => byName?.isMatched !== true);
}

/**
 * The versions that a claimant may see: claimable ones, after approval and the earlier of their own and the federation's delay.
 * A recovery sees one that needs matches as soon as it has them, so that she learns its date and any doubt while there is time to act.
 */
export function visibleVersions<V extends ClaimedVersion>(state: ClaimState, versions: readonly V[], now: number): V[] {
  if (!isLive(state)) return [];
  const isDue = (each: V): boolean =>
    (each.byName !== null && each.terms === null) ||
    isReached(state.delayEndsAt, now) ||
    isReached(each.state.releasableAt, now);
  return withoutUnmatched(versions).filter((each) => each.isClaimable && isDue(each));
}

/** The wills that a claimant may see: all but renamed ones, after approval and either the federation's delay or a release. */
export function visibleWills<W extends ClaimedWill>(state: ClaimState, wills: readonly W[], now: number): W[] {
  const isShown = isLive(state) && (state.status === 'released' || isReached(state.delayEndsAt, now));
  return wills.filter(({ takenBy, renamedAt }) => (isShown && renamedAt === null) || takenBy !== null);
}

/**
 * The version whose status is that of its item: a released one, or else the claimable one that opens first, or else the newest.
 * An item that the claim cannot open is omitted, unless it was released, vetoed or overridden.
 */
export function itemsAtStake<V extends ClaimedVersion>(versions: readonly V[]): V[] {
  const opensAt = ({ isClaimable, state }: V): number | null => (isClaimable ? state.releasableAt : null);
  const compare = (a: V, b: V): number =>
    Number(b.state.status === 'released') - Number(a.state.status === 'released') ||
    Number(b.isClaimable) - Number(a.isClaimable) ||
    compareTimes(opensAt(a), opensAt(b)) ||
    b.backupVersion - a.backupVersion;
  const items = new Map<string, V>();
  for (const version of versions) {
    const other = items.get(version.backupId);
    if (other === undefined || compare(version, other) < 0) items.set(version.backupId, version);
  }
  const isNews = ({ isClaimable, overriddenAt, state }: V): boolean =>
    isClaimable || overriddenAt !== null || state.status === 'released' || state.status === 'vetoed';
  return [...items.values()].filter((item) => isAtStake(item) && isNews(item));
}

/** Whether a version's wait began with its own commit, because it replaced an earlier one after the claim was approved. */
export function hasRestartedWait({ approvedAt }: ClaimState, version: ClaimedVersion): boolean {
  const { state, committedAt, backupVersion, record } = version;
  if (approvedAt === null || backupVersion === 1 || state.waitingSince !== committedAt) return false;
  // A node that was offline waits from when it received the commit, which the owner may have signed long before.
  return earliest(committedAt, commitOf(record, version)?.committedAt) > approvedAt;
}

/** The status of a claim on one item. A claim that has opened one item can end for the others. */
export function itemStatusOf(
  { state }: Pick<DerivedClaim, 'state'>,
  { state: own }: Pick<ClaimedVersion, 'state'>,
  now: number,
): BackupState['status'] | 'withdrawn' | 'rejected' | 'expired' {
  if (own.status === 'released') return 'released';
  if (state.isWithdrawn) return 'withdrawn';
  if (state.isRejected === true) return 'rejected';
  return state.status === 'expired' || hasExpiredFor(state, own, now) ? 'expired' : own.status;
}
