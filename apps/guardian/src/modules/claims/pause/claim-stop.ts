import { isReached, isWillAtStake } from '@wardkeep/protocol/internal';
import { type ClaimSnapshot, type ItemSnapshot, itemsOf } from '../status/claim-snapshot.js';
import type { ClaimStatusService } from '../status/claim-status.service.js';
import { findRefusal } from '../status/release-verdict.js';
import { hasEnded, reachableItems } from './objections.js';

/** A veto by a key that may be stolen, or that guardians are overriding, can still be lifted. */
const isStoppedForGood = ({ vetoedBy, isDisputed, overriddenAt }: ItemSnapshot): boolean =>
  vetoedBy.length > 0 && !isDisputed && overriddenAt === null;

/**
 * Why a pause would hold nothing back: owners have `stopped` the claim, or it has `ended` for every item. Null while it can
 * reach anything, or this node cannot tell. A link does not say whose warning it was in, so every owner's items count.
 */
export async function findClaimStop(
  claims: Pick<ClaimStatusService, 'listNamed'>,
  snapshot: ClaimSnapshot,
  now: number,
): Promise<'stopped' | 'ended' | null> {
  if (hasEnded(snapshot, now)) return 'ended';
  const { backups, wills, damaged } = snapshot;
  const hasOverrideAhead = backups.some(({ overriddenAt }) => overriddenAt !== null && !isReached(overriddenAt, now));
  if (damaged.length > 0 || hasOverrideAhead || backups.some(({ isHidden }) => isHidden)) return null;
  const isShut =
    backups.every(
      (each) => !each.isClaimable || isStoppedForGood(each) || findRefusal(snapshot, each, now) === 'CLAIM_EXPIRED',
    ) && wills.filter(isWillAtStake).every((each) => each.takenBy !== null || isStoppedForGood(each));
  // A claim that has neither opened anything nor met a veto or its deadline may yet reach a new version.
  const hasCause =
    reachableItems(snapshot).length > 0 || itemsOf(snapshot).some(({ state }) => state.status === 'released');
  if (!isShut || !hasCause) return null;
  // Owners under a name that guardians have not confirmed are warned too, and the snapshot lacks their items.
  const derived = new Set<string>([...backups, ...wills].map(({ backupId }) => backupId));
  const named = await claims.listNamed(snapshot);
  if (named.some(({ row, isVetoed }) => !derived.has(row.backup_id) && !isVetoed)) return null;
  return reachableItems(snapshot).some(isStoppedForGood) ? 'stopped' : 'ended';
}
