/** Combines the guardians' reports of a dispute. */
import type { FederationSize } from '@wardkeep/protocol/internal';
import type { Dispute } from '../../core/index.js';

/**
 * A dispute needs t guardians, and its date is the t-th earliest, so that fewer can invent neither.
 *
 * @param views - one for each guardian, of one item or of the claim
 */
export function disputeIn(
  views: Iterable<{ readonly dispute?: Dispute | undefined }>,
  { recoverThreshold }: FederationSize,
): { readonly dispute?: Dispute } {
  const disputes = [...views].flatMap(({ dispute }) => dispute ?? []);
  if (disputes.length < recoverThreshold) return {};
  const ends = disputes.flatMap(({ endsAt }) => endsAt ?? []).sort((a, b) => a - b);
  return { dispute: { endsAt: ends[recoverThreshold - 1] ?? null } };
}
