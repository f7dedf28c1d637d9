// @tier full
/** What a new phone says when something happens to the guardians during or after its recovery. */
import { afterEach, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { RunningFederation, waitFor } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';
import { SharedTime } from '../support/claims/index.js';
import { approveOn, claimAs, enrolPerson, type Person, untilReleasable } from '../support/claims/people.js';
import { DAY } from '../support/claims/stolen-phone.js';
import { forgetInFire } from '../support/forget-in-fire.js';

let federation: RunningFederation;
afterEach(() => federation?.close());

async function found(): Promise<SharedTime> {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  return new SharedTime(federation);
}

async function recoverOn(device: client.ClientContext, time: SharedTime, { identity, memorable, backupId }: Person) {
  const claim = await claimAs(federation, identity, { device, approvedBy: [1, 2] });
  await time.pass(8 * DAY);
  await untilReleasable(claim);
  await client.finishRecovery(device, await client.recover(device, { memorable, backup: backupId }));
  return claim;
}

it('keeps counting her other backup and her will after a reshare for theft', async () => {
  const time = await found();
  const her = await enrolPerson(federation, { device: await time.device() });
  const { device, identity } = her;
  await enrolPerson(federation, { device, identity, memorable: 'seven herons' });
  const secrets = [{ label: 'will', kind: 'text', bytes: SecretBytes.from(utf8('all to Cara')) }];
  await client.enrol(device, { identity, memorable: null, secrets, inheritance: { phrase: 'a red kite over Chur' } });
  const phone = await time.device();
  const claim = await recoverOn(phone, time, her);
  expect((await client.claimStatus(phone)).progress).toMatchObject({ restored: 1, total: 3 });

  await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'theft' }), 'done');
  const later = await enrolPerson(federation, { device: await time.device(), identity });
  const report = await client.claimStatus(phone);
  expect(report).toMatchObject({
    progress: { restored: 1, total: 3, isLockedOut: false },
    wills: [{ status: 'needs-approvals' }],
  });
  expect(report.backups.map(({ backupId }) => backupId)).not.toContain(later.backupId);
  expect(await client.restoreWallet(phone, { app: 'Harbour' })).toMatchObject({ status: 'waiting', approvals: 0 });

  await approveOn(federation.nodes, claim, identity);
  await waitFor(
    'her will to wait again',
    async () => (await client.claimStatus(phone)).wills?.[0]?.status === 'waiting',
  );
}, 300_000);

it('says that a fire forgot her recovery, until she has recovered again', async () => {
  const time = await found();
  const [her, phone] = [await enrolPerson(federation, { device: await time.device() }), await time.device()];
  const unsaved = await time.device();
  await forgetInFire(federation, async () => {
    await recoverOn(phone, time, her);
    await enrolPerson(federation, { device: unsaved });
  });
  const health = async (device: client.ClientContext) => (await client.checkUp(device)).backups[0]!;
  expect(await health(phone)).toMatchObject({ isRecoverable: false, isRecoveryForgotten: true });
  expect(await client.checkWallets(phone, [])).toMatchObject([{ type: 'unhealthy', isRecoveryForgotten: true }]);
  const lost = await health(unsaved);
  expect([lost.isLost, lost.isRecoveryForgotten]).toEqual([true, undefined]);

  for (const node of federation.nodes) await node.post('/admin/v1/afresh');
  await recoverOn(phone, time, her);
  const again = await health(phone);
  expect([again.isRecoverable, again.isRecoveryForgotten]).toEqual([true, undefined]);
}, 300_000);
