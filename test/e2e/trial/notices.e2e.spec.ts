// @tier full
/** A wallet developer's tests, with only what the packed archives export. Each step checks once: a call of the trial needs no polling. */
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import * as client from '@wardkeep/client';
import { describeNotice } from '@wardkeep/client/wording';
import { SecretBytes, utf8 } from '@wardkeep/crypto';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type FedimintWallet } from '@wardkeep/protocol';
import { fedimintInvite } from '@wardkeep/testing/fedimint-invites';
import { startTrial, type Trial } from 'wardkeep/trial';

jest.setTimeout(180_000);

const DAY = 86_400_000;
const [app, contact, memorable] = ['Harbour', '+254712345678', 'the blue boat at Arosa'];
const mnemonic = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const inviteOf = (federation: number, guardian: number) => fedimintInvite({ federation, guardians: [guardian] });
const wallet = { mnemonic, invites: [inviteOf(1, 0)], app, walletNumber: 0 };
const withInvite = (invite: string) => ({ ...wallet, invites: [...wallet.invites, invite] });
const secrets = () => [{ label: 'Note', kind: 'text', bytes: SecretBytes.from(utf8('a note')) }];

type Type = client.WalletNotice['type'];
/** Whether a test has reached it. The type fails to compile if a notice is missing. */
const reached: Record<Type, boolean> = {
  ...{ claim: false, overridden: false, 'taken-over': false, released: false, 'sweep-unfinished': false },
  ...{ 'may-be-opened': false, 'veto-pending': false, 'death-notice': false, deleted: false, replaced: false },
  ...{ forgotten: false, 'act-pending': false, 'choose-conditions': false, 'heirs-blocked': false },
  ...{ 'restore-unfinished': false, invalid: false, unprotected: false, outdated: false, pending: false },
  ...{ unhealthy: false, 'winding-down': false, 'clock-wrong': false, 'change-unfinished': false, 'no-spare': false },
  ...{ 'put-off': false, unchecked: false, 'no-warning': false },
};

let trial: Trial;
beforeAll(async () => {
  trial = await startTrial();
});
afterAll(() => trial?.close());

function newDevice(state: string | null = null): client.ClientContext {
  const store = { load: async () => state, save: async (text: string) => void (state = text) };
  return client.clientContext({ store, clock: trial.clock, patience: { retries: 0 } });
}
const copyOf = async ({ store }: client.ClientContext) => newDevice(await store.load());

let people = 0;
const newIdentity = () => ({ surname: 'Okello', givenNames: 'Amina', dateOfBirth: `${String(1950 + people++)}-03-14` });

function firstRequest(lock: 'name' | 'sentence') {
  const request = { wallet, invite: { 'wardkeep:invite': trial.invite }, identity: newIdentity(), contact };
  return lock === 'name' ? { ...request, lock, isNewSeed: true } : { ...request, memorable };
}

async function newOwner(lock: 'name' | 'sentence') {
  const [phone, request] = [newDevice(), firstRequest(lock)];
  return { phone, identity: request.identity, ...(await client.protectWallet(phone, request)) };
}

async function newClaim({ identity }: { readonly identity: ReturnType<typeof newIdentity> }) {
  const device = newDevice();
  const { claimId } = await client.restoreWallet(device, { app, invite: trial.invite, identity });
  await trial.approve({ claimId });
  return { device, claimId };
}

async function expectNotices(device: client.ClientContext, types: Type[], wallets: FedimintWallet[] = [wallet]) {
  const notices = await client.checkWallets(device, wallets);
  expect(notices.map(({ type }) => type)).toEqual(types);
  for (const notice of notices) {
    expect(describeNotice(notice, { language: 'es' }).text).not.toMatch(/\{\{|undefined|NaN/);
    reached[notice.type] = true;
  }
  return notices;
}

async function without(guardians: readonly number[], work: () => Promise<unknown>): Promise<void> {
  for (const each of guardians) await trial.stopGuardian(each);
  try {
    await work();
  } finally {
    for (const each of guardians) await trial.startGuardian(each);
  }
}

const TOO_FEW = { code: 'TOO_FEW_GUARDIANS' };

it('reaches the notices that need only a device', async () => {
  await expectNotices(newDevice(), ['unprotected', 'invalid'], [wallet, { ...wallet, mnemonic: 'no seed' }]);
  const { phone } = await newOwner('name');
  await expectNotices(phone, []);
  await expectNotices(phone, ['outdated'], [withInvite(inviteOf(2, 0))]);
  await expectNotices({ ...phone, clock: { ...trial.clock, now: () => trial.clock.now() + DAY } }, ['clock-wrong']);
  const silent = newDevice();
  await client.protectWallet(silent, { ...firstRequest('sentence'), contact: undefined });
  await expectNotices(silent, ['no-warning']);
});

it('reaches those of a second device and a second backup', async () => {
  const { phone, identity, backupId } = await newOwner('sentence');
  const copy = await copyOf(phone);
  await client.protectWallet(copy, { wallet: withInvite(inviteOf(2, 0)), memorable });
  await expectNotices(phone, ['replaced']);
  const third = await copyOf(copy);
  await client.deleteBackup(third, backupId);
  await expectNotices(copy, ['deleted'], []);

  const other = newDevice();
  await client.join(other, trial.invite);
  const note = { identity: { ...identity, surname: 'Achieng' }, memorable, contact };
  const first = await client.enrol(other, { ...note, secrets: secrets() });
  await client.enrol(other, { ...note, secrets: secrets() });
  const renewal = { ...note, backupId: first.backupId, memorable: 'seven herons', isNewMemorable: true };
  const { consent } = await client.previewRenewal(other, { ...renewal, secrets: secrets() });
  await client.renew(other, { ...renewal, secrets: secrets(), consent });
  await expectNotices(other, ['change-unfinished'], []);
});

it('reaches those of a restore, a week later', async () => {
  const owner = await newOwner('name');
  const { device, claimId } = await newClaim(owner);
  await expectNotices(device, ['restore-unfinished'], []);
  await expectNotices(owner.phone, ['claim', 'put-off'], [withInvite(inviteOf(1, 1))]);
  expect(await client.restoreWallet(device, { app })).toMatchObject({ status: 'waiting', hasUnmatched: true });
  const { warnings, now } = await trial.match({ claimId });
  expect(warnings).toContainEqual({ from: 'Ada', to: contact, text: expect.stringContaining('http') });
  expect((await trial.skipWait()).now - now).toBeGreaterThan(7 * DAY - 60_000);
  expect(await client.restoreWallet(device, { app })).toMatchObject({ status: 'restored', wallets: [wallet] });
  await expectNotices(device, []);
  await expectNotices(owner.phone, ['taken-over']);
});

it('reaches a doubted seed, and a rejected claim', async () => {
  const owner = await newOwner('name');
  const { device, claimId } = await newClaim(owner);
  await trial.match({ claimId, contact });
  await trial.skipWait();
  expect(await client.restoreWallet(device, { app })).toMatchObject({ doubted: [{ doubt: 'contact-only' }] });
  await expectNotices(device, ['sweep-unfinished', 'restore-unfinished'], []);

  const stranger = newDevice();
  const step = await client.restoreWallet(stranger, { app, invite: trial.invite, identity: newIdentity() });
  await trial.reject({ claimId: step.claimId });
  expect(await client.restoreWallet(stranger, { app })).toMatchObject({ status: 'stopped', reason: 'rejected' });
});

it('reaches those of one stopped guardian', async () => {
  const { phone } = await newOwner('name');
  const late = newDevice();
  await without([3], async () => {
    await expectNotices(phone, ['unhealthy']);
    await expect(client.protectWallet(late, firstRequest('sentence'))).rejects.toMatchObject(TOO_FEW);
    await expectNotices(late, ['unprotected', 'pending']);
    await client.protectWallet(late, { wallet, withoutSpare: true });
    await expectNotices(late, ['no-spare', 'unhealthy']);
  });
  await expectNotices(phone, []);
});

it('reaches those of too few guardians', async () => {
  const [opened, claimed, leaving] = [await newOwner('sentence'), await newOwner('name'), await newOwner('name')];
  const { device } = await newClaim(opened);
  await trial.skipWait();
  await client.recover(device, { memorable, afterwards: 'nothing' });
  const { claimId } = await newClaim(claimed);
  await without([2, 3], async () => {
    await expectNotices(opened.phone, ['may-be-opened', 'unchecked']);
    await expect(client.veto(claimed.phone, { ...claimed, claimId })).rejects.toMatchObject(TOO_FEW);
    await expectNotices(claimed.phone, ['veto-pending', 'unchecked']);
    await expect(client.deleteBackup(leaving.phone, leaving.backupId)).rejects.toMatchObject(TOO_FEW);
    await expectNotices(leaving.phone, ['act-pending', 'unchecked']);
  });
  await expectNotices(opened.phone, ['released']);
});

async function leaveTo(phone: client.ClientContext, heir: ReturnType<typeof newIdentity>) {
  const { named, told } = await client.nameExecutors(phone, [{ identity: heir }]);
  const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact }, executors: told };
  return { plan, policy: { ...DEFAULT_INHERITANCE, executors: named } };
}

async function newOwnerWithHeir(lock: 'name' | 'sentence') {
  const [phone, request, heir] = [newDevice(), firstRequest(lock), newIdentity()];
  await client.join(phone, trial.invite);
  const { plan, policy } = await leaveTo(phone, heir);
  const done = await client.protectWallet(phone, { ...request, plan, inheritance: { phrase: null, policy } });
  return { phone, identity: request.identity, heir, ...done };
}

async function readyHeir(identity: ReturnType<typeof newIdentity>, heir: ReturnType<typeof newIdentity>) {
  const device = newDevice();
  await client.join(device, trial.invite);
  const { claimId } = await client.openClaim(device, { identity, heir: { identity: heir } });
  await trial.approve({ claimId });
  await trial.match({ claimId });
  await trial.skipWait();
  return device;
}

it('confirms an heir who joins after the first match', async () => {
  const [phone, request, first, second] = [newDevice(), firstRequest('sentence'), newIdentity(), newIdentity()];
  await client.join(phone, trial.invite);
  const { named, told } = await client.nameExecutors(phone, [{ identity: first }, { identity: second }]);
  const policy = { ...DEFAULT_INHERITANCE, executors: named, together: 2 };
  const plan = { ...EMPTY_PLAN, executors: told };
  await client.protectWallet(phone, { ...request, plan, inheritance: { phrase: null, policy } });
  const [device, joining] = [newDevice(), newDevice()];
  for (const each of [device, joining]) await client.join(each, trial.invite);
  const { claimId } = await client.openClaim(device, { identity: request.identity, heir: { identity: first } });
  await trial.approve({ claimId });
  await trial.match({ claimId });
  expect((await client.claimStatus(device)).heirs).toMatchObject([{ missing: 'JOINS_TOO_FEW' }]);
  await client.joinClaim(joining, { claim: claimId, identity: second });
  await trial.match({ claimId });
  expect((await client.joinStatus(joining)).heirs).toMatchObject([{ missing: 'DELAY_NOT_OVER' }]);
  await client.withdrawClaim(device);
});

it('reaches a death notice, and lets an heir inherit', async () => {
  const { phone, identity, heir } = await newOwnerWithHeir('name');
  await trial.skip(DAY);
  await trial.reportDeath(identity);
  await expectNotices(phone, ['death-notice']);
  expect((await client.recover(await readyHeir(identity, heir), {})).secrets).toHaveLength(1);
});

it('lets anyone with the phrase inherit, if she named nobody', async () => {
  const [request, phrase] = [firstRequest('sentence'), 'a red kite over Chur'];
  await client.protectWallet(newDevice(), { ...request, inheritance: { phrase } });
  await trial.skip(DAY);
  const device = await readyHeir(request.identity, newIdentity());
  expect((await client.recover(device, { memorable: phrase })).secrets).toHaveLength(1);
});

it('reaches those of a stolen phone', async () => {
  const owner = await newOwnerWithHeir('sentence');
  const { phone, backupId } = owner;
  const { now: since } = await trial.skip(2 * DAY);
  await trial.skip(DAY);
  const { plan, policy } = await leaveTo(phone, newIdentity());
  const change = { backupId, plan, paths: { recovery: {}, inheritance: policy } };
  await client.changePolicyChecked(phone, { ...change, ...(await client.previewPolicyChange(phone, change)) });
  const { device, claimId } = await newClaim(owner);
  await trial.reportStolen({ claimId, since });
  await expectNotices(phone, ['claim', 'overridden']);
  await trial.skip(8 * DAY);
  await client.restoreWallet(device, { app, memorable });
  await expectNotices(device, ['choose-conditions', 'heirs-blocked', 'outdated']);
});

it('reaches those of a fire', async () => {
  const [leaving, waiting] = [await newOwner('name'), await newOwner('sentence')];
  await trial.saveCopies();
  const late = await newOwner('name');
  await client.deleteBackup(leaving.phone, leaving.backupId);
  await trial.restoreCopies();
  await expectNotices(leaving.phone, ['forgotten'], []);
  expect(await expectNotices(late.phone, ['unhealthy'])).toMatchObject([{ isLost: true }]);
  const { device, claimId } = await newClaim(waiting);
  expect(await client.restoreWallet(device, { app })).toHaveProperty('awaitedGuardians');
  await trial.restartWaits();
  await trial.approve({ claimId });
  await trial.skipWait();
  expect(await client.restoreWallet(device, { app, memorable })).toMatchObject({ status: 'restored' });
});

it('reaches the end of the federation, and has then reached every notice', async () => {
  const { phone } = await newOwner('name');
  await trial.windDown();
  await expectNotices(phone, ['winding-down']);
  expect(Object.keys(reached).filter((type) => !reached[type as Type])).toEqual([]);
});
