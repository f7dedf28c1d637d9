// @tier full
import { rm } from 'node:fs/promises';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { AfterRestoreResponse, OutlookResponse } from '@wardkeep/operator';
import { backUpNode } from '../../../node/back-up-node.js';
import { restoreNode } from '../../../node/restore-node.js';
import { loadConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { findRow } from '../../../testing/tables.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
} from '../../../testing/test-federation.js';
import { FederationService } from '../../membership/federation.service.js';
import { BELOW_FLOOR, reportVersion } from '../../../testing/versions.fixture.js';
import { MemoryService } from '../../records/memory.service.js';
import { type Enrolled, enrolOn } from '../../reshare/enrolled.fixture.js';
import { LostRenewalService } from './lost-renewal.service.js';

const viewOf = (node: FederationNode) => node.admin<AfterRestoreResponse>('GET', '/afresh');

const outlookOf = async (node: FederationNode) => (await node.admin<OutlookResponse>('GET', '/outlook')).outlook!;
const stepOf = async (node: FederationNode, id: string) =>
  (await outlookOf(node)).checklist?.find((step) => step.id === id);

async function settle(node: FederationNode): Promise<AfterRestoreResponse> {
  await node.get(MemoryService).settle({ config: (await node.get(FederationService).current()).current });
  return viewOf(node);
}

async function restart(node: FederationNode): Promise<void> {
  await node.stop();
  await node.start();
  await eventually(() => isActing(node));
}

describeOnBothEngines('when guardians of a 2-of-3 federation are restored by declaration', (databases) => {
  let federation: NodeFederation;
  let nodes: [FederationNode, FederationNode, FederationNode];
  let old: Enrolled;

  beforeEach(async () => {
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    nodes = [...federation.nodes] as typeof nodes;
    old = await enrolOn(nodes);
    for (const { place, folder } of nodes.slice(0, 2))
      await backUpNode(await loadConfig(place), `${folder}.wkshare`, null);
    await enrolOn(nodes, { after: old });
  });
  afterEach(async () => {
    for (const node of nodes) await node.stop();
    await federation.stop();
  });

  /** Restores the first nodes from their files, which lack the renewal. */
  async function declare(count: number): Promise<void> {
    for (const [at, lost] of nodes.slice(0, count).entries()) {
      const [{ folder, port }, host] = [lost, '127.0.0.1'];
      await lost.stop();
      await rm(folder, { recursive: true });
      const location = await databases.createEmpty();
      const machine = new FederationNode(folder, port, 'url' in location ? { databaseUrl: location.url } : {});
      const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
      await restoreNode({
        options: machine.place,
        file: `${folder}.wkshare`,
        passphrase: null,
        node,
        replace: null,
        isCheck: false,
      });
      nodes[at] = machine;
    }
    for (const node of nodes.slice(0, count)) await node.start();
    await eventually(async () => (await nodes[0].admin('GET', '/federation')).putBack.generation !== null);
    await nodes[0].admin('POST', '/node/claim-instance', { formerDestroyed: true });
    for (const node of nodes.slice(0, count)) await eventually(() => isActing(node));
  }

  it('resumes without a new wait once a second unrestored guardian is back', async () => {
    await nodes[2].stop();
    await declare(1);
    expect((await settle(nodes[0])).paused).toMatchObject({ silent: [3] });
    await nodes[2].start();
    await eventually(() => isActing(nodes[2]));
    // The request for the status probes every peer.
    await eventually(async () => (await isActing(nodes[0])) && (await settle(nodes[0])).paused === null);
    expect(await nodes[0].admin('POST', '/afresh')).toMatchObject({ paused: null, restartedAt: null });
  });

  it('stays paused until it restarts all waits, and drops the lost renewal with q guardians', async () => {
    await declare(2);
    const [first, second, survivor] = nodes;
    for (const node of [first, second]) expect((await settle(node)).paused).not.toBeNull();
    await restart(first);
    expect((await settle(first)).paused).not.toBeNull();
    const { restartedAt } = await first.admin<AfterRestoreResponse>('POST', '/afresh');
    expect(restartedAt).not.toBeNull();
    await restart(first);
    await first.admin('POST', '/afresh');
    for (const node of nodes) expect(await settle(node)).toMatchObject({ paused: null, restartedAt });

    await expect(first.get(LostRenewalService).requireNone()).rejects.toMatchObject({ code: 'RENEWALS_LOST' });
    await reportVersion(first, [2, 3], BELOW_FLOOR);
    await expect(first.admin('POST', '/afresh/drop-renewals')).rejects.toThrow('GUARDIAN_OUTDATED');
    await reportVersion(first, [2, 3]);
    await first.admin('POST', '/afresh/drop-renewals');
    expect((await first.admin('POST', '/afresh/drop-renewals')).lostRenewals).toEqual({ count: 1, unsigned: 0 });
    await survivor.admin('POST', '/afresh/drop-renewals');
    const where = { manifest_id: old.manifest.id };
    for (const node of nodes)
      await eventually(async () => (await findRow(node.get(Database), 'backups', where))?.delete_at === null);
  });

  it('tells a guardian that is not paused itself that no owner can recover, and whom the federation waits for', async () => {
    await declare(2);
    const [first, second, survivor] = nodes;
    expect((await outlookOf(survivor)).recovery).toMatchObject({ isPossible: false, notBefore: null });
    expect(await stepOf(survivor, 'restart-waits')).toMatchObject({
      waitingFor: [{ index: 1 }, { index: 2 }],
      needed: 1,
    });
    const { raised, pending } = await survivor.admin('GET', '/conditions');
    expect([...raised, ...pending].find(({ id }) => id === 'releases-paused')).toMatchObject({ guardians: [1, 2] });

    const { restartedAt } = await first.admin<AfterRestoreResponse>('POST', '/afresh');
    // Only the survivor has the renewal, so not every backup opens.
    const recovery = { isPossible: true, notBefore: restartedAt! + 7 * 86_400_000, coversAllBackups: false };
    for (const node of nodes) expect((await outlookOf(node)).recovery).toMatchObject(recovery);
    await settle(second);
    await first.admin('POST', '/afresh/drop-renewals');
    await eventually(async () => (await stepOf(survivor, 'drop-renewals'))?.waitingFor.length === 2);
    expect(await stepOf(survivor, 'drop-renewals')).toMatchObject({
      waitingFor: [{ index: 2 }, { index: 3 }],
      needed: 1,
    });
    await second.stop();
    await first.stop();
    expect((await outlookOf(survivor)).recovery.isPossible).toBe(false);
  });

  it('does not pause nodes that declared under a release without this rule', async () => {
    await declare(2);
    for (const node of nodes) await node.get(Database).write((tx) => node.get(SettingsRepository).remove(tx, 'memory'));
    await restart(nodes[0]);
    for (const node of nodes) expect(await settle(node)).toMatchObject({ paused: null, restartedAt: null });
  });
});
