// Index columns hold what the derivation gives (docs/protocol/owner.md).
import type { Life } from '../life.js';
import { quorumAt } from '../oracle/quorums.js';
import { standingApprovals } from '../oracle/release.js';
import { ClaimExpiryWorker, ColumnCheckService, Database, VersionColumnsService } from '../world/product.js';

/** Call it before time passes too, since the scrub would correct them. */
export async function checkVersionColumns(life: Life): Promise<void> {
  if (!life.isQuiet) return;
  for (const guardian of life.federation.up)
    for (const { name, backupId } of life.items) {
      const stale = await guardian.get(VersionColumnsService).findStale(guardian.get(Database), backupId);
      if (stale.size > 0) life.fail('columns', `${guardian.name} has stale columns for ${name}`);
    }
}

/** Call it once the nodes have swept their claims. Tolerance: the status of an unapproved claim lags when items come or go. */
export async function checkClaimColumns(life: Life): Promise<void> {
  const approved = life.liveClaims.filter(
    (claim) => quorumAt(life.situationOf(claim.owner), standingApprovals(claim), 'latest') < Infinity,
  );
  if (!life.isQuiet || approved.length === 0) return;
  for (const guardian of life.federation.up) {
    // After a jump in time all tasks run at once, so a peer's earlier time of a commit can arrive just after the sweep.
    await guardian.get(ClaimExpiryWorker).sweep();
    const stale: string[] = await guardian.get(ColumnCheckService).checkClaims();
    for (const { name, claimId } of approved)
      if (stale.includes(claimId)) life.fail('columns', `${guardian.name} has stale columns for ${name}`);
  }
}
