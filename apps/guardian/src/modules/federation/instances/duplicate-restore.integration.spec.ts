// @tier ci
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { backUpNode } from '../../../node/back-up-node.js';
import { restoreNode } from '../../../node/restore-node.js';
import { loadConfig } from '../../../platform/config/node-config.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
} from '../../../testing/test-federation.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { OwnInstanceWorker } from './own-instance.worker.js';

describe('when two machines restored from one share file claim the same generation', () => {
  let federation: NodeFederation;
  let second: FederationNode;
  let third: FederationNode;
  const machines: FederationNode[] = [];
  let forgotten: FederationNode;
  let file: string;

  const restore = async (target: string, replace: string | null = null): Promise<FederationNode> => {
    const port = await findFreePort();
    const host = '127.0.0.1';
    const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
    await restoreNode({ options: { folder: target }, file, passphrase: null, node, replace, isCheck: false });
    return new FederationNode(target, port, {});
  };

  beforeAll(async () => {
    federation = await startTestFederation(3);
    const [first] = federation.nodes as [FederationNode];
    [, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
    const folder = join(first.folder, '..', 'twice');
    await mkdir(folder);
    ({ file } = await backUpNode(await loadConfig({ folder: first.folder }), folder, null));
    // A thief of the share file has claimed the highest possible generation.
    const fields = { next: Number.MAX_SAFE_INTEGER, nextKey: encodeBase64url(systemRng.bytes(32)) };
    const { text } = await first.get(FederationService).sign('instance-claim', fields as never);
    for (const node of [second, third]) await node.get(StatementService).accept({ text }, 'client');
    await first.stop();
    for (const name of ['one', 'other']) machines.push(await restore(join(folder, name)));
    forgotten = await restore(join(folder, 'forgotten'));
  });
  afterAll(async () => {
    for (const machine of [...machines, forgotten]) await machine?.stop();
    await federation.stop();
  });

  const claimOf = async (machine: FederationNode) => (await machine.admin('GET', '/federation')).putBack;

  it('reports the split on both, and activates only the one that claims the next generation', async () => {
    const [one, other] = machines as [FederationNode, FederationNode];
    // Each peer sees a different machine's claim first, and acknowledges only that one.
    await third.stop();
    await one.start();
    await eventually(async () => (await claimOf(one)).acknowledged.join() === '2');
    await one.stop();
    await second.stop();
    await third.start();
    await other.start();
    await eventually(async () => (await claimOf(other)).acknowledged.join() === '3');
    await second.start();
    await one.start();
    for (const machine of machines) await eventually(async () => (await claimOf(machine)).isSplit);
    for (const machine of machines) {
      expect(await claimOf(machine)).toMatchObject({ generation: 2, needed: 2 });
      expect(await isActing(machine)).toBe(false);
    }
    const body = { formerDestroyed: false };
    const claimed = await one.call('console', 'POST', '/admin/v1/node/claim-instance', { body });
    expect(claimed.body).toEqual({ generation: 3 });
    await eventually(() => isActing(one));
    await eventually(async () => (await other.admin('GET', '/federation')).superseded);
    expect(await claimOf(other)).toBeNull();
    expect(await isActing(other)).toBe(false);
  });

  it('lists the key with which the restored guardian signs, so that browsers can verify it', async () => {
    const [one] = machines as [FederationNode];
    const { signingKey } = one.get(FederationService).ownPosition(await one.get(FederationService).current());
    expect((await one.admin('GET', '/federation/history')).instances).toEqual([{ index: 1, signingKey }]);
  });

  it('supersedes a third machine from an earlier restore, until that one is restored again', async () => {
    const [one] = machines as [FederationNode];
    await forgotten.start();
    const membership = await forgotten.get(FederationService).current();
    await eventually(() => forgotten.get(ReadinessGuardService).missing(membership).length === 0);
    await eventually(async () => (await forgotten.admin('GET', '/federation')).superseded);
    await forgotten.get(OwnInstanceWorker).work();
    expect(await forgotten.admin('GET', '/federation')).toMatchObject({ acting: false, putBack: null });
    expect(await isActing(one)).toBe(true);
    await forgotten.stop();
    forgotten = await restore(forgotten.folder, 'Guardian 1');
    await forgotten.start();
    await eventually(() => isActing(forgotten));
    await eventually(async () => (await one.admin('GET', '/federation')).superseded);
  });
});
