/**
 * A pause gives an owner who holds no key a week to reach her guardians (promise 2). It is unrelated to a node that is paused
 * after a restore. Times are milliseconds since 1970.
 */
import { LIMITS } from '../../limits.js';
import { addSeconds, latest } from '../../times.js';

/** A claim's pause, as it bears on one item. */
export interface ClaimPause {
  /** When this node accepted the claim's first pause. Later ones add nothing. */
  readonly at: number;
  /** When overrides lift the vetoes on the item. The week must not pass while a veto stops the claim anyway. */
  readonly vetoLiftedAt: number | null;
}

/** A pause that has moved the end of a wait. */
export interface AppliedPause extends ClaimPause {
  /** The end of the wait without the pause. */
  readonly waitEnd: number;
}

/**
 * The week follows the wait, so an accomplice who pauses early uses none of it up. If a wait ends on 10 March, a pause on
 * 1 March lasts until 17 March, and one on 12 March until 19 March.
 */
export function afterPause(waitEnd: number, pause: ClaimPause | undefined): number {
  return pause === undefined ? waitEnd : addSeconds(latest(waitEnd, pause.at, pause.vetoLiftedAt), LIMITS.pauseSeconds);
}

/** A pause does not revive a claim that had expired for the item, or old approvals would become valid again (promise 1). */
export const isPausedInTime = (pause: ClaimPause | undefined, deadline: number | null): pause is ClaimPause =>
  pause !== undefined && deadline !== null && pause.at <= deadline;

/** Whether the pause came after the wait, so that a peer may have accepted a take-over before it knew of the pause. */
export const isLatePause = (pause: AppliedPause | undefined): pause is AppliedPause =>
  pause !== undefined && pause.at > pause.waitEnd;
