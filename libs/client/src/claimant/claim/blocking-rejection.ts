/** Tells when heirs may need a new claim because a guardian rejected theirs. */
import type { ClaimSummary } from './claim-summary.js';

/**
 * Whether a rejection may keep a backup from the heirs of an approved claim. A backup can require more approvals than
 * the claim does, and a rejection is final. Heirs do not learn that number, so they have to ask the guardians.
 */
export function mayBeBlockedByRejection(claim: Pick<ClaimSummary, 'status' | 'rejections' | 'heirs'>): boolean {
  const { status, rejections, heirs } = claim;
  const isApproved = status === 'approved' || status === 'released';
  return (
    isApproved &&
    rejections.length > 0 &&
    (heirs ?? []).some(({ missing, isDeclined }) => missing === 'NOT_MATCHED' && isDeclined !== true)
  );
}
