// @tier full
/** A device asks the guardians whether a backup is still its own (docs/adr/devices.md). */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { protectWallet, readState, restoreWallet, type ClientContext } from '@wardkeep/client/internal';
import { backupIdField, EMPTY_PLAN, PUBLIC_API } from '@wardkeep/protocol/internal';
import { drop, dropResponse } from '@wardkeep/testing';
import { eraseAfterMeeting } from '../support/claims/erasure.js';
import { SharedTime } from '../support/claims/index.js';
import {
  app,
  COMMIT,
  DAY,
  fails,
  faulty,
  memorable,
  noticesOf,
  ONE,
  restored,
  secretOf,
  secretsOf,
  STAGE,
  TWO,
  walletSteps,
} from '../support/claims/wallets.js';
import { acceptAll, agreeAll, RunningFederation, startNewcomers, untilStage } from '../harness/index.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const { newDevice, firstRequest, protect, approvedDevice } = walletSteps(() => ({ federation, time }));
type Owner = Pick<Awaited<ReturnType<typeof protect>>, 'device' | 'identity' | 'backupId'>;

const copyOf = async (device: ClientContext) => ({ ...device, store: client.memoryStore(await device.store.load()) });
const deleteElsewhere = async ({ device, backupId }: Owner) => client.deleteBackup(await copyOf(device), backupId);
const interruptUpdate = ({ device }: Owner, fault = drop(STAGE)) =>
  fails(protectWallet(faulty(device, fault), { wallet: TWO, memorable }), 'TOO_FEW_GUARDIANS');

async function takeOver({ identity, backupId }: Owner, afterwards: 'rotate' | 'install' = 'rotate') {
  const portal = await approvedDevice(identity);
  expect((await client.recover(portal, { memorable, backup: backupId, afterwards })).ownership.error).toBeUndefined();
  return portal;
}

describe.each([
  ['taken-over', 'OWNER_KEY_REPLACED', takeOver],
  ['deleted', 'BACKUP_DELETED', deleteElsewhere],
] as const)('when guardians report a backup as %s', (type, code, lose) => {
  it('refuses every change and stores nothing, while her other backup works', async () => {
    const owner = await protect();
    const { device, backupId, identity } = owner;
    const wallet = { ...ONE, walletNumber: 1 };
    const other = await protect({ identity, wallet }, device);
    await lose(owner);
    const { backups } = await readState(device);
    const change = { backupId, paths: { recovery: { heirs: false } }, plan: EMPTY_PLAN } as const;
    await fails(protectWallet(device, { wallet: ONE }), code);
    await fails(protectWallet(device, { wallet: TWO, memorable, insteadOf: other.backupId }), code);
    await fails(client.rehearse(device, { backupId, memorable }), code);
    await fails(client.previewPolicyChange(device, change), code);
    await fails(client.changePolicy(device, change), code);
    await fails(client.changeOwnerContact(device, { backupId, mail: 'new@example.org' }), code);
    expect(await client.fetchPolicy(device, backupId)).toMatchObject({ gone: type });
    expect(await readState(device)).toMatchObject({ backups, enrolments: [] });
    expect(await protectWallet(device, { wallet })).toMatchObject({ status: 'unchanged' });
  });

  it('enrols anew once, with her conditions and address, and the new backup restores', async () => {
    const owner = await protect({ mail: 'ada@example.org', policy: { heirs: false } });
    const { device, backupId: insteadOf, identity } = owner;
    await lose(owner);
    expect(await noticesOf(device, TWO)).toMatchObject([{ type, backupId: insteadOf, wallet: 0 }]);
    const request = { wallet: ONE, memorable, insteadOf };
    await fails(protectWallet(faulty(device, drop(STAGE)), request), 'TOO_FEW_GUARDIANS');
    const { status, backupId } = await protectWallet(device, request);
    expect([status, backupId === insteadOf]).toEqual(['enrolled', false]);
    expect(await protectWallet(device, request)).toMatchObject({ status: 'unchanged', backupId });
    expect(await noticesOf(device, ONE)).toEqual([]);
    expect(await protectWallet(device, { wallet: TWO, memorable })).toMatchObject({ status: 'updated', backupId });
    expect(await client.fetchPolicy(device, backupId)).toMatchObject({
      paths: { recovery: { heirs: false } },
      plan: { owner: { mail: 'ada@example.org' } },
    });
    const { wallets, claimId } = await restored(await approvedDevice(identity), { backup: backupId });
    expect(wallets).toMatchObject([TWO]);
    // That claim can still open the deleted backup.
    await client.confirmOwnClaim(device, claimId);
    await fails(protectWallet(device, request), 'OWNER_KEY_REPLACED');
    expect(await protectWallet(device, { ...request, insteadOf: backupId })).toMatchObject({ status: 'enrolled' });
  });

  it.each([STAGE, COMMIT])('does not resume an update that was interrupted at %s', async (path) => {
    const owner = await protect();
    await interruptUpdate(owner, drop(path));
    await lose(owner);
    const unheard = faulty(owner.device, drop(PUBLIC_API.checkUp.path));
    expect(await client.finishEnrolments(unheard)).toMatchObject([{ status: 'waiting' }]);
    await fails(client.resumeEnrolment(await copyOf(owner.device)), code);
    expect(await client.finishEnrolments(await copyOf(owner.device))).toMatchObject([{ status: 'needs-owner', code }]);
    await fails(protectWallet(owner.device, { wallet: TWO }), code);
    expect(await noticesOf(owner.device, TWO)).toMatchObject([{ type }]);
    await protectWallet(owner.device, { wallet: TWO, memorable, insteadOf: owner.backupId });
    expect(await readState(owner.device)).toMatchObject({
      backups: Array(2).fill({ backupVersion: 1 }),
      enrolments: [],
    });
  });

  it('reports it although the responses to its first commit were lost', async () => {
    const [device, request] = [newDevice(), firstRequest()];
    await fails(protectWallet(faulty(device, dropResponse(COMMIT)), request), 'TOO_FEW_GUARDIANS');
    const copy = await copyOf(device);
    await lose({ ...request, ...(await client.resumeEnrolment(copy)), device: copy });
    await fails(protectWallet(device, request), code);
    expect(await noticesOf(device, ONE)).toMatchObject([{ type, wallet: 0 }]);
  });
});

describe('when another device has deleted a backup', () => {
  it('renews it only with a consent that was given after the deletion', async () => {
    const owner = await protect();
    const { device, identity, backupId } = owner;
    const request = { backupId, identity, memorable, secrets: secretsOf(ONE) };
    const early = await client.previewRenewal(device, request);
    await deleteElsewhere(owner);
    for (const consent of [undefined, early.consent])
      await fails(client.renew(device, { ...request, consent }), 'CHANGE_NOT_CONFIRMED');
    const { differences, consent } = await client.previewRenewal(device, request);
    expect(differences).toEqual([{ change: 'dropped', subject: 'deletion' }]);
    await client.renew(device, { ...request, consent });
    expect(await noticesOf(device, ONE)).toEqual([]);
  });

  it('shows what that device has changed before a renewal brings it back', async () => {
    const { device, identity, backupId } = await protect({ mail: 'ada@example.org' });
    const thief = await copyOf(device);
    await client.changeOwnerContact(thief, { backupId, mail: 'thief@example.org' });
    await client.deleteBackup(thief, backupId);
    const { differences } = await client.previewRenewal(device, {
      backupId,
      identity,
      memorable,
      secrets: secretsOf(ONE),
    });
    expect(differences).toMatchObject([{ subject: 'deletion' }, { values: ['ada@example.org', 'thief@example.org'] }]);
  });

  it('resumes a renewal on request, unless the deletion covers that too', async () => {
    const [staged, committed] = [await protect(), await protect()];
    await interruptUpdate(staged, drop(COMMIT));
    await interruptUpdate(committed, dropResponse(COMMIT));
    for (const owner of [staged, committed]) await deleteElsewhere(owner);
    await client.resumeEnrolment(staged.device, undefined, { undoesDeletion: true });
    expect(await noticesOf(staged.device, TWO)).toEqual([]);
    await fails(client.resumeEnrolment(committed.device, undefined, { undoesDeletion: true }), 'BACKUP_DELETED');
    expect(await readState(committed.device)).toMatchObject({ backups: [{ backupVersion: 2 }], enrolments: [] });
  });

  it('reports the deletion of a version that this device does not know', async () => {
    const { device, backupId } = await protect();
    const copy = await copyOf(device);
    await protectWallet(copy, { wallet: TWO, memorable });
    await client.deleteBackup(copy, backupId);
    expect(await noticesOf(device, ONE)).toMatchObject([{ type: 'deleted', wallet: 0 }]);
  });

  it('still warns, vetoes and reports a take-over after she has enrolled anew', async () => {
    const owner = await protect();
    const { device, identity, backupId } = owner;
    await deleteElsewhere(owner);
    await protectWallet(device, { wallet: ONE, memorable, insteadOf: backupId });
    const impostor = await approvedDevice(identity);
    for (const notice of await noticesOf(device, ONE))
      if (notice.type === 'claim' && notice.backupId === backupId) await client.veto(device, notice);
    expect(await restoreWallet(impostor, { app })).toMatchObject({ status: 'stopped', reason: 'vetoed' });
    await takeOver(owner);
    expect(await noticesOf(device, ONE)).toContainEqual(expect.objectContaining({ type: 'taken-over', backupId }));
  });
});

describe('when she has two apps', () => {
  const FEDI = { ...ONE, app: 'Fedi' };
  const note = () => ({ memorable, secrets: [secretOf('PIN', 'note', '1234')] });

  it("opens the other app's backup, leaves it, and finishes, also once that app has renewed it", async () => {
    const { identity, backupId } = await protect();
    const fedi = await protect({ identity, wallet: FEDI });
    const next = await approvedDevice(identity);
    const { wallets } = await restored(next, { backup: fedi.backupId });
    expect(wallets).toMatchObject([{ ...FEDI, isOfOtherApp: true }]);
    await client.finishRecovery(next, wallets[0]!);
    expect(await restoreWallet(next, { app })).toMatchObject({ backups: [{ backupId }] });
    expect(await restored(next, { backup: backupId })).toMatchObject({ wallets: [ONE], remaining: 0 });
    expect(await noticesOf(next, ONE)).toEqual([]);
    expect(await restoreWallet(next, { app, memorable })).toMatchObject({ status: 'stopped', reason: 'finished' });
    expect(await protectWallet(fedi.device, { wallet: { ...TWO, app: 'Fedi' }, memorable })).toMatchObject({
      status: 'updated',
    });
    expect(await noticesOf(next, ONE)).toEqual([]);
  });

  it("takes over the portal's backup only on request, also after she has left it", async () => {
    const [portal, { identity }] = [await time.device(), firstRequest()];
    const { backupId } = await client.enrol(portal, { identity, ...note() });
    const next = await approvedDevice(identity);
    const { others } = await restored(next);
    expect([others[0]!.isOfOtherApp, (await readState(next)).backups]).toEqual([true, []]);
    await client.finishRecovery(next, others[0]!);
    await fails(restored(next, { takesOver: true }), 'INPUT_INVALID');
    await restored(next, { backup: backupId, takesOver: true });
    await fails(client.previewRenewal(portal, { backupId, identity, ...note() }), 'OWNER_KEY_REPLACED');
    await fails(client.commitRenewal(portal, { backupId, identity, ...note() }), 'OWNER_KEY_REPLACED');
    expect((await readState(portal)).enrolments).toEqual([]);
  });

  it('takes over the notes of its own lost device, whether they are older or newer than the wallet', async () => {
    const [device, { identity }] = [await time.device(), firstRequest()];
    await client.enrol(device, { identity, ...note() });
    await protect({ identity }, device);
    await client.enrol(device, { identity, ...note() });
    const { others, remaining } = await restored(await approvedDevice(identity));
    expect([others.map(({ isOfOtherApp }) => isOfOtherApp), remaining]).toEqual([[undefined, undefined], 0]);
    expect(await noticesOf(device)).toMatchObject(Array(3).fill({ type: 'taken-over' }));
  });
});

it('returns wallets whose conditions have just changed, and signs those of each only once she has chosen', async () => {
  const [mail, wallet] = ['ada@example.org', { ...ONE, walletNumber: 1 }];
  const { device, identity } = await protect({ mail });
  await protect({ mail, identity, wallet }, device);
  for (const { backupId } of (await readState(device)).backups)
    await client.changeOwnerContact(device, { backupId, mail: 'thief@example.org' });
  const next = await approvedDevice(identity);
  const { wallets } = await restored(next);
  const conditions = [mail, 'thief@example.org'].map((each) => ({ plan: { owner: { mail: each } } }));
  expect(wallets).toMatchObject([wallet, ONE].map((each) => ({ ...each, conditions })));
  const [second, first] = wallets.map(({ backupId, conditions: offered }) => ({
    backupId,
    conditions: offered![0]!.id,
  }));

  await restored(next, { backup: second!.backupId, conditions: second!.conditions });
  const [notice] = await noticesOf(next, ONE, wallet);
  expect(notice).toMatchObject({ type: 'choose-conditions', backupId: first!.backupId });
  await fails(protectWallet(next, { wallet: ONE, memorable }), 'CONDITIONS_UNCONFIRMED');
  await client.chooseConditions(next, { ...first!, backupId: backupIdField.parse(first!.backupId) });
  expect(await protectWallet(next, { wallet: ONE, memorable })).toMatchObject({ status: 'updated' });
  expect(await noticesOf(next, ONE, wallet)).toEqual([]);
  for (const { backupId } of (await readState(next)).backups)
    expect(await client.fetchPolicy(next, backupId)).toMatchObject(conditions[0]!);
});

describe('when the device learns late', () => {
  it('reports a take-over to a key that never renewed the backup, but not to a stranger', async () => {
    const owner = await protect();
    const second = await takeOver(owner, 'install');
    await takeOver(owner);
    expect((await client.checkUp(second)).backups).toMatchObject([{ takenOver: { approvals: 2 } }]);
    const { device: stranger } = await protect();
    const [hers] = (await readState(owner.device)).backups;
    await client.changeState(stranger, (state) => ({
      ...state,
      backups: [{ ...hers!, ownerKey: state.owners[0]!.key }],
    }));
    expect((await client.checkUp(stranger)).backups).toMatchObject([{ takenOver: null }]);
  });

  it('enrols anew after the erasure, and hears of an old take-over from a new guardian', async () => {
    const [deleted, taken] = [await protect(), await protect()];
    await deleteElsewhere(deleted);
    await takeOver(taken);
    await time.pass(200 * DAY);
    await fails(protectWallet(deleted.device, { wallet: ONE }), 'BACKUP_DELETED');
    await eraseAfterMeeting(federation, time, deleted);
    await fails(protectWallet(deleted.device, { wallet: ONE }), 'BACKUP_NOT_FOUND');
    expect(await noticesOf(deleted.device, ONE)).toMatchObject([{ type: 'unhealthy', isLost: true, wallet: 0 }]);
    await protectWallet(deleted.device, { wallet: ONE, memorable, insteadOf: deleted.backupId });
    expect(await noticesOf(deleted.device, ONE)).toEqual([]);

    const { nodes, cards } = await startNewcomers(federation.world, ['Dora']);
    nodes[0]!.shiftClock(time.shiftMs);
    const reshareId = await agreeAll(federation.nodes, { reason: 'retirement', leaving: [3], joining: cards });
    await acceptAll(nodes, reshareId);
    await untilStage([federation.at(1), federation.at(2), ...nodes], reshareId, 'done');
    await federation.stopAll([1]);
    await fails(protectWallet(taken.device, { wallet: ONE }), 'OWNER_KEY_REPLACED');
    expect((await client.checkUp(taken.device)).backups[0]!.takenOver!.at).toBeLessThan(time.clock.now() - 199 * DAY);
  }, 240_000);
});
