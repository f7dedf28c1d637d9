// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { type Body, signStatement } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { codeOf } from '../../testing/claimants.fixture.js';
import { deleteRows, findRow, listRows } from '../../testing/tables.js';
import { StatementService } from '../statements/statement.service.js';
import { type Enrolled, enrolOn } from './enrolled.fixture.js';
import { refresh, newestReshareOn, type Nodes } from './refresh.fixture.js';

describe('when a reshare meets backups in every state', () => {
  let federation: NodeFederation;
  let nodes: Nodes;
  let versions: Enrolled[];
  let halfHeld: Enrolled;
  let lost: Enrolled;
  let staged: Enrolled;
  let deleted: Enrolled;
  beforeAll(async () => {
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    nodes = federation.nodes as Nodes;
    versions = [await enrolOn(nodes)];
    while (versions.length < 8) versions.push(await enrolOn(nodes, { after: versions.at(-1)! }));
    [halfHeld, lost, deleted] = [await enrolOn(nodes), await enrolOn(nodes), await enrolOn(nodes)];
    staged = await enrolOn(nodes, { isCommitted: false });
    await nodes[2]!.get(Database).write(async (tx) => {
      for (const table of ['backup_parts', 'epoch_parts', 'payloads', 'backups'] as const)
        await deleteRows(tx, table, { manifest_id: halfHeld.manifest.id });
    });
    for (const node of nodes.slice(1)) await dropParts(node, lost);
    for (const node of nodes) await node.get(StatementService).accept({ text: deletionOf(deleted) }, 'client');
    const reshareId = await refresh(nodes);
    for (const node of nodes.slice(0, 2)) await eventually(() => consents(node, reshareId));
    for (const node of nodes) await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
  });
  afterAll(() => federation?.stop());

  const dropParts = (node: FederationNode, { manifest }: Enrolled): Promise<unknown> =>
    node.get(Database).write((tx) => deleteRows(tx, 'backup_parts', { manifest_id: manifest.id }));

  const consents = async (node: FederationNode, reshareId: string): Promise<boolean> =>
    (await node.call('console', 'POST', '/admin/v1/reshares/consent', { body: { reshareId } })).status < 300;

  function deletionOf({ manifest, ownerKey }: Enrolled): string {
    const { federationId, epoch, header } = manifest.body;
    const body = {
      type: 'deletion',
      version: 1,
      federationId,
      epoch,
      signer: { role: 'owner', key: encodeBase64url(ownerKey.publicKey) },
      issuedAt: Date.now(),
      backupId: header.backupId,
      nonce: encodeBase64url(systemRng.bytes(32)),
    };
    return signStatement(body as unknown as Body<'deletion'>, ownerKey).text;
  }

  /** A version's status on each node, and the epochs for which that node has shares. */
  const statesOf = ({ manifest: { id } }: Enrolled): Promise<string[]> =>
    Promise.all(
      nodes.map(async (node) => {
        const db = node.get(Database);
        const row = await findRow(db, 'backups', { manifest_id: id });
        const parts = await listRows(db, 'backup_parts', { manifest_id: id });
        return [row?.status, ...parts.map(({ epoch }) => epoch)].join(' ');
      }),
    );
  const everywhere = (state: string): string[] => nodes.map(() => state);

  it('carries over all versions, including one that a guardian lost and a deleted one', async () => {
    for (const version of versions) expect(await statesOf(version)).toEqual(everywhere('committed 2'));
    expect(await statesOf(halfHeld)).toEqual(everywhere('committed 2'));
    expect(await statesOf(deleted)).toEqual(everywhere('committed 2'));
    for (const node of nodes) {
      const row = await findRow(node.get(Database), 'backups', { manifest_id: deleted.manifest.id });
      expect(row?.delete_at).toBeLessThan(Date.now());
    }
  });

  it('quarantines a version of which too few guardians had shares', async () => {
    expect(await statesOf(lost)).toEqual(everywhere('quarantined'));
  });

  it('lets the owner renew a quarantined backup, and closes the old version', async () => {
    expect(await statesOf(await enrolOn(nodes, { after: lost }))).toEqual(everywhere('committed 2'));
    for (const node of nodes) {
      const row = await findRow(node.get(Database), 'backups', { manifest_id: lost.manifest.id });
      expect(row?.delete_at).not.toBeNull();
    }
  });

  it('throws BACKUP_NOT_FOUND for the commit of a version that was only staged', async () => {
    expect(await codeOf(() => staged.commitOn(nodes[0]))).toBe('BACKUP_NOT_FOUND');
  });

  it('needs no operator consent in the next reshare', async () => {
    await refresh(nodes);
    for (const node of nodes) await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
    expect(await newestReshareOn(nodes[0])).toMatchObject({ backups: 11, dealt: 11 });
  });
});
