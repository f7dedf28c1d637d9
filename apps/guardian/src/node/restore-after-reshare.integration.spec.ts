// @tier ci
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { FederationStatus } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { AnnouncementRepository } from '../modules/membership/announcement.repository.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { ReadinessGuardService } from '../modules/peers/readiness-guard.service.js';
import { refresh, newestReshareOn } from '../modules/reshare/refresh.fixture.js';
import { loadConfig } from '../platform/config/node-config.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
} from '../testing/test-federation.js';
import { backUpNode } from './back-up-node.js';
import { restoreNode } from './restore-node.js';

const HOST = '127.0.0.1';
const urlOf = (port: number): string => `http://${HOST}:${String(port)}`;
const statusOf = (node: FederationNode): Promise<FederationStatus> => node.admin('GET', '/federation');

describe('a guardian that is restored after a reshare', () => {
  let federation: NodeFederation;
  /** The machine that runs guardian 1. */
  let machine: FederationNode;
  let second: FederationNode;
  let third: FederationNode;
  let count = 0;
  /** Share files of guardian 1, by epoch. */
  const files = new Map<number, string>();

  const newPath = (): string => join(dirname(second.folder), `path-${String(count++)}`);
  const backUp = async (): Promise<string> => (await backUpNode(await loadConfig(machine.place), newPath(), null)).file;
  const seenByPeer = async () => (await statusOf(second)).peers.find(({ index }) => index === 1);

  async function reshareTo(epoch: number): Promise<void> {
    files.set(epoch - 1, await backUp());
    const nodes = [second, third, machine];
    const reshareId = await refresh(nodes);
    for (const node of nodes)
      await eventually(async () => {
        const shown = await newestReshareOn(node);
        return shown?.reshareId === reshareId && shown.erased.length === 3;
      });
    expect((await statusOf(machine)).config?.epoch).toBe(epoch);
  }

  async function restore(file: string, port: number, folder = newPath()): Promise<void> {
    await machine.stop();
    const node = { publicUrl: urlOf(port), public: { host: HOST, port }, admin: { host: HOST, port: 0 } };
    await restoreNode({ options: { folder }, file, passphrase: null, node, replace: null, isCheck: false });
    machine = new FederationNode(folder, port, {});
    await machine.start();
  }

  beforeAll(async () => {
    federation = await startTestFederation(3);
    [machine, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
    await reshareTo(2);
  });
  afterAll(async () => {
    await machine?.stop();
    await federation?.stop();
  });

  it.each([2, 3])('announces its new address as generation %d', async (generation) => {
    const port = await findFreePort();
    await restore(await backUp(), port);
    await eventually(() => isActing(machine));
    // The key of the new generation announces last, and peers prefer it to all earlier keys.
    await eventually(async () => (await announcedByNewestKey(generation)) !== undefined);
    expect(await announcedByNewestKey(generation)).toEqual([urlOf(port)]);
    expect(await seenByPeer()).toMatchObject({ urls: [urlOf(port)], problem: null });
    expect((await machine.admin('GET', '/card')).urls).toEqual([urlOf(port)]);
  });

  async function announcedByNewestKey(generation: number): Promise<readonly string[] | undefined> {
    const membership = await second.get(FederationService).current();
    const key = membership.findKey(membership.current, membership.getMember(1).guardian, generation);
    return key === null ? undefined : (await second.get(AnnouncementRepository).find(key))?.body.urls;
  }

  it('keeps the restored node’s new address through the next reshare', async () => {
    await reshareTo(3);
    expect(await seenByPeer()).toMatchObject({ urls: [urlOf(machine.port)], problem: null });
    files.set(3, await backUp());
  });

  it.each([1, 2])('reports outdated keys on both sides when the share file is of epoch %d', async (epoch) => {
    await restore(files.get(epoch)!, machine.port);
    await eventually(async () => (await statusOf(machine)).config?.epoch === 3);
    expect(await statusOf(machine)).toMatchObject({ acting: false, putBack: null, outdatedKeysEpoch: epoch });
    expect(await seenByPeer()).toMatchObject({ problem: 'KEYS_OUTDATED' });
    const body = { formerDestroyed: true };
    const refused = await machine.call('console', 'POST', '/admin/v1/node/claim-instance', { body });
    expect(refused).toMatchObject({ status: 409, body: { code: 'OWN_KEYS_OUTDATED' } });
  });

  it('reports outdated keys at an address that peers do not know', async () => {
    const { port } = machine;
    await restore(files.get(2)!, await findFreePort());
    await eventually(async () => (await statusOf(machine)).config?.epoch === 3);
    machine.get(ReadinessGuardService).requestPull(2);
    await eventually(async () => (await seenByPeer())?.problem === 'KEYS_OUTDATED');
    expect(await seenByPeer()).toMatchObject({ urls: [urlOf(port)], reachable: false });
  });

  it('acts again once a share file of the current epoch is restored over it', async () => {
    await restore(files.get(3)!, machine.port, machine.folder);
    await eventually(() => isActing(machine));
    expect(await statusOf(machine)).not.toHaveProperty('outdatedKeysEpoch');
    await eventually(async () => (await seenByPeer())?.problem === null);
  });
});
