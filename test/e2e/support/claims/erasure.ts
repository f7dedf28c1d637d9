import type { BackupId, IdentityInput } from '@wardkeep/protocol/internal';
import { waitFor, type RunningFederation } from '../../harness/index.js';
import { untilReplicated } from './replication.js';
import type { SharedTime } from './shared-time.js';

/** Guardians 1 and 2 of three meet the owner and sign. Returns once all have erased the closed versions of her backup. */
export async function eraseAfterMeeting(
  federation: RunningFederation,
  time: SharedTime,
  { backupId, identity }: { readonly backupId: BackupId; readonly identity: IdentityInput },
): Promise<void> {
  const listed = `/admin/v1/erasures?backupId=${backupId}`;
  for (const node of [federation.at(1), federation.at(2)]) {
    const [{ closedBy }] = (await node.get(listed)).items;
    await node.post('/admin/v1/erasures', { backupId, closedBy: closedBy.id, identities: [identity] });
  }
  await untilReplicated(federation);
  // A node erases after its hourly comparison of records, and looks every minute whether that is due.
  await time.pass(2 * 3_600_000);
  for (const node of federation.nodes)
    await waitFor('the erasure', async () => (await node.get(listed)).items.length === 0, 90_000);
}
