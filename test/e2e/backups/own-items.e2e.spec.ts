// @tier full
/** A device with an old key file learns from the guardians which items are hers (promises 8 and 10). */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { signResponse, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import { drop, dropResponse, lie, type Fault } from '@wardkeep/testing';
import { storeUndatedOverride } from '../support/claims/undated-override.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../harness/reshares.js';
import { claimAs, newIdentity, SharedTime, untilApproved, untilReleasable } from '../support/claims/index.js';
import { eraseAfterMeeting } from '../support/claims/erasure.js';
import { EVA, IDA, ownerWithOldKeyFile, ROLF } from '../support/claims/old-key-file.js';
import { COMMIT, DAY, fails, faulty, memorable } from '../support/claims/wallets.js';
import { forgetInFire } from '../support/forget-in-fire.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const newOwner = async () => ownerWithOldKeyFile(await time.device());
const statusesOf = (items: readonly client.OwnItem[]) =>
  Object.fromEntries(items.map(({ backupId, status }) => [backupId, status]));
const listedOn = async (device: client.ClientContext) => statusesOf(await client.fetchOwnItems(device));
const removeRolf = (device: client.ClientContext, ...backupIds: BackupId[]) =>
  client.removeBeneficiary(device, { backupIds, person: ROLF });
const checkUpAt =
  (...indexes: number[]) =>
  ({ url }: { url: string }) =>
    indexes.some((index) => url === `${federation.at(index).url}/v1/owner/check-up`);

/** Has a guardian sign the check-ups that a fault alters. The device would otherwise take it for unreachable. */
async function signedBy(index: number, fault: Fault): Promise<Fault> {
  const { signing } = await federation.corrupt(index);
  return async (request, next) => {
    if (!checkUpAt(index)(request)) return next(request);
    const { status, body } = await fault({ ...request, body: { ...(request.body as object), known: undefined } }, next);
    const asked = { path: request.path, body: request.body as object };
    return { status, body: signResponse(asked, { status, body: body as object }, signing) };
  };
}

async function approvedClaim(identity: IdentityInput) {
  const claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  return claim;
}

/** Reports the key that holds a backup, and waits until a device with that key can see it. */
async function report(
  device: client.ClientContext,
  identity: IdentityInput,
  backupId: BackupId,
  { isDated = true, daysAgo = 1 } = {},
) {
  const { claimId } = await approvedClaim(identity);
  const since = time.clock.now() - daysAgo * DAY;
  const body = { backupId, identity, method: 'in-person', documents: ['passport'], since };
  if (isDated) for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
  else await storeUndatedOverride(federation, time.clock, claimId, backupId);
  await waitFor('the report', async () => (await listedOn(device))[backupId] === 'reported');
  return claimId;
}

describe('an old key file', () => {
  it('removes her ex-husband from a later will, once she has confirmed it', async () => {
    const { laptop, identity, seed, will, heirsOf } = await newOwner();
    await fails(client.previewBeneficiaryChange(laptop, { backupId: will, remove: [ROLF] }), 'NOT_ENROLLED');
    expect(await client.fetchOwnItems(laptop)).toMatchObject([
      { backupId: seed, status: 'held', label: 'Seed' },
      { backupId: will, status: 'offered', isWill: true, identity, beneficiaries: [ROLF, EVA] },
    ]);
    await fails(removeRolf(laptop, seed, will), 'NOT_ENROLLED');
    expect(await removeRolf(laptop, seed)).toMatchObject({ isFinished: false, missed: [{ backupId: will }] });
    expect(await heirsOf(will)).toEqual(['Rolf', 'Eva']);

    await client.adoptItems(laptop, [will]);
    expect(await removeRolf(laptop, seed, will)).toMatchObject({ isFinished: true, changed: [{ backupId: will }] });
    expect([await heirsOf(seed), await heirsOf(will)]).toEqual([['Eva'], ['Eva']]);
    const { backups, otherBackups } = await client.checkUp(laptop);
    expect([backups.map(({ healthy }) => healthy), otherBackups]).toEqual([[3, 3], undefined]);
  });

  it('adopts the newest version once, and can renew and delete it', async () => {
    const { phone, laptop, seed, will, request } = await newOwner();
    const renewal = async () => ({ ...(await request('Will')), memorable: null, backupId: will });
    await client.commitRenewal(phone, await renewal());
    await Promise.all([client.adoptItems(laptop, [will]), client.adoptItems(laptop, [will, seed])]);
    expect((await client.readState(laptop)).backups).toMatchObject([{ label: 'Seed' }, { backupVersion: 2 }]);
    expect(await client.commitRenewal(laptop, await renewal())).toMatchObject({ backupVersion: 3 });
    await client.deleteBackup(laptop, will);
    expect(await listedOn(phone)).toEqual({ [seed]: 'held' });
  });

  it('is offered no deleted item, and none of a spouse, whose report does not affect hers', async () => {
    const { phone, laptop, seed, will, enrol, heirsOf } = await newOwner();
    const spouse = newIdentity();
    const [his, deleted] = [await enrol('His', { identity: spouse, remembersName: false }), await enrol('Old')];
    await client.deleteBackup(phone, deleted);
    expect(await listedOn(laptop)).toEqual({ [seed]: 'held', [will]: 'offered', [his]: 'other-name' });
    for (const other of [his, deleted]) await fails(client.adoptItems(laptop, [will, other]), 'INPUT_INVALID');
    expect((await client.readState(laptop)).backups).toHaveLength(1);
    await report(phone, spouse, his);
    await client.adoptItems(laptop, [will]);
    for (const device of [laptop, phone]) expect((await removeRolf(device, seed, will)).isFinished).toBe(true);
    expect(await heirsOf(his)).toEqual(['Rolf', 'Eva']);
  });

  it('is offered items under her former and her new name, without guessing their names', async () => {
    const { phone, laptop, seed, will, request, enrol } = await newOwner();
    const identity = newIdentity();
    await client.commitRenewal(phone, { ...(await request('Seed')), identity, backupId: seed });
    const later = await enrol('Later', { identity });
    await client.adoptItems(laptop, [will, later]);
    expect((await client.readState(laptop)).backups.at(-1)).toMatchObject({ backupId: later });
    expect((await client.readState(laptop)).backups.at(-1)!.identity).toBeUndefined();
    expect(statusesOf((await removeRolf(phone, seed)).missed)).toEqual({ [will]: 'held', [later]: 'held' });
  });

  it('adds an adopted item to her change of name', async () => {
    const { laptop, seed, will } = await newOwner();
    await client.startNameChange(laptop, { identity: newIdentity() });
    await client.adoptItems(laptop, [will]);
    expect(await client.listNameChanges(laptop)).toMatchObject([
      { remaining: [{ backupId: seed }, { backupId: will }] },
    ]);
  });

  it.each([true, false])('adopts nothing while the key is reported on another item (dated: %s)', async (isDated) => {
    const { laptop, identity, seed, will } = await newOwner();
    const claimId = await report(laptop, identity, seed, { isDated });
    await fails(client.adoptItems(laptop, [will]), 'INPUT_INVALID');
    expect(statusesOf((await removeRolf(laptop, seed)).missed)).toEqual({ [seed]: 'reported', [will]: 'reported' });
    for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override-revocation`, {});
    await waitFor('the revocation', async () => (await listedOn(laptop))[will] === 'offered');
  });

  it.each(['offered', 'reported'])('finds her will %s after another key has taken the seed', async (status) => {
    const { laptop, identity, seed, will } = await newOwner();
    // An earlier date would make the seed disputed, and the claim below has no override of its own.
    if (status === 'reported') await report(laptop, identity, seed, { daysAgo: 0 });
    const claim = await approvedClaim(identity);
    await untilReleasable(claim);
    await client.recover(claim.device, { memorable, afterwards: 'install', isOwnVersion: true });
    expect(await listedOn(laptop)).toEqual({ [seed]: 'other-key', [will]: status });
    expect(await removeRolf(claim.device, seed)).toMatchObject({ isFinished: false, isRecovering: true });
  });

  it.each(['her', 'his'])('is not offered a backup under %s name that was handed to her key', async (whose) => {
    const { laptop, identity, seed, will, request } = await newOwner();
    const stranger = await time.device();
    const name = whose === 'her' ? identity : newIdentity();
    const { backupId } = await client.enrol(stranger, await request('Planted'));
    if (whose === 'his')
      await client.commitRenewal(stranger, { ...(await request('Planted')), backupId, identity: name });
    const claim = await approvedClaim(name);
    await untilReleasable(claim);
    // A take-over names only the public key. The client derives that from the seed which is stored with the claim.
    const wills = { seed: (await client.readState(laptop)).owners[0]!.seed, stored: [] };
    await client.changeState(claim.device, (state) => ({ ...state, claims: [{ ...state.claims[0]!, wills }] }));
    await client.recover(claim.device, { memorable, backup: backupId, afterwards: 'install' });
    expect((await listedOn(laptop))[backupId]).toBe(whose === 'her' ? 'other-key' : 'other-name');
    await fails(client.adoptItems(laptop, [backupId]), 'INPUT_INVALID');
    if (whose === 'her') return;
    await report(laptop, name, backupId);
    await client.adoptItems(laptop, [will]);
    expect((await removeRolf(laptop, seed, will)).isFinished).toBe(true);
  });
});

describe('removing a beneficiary from all her items', () => {
  it.each([drop, dropResponse])('is not finished while an unfinished item names him (%#)', async (fault) => {
    const { phone, laptop, seed, will, request } = await newOwner();
    await fails(client.enrol(faulty(phone, fault(COMMIT)), await request('Savings')), 'TOO_FEW_GUARDIANS');
    const { missed, isFinished } = await removeRolf(phone, seed, will);
    expect([isFinished, missed]).toMatchObject([false, [{ label: 'Savings', status: 'unfinished' }]]);
    expect((await removeRolf(laptop, seed)).missed).toMatchObject([
      { status: fault === drop ? 'unfinished' : 'offered' },
    ]);
    const { backupId } = await client.resumeEnrolment(phone);
    expect(await removeRolf(phone, seed, will, backupId)).toMatchObject({ isFinished: true, changed: [{ backupId }] });
  });

  it('goes on after an item fails, and finishes when it is repeated', async () => {
    const { phone, seed, will, enrol, heirsOf } = await newOwner();
    const [sole, shared] = [await enrol('Sole', {}, [ROLF]), await enrol('Shared', {}, [ROLF, IDA])];
    const cutOff = await removeRolf(faulty(phone, drop('/v1/statements')), seed, will, sole);
    expect(cutOff.missed.map(({ error }) => error?.code)).toEqual([
      'TOO_FEW_GUARDIANS',
      'TOO_FEW_GUARDIANS',
      'TOO_FEW_GUARDIANS',
      undefined,
    ]);
    const backupIds = [seed, will, sole, shared];
    expect(
      (await client.removeBeneficiary(phone, { backupIds, person: ROLF, replacement: { identity: IDA } })).isFinished,
    ).toBe(true);
    expect((await Promise.all(backupIds.map(heirsOf))).map(String)).toEqual(['Eva,Ida', 'Eva,Ida', 'Ida', 'Ida']);
  });

  it('does not bring back an heir whose removal is pending, and removes one whose naming is', async () => {
    const { phone, enrol, heirsOf } = await newOwner();
    const backupId = await enrol('Shared', {}, [ROLF]);
    const replacing = { backupIds: [backupId], person: ROLF, replacement: { identity: IDA } };
    await client.removeBeneficiary(faulty(phone, drop('/v1/statements')), replacing);
    await client.removeBeneficiary(phone, { backupIds: [backupId], person: IDA });
    expect([await heirsOf(backupId), client.pendingActsOf(await client.readState(phone))]).toEqual([[], []]);
  });

  it('is not finished while too few guardians respond, even if the device knows of nothing left', async () => {
    const { laptop, seed } = await newOwner();
    await removeRolf(laptop, seed);
    const { missed } = await removeRolf(faulty(laptop, drop(checkUpAt(1, 2, 3))), seed);
    expect(statusesOf(missed)).toEqual({ [seed]: 'unconfirmed' });
  });
});

describe('the guardians’ list', () => {
  it('is not changed by t − 1 liars', async () => {
    const { phone, laptop, seed, will, enrol } = await newOwner();
    const his = await enrol('His', { identity: newIdentity() });
    const { policy: outdated } = (await client.readState(phone)).backups[1]!;
    await removeRolf(phone, will);
    const { policy: newest } = (await client.readState(phone)).backups[1]!;
    const truth = await client.fetchOwnItems(laptop);
    const lies: ((body: Answer) => object)[] = [
      () => ({ names: [] }),
      () => ({ statements: [] }),
      () => ({ names: Array(2).fill({ backupIds: [seed, will, his], formerIds: [], isReported: false }) }),
      ({ names = [] }) => ({ names: names.map((name: object) => ({ ...name, isReported: true })) }),
      ({ statements }) => ({ statements: statements.map((text: string) => (text === newest ? outdated : text)) }),
    ];
    for (const change of lies) {
      const deceived = faulty(
        laptop,
        await signedBy(
          1,
          lie(checkUpAt(1), (body: Answer) => ({ ...body, ...change(body) })),
        ),
      );
      expect((await client.checkUp(deceived)).outcomes[0]).toMatchObject({ outcome: 'ok' });
      expect(await client.fetchOwnItems(deceived)).toEqual(truth);
      const short = await listedOn(faulty(deceived, drop(checkUpAt(2))));
      expect(short).toHaveProperty([will]);
      expect(short[his]).not.toBe('offered');
    }
  });

  it('needs t nodes that list her names, and otherwise only warns', async () => {
    const { laptop, seed, will } = await newOwner();
    const withoutNames = (index: number) =>
      signedBy(
        index,
        lie(checkUpAt(index), (body: Answer) => ({ ...body, names: [] })),
      );
    const mixed = faulty(laptop, await withoutNames(1));
    expect(await listedOn(mixed)).toEqual({ [seed]: 'held', [will]: 'offered' });
    expect(await removeRolf(faulty(mixed, await withoutNames(2)), seed)).toMatchObject({
      changed: [{ backupId: seed }],
      missed: [{ backupId: will, status: 'unconfirmed' }],
    });
  });

  it('shows a removal that a fire has forgotten, so that she can repeat it or a replacement', async () => {
    const [{ laptop, seed, will, heirsOf }, other] = [await newOwner(), await newOwner()];
    const replaceRolf = async () => {
      const request = { backupId: other.seed, remove: [ROLF], add: [{ identity: IDA }] };
      const { change, consent, effects } = await client.previewBeneficiaryChange(other.laptop, request);
      await client.changePolicyChecked(other.laptop, { ...change, consent });
      return effects;
    };
    await forgetInFire(federation, () => Promise.all([removeRolf(laptop, seed), replaceRolf()]));
    for (const node of federation.nodes) await node.post('/admin/v1/afresh');
    await client.adoptItems(laptop, [will]);
    expect(await removeRolf(laptop, seed, will)).toMatchObject({ isFinished: true, changed: [{}, {}] });
    expect([await heirsOf(seed), await heirsOf(will)]).toEqual([['Eva'], ['Eva']]);

    expect(await other.heirsOf(other.seed)).toEqual(['Rolf', 'Eva']);
    expect(await replaceRolf()).toMatchObject({ removed: [{ givenNames: 'Rolf' }], added: [{ givenNames: 'Ida' }] });
    expect(await other.heirsOf(other.seed)).toEqual(['Eva', 'Ida']);
    await fails(replaceRolf(), 'INPUT_INVALID');
  });

  it('is the same on a newcomer after a reshare', async () => {
    const [{ laptop, seed, will }, robbed] = [await newOwner(), await newOwner()];
    await report(robbed.laptop, robbed.identity, robbed.seed);
    const { nodes, cards } = await startNewcomers(federation.world, ['Nora']);
    const reshareId = await agreeAll(federation.nodes, { reason: 'retirement', leaving: [3], joining: cards });
    await acceptAll(nodes, reshareId);
    await untilStage([federation.at(1), federation.at(2), ...nodes], reshareId, 'done');
    await client.adoptItems(faulty(laptop, drop(checkUpAt(1))), [will]);
    expect((await removeRolf(laptop, seed, will)).isFinished).toBe(true);
    expect((await listedOn(faulty(robbed.laptop, drop(checkUpAt(1)))))[robbed.will]).toBe('reported');
  });

  it('has her will although the only item in the key file was erased long ago', async () => {
    await federation.close();
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    time = new SharedTime(federation);
    const { phone, laptop, identity, seed, will } = await newOwner();
    await client.deleteBackup(phone, seed);
    await time.pass(200 * DAY);
    await eraseAfterMeeting(federation, time, { backupId: seed, identity });
    expect([...(await client.checkUp(laptop)).backups[0]!.guardians.values()]).toEqual(Array(3).fill('missing'));
    expect(await listedOn(laptop)).toEqual({ [will]: 'offered' });
  }, 180_000);
});
