// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  claimStatus,
  enrol,
  openClaim,
  recover,
  type ClientContext,
  type EnrolmentResult,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import '@wardkeep/testing';
import { cpSync, readdirSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { SmallDisk } from '../../faults/small-disk.js';
import { describeWithSmallDisk } from '../../support/prerequisites.js';
import {
  approve,
  claimAs,
  enrolPerson,
  failureOf,
  joinedDevice,
  newIdentity,
  textOf,
  withLongTimeouts,
  untilApproved,
  untilKnown,
  untilReleasable,
  type Person,
  type TestClaim,
} from '../support/claims/index.js';
import { ConsoleRefusal, RunningFederation, waitFor, World, type GuardianNode } from '../harness/index.js';
import { runGuardian } from '../support/interrupted/guardian-command.js';
import { makeNodeFolder } from '../support/interrupted/node-folder.js';
import { wardkeep, wardkeepText } from '../support/wardkeep.js';

const FULL = 2;
const MEGABYTE = 1024 * 1024;

describeWithSmallDisk("when a guardian's disk fills up", () => {
  let disk: SmallDisk;
  let federation: RunningFederation;
  let node: GuardianNode;
  let before: Person;
  let during: ClientContext;
  let claim: TestClaim;
  let other: TestClaim;
  let waiting: string;
  const otherIdentity = newIdentity();

  const idsInLog = async (): Promise<string[]> => {
    const ids: string[] = [];
    for (;;) {
      const { entries } = await node.get(`/admin/v1/log?after=${String(ids.length)}&limit=50`);
      ids.push(...entries.map(({ id }: { id: string }) => id));
      if (entries.length < 50) return ids;
    }
  };
  const holdingOf = async (device: ClientContext): Promise<string | undefined> =>
    (await checkUp(device)).backups[0]?.guardians.get(FULL);
  const enrolAnybody = async (device: ClientContext, minReceipts?: number): Promise<EnrolmentResult> => {
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner thank year')) }];
    return enrol(device, { identity: newIdentity(), memorable: 'the blue boat at Arosa', secrets, minReceipts });
  };

  async function expectFullInStatus(): Promise<void> {
    const { stdout } = await wardkeepText(['guardian', 'status', '--dir', node.folder]);
    expect(stdout).toMatch(/^Not ready: the disk is full/m);
    expect(stdout).not.toMatch(/^Ready/m);
  }

  // A node looks for room once a second.
  const untilMeasured = (): Promise<void> => sleep(1100);

  beforeAll(async () => {
    disk = SmallDisk.mount(96);
    federation = await RunningFederation.found({ inProcess: true, processes: [FULL] });
    node = federation.at(FULL);
    await node.stop();
    const onDisk = join(disk.folder, 'node');
    cpSync(node.folder, onDisk, { recursive: true });
    renameSync(node.folder, `${node.folder}-moved`);
    symlinkSync(onDisk, node.folder);
    await federation.startAll([FULL]);
    before = await enrolPerson(federation);
    claim = await claimAs(federation, before.identity);
    other = await claimAs(federation, otherIdentity);
    for (const each of [claim, other]) await untilApproved(federation, each, [1, FULL, 3, 4, 5], 0);
  });
  afterAll(async () => {
    await federation?.close();
    disk?.unmount();
  });

  describe('and only the reserved space is left', () => {
    beforeAll(async () => {
      disk.fill(60 * MEGABYTE);
      await untilMeasured();
    });

    it('throws DISK_FULL for a new backup, which the others store if fewer receipts are allowed', async () => {
      const device = await joinedDevice(federation);
      expect(await failureOf(enrolAnybody(device))).toBe('RefusedError DISK_FULL');
      during = await joinedDevice(federation);
      const { holders, missing, staged } = await enrolAnybody(withLongTimeouts(during), 4);
      expect({ holders, missing }).toEqual({ holders: [1, 3, 4, 5], missing: [FULL] });
      expect(staged.find(({ index }) => index === FULL)).toMatchObject({ outcome: 'refused', code: 'DISK_FULL' });
    });

    it('does not call itself ready in its status', expectFullInStatus);

    it('throws DISK_FULL for a new claim, which the other guardians accept', async () => {
      const device = await joinedDevice(federation);
      const { claimId, guardians } = await openClaim(withLongTimeouts(device), { identity: newIdentity() });
      expect(guardians.find(({ index }) => index === FULL)).toMatchObject({ outcome: 'refused', code: 'DISK_FULL' });
      waiting = claimId;
    });

    it('still completes a recovery whose claim was already open', async () => {
      await federation.stopAll([1, 5]);
      for (const index of [FULL, 3, 4]) await approve(federation, index, claim.claimId, before.identity);
      await untilReleasable(claim);
      const { secrets } = await recover(claim.device, { ...before, afterwards: 'nothing' });
      expect(textOf(secrets)).toBe(before.seed);
      await federation.startAll([1, 5]);
    });
  });

  describe('and no space is left', () => {
    let acknowledged: string[];
    let codes = 0;

    beforeAll(async () => {
      acknowledged = await idsInLog();
      disk.fill();
      await untilMeasured();
    });

    it('throws DISK_FULL for requests that need a write', async () => {
      expect(disk.freeBytes).toBe(0);
      const device = await joinedDevice(federation);
      expect(await failureOf(enrolAnybody(device))).toBe('RefusedError DISK_FULL');
      let refusal: unknown;
      // Room that its files have already may still take some.
      while (codes < 5000 && refusal === undefined) {
        refusal = await node.post('/admin/v1/admission-codes').then(
          () => {
            codes += 1;
          },
          (error: unknown) => error,
        );
      }
      expect(refusal).toBeInstanceOf(ConsoleRefusal);
      expect(refusal).toMatchObject({ status: 507, code: 'DISK_FULL' });
    });

    it('still serves read-only requests', async () => {
      const { outcomes } = await checkUp(before.device);
      // Whoever listens could ask again what was not written down as answered.
      expect(outcomes.find(({ index }) => index === FULL)).toMatchObject({ outcome: 'refused', code: 'DISK_FULL' });
      const { guardians } = await claimStatus(claim.device, claim.claimId);
      expect(guardians.find(({ index }) => index === FULL)).toEqual({ index: FULL, outcome: 'ok' });
      await node.get('/health/live');
      expect(await idsInLog()).toEqual(expect.arrayContaining(acknowledged));
    });

    it('restarts after a kill with no data lost, and reports that it is not ready', async () => {
      await node.kill9();
      await node.start();
      await expect(node.get('/health/ready')).rejects.toMatchObject({ status: 503 });
      expect((await idsInLog()).slice(0, acknowledged.length)).toEqual(acknowledged);
      expect(await queryNode(node, 'SELECT COUNT(*) AS made FROM admission_codes')).toEqual([{ made: codes }]);
      expect(disk.freeBytes).toBeLessThan(MEGABYTE);
      expect(node.readLog()).not.toContain('"msg":"request failed"');
    });

    it('does not call itself ready in its status', expectFullInStatus);

    it('still shows its status, and counts as unavailable at its peers', async () => {
      const statusOf = ({ folder }: GuardianNode) => wardkeep(['guardian', 'status', '--dir', folder]);
      const pending = (found: object) => ({
        code: 0,
        json: { conditions: { pending: expect.arrayContaining([expect.objectContaining(found)]) } },
      });
      expect(await statusOf(node)).toMatchObject(pending({ id: 'database-failure' }));
      const unavailable = [expect.objectContaining({ index: FULL, problem: 'DISK_FULL' })];
      expect(await statusOf(federation.at(1))).toMatchObject(pending({ id: 'peer-down', unavailable }));
    });
  });

  describe('and space is freed', () => {
    beforeAll(async () => {
      disk.clear();
      await node.untilReady();
    });

    it('accepts enrolments and votes again without a restart', async () => {
      expect(await holdingOf(before.device)).toBe('healthy');
      const { holders } = await enrolAnybody(await joinedDevice(federation));
      expect(holders).toEqual([1, FULL, 3, 4, 5]);
      expect(await approve(federation, FULL, other.claimId, otherIdentity)).toMatchObject({ approvals: 1 });
    });

    it('receives the claim and the parcel that it had rejected', async () => {
      await untilKnown(federation, waiting, [FULL]);
      await waitFor('the parcel to be delivered', async () => (await holdingOf(during)) === 'healthy', 60_000);
      expect(await holdingOf(during)).toBe('healthy');
    });
  });
});

describeWithSmallDisk('when a share file is written to a full disk, or restored onto one', () => {
  let disk: SmallDisk;
  let world: World;
  const guardian = (...args: string[]) => wardkeep(['guardian', ...args, '--unencrypted']);
  const refused = { code: 7, json: { ok: false, code: 'DISK_FULL' } };

  beforeAll(() => {
    disk = SmallDisk.mount(8);
    world = new World();
  });
  afterAll(async () => {
    await world.close();
    disk.unmount();
  });

  it('throws DISK_FULL, leaves no partial file, and keeps the existing guardian', async () => {
    const [ada, bruno, share] = [world.path('ada'), join(disk.folder, 'bruno'), world.path('share')];
    await makeNodeFolder(ada, { name: 'Ada' });
    // In another process: this one would keep the database's side files until a garbage collection, which would free space.
    await runGuardian(['init', '--dir', bruno, '--name', 'Bruno', '--url', 'http://127.0.0.1:1']);
    expect(readdirSync(bruno)).toContain('guardian.db');
    expect((await guardian('backup', '--dir', ada, '--out', share)).code).toBe(0);
    disk.fill();
    const before = readdirSync(disk.folder);
    expect(await guardian('backup', '--dir', ada, '--out', join(disk.folder, 'share'))).toMatchObject(refused);
    expect(readdirSync(disk.folder)).toEqual(before);
    const restore = ['restore', share, '--dir', bruno, '--replace', 'Bruno'];
    expect(await guardian(...restore)).toMatchObject(refused);
    disk.clear();
    const kept = await guardian('backup', '--dir', bruno, '--out', world.path('kept'));
    expect(kept.json).toMatchObject({ header: { guardian: 'Bruno' } });
    expect((await guardian(...restore)).json).toMatchObject({ ok: true, header: { guardian: 'Ada' } });
  });
});
