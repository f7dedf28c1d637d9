// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  answerDoubt,
  checkIn,
  checkWallets,
  claimStatus,
  dropClaim,
  fetchGuardianWarning,
  protectWallet,
  readPolicy,
  readState,
  restoreWallet,
  veto,
  type ClientContext,
  type ProtectWalletRequest,
} from '@wardkeep/client/internal';
import { systemRng, wordsFromEntropy } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, type FedimintWallet, type IdentityInput } from '@wardkeep/protocol/internal';
import { drop, fedimintInvite } from '@wardkeep/testing';
import { approveOn, newIdentity, SharedTime, untilApproved, untilReplicated } from '../support/claims/index.js';
import { app, COMMIT, DAY, fails, faulty, memorable, OFFLINE, walletSteps } from '../support/claims/wallets.js';
import { RunningFederation, waitFor } from '../harness/index.js';

const [TYPED, NUMBER] = ['+254 (0) 712-345678', '+254712345678'];

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const { newDevice, approvedDevice } = walletSteps(() => ({ federation, time }));

const inviteOf = (id: number, guardian: number) => fedimintInvite({ federation: id, guardians: [guardian] });
const newWallet = (): FedimintWallet => ({
  mnemonic: wordsFromEntropy(systemRng.bytes(16)).join(' '),
  invites: [inviteOf(1, 0)],
  app,
  walletNumber: 0,
});
const withInvites = (wallet: FedimintWallet, ...more: string[]) => ({
  ...wallet,
  invites: [...wallet.invites, ...more].sort(),
});
const firstRequest = (more: Partial<ProtectWalletRequest> = {}) =>
  ({
    wallet: newWallet(),
    invite: { 'wardkeep:invite': federation.plainInvite() },
    identity: newIdentity(),
    contact: TYPED,
    lock: 'name',
    isNewSeed: true,
    ...more,
  }) as ProtectWalletRequest & { identity: IdentityInput };

async function protect(more: Partial<ProtectWalletRequest> = {}, device = newDevice()) {
  const request = firstRequest(more);
  return { device, ...request, ...(await protectWallet(device, request)) };
}

async function versionOf(device: ClientContext) {
  const { backupVersion, policy } = (await readState(device)).backups[0]!;
  return { backupVersion, isUnattended: parseEnvelopeOf(policy, 'policy').body.isUnattended === true };
}

/** Two guardians match the claim of a device. */
async function matchOn(device: ClientContext, ...grounds: object[]): Promise<void> {
  const { claimId } = await restoreWallet(device, { app });
  for (const index of [1, 2])
    await federation.at(index).post(`/admin/v1/cases/${claimId}/backup-match`, { grounds, lostAt: time.clock.now() });
  await untilReplicated(federation);
}

const untilRestored = (device: ClientContext, more = {}) =>
  waitFor('the restore', async () => {
    const step = await restoreWallet(device, { app, ...more });
    return step.status === 'restored' && step;
  });

describe('a first backup by name', () => {
  it('asks nothing for a new seed of the federation that names the guardians, and stores her number', async () => {
    const [device, request] = [newDevice(), firstRequest({ contact: '0712 345678', country: 'ke' })];
    expect(await fetchGuardianWarning(device, request)).toBeNull();
    const { backupId } = await protectWallet(device, request);
    expect((await readPolicy(device, backupId)).plan?.owner).toMatchObject({ contact: NUMBER, mail: null });
    expect(await checkWallets(device, [request.wallet])).toEqual([]);
    expect(await protectWallet(device, request)).toMatchObject({ status: 'unchanged' });
  });

  it('takes an address as the contact', async () => {
    const { device, backupId } = await protect({ contact: ' grace@example.org' });
    expect((await readPolicy(device, backupId)).plan?.owner.mail).toBe('grace@example.org');
  });

  it.each<[string, Partial<ProtectWalletRequest>, string]>([
    ['no contact', { contact: ' ' }, 'GROUND_MISSING'],
    ['a number without a country', { contact: '0712 345678' }, 'INPUT_INVALID'],
    ['half a number', { contact: '+254 712' }, 'INPUT_INVALID'],
    ['a sentence too', { memorable }, 'INPUT_INVALID'],
    ['no lock', { lock: undefined }, 'MEMORABLE_MISSING'],
  ])('stores nothing with %s', async (_, more, code) => {
    const device = newDevice();
    await fails(protectWallet(device, firstRequest(more)), code);
    expect(await readState(device)).toMatchObject({ backups: [], enrolments: [] });
  });

  it.each<[string, () => Partial<ProtectWalletRequest>, string]>([
    ['the wallet does not say whose seed it is', () => ({ isNewSeed: undefined }), 'unknown-seed'],
    ['no meta names the guardians', () => ({ invite: federation.plainInvite() }), 'other-federation'],
    ['it has two federations', () => ({ wallet: withInvites(newWallet(), inviteOf(2, 0)) }), 'other-federation'],
  ])('needs her consent if %s', async (_, more, reason) => {
    const [device, request] = [newDevice(), firstRequest(more())];
    const warning = await fetchGuardianWarning(device, request);
    expect(warning).toMatchObject({ reason, guardians: [{ name: 'Guardian 1' }, {}, {}] });
    const { consent } = warning!;
    await fails(protectWallet(device, request), 'GUARDIANS_UNCONFIRMED');
    const other = { ...request.wallet, mnemonic: newWallet().mnemonic };
    await fails(protectWallet(device, { ...request, consent, wallet: other }), 'GUARDIANS_UNCONFIRMED');
    expect((await readState(device)).federations).toEqual([]);
    expect(await protectWallet(device, { ...request, consent })).toMatchObject({ status: 'enrolled' });
  });

  it('neither drops nor bypasses the sentence of a seed, and adds none', async () => {
    const { device, wallet, identity } = await protect({ lock: undefined, memorable });
    await fails(protectWallet(device, firstRequest({ wallet, identity })), 'CHANGE_NOT_CONFIRMED');
    const second = firstRequest({ wallet: { ...wallet, walletNumber: 1 }, identity });
    expect(await fetchGuardianWarning(device, second)).toMatchObject({ reason: 'has-sentence' });
    await fails(protectWallet(device, second), 'GUARDIANS_UNCONFIRMED');
    expect(await fetchGuardianWarning(device, { wallet: withInvites(wallet, inviteOf(2, 0)) })).toBeNull();
    const byName = await protect();
    await fails(protectWallet(byName.device, { wallet: byName.wallet, memorable }), 'CHANGE_NOT_CONFIRMED');
  });
});

describe('a running wallet', () => {
  it('asks before each further federation, also offline, and never adds one unasked', async () => {
    const { device, wallet } = await protect();
    const two = withInvites(wallet, inviteOf(2, 0));
    const { consent, reason } = (await fetchGuardianWarning(faulty(device, OFFLINE), { wallet: two }))!;
    expect(reason).toBe('other-federation');
    expect(await checkWallets(device, [two])).toMatchObject([{ type: 'outdated', isLockedByName: true }]);
    await fails(protectWallet(device, { wallet: two }), 'GUARDIANS_UNCONFIRMED');
    await fails(protectWallet(device, { wallet: withInvites(two, inviteOf(3, 0)), consent }), 'GUARDIANS_UNCONFIRMED');
    await protectWallet(device, { wallet: two, consent });
    expect(await versionOf(device)).toEqual({ backupVersion: 2, isUnattended: false });
    expect(await fetchGuardianWarning(device, { wallet: withInvites(two, inviteOf(2, 1)) })).toBeNull();
  });

  it('corrects her number only when she asks, and as her own act', async () => {
    const { device, wallet, backupId } = await protect();
    const request = { wallet, contact: '+254 722 000111' };
    await fails(protectWallet(device, request), 'CHANGE_NOT_CONFIRMED');
    await fails(protectWallet(device, { wallet, contact: '+254 722', changesContact: true }), 'INPUT_INVALID');
    await fails(protectWallet(device, { wallet, changesContact: true }), 'INPUT_INVALID');
    expect((await readPolicy(device, backupId)).plan?.owner.contact).toBe(NUMBER);
    expect(await protectWallet(device, { ...request, changesContact: true })).toMatchObject({ status: 'updated' });
    expect((await readPolicy(device, backupId)).plan?.owner.contact).toBe('+254722000111');
    expect(await versionOf(device)).toEqual({ backupVersion: 1, isUnattended: false });
    expect(await protectWallet(device, request)).toMatchObject({ status: 'unchanged' });
  });

  it('updates by itself, at most once a week', async () => {
    const { device, wallet } = await protect();
    const [more, most] = [withInvites(wallet, inviteOf(1, 1)), withInvites(wallet, inviteOf(1, 1), inviteOf(1, 2))];
    expect(await checkWallets(device, [more])).toEqual([]);
    expect(await versionOf(device)).toEqual({ backupVersion: 2, isUnattended: true });
    await time.pass(6 * DAY);
    expect(await checkWallets(device, [most])).toMatchObject([{ type: 'put-off', wallet: 0, cause: 'too-soon' }]);
    await fails(protectWallet(device, { wallet: most }), 'UPDATE_PUT_OFF');
    await time.pass(DAY);
    expect(await checkWallets(device, [most])).toEqual([]);
    expect(await versionOf(device)).toEqual({ backupVersion: 3, isUnattended: true });
  });

  it('resumes an interrupted update instead of staging another', async () => {
    const { device, wallet } = await protect();
    const more = withInvites(wallet, inviteOf(1, 1));
    for (const fault of [drop(COMMIT), drop(COMMIT)])
      expect(await checkWallets(faulty(device, fault), [more])).toMatchObject([{ cause: 'unreachable' }]);
    expect(await checkWallets(device, [more])).toEqual([]);
    expect(await versionOf(device)).toEqual({ backupVersion: 2, isUnattended: true });
  });

  it('puts an update off during a claim, until she has vetoed it', async () => {
    const { device, wallet, identity, backupId } = await protect();
    const { claimId } = await restoreWallet(await approvedDevice(identity), { app });
    const more = withInvites(wallet, inviteOf(1, 1));
    expect(await checkWallets(device, [more])).toMatchObject([{ type: 'claim' }, { type: 'put-off', cause: 'claim' }]);
    await fails(protectWallet(device, { wallet: more }), 'UPDATE_PUT_OFF');
    await veto(device, { claimId, backupId });
    await waitFor('the update', async () => (await checkWallets(device, [more])).length === 0);
    expect((await versionOf(device)).backupVersion).toBe(2);
  });

  it('answers no death notice', async () => {
    const { device, wallet, identity, backupId } = await protect();
    await federation.at(1).post('/admin/v1/death-notices', { identity });
    for (const node of federation.nodes)
      await waitFor('the notice', async () => (await node.get('/admin/v1/death-notices')).notices.length > 0);
    const more = withInvites(wallet, inviteOf(1, 1));
    await time.pass(120_000);
    await fails(protectWallet(device, { wallet: more }), 'UPDATE_PUT_OFF');
    expect(await checkWallets(device, [more])).toMatchObject([{ type: 'death-notice' }, { cause: 'death-notice' }]);
    await checkIn(device, backupId);
    await waitFor('the update', async () => (await checkWallets(device, [more])).length === 0);
  });
});

describe('a restore without words', () => {
  it('waits for a match, and returns the wallet once guardians know her as its member', async () => {
    const { wallet, identity, backupId } = await protect();
    const device = await approvedDevice(identity);
    expect(await restoreWallet(device, { app })).toMatchObject({ status: 'waiting', hasUnmatched: true });
    await matchOn(device, { kind: 'member', backupId });
    expect(await untilRestored(device)).toMatchObject({ wallets: [wallet], doubted: [] });
    expect(await checkWallets(device, [wallet])).toEqual([]);
  });

  it('returns a seed that was matched on her number only to be swept, until she has moved its funds', async () => {
    const { wallet, identity, backupId } = await protect();
    const device = await approvedDevice(identity);
    await matchOn(device, { kind: 'contact', stated: '0712 345678' });
    const apart = { wallets: [], others: [], doubted: [{ backupId, doubt: 'contact-only', walletsToSweep: [wallet] }] };
    // A program that knows only sentences passes one, and adopts what it finds in `wallets`.
    expect(await untilRestored(device, { memorable })).toMatchObject(apart);
    expect(await checkWallets(device, [wallet])).toContainEqual(
      expect.objectContaining({ type: 'sweep-unfinished', wallet: 0 }),
    );
    await fails(protectWallet(device, { wallet }), 'SEED_DOUBTED');
    const fresh = await protect({ identity }, device);
    expect(await checkWallets(device, [fresh.wallet])).toMatchObject([
      { type: 'sweep-unfinished', backupId },
      { type: 'restore-unfinished' },
    ]);
    expect(await restoreWallet(device, { app })).toMatchObject(apart);
    expect(await answerDoubt(device, backupId, 'moved')).toBe(true);
    expect(await checkWallets(device, [fresh.wallet])).toEqual([]);
    expect(await restoreWallet(device, { app })).toMatchObject({ status: 'stopped', reason: 'finished' });
    expect((await readState(device)).backups).toMatchObject([{ backupVersion: 1, endsAt: expect.any(Number) }, {}]);
  });

  it("adopts neither her seed nor a planter's, and returns both", async () => {
    const hers = await protect();
    const planted = await protect({ identity: hers.identity });
    const device = await approvedDevice(hers.identity);
    await matchOn(device, { kind: 'contact', stated: NUMBER });
    const { wallets, doubted } = await untilRestored(device);
    expect(wallets).toEqual([]);
    expect(doubted.map(({ walletsToSweep }) => walletsToSweep[0]?.mnemonic).sort()).toEqual(
      [hers.wallet.mnemonic, planted.wallet.mnemonic].sort(),
    );
    for (const { backupId } of doubted) expect(await answerDoubt(device, backupId, 'moved')).toBe(false);
    expect(await checkWallets(device, [])).toEqual([]);
  });

  it.each(['kept', 'dropped'])('lets a late sweep claim again, with the first claim %s', async (fate) => {
    const { wallet, identity, backupId } = await protect();
    const device = await approvedDevice(identity);
    await matchOn(device, { kind: 'contact', stated: NUMBER });
    const { claimId } = await untilRestored(device);
    const fresh = await protect({ identity }, device);
    const findSweep = async (on: ClientContext) =>
      (await checkWallets(on, [fresh.wallet])).find((each) => each.type === 'sweep-unfinished');
    const { opensUntil = 0 } = (await findSweep(faulty(device, OFFLINE)))!;
    const action = { backup: backupId, startsAgain: true };
    await time.pass(opensUntil - time.clock.now() - 60_000);
    expect(await restoreWallet(device, { app, ...action })).toMatchObject({ claimId, doubted: [{ backupId }] });
    await time.pass(120_000);
    expect(await restoreWallet(device, { app, backup: backupId })).toMatchObject({ reason: 'expired' });
    if (fate === 'dropped') await dropClaim(device, claimId);
    expect((await findSweep(device))?.opensUntil).toBe(fate === 'kept' ? opensUntil : undefined);

    const second = await restoreWallet(device, { app, ...action });
    expect(second).toMatchObject({ status: 'waiting', approvals: 0 });
    expect(await restoreWallet(device, { app, ...action })).toMatchObject({ claimId: second.claimId });
    await approveOn(federation.nodes.slice(0, 2), second, identity);
    await untilApproved(federation, second, [1, 2, 3], 2);
    await matchOn(device, { kind: 'contact', stated: NUMBER });
    // Her new backup fits that number too.
    const { backups, items } = await claimStatus(device, second.claimId);
    const isFresh = (each: { backupId: string }) => each.backupId === fresh.backupId;
    expect(items?.find(isFresh)).toMatchObject({ status: 'restored', isFinished: true });
    expect(backups.find(isFresh)).not.toHaveProperty('doubt');
    const only = { wallets: [], fromOtherDevices: 0, doubted: [{ backupId, walletsToSweep: [wallet] }] };
    expect(await untilRestored(device, fate === 'kept' ? action : {})).toMatchObject(only);
    expect((await findSweep(device))?.opensUntil).toBeGreaterThan(time.clock.now());
    expect(await answerDoubt(device, backupId, 'moved')).toBe(true);
    expect(await checkWallets(device, [fresh.wallet])).toEqual([]);
    expect(await restoreWallet(device, { app, ...action })).toMatchObject({ status: 'stopped', reason: 'finished' });
  });
});
