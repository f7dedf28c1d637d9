// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  changeState,
  checkIn,
  checkWallets,
  commitRenewal,
  deleteBackup,
  enrol,
  fetchPolicy,
  finishRecovery,
  memoryStore,
  prepareInheritance,
  previewRenewal,
  protectWallet,
  readState,
  recover,
  restoreWallet,
  renew,
  testSecretPhrase,
  veto,
  type ClientContext,
} from '@wardkeep/client/internal';
import { drop, dropResponse, fedimintInvite } from '@wardkeep/testing';
import { newIdentity, SharedTime, textOf } from '../support/claims/index.js';
import {
  app,
  COMMIT,
  DAY,
  fails,
  faulty,
  INVITES,
  memorable,
  mnemonic,
  noticesOf,
  OFFLINE,
  ONE,
  restored,
  secretOf,
  secretsOf,
  STAGE,
  THREE,
  TWO,
  walletSteps,
  walletWith,
} from '../support/claims/wallets.js';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../harness/index.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const { newDevice, firstRequest, protect, approvedDevice } = walletSteps(() => ({ federation, time }));

/** A wallet of one federation, with an invite for each list of guardians. */
const naming = (...lists: number[][]) => ({
  ...ONE,
  invites: lists.map((guardians) => fedimintInvite({ federation: 9, guardians })).sort(),
});

/** A device whose process dies just before its nth write. */
function dying(device: ClientContext, writes: number): ClientContext {
  let left = writes;
  const save = (text: string) => (--left > 0 ? device.store.save(text) : Promise.reject(new Error('killed')));
  return { ...device, store: { load: () => device.store.load(), save } };
}
function ignoreKill(error: Error): null {
  if (error.message !== 'killed') throw error;
  return null;
}

describe('protectWallet', () => {
  it('makes one backup for a double tap, and updates it whichever guardians a further federation names', async () => {
    const [device, request] = [newDevice(), firstRequest()];
    expect(await noticesOf(device, ONE)).toEqual([{ type: 'unprotected', wallet: 0 }]);
    const results = await Promise.all([protectWallet(device, request), protectWallet(device, request)]);
    expect(results).toMatchObject([{ status: 'enrolled' }, { status: 'unchanged' }]);
    expect(await protectWallet(device, { wallet: ONE })).toEqual(results[1]);
    await fails(protectWallet(faulty(device, OFFLINE), { wallet: ONE }), 'TOO_FEW_GUARDIANS');
    expect(await noticesOf(device, THREE)).toMatchObject([{ type: 'outdated', invites: INVITES.slice(1) }]);
    const updated = { ...results[0], status: 'updated' };
    expect(await protectWallet(device, { wallet: TWO, memorable, invite: {} })).toEqual({
      ...updated,
      backupVersion: 2,
    });
    const invite = { 'wardkeep:invite': 'wk1others' };
    expect(await protectWallet(device, { wallet: THREE, memorable, invite })).toEqual({ ...updated, backupVersion: 3 });
    expect(await noticesOf(device, THREE)).toEqual([]);
    expect(await device.store.load()).not.toMatch(/legal winner|fed11|blue boat/);
  });

  it('refuses a first backup without guardians, words or a valid wallet', async () => {
    await fails(protect({ invite: {} }), 'INPUT_INVALID');
    await fails(protect({ identity: undefined }), 'INPUT_INVALID');
    await fails(protect({ memorable: null as unknown as string }), 'MEMORABLE_MISSING');
    await fails(protect({ wallet: { ...ONE, mnemonic: 'legal winner' } }), 'FEDIMINT_WALLET_INVALID');
  });

  it('changes nothing after a typo, an unavailable rehearsal or the last one, until she renews explicitly', async () => {
    const { device, identity, backupId } = await protect();
    await fails(protectWallet(device, { wallet: TWO }), 'MEMORABLE_MISSING');
    const cut = faulty(
      device,
      drop(({ url }) => url.includes('rehears')),
    );
    await fails(protectWallet(cut, { wallet: TWO, memorable }), 'TOO_FEW_GUARDIANS');
    for (const [at, wallet] of [ONE, TWO, TWO].entries()) {
      const typo = protectWallet(device, { wallet, memorable: 'the blue goat at Arosa' });
      await expect(typo).rejects.toMatchObject({ code: 'WRONG_MEMORABLE', guessesLeft: 2 - at });
    }
    await fails(protectWallet(device, { wallet: TWO, memorable }), 'MEMORABLE_UNCONFIRMED');
    expect(await readState(device)).toMatchObject({ backups: [{ backupVersion: 1 }], enrolments: [] });
    const renewal = { backupId, identity, secrets: secretsOf(TWO), memorable: 'seven herons', isNewMemorable: true };
    await renew(device, { ...renewal, consent: (await previewRenewal(device, renewal)).consent });
    expect(await protectWallet(device, { wallet: THREE, memorable: 'seven herons' })).toMatchObject({
      backupVersion: 3,
    });
  });

  it('drops an invite only with consent, and never changes the name', async () => {
    const { device } = await protect({ wallet: TWO });
    const wallet = { ...ONE, invites: INVITES.slice(1) };
    expect(await noticesOf(device, wallet)).toMatchObject([{ type: 'outdated', invites: null }]);
    await fails(protectWallet(device, { wallet, memorable }), 'INVITES_DROPPED');
    for (const each of [TWO, THREE])
      await fails(protectWallet(device, { wallet: each, memorable, identity: newIdentity() }), 'CHANGE_NOT_CONFIRMED');
    expect(await protectWallet(device, { wallet, memorable, mayDropInvites: true })).toMatchObject({
      backupVersion: 2,
    });
  });

  it("takes another guardian's invite for the same federation, once the device has a valid summary", async () => {
    const { device } = await protect({ wallet: naming([0]) });
    await changeState(device, (state) => {
      state.backups[0]!.contents!.secrets![0]!.inviteSummary = '7vwV4ABpkLM';
      return state;
    });
    await fails(protectWallet(device, { wallet: naming([1]), memorable }), 'INVITES_DROPPED');
    expect(await noticesOf(device, naming([0]))).toEqual([]);
    expect(await protectWallet(device, { wallet: naming([1]), memorable })).toMatchObject({ status: 'updated' });
  });

  it('offers a merged invite after a restore, and keeps all guardians when the app then names only one', async () => {
    const wallet = naming([0], [1], [2], [3]);
    const next = await approvedDevice((await protect({ wallet })).identity);
    const federations = [{ invite: naming([0, 1, 2, 3]).invites[0], guardians: 4 }];
    expect(await restored(next)).toMatchObject({ wallets: [{ ...wallet, federations }] });
    expect(await noticesOf(next, naming([2]))).toEqual([]);
    expect(await protectWallet(next, { wallet: naming([2]), memorable })).toMatchObject({ status: 'unchanged' });
    const joined = { wallet: { ...ONE, invites: [...naming([2]).invites, ...ONE.invites] }, memorable };
    await expect(protectWallet(next, joined)).rejects.toThrow('names more guardians');
    expect(await protectWallet(next, { ...joined, mayDropInvites: true })).toMatchObject({ status: 'updated' });
  });

  it('converts a seed whose note names one of the guardians of a merged invite', async () => {
    const [device, identity] = [await time.device(), newIdentity()];
    const note = secretOf('Fedimint invite', 'note', naming([1]).invites[0]!);
    await enrol(device, { identity, memorable, secrets: [secretOf('wallet', 'bip39', mnemonic), note] });
    const request = { wallet: naming([0, 1]), memorable, identity };
    expect(await protectWallet(device, request)).toMatchObject({ status: 'updated' });
  });

  it('keeps conditions, heirs, their phrase and other secrets, also after a restore', async () => {
    const [phrase, otherSecrets] = ['a red kite over Chur', [secretOf('PIN', 'note', '1234')]];
    const { device, identity, backupId } = await protect({ mail: 'ada@example.org', policy: { heirs: false } });
    const left = await prepareInheritance(device, { backupId, beneficiaries: [{ identity: newIdentity() }], phrase });
    await commitRenewal(device, {
      backupId,
      identity,
      memorable,
      secrets: [...secretsOf(ONE), ...otherSecrets],
      ...left,
    });
    const { paths, plan } = await fetchPolicy(device, backupId);
    const update = { wallet: TWO, memorable, phrase, otherSecrets };
    for (const wrong of [undefined, 'a red kite over Thun'])
      await fails(protectWallet(device, { ...update, phrase: wrong }), 'PHRASE_UNCONFIRMED');
    for (const wrong of [[], [secretOf('PIN', 'note', '4321')]])
      await fails(protectWallet(device, { ...update, otherSecrets: wrong }), 'CHANGE_NOT_CONFIRMED');
    for (const status of ['updated', 'unchanged'])
      expect(await protectWallet(device, update)).toMatchObject({ status });

    const next = await approvedDevice(identity);
    // She has only just named her heir, so she is asked.
    const conditions = (await restored(next)).wallets[0]!.conditions!.at(-1)!.id;
    const { wallets, others } = await restored(next, { conditions });
    expect([wallets, textOf(others[0]!.secrets)]).toMatchObject([[TWO], '1234']);
    expect(await noticesOf(next, TWO)).toMatchObject([{ type: 'restore-unfinished' }]);
    await finishRecovery(next, others[0]!);
    await protectWallet(next, { ...update, wallet: THREE });
    expect(await fetchPolicy(next, backupId)).toMatchObject({ paths, plan });
    expect(await testSecretPhrase(next, { backupId, phrase })).toBe('match');
    expect(await noticesOf(next, THREE)).toEqual([]);
  });

  it('does not overwrite what a copy of the device has stored, or undo a deletion', async () => {
    const { device, identity, backupId } = await protect();
    const copy = { ...device, store: memoryStore(await device.store.load()) };
    await protectWallet(copy, { wallet: THREE, memorable });
    await fails(protectWallet(device, { wallet: TWO, memorable }), 'CHANGE_NOT_CONFIRMED');
    await fails(protectWallet(device, { wallet: ONE }), 'CHANGE_NOT_CONFIRMED');
    expect(await noticesOf(device, ONE)).toMatchObject([{ type: 'replaced' }]);
    const unaware = { ...device, store: memoryStore(await copy.store.load()) };
    await deleteBackup(copy, backupId);
    expect(await noticesOf(unaware, THREE)).toMatchObject([{ type: 'deleted' }]);
    expect(await noticesOf(copy, THREE)).toMatchObject([{ type: 'unprotected' }]);
    expect((await protect({ identity }, copy)).backupId).not.toBe(backupId);
  });

  it('replaces an uncommitted first attempt, so that the words typed last count', async () => {
    const [device, request] = [newDevice(), firstRequest()];
    for (const fault of [dropResponse(STAGE), drop(STAGE), OFFLINE]) {
      await fails(protectWallet(faulty(device, fault), { ...request, memorable: 'a typo here' }), 'TOO_FEW_GUARDIANS');
      expect((await readState(device)).enrolments).toHaveLength(1);
    }
    await protectWallet(device, request);
    expect(await noticesOf(device, ONE)).toEqual([]);
    expect((await restored(await approvedDevice(request.identity))).wallets).toMatchObject([ONE]);
  });

  it('reports other words than those of a first attempt that guardians have committed', async () => {
    const [device, request] = [newDevice(), firstRequest()];
    await fails(protectWallet(faulty(device, dropResponse(COMMIT)), request), 'TOO_FEW_GUARDIANS');
    await fails(protectWallet(device, { ...request, memorable: 'other words' }), 'WRONG_MEMORABLE');
    expect(await readState(device)).toMatchObject({ backups: [{ backupVersion: 1 }], enrolments: [] });
  });

  it('ends with one current backup, at whichever write the app dies', async () => {
    for (let write = 1, isKilled = true; isKilled; write++) {
      const [device, request] = [newDevice(), firstRequest()];
      isKilled = false;
      for (const wallet of [ONE, TWO]) {
        if ((await protectWallet(dying(device, write), { ...request, wallet }).catch(ignoreKill)) === null)
          isKilled = true;
        if ((await noticesOf(device, wallet)).length > 0) await protectWallet(device, { ...request, wallet });
      }
      expect(await readState(device)).toMatchObject({ backups: [{ backupVersion: 2 }], enrolments: [] });
    }
  });
});

describe('restoreWallet', () => {
  it('restores each mnemonic, app and wallet number from its own backup, and flags the other app', async () => {
    const { device, identity } = await protect();
    const more = [{ mnemonic: `${'zoo '.repeat(11)}wrong` }, { walletNumber: 1 }, { app: 'Fedi' }];
    const all = [ONE, ...more.map((change) => ({ ...ONE, ...change }))];
    for (const wallet of all.slice(1)) expect((await protect({ identity, wallet }, device)).status).toBe('enrolled');
    const next = await approvedDevice(identity);
    expect(await restoreWallet(next, { app })).toMatchObject({ status: 'ready' });
    await fails(restored(next, { memorable: 'a typo here' }), 'WRONG_MEMORABLE');
    const wallets = all.map((each) => ({ ...each, isSameApp: each.app === app })).reverse();
    const step = await restored(next);
    expect(step).toMatchObject({ wallets, others: [], remaining: 0 });
    expect(step.wallets.map(({ isOfOtherApp }) => isOfOtherApp ?? false)).toEqual([true, false, false, false]);
    await restored(next, { backup: step.wallets[0]!.backupId, takesOver: true });
    expect(await noticesOf(next, ...all.slice(1))).toMatchObject([{ type: 'restore-unfinished' }]);
    expect((await restored(next)).wallets).toMatchObject([ONE]);
    expect(await noticesOf(next, ...all)).toEqual([]);
    expect(await restoreWallet(next, { app, memorable })).toMatchObject({ status: 'stopped', reason: 'finished' });
    expect(await noticesOf(device, ...all)).toMatchObject(Array(4).fill({ type: 'taken-over' }));
    expect(await noticesOf(device, TWO)).toMatchObject(Array(4).fill({ type: 'taken-over' }));
    await fails(protectWallet(device, { wallet: TWO, memorable }), 'OWNER_KEY_REPLACED');
  });

  it('returns the wallet again until the app has it with every invite, at whichever write the app dies', async () => {
    for (let write = 1, isKilled = true; isKilled; write++) {
      const next = await approvedDevice((await protect({ wallet: TWO })).identity);
      const step = await restored(dying(next, write)).catch(ignoreKill);
      isKilled = step === null || 'takeOverError' in step.wallets[0]!;
      expect((await noticesOf(next, ONE))[0]).toMatchObject({ type: 'restore-unfinished' });
      expect((await restored(next)).wallets).toMatchObject([TWO]);
      expect(await noticesOf(next, TWO)).toEqual([]);
    }
  });

  it('lets her choose beside a planted backup, and continues with a wallet under other words', async () => {
    const second = { wallet: { ...ONE, walletNumber: 1 }, memorable: 'seven herons' };
    const { device, identity, backupId } = await protect();
    await protect({ ...second, identity }, device);
    await protect({ identity, memorable: 'words of a stranger' });
    const next = await approvedDevice(identity);
    const backups = Array(3).fill({ guessesLeft: 10 });
    expect(await restoreWallet(next, { app, memorable })).toMatchObject({ status: 'choose', backups });
    const error = { code: 'WRONG_MEMORABLE' };
    expect(await restored(next, { backup: backupId })).toMatchObject({ wallets: [ONE], remaining: 1, error });
    expect(await noticesOf(next, ONE)).toMatchObject([{ type: 'restore-unfinished' }]);
    expect(await restored(next, second)).toMatchObject({ wallets: [second.wallet], remaining: 0 });
    expect(await noticesOf(next, ONE, second.wallet)).toEqual([]);
    expect(await noticesOf(faulty(next, OFFLINE), ONE, second.wallet)).toMatchObject([{ type: 'unchecked' }]);
  });

  it("counts her other phone's wallet, and still restores it after the first is saved", async () => {
    const wallet = { ...ONE, walletNumber: 1 };
    const { identity, backupId } = await protect();
    const other = await protect({ identity, wallet });
    const next = await approvedDevice(identity);
    expect(await restored(next, { backup: backupId })).toMatchObject({ remaining: 0, fromOtherDevices: 1 });
    await noticesOf(next, ONE);
    expect(await restored(next, { backup: other.backupId })).toMatchObject({ wallets: [wallet], fromOtherDevices: 0 });
  });

  it('reads a seed with invite notes, which the next update converts', async () => {
    const identity = newIdentity();
    const secrets = [
      secretOf('wallet', 'bip39', mnemonic),
      secretOf('Fedimint invite', 'note', INVITES[0]!),
      secretOf('Second', 'note', INVITES[1]!.toUpperCase()),
    ];
    const { backupId } = await enrol(await time.device(), { identity, memorable, secrets });
    const next = await approvedDevice(identity);
    const wallets = [{ ...TWO, app: null, walletNumber: null, isSameApp: false }];
    expect(await restored(next)).toMatchObject({ wallets, others: [] });
    await fails(protectWallet(next, { wallet: walletWith(0), memorable }), 'INVITES_DROPPED');
    expect(await protectWallet(next, { wallet: THREE, memorable })).toMatchObject({ status: 'updated', backupId });
    expect(await noticesOf(next, THREE)).toEqual([]);
    expect(await restored(await approvedDevice(identity))).toMatchObject({ wallets: [THREE], others: [] });
  });

  it('replaces a claim that never reached the guardians, and says when a name has no backup', async () => {
    const [device, identity] = [await time.device(), newIdentity()];
    await fails(restoreWallet(device, { app }), 'NOT_CLAIMED');
    await fails(restoreWallet(faulty(device, drop('/v1/claims')), { app, identity }), 'TOO_FEW_GUARDIANS');
    await approvedDevice(identity, device, { identity: undefined, invite: undefined });
    expect((await readState(device)).claims).toHaveLength(1);
    await time.pass(61_000);
    expect(await restoreWallet(device, { app })).toMatchObject({ status: 'stopped', reason: 'not-found' });
  });
});

describe('checkWallets', () => {
  it('shows a claim at every start and with a wrong clock, until she vetoes it', async () => {
    const { device, identity } = await protect({ policy: { delaySeconds: 3600 } });
    const other = await approvedDevice(identity);
    const step = await restoreWallet(other, { app, memorable });
    expect(step).toMatchObject({
      status: 'waiting',
      approvals: 2,
      releasableAt: expect.closeTo(time.clock.now() + 3_600_000, -5),
    });
    const claim = { type: 'claim', words: step.words, approvals: 2 };
    expect(await noticesOf(device, ONE, { ...ONE, invites: ['fed11x'] }, null!)).toMatchObject([
      claim,
      { type: 'invalid', wallet: 1 },
      { type: 'invalid', wallet: 2 },
    ]);
    for (const shift of [DAY, -400 * DAY]) {
      const wrong = federation.device({ store: device.store, clockShiftMs: time.shiftMs + shift });
      expect(await noticesOf(wrong, ONE)).toMatchObject([
        claim,
        { type: 'clock-wrong', aheadMs: expect.closeTo(shift, -5) },
      ]);
    }
    const late = federation.device({ store: device.store, clockShiftMs: time.shiftMs - DAY });
    for (const notice of await noticesOf(late, ONE)) if (notice.type === 'claim') await veto(late, notice);
    await waitFor('the claim to end', async () => (await noticesOf(device, ONE)).length === 0);
    const stopped = { status: 'stopped', reason: 'vetoed', claimId: step.claimId };
    expect(await restoreWallet(other, { app, identity })).toMatchObject(stopped);
    const again = await restoreWallet(other, { app, startsAgain: true });
    expect(again).toMatchObject({ status: 'waiting', approvals: 0 });
    expect(await restoreWallet(other, { app, startsAgain: true })).toEqual(again);
  });

  it('reports what it knows offline, and finishes an update once guardians are back', async () => {
    const { device } = await protect();
    await fails(protectWallet(faulty(device, drop(STAGE)), { wallet: TWO, memorable }), 'TOO_FEW_GUARDIANS');
    expect(await checkWallets(faulty(device, OFFLINE), [TWO])).toMatchObject([
      { type: 'outdated', invites: [INVITES[1]] },
      { type: 'pending', isWaiting: true },
      { type: 'unchecked' },
      { type: 'no-warning', reason: 'no-address' },
    ]);
    expect(await checkWallets(device, [TWO])).toMatchObject([{ type: 'no-warning', reason: 'no-address' }]);
  });

  it('reports a missing guardian, missing mail servers, and a release without a take-over', async () => {
    const { device, identity } = await protect({ mail: 'ada@example.org' });
    const cut = faulty(
      device,
      drop(({ url }) => url.startsWith(federation.at(3).url)),
    );
    expect(await checkWallets(cut, [ONE])).toMatchObject([
      { type: 'unhealthy', healthy: 2, guardians: 3, isRecoverable: true },
      { type: 'no-warning', reason: 'no-sender' },
    ]);
    await recover(await approvedDevice(identity), { memorable, afterwards: 'nothing' });
    expect(await noticesOf(device, ONE)).toMatchObject([{ type: 'released' }]);
  });

  it('shows a death notice until she checks in', async () => {
    const { device, identity, backupId } = await protect({ inheritance: { phrase: 'a red kite over Chur' } });
    await federation.at(1).post('/admin/v1/death-notices', { identity });
    // Each guardian needs a sign of life from after it heard of the notice.
    for (const node of federation.nodes)
      await waitFor('the notice', async () => (await node.get('/admin/v1/death-notices')).notices.length > 0);
    expect(await noticesOf(device, ONE)).toMatchObject([{ type: 'death-notice', backupId }]);
    await time.pass(120_000);
    await checkIn(device, backupId);
    await waitFor('her answer', async () => (await noticesOf(device, ONE)).length === 0);
  });
});

describe('when the federation moves on', () => {
  it('completes a first backup, an update and a restore that began before a reshare', async () => {
    const [fresh, request] = [newDevice(), firstRequest()];
    await fails(protectWallet(faulty(fresh, drop(COMMIT)), request), 'TOO_FEW_GUARDIANS');
    const { device } = await protect();
    await fails(protectWallet(faulty(device, drop(COMMIT)), { wallet: TWO, memorable }), 'TOO_FEW_GUARDIANS');
    const next = await approvedDevice((await protect()).identity);
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    const pending = { type: 'pending', isWaiting: false, code: 'ENROLMENT_OUTDATED' };
    expect(await noticesOf(device, TWO)).toMatchObject([{ type: 'outdated' }, pending]);
    expect((await restored(next)).wallets).toMatchObject([ONE]);
    await protectWallet(fresh, request);
    for (const each of [fresh, device, next]) {
      expect(await protectWallet(each, { wallet: TWO, memorable })).toMatchObject({ status: 'updated' });
      expect(await noticesOf(each, TWO)).toEqual([]);
    }
  });

  it('completes an update and an unsaved restore months later', async () => {
    const { device } = await protect();
    await fails(protectWallet(faulty(device, drop(COMMIT)), { wallet: TWO, memorable }), 'TOO_FEW_GUARDIANS');
    const { identity } = await protect();
    const next = await approvedDevice(identity);
    await restored(next);
    await time.pass(100 * DAY);
    await protectWallet(device, { wallet: TWO, memorable });
    expect(await noticesOf(device, TWO)).toEqual([]);
    expect(await noticesOf(next)).toMatchObject([{ type: 'restore-unfinished' }]);
    expect(await restoreWallet(next, { app, memorable })).toMatchObject({ status: 'stopped', reason: 'expired' });
    expect((await restored(await approvedDevice(identity, next, { startsAgain: true }))).wallets).toMatchObject([ONE]);
    expect(await noticesOf(next, ONE)).toEqual([]);
  });

  it('reports that the guardians are winding down, afterwards also offline', async () => {
    const { device } = await protect();
    for (const node of federation.nodes) await node.post('/admin/v1/federation/wind-down', { name: 'Valley mint' });
    expect(await noticesOf(device, ONE)).toMatchObject([{ type: 'winding-down' }]);
    expect(await noticesOf(faulty(device, OFFLINE), ONE)).toMatchObject([
      { type: 'winding-down' },
      { type: 'unchecked' },
    ]);
  });
});
