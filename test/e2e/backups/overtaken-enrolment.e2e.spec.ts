// @tier full
/** A backup waits for a guardian while the owner's life goes on. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { drop, dropResponse } from '@wardkeep/testing';
import { claimAs, joinedDevice, newIdentity, untilReleasable, SharedTime } from '../support/claims/index.js';
import { fails, faulty, memorable, secretOf, COMMIT, DAY } from '../support/claims/wallets.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

/** One finished item and two waiting ones, each for the same two heirs. The last one's commit is signed, but reached nobody. */
async function waitingOwner() {
  const [device, identity, heir] = [await joinedDevice(federation), newIdentity(), newIdentity()];
  const { named, told } = await client.nameExecutors(device, [{ identity: heir }, { identity: newIdentity() }]);
  const inheritance = { phrase: 'four lamps on a quay', policy: { ...DEFAULT_INHERITANCE, executors: named } };
  const request = () => ({
    identity,
    memorable,
    inheritance,
    plan: { ...EMPTY_PLAN, executors: told },
    secrets: [secretOf('Note', 'note', 'text')],
  });
  const { backupId } = await client.enrol(device, request());
  const laptop = { ...device, store: client.memoryStore(await device.store.load()) };
  const cutOff = faulty(
    device,
    drop(({ url }) => url.startsWith(federation.at(3).url)),
  );
  await fails(client.enrol(cutOff, { ...request(), label: 'Unsigned' }), 'TOO_FEW_GUARDIANS');
  await fails(client.enrol(faulty(device, drop(COMMIT)), { ...request(), label: 'Signed' }), 'TOO_FEW_GUARDIANS');
  return { device, laptop, identity, heir, backupId, request };
}

const EVENTS: Record<string, (owner: Awaited<ReturnType<typeof waitingOwner>>) => Promise<unknown>> = {
  async 'she removes an heir on her laptop'({ laptop, backupId, heir }) {
    const { change, consent } = await client.previewBeneficiaryChange(laptop, { backupId, remove: [heir] });
    await client.changePolicyChecked(laptop, { ...change, consent });
  },
  'she deletes their other item': ({ device, backupId }) => client.deleteBackup(device, backupId),
  async 'her death is reported'({ identity }) {
    await federation.at(1).post('/admin/v1/death-notices', { identity });
    await waitFor('the notice', async () => (await federation.at(2).get('/admin/v1/death-notices')).notices.length > 0);
  },
  async 'she recovers on another device'({ identity }) {
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(claim);
    await client.recover(claim.device, { memorable, afterwards: 'install' });
  },
};

it('finishes both by themselves if nothing has happened', async () => {
  const { device } = await waitingOwner();
  expect(await client.finishEnrolments(device)).toMatchObject(Array(2).fill({ status: 'finished' }));
});

it.each(Object.keys(EVENTS))('finishes them only at her request after %s', async (event) => {
  const owner = await waitingOwner();
  await EVENTS[event]!(owner);
  const wallet = { ...owner.device, store: client.memoryStore(await owner.device.store.load()) };
  await client.checkWallets(wallet, []);
  expect((await client.readState(wallet)).enrolments).toHaveLength(2);
  const attempts = await client.finishEnrolments(owner.device);
  expect(attempts).toMatchObject(Array(2).fill({ status: 'needs-owner', code: 'CHANGE_NOT_CONFIRMED' }));
  for (const { backupId } of attempts)
    expect(await client.resumeEnrolment(owner.device, backupId)).toMatchObject({ missing: [] });
});

it('lists both as still naming an heir whom she removes', async () => {
  const { device, backupId, heir } = await waitingOwner();
  const { effects } = await client.previewBeneficiaryChange(device, { backupId, remove: [heir] });
  expect(effects.stillNamedIn).toEqual(['Unsigned', 'Signed']);
});

it('tells an older copy of her keys of the finished items that it lacks, until they are deleted', async () => {
  const { device, laptop } = await waitingOwner();
  const lackedBy = async (each: typeof device) => (await client.checkUp(each)).otherBackups?.toSorted();
  expect(await lackedBy(laptop)).toBeUndefined();
  const ids = (await client.finishEnrolments(device)).map(({ backupId }) => backupId);
  expect([await lackedBy(laptop), await lackedBy(device)]).toEqual([ids.toSorted(), undefined]);
  await client.deleteBackup(device, ids[0]!);
  expect(await lackedBy(laptop)).toEqual([ids[1]]);
});

it('keeps the removal of an heir when she finishes an earlier renewal whose responses were lost', async () => {
  const { device, backupId, heir, request } = await waitingOwner();
  expect((await client.checkUp(device)).backups[0]).not.toHaveProperty('hasOtherPolicy');
  await fails(
    client.commitRenewal(faulty(device, dropResponse(COMMIT)), { ...request(), backupId }),
    'TOO_FEW_GUARDIANS',
  );
  const { change, consent } = await client.previewBeneficiaryChange(device, { backupId, remove: [heir] });
  await client.changePolicyChecked(device, { ...change, consent });
  await client.resumeEnrolment(device, backupId);
  expect((await client.readPolicy(device, backupId)).plan?.executors).toHaveLength(1);
});

it('finishes a new one by itself after a reshare, which ends the earlier attempts', async () => {
  const { device, request } = await waitingOwner();
  await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
  await fails(client.enrol(faulty(device, drop(COMMIT)), request()), 'TOO_FEW_GUARDIANS');
  const codes = (await client.finishEnrolments(device)).map(({ status, code }) => code ?? status);
  expect(codes).toEqual(['ENROLMENT_OUTDATED', 'ENROLMENT_OUTDATED', 'finished']);
});

it('throws ENROLMENT_OUTDATED after a month, with or without a signed commit, and lets her drop it', async () => {
  const { device } = await waitingOwner();
  const { enrolments } = await client.readState(device);
  await new SharedTime(federation).pass(32 * DAY);
  for (const { backupId } of enrolments) {
    await fails(client.resumeEnrolment(device, backupId), 'ENROLMENT_OUTDATED');
    await client.dropEnrolment(device, backupId);
  }
  expect(await client.readState(device)).toMatchObject({ enrolments: [], backups: [{}] });
});
