// @tier full
/** An impostor persuades two of three guardians that the owner's phone is stolen. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { lie, withFaults } from '@wardkeep/testing';
import { SharedTime } from '../support/claims/index.js';
import { claimAs, newIdentity, untilApproved } from '../support/claims/people.js';
import { DAY, MEMORABLE } from '../support/claims/stolen-phone.js';
import { storeUndatedOverride } from '../support/claims/undated-override.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { wardkeepText } from '../support/wardkeep.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

async function enrolled(store = client.memoryStore()) {
  const [phone, identity] = [await time.device({ store }), newIdentity()];
  const secrets = [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8('her seed')) }];
  const { backupId } = await client.enrol(phone, { identity, memorable: MEMORABLE, secrets });
  await time.pass(2 * DAY);
  const overriddenFrom = async (device = phone) => (await client.checkUp(device)).backups[0]!.overriddenFrom;
  return {
    phone,
    backupId,
    overriddenFrom,
    notices: async () =>
      (await client.checkWallets(phone, [])).map(({ type }) => type).filter((type) => type !== 'no-warning'),
    isVetoVoid: async (claimId: string, device = phone) =>
      (await client.veto(device, { claimId, backupId })).some(({ isVoid }) => isVoid),
    async claim() {
      const claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
      await untilApproved(federation, claim, [1, 2, 3], 2);
      return claim.claimId;
    },
    async override(claimId: string, since?: number) {
      const body = { backupId, identity, method: 'in-person', documents: ['passport'], since };
      if (since === undefined) await storeUndatedOverride(federation, time.clock, claimId, backupId);
      else for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
      await waitFor('her phone to learn of the override', async () => (await overriddenFrom()) !== undefined);
    },
  };
}

it('tells her during the delay and after the claim, and keeps her void veto for a revocation', async () => {
  const her = await enrolled();
  const first = await her.claim();
  expect([await her.isVetoVoid(first), await her.notices()]).toEqual([false, []]);
  await her.override(first, her.phone.clock.now() - DAY);
  expect(((await her.overriddenFrom())! - her.phone.clock.now()) / DAY).toBeCloseTo(7);
  expect([await her.isVetoVoid(first), await her.notices()]).toEqual([true, ['claim', 'overridden']]);
  await time.pass(180 * DAY);
  expect(await her.notices()).toEqual(['overridden']);
  // Her veto still stops a claim that has no override of its own.
  expect([await her.isVetoVoid(await her.claim()), await her.notices()]).toEqual([false, ['overridden']]);

  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${first}/override-revocation`, {});
  await waitFor('her veto to count again', async () => (await her.notices()).length === 0);
});

it('still reports a veto from before the date as valid', async () => {
  const her = await enrolled();
  const claimId = await her.claim();
  await her.isVetoVoid(claimId);
  await time.pass(2 * DAY);
  await client.checkIn(her.phone, her.backupId);
  await her.override(claimId, her.phone.clock.now() - DAY);
  expect([await her.isVetoVoid(claimId), await her.notices()]).toEqual([false, ['overridden']]);
});

it('ignores one guardian who invents an override', async () => {
  const { phone, backupId, ...her } = await enrolled();
  const entry = { backupId, from: phone.clock.now() };
  const liar = lie(
    ({ url }) => url.startsWith(federation.at(1).url),
    (body: Answer) => ({ ...body, overridden: [entry, entry], results: [{ id: '', accepted: true, isVoid: true }] }),
  );
  const misled = { ...phone, transport: withFaults(phone.transport, liar) };
  expect(await her.overriddenFrom(misled)).toBeUndefined();
  expect(await her.isVetoVoid(await her.claim(), misled)).toBe(false);
});

it('tells her of an undated override on the command line', async () => {
  const folder = federation.world.path('laptop');
  const store = await fileStore(folder);
  const her = await enrolled(store);
  const claimId = await her.claim();
  await her.isVetoVoid(claimId);
  await her.override(claimId);
  await store.release();
  const run = async (command: string) => (await time.during(() => wardkeepText([command, '--state', folder]))).stdout;
  expect(await run('check-up')).toMatch(/OVERRIDDEN from.*Call your guardians/s);
  expect(await run('veto')).toMatch(/^NOT STOPPED.*pause a claim/s);
});
