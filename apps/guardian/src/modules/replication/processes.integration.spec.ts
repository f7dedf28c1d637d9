// @tier full
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, sharePostgres } from '@wardkeep/testing/postgres';
import {
  eventually,
  FederationNode,
  isActing,
  startFederationWithHome,
  type NodeFederation,
} from '../../testing/test-federation.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { agreeOnNext, announceAgreed, commitTo, moveNode } from '../../testing/move-nodes.js';
import { EpochTransitionService } from '../membership/epoch-transition.service.js';
import { ReplicationLeaseService } from './replication-lease.service.js';

let server: PostgresServer;
let federation: NodeFederation;
let twin: FederationNode;

const knows = async (node: FederationNode, inviteId: string): Promise<boolean> =>
  (await node.admin('GET', '/invites')).invites.some((each: { inviteId: string }) => each.inviteId === inviteId);

describeOnPostgres('when a guardian runs several processes on PostgreSQL', () => {
  beforeAll(async () => {
    server = await sharePostgres();
    const urls: string[] = [];
    for (const name of ['one', 'two', 'three']) urls.push(await server.createDatabase(name));
    federation = await startFederationWithHome(3, (at) => ({ databaseUrl: urls[at]! }));

    // A second process of the first guardian: the same root key and database, a folder and ports of its own.
    const first = federation.nodes[0]!;
    const folder = `${first.folder}-twin`;
    await mkdir(folder);
    await copyFile(join(first.folder, 'root.key'), join(folder, 'root.key'));
    const file = JSON.parse(await readFile(join(first.folder, 'node.json'), 'utf8')) as { public: object };
    const port = await findFreePort();
    await writeFile(join(folder, 'node.json'), JSON.stringify({ ...file, public: { ...file.public, port } }));
    twin = new FederationNode(folder, port, { databaseUrl: urls[0]! });
    await twin.start();
  });

  afterAll(async () => {
    await twin.stop();
    await federation.stop();
    await server.stop();
  });

  it('gives the replication lease to exactly one process, and the other also becomes ready', async () => {
    await eventually(() => isActing(twin));
    const [first] = federation.nodes;
    const held = await Promise.all([first!, twin].map((node) => node.get(ReplicationLeaseService).isHeld()));
    expect(held.filter(Boolean)).toHaveLength(1);
  });

  it('replicates either process’s statements to all peers', async () => {
    for (const node of [federation.nodes[0]!, twin]) {
      const { inviteId } = await node.admin<{ inviteId: string }>('POST', '/invites', {});
      for (const peer of federation.nodes) await eventually(() => knows(peer, inviteId));
      expect(await knows(twin, inviteId)).toBe(true);
    }
  });

  it('loads the next epoch’s keys in the other process, and drops erased keys there too', async () => {
    const { nodes } = federation;
    const [first] = nodes;
    const all = new Map(nodes.map((node, at) => [at + 1, node] as const));
    const agreed = await agreeOnNext(all, all);
    for (const node of nodes) await announceAgreed(node, agreed, first!);
    const next = await commitTo(all, agreed);
    for (const node of nodes) await moveNode(node, next);
    const epochs = () => twin.get(Keystore).epochs.join();
    await eventually(() => epochs() === '1,2');
    const { inviteId } = await twin.admin<{ inviteId: string }>('POST', '/invites', {});
    for (const peer of nodes) await eventually(() => knows(peer, inviteId));
    await first!.get(EpochTransitionService).eraseEpoch(1);
    await eventually(() => epochs() !== '1,2');
    expect(epochs()).toBe('2');
  });
});
