/** Tells a claimant why the claim cannot open a backup (docs/protocol/claims.md). */
import { findChangeAfterLoss, type LossViewer } from '../decision/by-name/after-loss.js';
import { withoutUnmatched } from '../decision/claim-views.js';
import type { ClaimedVersion } from '../decision/claimed-versions.js';
import { hasExpiredFor, isClosedStatus, type ClaimState } from '../decision/status/claim-state.js';
import { claimRules, type ClaimKind } from '../decision/votes/claim-rules.js';
import type { ClaimedWill } from '../decision/wills.js';
import type { ManifestHeader } from '../statements/backups.js';
import { isReached } from '../times.js';

/** Most pressing first. `after-release`: the owner committed the current version after a release to this claim. */
export const UNAVAILABLE_REASONS = [
  'damaged',
  'renamed',
  'after-release',
  'expired',
  'left-behind',
  'deleted',
] as const;

/** A backup under the claimed identity that the claim cannot open. */
export interface UnavailableBackup {
  readonly backupId: string;
  readonly reason: (typeof UNAVAILABLE_REASONS)[number];
}

/** A backup whose newest version is missing from the derived claim. */
export interface LostBackup extends UnavailableBackup {
  /** Null if the manifest is damaged. */
  readonly paths: ManifestHeader['paths'] | null;
}

/** Heirs learn of every backup with the q-th approval. A recovery's claimant does after the federation's delay. */
export function isListComplete(kind: ClaimKind, state: ClaimState, now: number): boolean {
  if (state.approvedAt === null || isClosedStatus(state.status)) return false;
  return claimRules(kind).isForHeirs || isReached(state.delayEndsAt, now);
}

/** A claimant learns of losses with the complete list, or after a release. */
export const mayLearnOfLosses = (kind: ClaimKind, state: ClaimState, now: number): boolean =>
  isListComplete(kind, state, now) || (state.approvedAt !== null && state.status === 'released');

/** An approved claim that can only reach older versions learns at once that they need a new claim (promise 7). */
export function backupsNeedingNewClaim(state: ClaimState, versions: readonly ClaimedVersion[]): UnavailableBackup[] {
  if (state.approvedAt === null || isClosedStatus(state.status) || versions.some((each) => each.isClaimable)) return [];
  const older = versions.filter(({ unclaimable }) => unclaimable !== 'loosened');
  return unavailableBackups('recovery', older, []).filter(({ reason }) => reason === 'expired');
}

/**
 * A recovery learns with the match that a backup is deleted or renamed, so that an override's delay can start at once (promise 7).
 * One that she closed herself is left out while she waits for another.
 */
export function goneAfterMatch(
  state: ClaimState,
  versions: readonly ClaimedVersion[],
  viewer: LossViewer,
): UnavailableBackup[] {
  if (state.approvedAt === null || isClosedStatus(state.status)) return [];
  const matched = new Set(versions.filter(({ byName }) => byName?.isMatched === true).map(({ backupId }) => backupId));
  const hasNone = versions.every(({ isClaimable }) => !isClaimable);
  return unavailableBackups('recovery', versions, [])
    .filter(({ backupId, reason }) => matched.has(backupId) && (reason === 'deleted' || reason === 'renamed'))
    .filter(({ backupId }) => hasNone || findChangeAfterLoss(backupId, versions, viewer) !== null);
}

/** Lists the backups without a claimable version, for a claimant who {@link mayLearnOfLosses}. */
export function unavailableBackups(
  kind: ClaimKind,
  versions: readonly ClaimedVersion[],
  lost: readonly LostBackup[],
  wills: readonly ClaimedWill[] = [],
): UnavailableBackup[] {
  const { isForHeirs } = claimRules(kind);
  const own = withoutUnmatched(versions).filter(({ state }) => state.heirs?.refusal?.code !== 'EXECUTOR_NOT_NAMED');
  const refused = own.flatMap(({ backupId, unclaimable, isOlder }): UnavailableBackup[] => {
    if (unclaimable === null) return [];
    if (unclaimable === 'loosened' || unclaimable === 'later-claim') return [{ backupId, reason: 'expired' }];
    if (unclaimable !== 'replaced') return [{ backupId, reason: unclaimable }];
    // An older version opens only to a new claim, just as after an expiry.
    return isOlder ? [{ backupId, reason: 'expired' }] : [];
  });
  const hidden = own.filter((each) => each.isHidden).map(({ backupId }) => ({ backupId, reason: 'damaged' }) as const);
  const renamed = [...own, ...wills].flatMap(({ backupId, renamedAt, deletedAt }): UnavailableBackup[] =>
    renamedAt === null ? [] : [{ backupId, reason: isForHeirs && deletedAt !== null ? 'deleted' : 'renamed' }],
  );
  // The owner may have closed the recovery path to heirs.
  const path = isForHeirs ? 'inheritance' : 'recovery';
  // Heirs who get something need not know what the owner took back.
  const hidesDeleted = isForHeirs && own.some(({ isClaimable }) => isClaimable);
  const reasons = [
    ...hidden,
    ...refused,
    ...renamed,
    ...lost.filter(({ paths }) => paths === null || paths[path] !== undefined),
  ]
    .filter(({ backupId }) => !versions.some((each) => each.backupId === backupId && each.isClaimable))
    .filter(({ reason }) => !hidesDeleted || reason !== 'deleted')
    .map(({ backupId, reason }) => [backupId, { backupId, reason }] as const);
  return [...new Map(reasons).values()];
}

/** Lists the backups for which a recovery has expired while another keeps it alive. Heirs learn that from their progress. */
export function expiredBackups(
  claim: ClaimState,
  visible: readonly ClaimedVersion[],
  now: number,
): UnavailableBackup[] {
  const ids = new Set(visible.map(({ backupId }) => backupId));
  for (const { backupId, state } of visible)
    if (state.heirs !== undefined || state.status !== 'releasable' || !hasExpiredFor(claim, state, now))
      ids.delete(backupId);
  return [...ids].map((backupId) => ({ backupId, reason: 'expired' }));
}

/** Lists what an expired recovery has left unopened, of the owners that it has reached. Others may be planted. */
export function unopenedBackups(
  versions: readonly ClaimedVersion[],
  wills: readonly Pick<ClaimedWill, 'ownerId' | 'takenBy'>[],
): UnavailableBackup[] {
  const opened = versions.filter(
    ({ state, unclaimable }) => state.status === 'released' || unclaimable === 'after-release',
  );
  const owners = new Set([...opened, ...wills.filter(({ takenBy }) => takenBy !== null)].map(({ ownerId }) => ownerId));
  const left = withoutUnmatched(versions).filter(
    (each) => each.isClaimable && each.deletedAt === null && owners.has(each.ownerId),
  );
  const ids = new Set(left.map(({ backupId }) => backupId));
  for (const { backupId } of opened) ids.delete(backupId);
  return [...ids].map((backupId) => ({ backupId, reason: 'expired' }));
}
