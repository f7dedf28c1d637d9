/** Finds the items that a recovery has yet to bring to this device, and that no change made here can reach. */
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import type { ClaimOverview } from './views.js';

/** A recovery that has restored only some items. */
export interface Unrestored {
  readonly claimId: string;
  /** How many are left; null if the claim's status is unavailable. */
  readonly count: number | null;
}

type Claim = Pick<ClaimOverview, 'claimId' | 'status' | 'sent' | 'isFinished' | 'isPartlyRestored'>;

const mayBeHalfway = ({ status, sent, isFinished, isPartlyRestored }: Claim): boolean =>
  isFinished !== true &&
  !sent?.heir &&
  !['expired', 'rejected', 'withdrawn'].includes(status) &&
  (isPartlyRestored === true || status !== 'open');

/** Call this before listing the device's items, because `statusOf` takes over each will whose wait is over. */
export async function listUnrestored(
  claims: readonly Claim[],
  statusOf: (claimId: string) => Promise<Pick<ClaimStatusReport, 'progress'>>,
): Promise<Unrestored[]> {
  const found: Unrestored[] = [];
  for (const { claimId, isPartlyRestored } of claims.filter(mayBeHalfway)) {
    // A failure must not block the change. The apps point to the claim's status, which shows the cause.
    const report = await statusOf(claimId).catch(() => null);
    const { restored = 0, total = 0 } = report?.progress ?? {};
    if (report === null && isPartlyRestored === true) found.push({ claimId, count: null });
    if (restored > 0 && total > restored) found.push({ claimId, count: total - restored });
  }
  return found;
}
