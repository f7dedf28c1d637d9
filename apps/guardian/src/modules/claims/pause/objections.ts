import type { ObjectionKind } from '@wardkeep/operator';
import { isDelayedByPause, isFinalClaimStatus, isWillAtStake, type SignedBy } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot, ItemSnapshot, KnownFacts } from '../status/claim-snapshot.js';

export interface Objection {
  /** The id of its statement. */
  readonly id: string;
  readonly kind: ObjectionKind;
  readonly by: SignedBy;
  readonly knownAt: number;
}

/** A claim's pauses and rejections, oldest first. */
export function objectionsOf({ pauses, votes }: KnownFacts): Objection[] {
  const paused = pauses.map(({ pause: { id, by, body }, knownAt }): Objection => {
    return { id, kind: body.link === undefined ? 'operator' : 'link', by, knownAt };
  });
  const rejected = votes
    .filter(({ vote }) => vote.decision === 'reject')
    .map(({ vote, knownAt }): Objection => ({ id: vote.statement.id, kind: 'rejection', by: vote.by, knownAt }));
  return [...paused, ...rejected].sort((a, b) => a.knownAt - b.knownAt);
}

/** Whether a claim can never open or take over anything more. A vetoed claim still can, after an override. */
export function hasEnded({ claim, state }: ClaimSnapshot, now: number): boolean {
  const isClosed = isFinalClaimStatus(claim.status) && claim.status !== 'released';
  return isClosed || state.isWithdrawn || state.isRejected === true || now > state.expiresAt;
}

/** The versions that the claim can open, and the wills that it can take over. */
export function reachableItems({ backups, wills }: ClaimSnapshot): ItemSnapshot[] {
  return [...backups.filter(({ isClaimable }) => isClaimable), ...wills.filter(isWillAtStake)];
}

/** Whether the claimant is told of a pause. */
export const isPauseShown = (snapshot: ClaimSnapshot, now: number): boolean =>
  !hasEnded(snapshot, now) && isDelayedByPause(reachableItems(snapshot), now);
