// @tier full
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { writeFile } from 'node:fs/promises';
import { checkUp, claimStatus, commitRenewal, resumeEnrolment, veto } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { encodeRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import { drop } from '@wardkeep/testing';
import { describeWith } from '../../support/prerequisites.js';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../harness/index.js';
import {
  copyNow,
  setCopies,
  setUpCopies,
  startWebdav,
  waitForCopy,
  type StorageServer,
} from '../harness/storage-servers.js';
import { claimAs, enrolPerson, joinedDevice, untilReplicated, type Person } from '../support/claims/index.js';
import { COMMIT, fails, faulty } from '../support/claims/wallets.js';
import { destroy, rebuild, reunite } from '../support/fire.js';

jest.setTimeout(600_000);

describeWith(['rclone'], 'when guardians restore copies of different ages', () => {
  let storage: StorageServer;
  let federation: RunningFederation;
  let person: Person;
  let sheets: RescueSheet[];
  /** Each guardian's copy from before a renewal, and from after it. */
  let older: string[];
  let newer: string[];

  async function restoreAll(copies: readonly string[]): Promise<void> {
    const { nodes, world } = federation;
    await destroy(nodes);
    for (const [at, node] of nodes.entries()) {
      await writeFile(world.path('copy'), await storage.download(String(at), copies[at]!));
      await writeFile(world.path('sheet'), encodeRescueSheet(sheets[at]!), { mode: 0o600 });
      await rebuild(node, [world.path('copy'), '--sheet', world.path('sheet')], node.plan.publicPort);
    }
    await reunite(nodes);
  }
  const reshare = async () =>
    untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');

  beforeEach(async () => {
    storage = await startWebdav();
    federation = await RunningFederation.found({ guardians: 3, inProcess: true });
    const { nodes } = federation;
    person = await enrolPerson(federation);
    sheets = await Promise.all(nodes.map((node, at) => setUpCopies(node, storage.form(String(at)))));
    older = await Promise.all(nodes.map((node) => waitForCopy(node)));
    const { device, backupId, identity, memorable } = person;
    const secrets = [{ label: 'wallet', kind: 'file', bytes: SecretBytes.from(utf8('her new seed')) }];
    await commitRenewal(device, { backupId, identity, memorable, secrets });
    newer = await Promise.all(nodes.map((node) => copyNow(node)));
  });
  afterEach(async () => {
    await federation?.close();
    await storage?.stop();
  });

  it("keeps a restored copy that opens a dropped renewal together with another guardian's newer one", async () => {
    await restoreAll([newer[0]!, older[1]!, older[2]!]);
    for (const [at, node] of federation.nodes.entries()) {
      await node.post('/admin/v1/afresh');
      await setCopies(node, { storage: storage.form(String(at)) });
      await waitFor(
        'the lost renewal',
        async () => (await node.get('/admin/v1/afresh')).lostRenewals.count === 1,
        180_000,
      );
    }
    for (const node of federation.nodes) await node.post('/admin/v1/afresh/drop-renewals');
    await reshare();
    const oldFiles = async () => (await federation.at(1).get('/admin/v1/survival')).oldFiles;
    await waitFor('the clean-up or its offer', async () => (await oldFiles())?.isOffered ?? true, 180_000);
    expect(await storage.list('0')).toContain(newer[0]);
    expect(await storage.list('1')).toContain(newer[1]);
    expect(await oldFiles()).toMatchObject({ leftBehind: 1 });
  });

  it('serves her device after a second restore and a reshare, before any wait runs', async () => {
    await restoreAll(older);
    await checkUp(person.device);
    await restoreAll(newer);
    await reshare();
    expect((await checkUp(person.device)).backups).toMatchObject([{ backupVersion: 2, healthy: 3 }]);
    for (const node of federation.nodes) expect((await node.get('/admin/v1/afresh')).paused).not.toBeNull();
    expect(await federation.at(1).post('/admin/v1/afresh')).toMatchObject({ paused: null });
  });

  it('lets devices that saw the first restore veto, finish a backup and enrol after a second one', async () => {
    await restoreAll(older);
    await checkUp(person.device);
    const [interrupted, newcomer] = [await joinedDevice(federation), await joinedDevice(federation)];
    const commitsLost = drop(({ url }) => url.endsWith(COMMIT));
    await fails(enrolPerson(federation, { device: faulty(interrupted, commitsLost) }), 'TOO_FEW_GUARDIANS');

    await restoreAll(newer);
    for (const node of federation.nodes) await node.post('/admin/v1/afresh');
    const { claimId, device } = await claimAs(federation, person.identity, { approvedBy: [1, 2] });
    await untilReplicated(federation);
    await veto(person.device, { claimId, backupId: person.backupId });
    expect((await claimStatus(device)).status).toBe('vetoed');
    expect(await resumeEnrolment(interrupted)).toMatchObject({ holders: [1, 2, 3] });
    await enrolPerson(federation, { device: newcomer });

    await reshare();
    for (const each of [person.device, interrupted, newcomer])
      expect((await checkUp(each)).backups).toMatchObject([{ healthy: 3 }]);
  });
});
