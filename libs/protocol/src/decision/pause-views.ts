/** What owners, claimants and guardians are told about a claim's pause (promise 10). Times are milliseconds since 1970. */
import { LIMITS } from '../limits.js';
import { addSeconds, earliest, isReached } from '../times.js';
import type { ClaimedVersion } from './claimed-versions.js';
import { hasExpiredFor, type ClaimState } from './status/claim-state.js';

type Item = Pick<ClaimedVersion, 'state'>;

/**
 * The time before which a paused claim opens nothing more. It is never more than a week ahead, because an item that still
 * lacks approvals, or whose veto is overridden, can open a week later. An opened item counts only if no other is left.
 */
export function pauseLastsUntil(claim: ClaimState, items: readonly Item[], now: number): number {
  const threatened = items
    .filter(({ state }) => state.status !== 'vetoed')
    .map(({ state }) => state)
    .filter((state) => !hasExpiredFor(claim, state, now));
  const unopened = threatened.filter(({ status }) => status !== 'released');
  const ends = (unopened.length > 0 ? unopened : threatened).map(
    ({ heldSince, heirs, releasableAt }) => heldSince ?? heirs?.waiting?.untilIfTold ?? releasableAt,
  );
  return earliest(addSeconds(now, LIMITS.pauseSeconds), ...ends);
}

/** Whether a pause is holding an item back. Never before q approvals, when it would tell a claimant that a backup exists. */
export const isDelayedByPause = (items: readonly Item[], now: number): boolean =>
  items.some(
    ({ state }) => state.pause !== undefined && state.status !== 'vetoed' && !isReached(state.releasableAt, now),
  );

/** The federation's delay as a claimant is told it. While it runs she sees no backup's own date, so it includes the pause. */
export function shownDelayEnd({ delayEndsAt }: ClaimState, isDelayed: boolean, now: number): number | null {
  return isDelayed && !isReached(delayEndsAt, now) ? addSeconds(delayEndsAt, LIMITS.pauseSeconds) : delayEndsAt;
}
