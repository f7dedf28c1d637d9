/** The rules by which an enrolment that is never committed gives its use of an invite back (docs/protocol/membership.md#uses). */
import { LIMITS } from '../limits.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';

const HOLD_MS = LIMITS.inviteHoldSeconds * 1000;

/** Whether the use that a key took with versions staged until `stagedAt` may go to another key. */
export const hasHoldLapsed = (stagedAt: number, now: number): boolean => now >= stagedAt + HOLD_MS;

/** Whether a signer may have dropped the version since his receipt, by a clock that is as far ahead as peers accept. */
export const mayBeVoid = (receipts: readonly { readonly issuedAt: number }[], now: number): boolean =>
  receipts.some(({ issuedAt }) => hasHoldLapsed(issuedAt, now + LIMITS.clockSkewSeconds * 1000));

/**
 * Whether a commit's receipts still stand. A dropped version holds no use, so its receipts would let one use admit key after key.
 * A commit with a spare must not lose it unnoticed, as with expired receipts.
 *
 * @param hasDropped - the response of each signer who gave one
 */
export function receiptsStanding(
  signers: readonly GuardianIndex[],
  hasDropped: ReadonlyMap<GuardianIndex, boolean>,
  size: FederationSize,
): 'standing' | 'void' | 'unknown' {
  const left = signers.filter((index) => hasDropped.get(index) !== true);
  if (left.length < Math.min(size.minReceipts, signers.length)) return 'void';
  return size.hasApprovalQuorum(left.filter((index) => hasDropped.has(index))) ? 'standing' : 'unknown';
}
