// @tier full
/** What the phone, its owner and her heir are told once guardians have reported its key. */
import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { lie, withFaults } from '@wardkeep/testing';
import { FEDIMINT_WALLETS } from '../../vectors/fedimint-wallets.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { approveHeirs } from '../support/claims/heirs.js';
import { SharedTime, untilReplicated } from '../support/claims/index.js';
import { claimAs, newIdentity, type TestClaim, untilApproved, untilReleasable } from '../support/claims/people.js';
import { enrolWill, robbedOwner, secretsOf } from '../support/claims/reported-phone.js';
import { DAY, MEMORABLE as memorable } from '../support/claims/stolen-phone.js';
import { wardkeepText } from '../support/wardkeep.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const REFUSED = { code: 'OWNER_KEY_OVERRIDDEN' };
const app = 'Harbour';
const stepOf = ({ device }: TestClaim) => client.restoreWallet(device, { app });
const untilVetoed = ({ device }: TestClaim) =>
  waitFor('the veto to spread', async () => (await client.claimStatus(device)).status === 'vetoed');

/** Runs a command on a copy of a device, and returns all that it printed. */
async function runOn({ store }: client.ClientContext, ...args: string[]): Promise<string> {
  const folder = federation.world.path(`folder-${String(Math.random())}`);
  const copy = await fileStore(folder);
  await client.importState({ store: copy }, await client.exportPlainState({ store }));
  await copy.release();
  const { stdout, stderr } = await time.during(() => wardkeepText([...args, '--state', folder]));
  return stdout + stderr;
}

async function recoverOn(device: client.ClientContext): Promise<string> {
  const file = federation.world.path('memorable');
  await writeFile(file, memorable);
  const out = federation.world.path(`out-${String(Math.random())}`);
  return runOn(device, 'claim', 'recover', '--memorable-file', file, '--out', out);
}

it("calls a thief's veto disputed, and names the date once the claim has its own override", async () => {
  const her = await robbedOwner(federation, time);
  const [first, second] = [await her.claim(), await her.claim()];
  for (const { claimId } of [first, second]) await client.veto(her.phone, { claimId, backupId: her.backupId });
  await untilVetoed(first);
  expect(await stepOf(first)).not.toHaveProperty('isDisputed');

  await her.report(first);
  const { endsAt } = (await client.claimStatus(first.device)).dispute!;
  expect((endsAt! - time.clock.now()) / DAY).toBeCloseTo(7);
  expect(await stepOf(first)).toMatchObject({ status: 'waiting', isDisputed: true, releasableAt: endsAt });
  expect(await stepOf(second)).toMatchObject({ status: 'stopped', reason: 'vetoed', isDisputed: true });
  expect(await runOn(first.device, 'claim', 'status')).toMatch(/claim is disputed.*goes on \d/s);
  expect(await runOn(second.device, 'claim', 'status')).toMatch(/claim is disputed.*override the stolen key/s);

  const hidden = ({ dispute: _, ...rest }: Answer) => rest;
  const liar = lie(`${federation.at(1).url}/v1/claims/query`, (body: Answer) => ({
    ...hidden(body),
    backups: body.backups.map(hidden),
  }));
  const misled = { ...second.device, transport: withFaults(second.device.transport, liar) };
  const closed = { code: 'CLAIM_CLOSED', status: 'vetoed', dispute: { endsAt: null } };
  await expect(client.recover(misled, { memorable })).rejects.toMatchObject(closed);
  await time.pass(8 * DAY);
  await expect(client.recover(misled, { memorable })).rejects.toMatchObject(closed);
  expect(await recoverOn(second.device)).toMatch(/disputed.*Keep this claim/s);
  expect(await stepOf(first)).toMatchObject({ status: 'ready' });
}, 120_000);

it('keeps calling a veto from before the theft a veto', async () => {
  let claim!: TestClaim;
  const her = await robbedOwner(federation, time, async (phone, identity) => {
    claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
    await untilApproved(federation, claim, [1, 2, 3], 2);
    await client.veto(phone, (await client.checkUp(phone)).claims[0]!);
  });
  await client.checkIn(her.phone, her.backupId);
  await her.report(await her.claim());
  const report = await client.claimStatus(claim.device);
  expect([report.status, report.dispute]).toEqual(['vetoed', undefined]);
}, 120_000);

it("tells an heir that a thief's change is disputed", async () => {
  const her = await robbedOwner(federation, time, enrolWill);
  const { paths, plan } = await client.fetchPolicy(her.phone, her.more);
  const inheritance = { ...paths.inheritance!, waitingSeconds: 1 };
  await client.changePolicy(her.phone, { backupId: her.more, paths: { inheritance }, plan: plan ?? EMPTY_PLAN });
  await her.report(await her.claim());
  const [device, heir] = [await time.device(), newIdentity()];
  const { claimId } = await client.openClaim(device, { identity: her.identity, heir: { identity: heir } });
  expect((await client.claimStatus(device)).dispute).toBeUndefined();
  const diedOn = new Date(time.clock.now()).toISOString().slice(0, 10);
  await approveHeirs(federation, [1, 2], { claimId, dead: her.identity, heir, diedOn });
  const will = await waitFor('the dispute', async () =>
    (await client.claimStatus(device)).heirs?.find(({ backupId, dispute }) => backupId === her.more && dispute),
  );
  expect(will.dispute).toEqual({ endsAt: null });
  const printed = await runOn(device, 'claim', 'status');
  expect(printed).toMatch(/disputed; if it was left to you, ask the guardians/);
  expect(printed).not.toContain('vetoed');
}, 120_000);

it('restores a backup and a will with void deletions only when asked', async () => {
  const her = await robbedOwner(federation, time, enrolWill);
  for (const id of [her.backupId, her.more]) await client.deleteBackup(her.phone, id);
  const claim = await her.claim();
  const { device } = claim;
  await her.report(claim);
  // The override does not list the will, but its report reaches it.
  const reported = { overriddenFrom: expect.any(Number) };
  expect((await client.checkUp(her.phone)).backups).toMatchObject([reported, reported]);
  await her.report(claim, her.more);
  await time.pass(8 * DAY);
  await untilReleasable(claim);
  const deleted = { deletedAt: expect.any(Number), isDeletionVoid: true };
  expect(await client.restoreWallet(device, { app, memorable })).toMatchObject({
    status: 'choose',
    backups: [deleted],
  });
  expect((await client.claimStatus(device)).progress).toMatchObject({ restored: 0, total: 2 });
  expect(await recoverOn(device)).toMatch(
    /DELETED .*someone else may have had your Wardkeep key.*name it with --backup/s,
  );

  await client.finishRecovery(device, await client.recover(device, { memorable, backup: her.backupId }));
  const { readyAt } = await waitFor('its wait', async () =>
    (await client.claimStatus(device)).wills?.find(({ status }) => status === 'waiting'),
  );
  await time.pass(readyAt! - time.clock.now() + DAY);
  await client.checkUp(device);
  expect(await stepOf(claim)).toMatchObject({ reason: 'deleted', deletedWills: [{ backupId: her.more }] });
  expect(await runOn(device, 'claim', 'status')).toContain(`--restore-will=${her.more}`);
  expect(await runOn(device, 'claim', 'status', `--restore-will=${her.more}`)).toContain('2 of 2 restored');
}, 120_000);

it.each([0, 8])(
  'refuses the reported key %i days after the report, and saves with a new one',
  async (days) => {
    const [{ wallet }] = FEDIMINT_WALLETS;
    const her = await robbedOwner(federation, time, (phone, identity) =>
      client.protectWallet(phone, {
        wallet: { ...wallet, invites: [] },
        invite: federation.plainInvite(),
        identity,
        memorable,
      }),
    );
    const { phone, identity, backupId } = her;
    await client.checkIn(phone, backupId);
    const claim = await her.claim();
    await her.report(claim);
    await client.confirmOwnClaim(phone, claim.claimId);
    await time.pass(days * DAY);
    const request = { identity, memorable, secrets: secretsOf('new seed') };
    await expect(client.enrol(phone, request)).rejects.toMatchObject(REFUSED);
    await expect(client.commitRenewal(phone, { ...request, backupId })).rejects.toMatchObject(REFUSED);
    await expect(client.deleteBackup(phone, backupId)).rejects.toMatchObject(REFUSED);
    await expect(client.protectWallet(phone, { wallet, memorable })).rejects.toMatchObject(REFUSED);
    expect((await client.readState(phone)).enrolments).toEqual([]);
    expect(await runOn(phone, 'check-up')).toMatch(/OVERRIDDEN.*enrol --new-key/s);
    const files = { identity: JSON.stringify(identity), memorable, secret: 'a new seed' };
    const enrol = ['enrol'];
    for (const [name, text] of Object.entries(files)) {
      await writeFile(federation.world.path(name), text);
      enrol.push(`--${name}-file`, federation.world.path(name));
    }
    expect(await runOn(phone, ...enrol)).toMatch(/Nothing was changed.*revoke the report.*--state.*--new-key/s);
    expect(await runOn(phone, ...enrol, '--new-key')).toContain('Enrolled.');

    const again = { wallet, memorable, mayMakeNewKey: true };
    expect(await client.protectWallet(phone, again)).toMatchObject({ status: 'enrolled' });
    expect(await client.protectWallet(phone, again)).toMatchObject({ status: 'unchanged' });
    await client.enrol(phone, request);
    const { backups } = await client.checkUp(phone);
    expect(backups.map(({ overriddenFrom }) => overriddenFrom !== undefined)).toEqual([true, true, false, false]);
  },
  120_000,
);

it('lets her recover, and later change her name again, although her date is before she took her present name', async () => {
  const [phone, former, present] = [await time.device(), newIdentity(), newIdentity()];
  const request = { memorable, secrets: secretsOf('seed') };
  const { backupId } = await client.enrol(phone, { ...request, identity: former });
  await time.pass(DAY);
  const since = phone.clock.now();
  await time.pass(DAY);
  await client.commitRenewal(phone, { ...request, backupId, identity: present });
  const claims: TestClaim[] = [];
  for (const identity of [former, present]) {
    const claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
    claims.push(claim);
    await untilApproved(federation, claim, [1, 2, 3], 2);
    const body = { backupId, identity, method: 'in-person', documents: ['passport'], since };
    for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claim.claimId}/override`, body);
  }
  await untilReplicated(federation);
  await time.pass(8 * DAY);
  const { device } = claims[1]!;
  await client.confirmOwnClaim(device, claims[0]!.claimId);

  const input = { memorable, isOwnVersion: true, afterwards: 'install' } as const;
  const { ownership } = await client.recover(device, input);
  expect(ownership).toMatchObject({ status: 'installed' });
  const isFree = async () => {
    expect(await client.fetchConditions(device, backupId)).toEqual([]);
    expect((await client.checkUp(device)).backups[0]).not.toHaveProperty('overriddenFrom');
  };
  await isFree();
  await client.commitRenewal(device, { ...request, backupId, identity: newIdentity() });
  await isFree();
}, 120_000);

it('previews no renewal once guardians refuse its rehearsal for the overridden key', async () => {
  const her = await robbedOwner(federation, time);
  const { phone, identity, backupId } = her;
  await client.checkIn(phone, backupId);
  const claim = await her.claim();
  await her.report(claim);
  await client.confirmOwnClaim(phone, claim.claimId);
  await time.pass(8 * DAY);
  const renewal = { backupId, identity, memorable, secrets: secretsOf('seed') };
  await expect(client.previewRenewal(phone, renewal)).rejects.toMatchObject(REFUSED);
});

it('counts nothing as restored that an earlier recovery put under a key that is now overridden', async () => {
  const her = await robbedOwner(federation, time);
  const { identity, backupId } = her;
  const first = await her.claim();
  const { device } = first;
  await untilReleasable(first);
  await client.finishRecovery(device, await client.recover(device, { memorable }));
  const other = await client.enrol(await time.device(), { identity, memorable, secrets: secretsOf('other') });
  await time.pass(4 * DAY);
  await client.checkIn(device, backupId);
  const second = await claimAs(federation, identity, { device, approvedBy: [1, 2] });
  await untilApproved(federation, second, [1, 2, 3], 2);
  const since = time.clock.now() - DAY;
  const body = { backupId, identity, method: 'in-person', documents: ['passport'], since };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${second.claimId}/override`, body);
  await waitFor('the report to spread', async () => (await client.checkUp(device)).backups[0]?.overriddenFrom);
  await time.pass(8 * DAY);
  await untilReleasable(second);
  await client.recover(device, { memorable, backup: other.backupId });
  const { items, progress } = await client.claimStatus(device);
  expect(items?.find((item) => item.backupId === backupId)).toMatchObject({ status: 'ready', isFinished: false });
  expect(progress).toMatchObject({ restored: 1, isLockedOut: false });
  expect((await client.recover(device, { memorable, backup: backupId })).ownership.status).toBe('rotated');
  expect((await client.claimStatus(device)).progress).toMatchObject({ restored: 2, isLockedOut: true });
});
