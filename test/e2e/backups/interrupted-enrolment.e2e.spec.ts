// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  claimStatus,
  commitRenewal,
  confirmOwnClaim,
  enrol,
  joinAndEnrol,
  readState,
  recover,
  resumeEnrolment,
  type ClientContext,
  type EnrolmentResult,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import '@wardkeep/testing';
import { claimAs, newIdentity, textOf, untilApproved, type TestClaim } from '../support/claims/index.js';
import { CrashingDevice, isDeviceCrash, type CrashPoint } from '../support/enrolling/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';

const memorable = 'the blue boat at Arosa';
/** More than any of the operations takes. */
const MAX_STEPS = 60;
const nameOf = (death: CrashPoint): string => String(death).replaceAll('/', '-');
const CLIENT_TIMEOUTS = { timeoutMs: 20_000, retries: 0, backoffMs: 100, hedgeAfterMs: 5000 };

describe('when a device crashes at each step of an enrolment', () => {
  const identity = newIdentity();
  let federation: RunningFederation;
  let claim: TestClaim;

  const claimAgain = async () => {
    claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilApproved(federation, claim, [1, 2, 3], 2);
  };

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  }, 300_000);
  afterAll(() => federation?.close());

  const secretOf = (text: string) => ({ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(text)) });
  const contextOf = ({ store, transport }: CrashingDevice): ClientContext =>
    federation.device({ store, transport, patience: CLIENT_TIMEOUTS });
  /** Lets a device work until it dies; gives what came of it, or null when it died. */
  const runUntilCrash = async (
    device: CrashingDevice,
    work: (context: ClientContext) => Promise<EnrolmentResult>,
  ): Promise<EnrolmentResult | null> => {
    try {
      const result = await work(contextOf(device));
      if (!device.hasCrashed) return result;
    } catch (error) {
      if (!device.hasCrashed || !isDeviceCrash(error)) throw error;
    } finally {
      await device.cleanUp();
    }
    return null;
  };
  /**
   * One life for each step, until one is lived to its end. Requests race each other: a step that had another place in each
   * of these lives gets a life of its own.
   */
  const crashAtEveryStep = async (
    wanted: readonly string[],
    live: (death: CrashPoint) => Promise<string | null>,
  ): Promise<readonly string[]> => {
    const died: string[] = [];
    for (let step = 1; ; step++) {
      if (step === MAX_STEPS) throw new Error('device never lived through its enrolment');
      const at = await live(step);
      if (at === null) break;
      died.push(at);
    }
    for (const step of wanted.filter((name) => !died.includes(name))) died.push((await live(step)) ?? `not ${step}`);
    expect(died).toEqual(expect.arrayContaining([...wanted]));
    return died;
  };
  const untilReady = (id: string) =>
    waitFor('the claim to find the backup', async () =>
      (await claimStatus(claim.device)).backups.some(({ backupId, status }) => backupId === id && status !== 'waiting'),
    );
  const recovered = async (backup: string): Promise<string> => {
    const { secrets } = await recover(claim.device, { memorable, backup, afterwards: 'nothing' });
    return textOf(secrets);
  };

  it('completes a first enrolment from whatever state was saved', async () => {
    const other = newIdentity();
    const wanted = [
      '/v1/federation',
      '/v1/federation/currency',
      '/v1/enrolments/stage',
      '/v1/enrolments/commit',
      'save',
    ];
    await crashAtEveryStep(wanted, async (death) => {
      const folder = federation.world.path(`first-${nameOf(death)}`);
      const device = await CrashingDevice.start(folder, death);
      const first = await runUntilCrash(device, (context) =>
        joinAndEnrol(context, federation.plainInvite(), secretOf('first'), other, memorable),
      );
      if (first !== null) return null;
      const again = await CrashingDevice.start(folder);
      const context = contextOf(again);
      const { federations, backups, enrolments } = await readState(context);
      if (enrolments.length > 0) await resumeEnrolment(context);
      else if (federations.length === 0) {
        await joinAndEnrol(context, federation.plainInvite(), secretOf('first'), other, memorable);
      } else if (backups.length === 0)
        await enrol(context, { identity: other, memorable, secrets: [secretOf('first')] });
      const { backups: health } = await checkUp(context);
      expect([death, health]).toMatchObject([death, [{ backupVersion: 1, healthy: 3 }]]);
      expect((await readState(context)).enrolments).toEqual([]);
      await again.cleanUp();
      return device.steps.at(-1) ?? '';
    });
  }, 300_000);

  it('keeps one version recoverable throughout a rotation, and ends with the newer one', async () => {
    const wanted = ['/v1/enrolments/stage', '/v1/enrolments/commit', 'save'];
    const died = await crashAtEveryStep(wanted, async (death) => {
      const folder = federation.world.path(`next-${nameOf(death)}`);
      const begun = await CrashingDevice.start(folder);
      const [old, fresh] = [`older ${String(death)}`, `newer ${String(death)}`];
      const older = await runUntilCrash(begun, (context) =>
        joinAndEnrol(context, federation.plainInvite(), secretOf(old), identity, memorable),
      );
      if (older === null) throw new Error('nothing is enrolled');
      await claimAgain();
      await untilReady(older.backupId);
      // The recoveries that test her backup are her own.
      await runUntilCrash(await CrashingDevice.start(folder), async (context) => {
        for (const { claimId } of (await checkUp(context)).claims) await confirmOwnClaim(context, claimId);
        return older;
      });
      const request = { backupId: older.backupId, identity, memorable, secrets: [secretOf(fresh)] };
      const device = await CrashingDevice.start(folder, death);
      const newer = await runUntilCrash(device, (context) => commitRenewal(context, request));
      if (newer !== null) return null;
      expect([old, fresh]).toContain(await recovered(older.backupId));
      const again = await CrashingDevice.start(folder);
      const context = contextOf(again);
      const { enrolments, backups } = await readState(context);
      if (enrolments.length > 0) await resumeEnrolment(context);
      else if (backups[0]?.backupVersion === 1) await commitRenewal(context, request);
      const { backups: health } = await checkUp(context);
      expect([death, health]).toMatchObject([death, [{ backupVersion: 2, healthy: 3 }]]);
      await again.cleanUp();
      // A claim opens nothing that the owner commits after a release to it.
      await claimAgain();
      await untilReady(older.backupId);
      await expect(recovered(older.manifestId)).rejects.toThrow('no such backup');
      expect(await recovered(older.backupId)).toBe(fresh);
      return device.steps.at(-1) ?? '';
    });
    expect(died.length).toBeGreaterThanOrEqual(6);
  }, 300_000);
});
