/** Finds the items that a recovery has yet to bring to this device, and that no change made here can reach. */
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import type { ClaimOverview } from './views.js';

/** A recovery that has restored only some items. */
export interface Unrestored {
  readonly claimId: string;
  /** How many are left; null if the claim's status is unavailable. */
  readonly count: number | null;
  /** How many more are from another device, and may be hers; absent if none are. */
  readonly others?: number;
}

type Claim = Pick<
  ClaimOverview,
  'federationId' | 'claimId' | 'status' | 'sent' | 'isFinished' | 'isRestored' | 'isPartlyRestored'
>;

const mayBeHalfway = ({ status, sent, isFinished, isPartlyRestored }: Claim): boolean =>
  isFinished !== true &&
  !sent?.heir &&
  !['rejected', 'withdrawn'].includes(status) &&
  (isPartlyRestored === true || status !== 'open');

/** Call this before listing the device's items, because `statusOf` takes over each will whose wait is over. */
export async function listUnrestored(
  claims: readonly Claim[],
  statusOf: (claimId: string) => Promise<Pick<ClaimStatusReport, 'progress'>>,
): Promise<Unrestored[]> {
  const found: Unrestored[] = [];
  const answered = new Set<string>();
  // Newest first: an earlier claim under the same name does not know what a later one has restored.
  for (const claim of [...claims].reverse()) {
    const { claimId, isPartlyRestored } = claim;
    const name = `${claim.federationId}/${claim.sent?.display ?? claimId}`;
    if (claim.isFinished === true || claim.isRestored === true) answered.add(name);
    if (answered.has(name) || !mayBeHalfway(claim)) continue;
    // A failure must not block the change. The apps point to the claim's status, which shows the cause.
    const report = await statusOf(claimId).catch(() => null);
    const { restored = 0, total = 0, others = [] } = report?.progress ?? {};
    if (report === null && isPartlyRestored === true && claim.status !== 'expired')
      found.push({ claimId, count: null });
    if (restored > 0) answered.add(name);
    if (restored > 0 && total + others.length > restored)
      found.push({ claimId, count: total - restored, ...(others.length > 0 && { others: others.length }) });
  }
  return found;
}
