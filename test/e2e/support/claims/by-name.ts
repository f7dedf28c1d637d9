import { waitFor, type GuardianNode } from '../../harness/index.js';

/** What a guardian records besides papers, as the admin API takes it. */
export type Ground =
  | { readonly kind: 'kit'; readonly code: string }
  | { readonly kind: 'contact'; readonly stated: string }
  | { readonly kind: 'member'; readonly backupId: string };

/** Guardians who have approved a claim match it to the backups that a ground fits. */
export async function matchOn(
  nodes: readonly GuardianNode[],
  { claimId }: { readonly claimId: string },
  ground: Ground,
  lostAt: number | null = null,
): Promise<void> {
  for (const node of nodes) {
    const path = `/admin/v1/cases/${claimId}`;
    await waitFor(`${node.name} to find a backup`, async () => (await node.get(path)).backups.length > 0);
    await node.post(`${path}/backup-match`, { grounds: [ground], lostAt });
  }
}
