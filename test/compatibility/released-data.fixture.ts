import { readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  encodeInvite,
  openKit,
  parseFedimintWallet,
  parsePaperCode,
  parsePaperKit,
  readKitLines,
} from '@wardkeep/protocol/internal';
import { caseOn } from '../e2e/support/claims/people.js';
import { FrozenFederation } from './frozen-federation.js';
import { adminUrlOf, readSecrets } from './programs.js';
import { readSet, type Release, RESCUED_GUARDIAN } from './release-set.js';
import { testMembers } from './released-members.fixture.js';

/** The lines to type of each sheet of a split kit. */
const sheetsIn = (html: string): string[] =>
  [...html.matchAll(/<ol class="portal-lines[^>]*>(.*?)<\/ol>/g)].map(([, items = '']) =>
    items.replaceAll('<li>', '').replaceAll('</li>', '\n'),
  );

export const describeReleasedData = (releases: readonly Release[]): void =>
  describe.each(releases)('the data of release $name', defineTests);

function defineTests(release: Release): void {
  let frozen: FrozenFederation;
  /** The guardians on SQLite, one for each key source. They are exactly a quorum, so no test passes without any of them. */
  let running: number[];

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release);
    running = frozen.indexesOn('sqlite');
    await frozen.start(running);
  });
  afterAll(() => frozen?.close());

  it('starts nodes with each key source, in the epoch after the reshare', async () => {
    const kinds: unknown[] = [];
    for (const index of running) {
      kinds.push((await frozen.at(index).get('/admin/v1/key-source')).kind);
      const config = { epoch: frozen.set.epoch };
      expect(await frozen.at(index).get('/admin/v1/federation')).toMatchObject({ acting: true, config });
    }
    expect(kinds).toEqual(['file', 'passphrase', 'unseal-keys']);
  });

  it('knows the home of the app if the set has one, and otherwise none', async () => {
    for (const index of running)
      expect((await frozen.at(index).get('/admin/v1/federation')).homeCheck?.url).toBe(frozen.set.portal.home);
  });

  it('lets an operator log in', async () => {
    const request = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(frozen.set.operator),
    };
    const response = await fetch(`${adminUrlOf(frozen.at(1))}/admin/v1/login`, request);
    expect(await response.json()).toMatchObject({ token: expect.any(String) });
  });

  it('restores a share file from PostgreSQL to SQLite, and the node rejoins', async () => {
    const [index = 0] = frozen.indexesOn('postgresql');
    const { folder, url } = frozen.at(index);
    rmSync(folder, { recursive: true });
    const options = ['--dir', folder, '--url', url, '--admin-port', '0', ...frozen.passphraseOptions(index)];
    const report = await frozen.cli.run('guardian', 'restore', frozen.shareFile(index), ...options);
    // The wallets add four committed versions and a staged one, and the theft one more.
    const versions = frozen.set.versions ?? 4 + (frozen.set.wallets ? 5 : 0) + (frozen.set.theft ? 1 : 0);
    expect(report).toMatchObject({ versions, damaged: 0 });
    await frozen.start([index]);
    expect(await frozen.at(index).get('/admin/v1/federation')).toMatchObject({ acting: true });
  });

  if (release.formats?.rescueSheet !== undefined)
    it.each(['scanned', 'typed'])('verifies a copy with its %s rescue sheet', async (form) => {
      const options = ['--check', '--sheet', frozen.path(`rescue/${form}.txt`)];
      const report = await frozen.cli.run('guardian', 'restore', frozen.path('rescue/copy.wkshare'), ...options);
      expect(report).toMatchObject({
        header: { place: { index: RESCUED_GUARDIAN, epoch: frozen.set.epoch } },
        damaged: 0,
      });
    });

  const { members } = readSet(release);
  if (members !== undefined) testMembers(members, () => frozen);

  it('enrols a new owner with the invite', async () => {
    const { cli, set } = frozen;
    const state = ['--state', cli.newPath()];
    await cli.run('join', frozen.inviteIn('invite.txt'), ...state);
    const who = ['--identity-file', cli.file(set.will.executor), '--memorable-file', cli.file(set.portal.memorable)];
    expect(await cli.run('enrol', ...who, ...cli.secretOptions(set.will.secrets), ...state)).toMatchObject({
      backupVersion: 1,
    });
    await frozen.at(frozen.indexesOn('postgresql')[0]!).stop();
  });

  it('shows the owner the renewed backup and the open claim', async () => {
    const { backups, claims } = await frozen.cli.attempt('check-up', '--state', frozen.path('cli/owner'));
    expect(backups).toMatchObject([{ backupVersion: 2, healthy: running.length }]);
    expect(claims).toMatchObject([{ claimId: frozen.set.renewed.claimId }]);
  });

  it('keeps the spent guesses of the open claim, and recovers the renewed secrets', async () => {
    const { claimId, guessesLeft, memorable, secrets } = frozen.set.renewed;
    const state = frozen.path('cli/claimant');
    const status = await frozen.cli.run('claim', 'status', '--state', state);
    expect(status).toMatchObject({ claimId, status: 'approved' });
    expect(status.backups).toContainEqual(expect.objectContaining({ backupVersion: 2, guessesLeft }));
    expect(guessesLeft).toBeLessThan(10);
    expect(await frozen.cli.recover(state, memorable, '--keep-keys')).toEqual(secrets);
  });

  it('keeps the vote on an undecided claim', async () => {
    for (const index of running)
      expect(await caseOn(frozen, index, frozen.set.portal.claimId)).toMatchObject({ approvals: 1 });
  });

  it('reassembles the split kit from two sheets', async () => {
    const [first = '', , third = ''] = sheetsIn(readFileSync(frozen.path('kit-sheets.html'), 'utf8'));
    const { read } = readKitLines(readKitLines(null, first).read, third);
    const kit = parsePaperKit((await openKit(read!)).kit);
    expect(kit.note).toBe(frozen.set.portal.kitNote);
    // Sheets hold the plain invite, and a whole kit may hold it within a paper code.
    expect(kit.invite).toBe(encodeInvite(parsePaperCode(frozen.inviteIn('kit.html')).invite));
  });

  it('reads the codes of the kit and the letter, which are plain invites before paper code 1', () => {
    const kinds = ['kit.html', 'letter.html'].map((name) => parsePaperCode(frozen.inviteIn(name)).kind);
    expect(kinds).toEqual(release.formats === undefined ? [null, null] : ['kit', 'letter']);
  });

  it("recovers the portal's backup with the kit from before the reshare", async () => {
    const { portal } = frozen.set;
    expect(await frozen.recoverOwn(portal, frozen.inviteIn('kit.html'), running)).toEqual(portal.secrets);
  });

  it('shows the testator the plan, and gives the will to the executor who has the letter', async () => {
    const { executor, secrets } = frozen.set.will;
    const { policy } = await frozen.cli.run('policy', 'show', '--state', frozen.path('cli/testator'));
    expect(policy.heirs.executors).toMatchObject([executor]);
    expect(await frozen.inherit(frozen.inviteIn('letter.html'), running)).toEqual(secrets);
  });

  it.each(['renewed', 'will', 'portal'] as const)('recovers the %s backup from share files alone', async (name) => {
    const { cli, set } = frozen;
    const { identity, memorable, secrets } = set[name];
    // The encrypted file costs a second, so it is read once.
    const guardians = name === 'renewed' ? set.guardians.slice(0, -1) : set.guardians.slice(1);
    const shares = ['--share', ...guardians.map(({ index }) => frozen.shareFile(index))];
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    const options = [...frozen.passphraseOptions(1), '--out', cli.newPath()];
    const { backups } = await cli.run('emergency', 'recover', ...shares, ...who, ...options);
    expect(backups).toHaveLength(1);
    expect(readSecrets(backups[0].secrets)).toEqual(secrets);
  });

  if (release.formats?.memorableSalt !== undefined)
    it("ignores Ethiopic punctuation, as the salt's prefix says", async () => {
      const { cli, set } = frozen;
      const { identity, memorable, secrets } = set.renewed;
      const typed = memorable.replace(/[፡።]/g, ' ');
      expect(typed).not.toBe(memorable);
      const shares = ['--share', ...set.guardians.slice(1).map(({ index }) => frozen.shareFile(index))];
      const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(typed)];
      const { backups } = await cli.run('emergency', 'recover', ...shares, ...who, '--out', cli.newPath());
      expect(readSecrets(backups[0].secrets)).toEqual(secrets);
    });

  if (release.formats?.fedimintWallet === undefined) return;

  it('recovers a wallet from share files alone', async () => {
    const { cli, set } = frozen;
    const { identity, memorable, wallet } = set.wallets!.restoring;
    const shares = ['--share', ...set.guardians.slice(1).map(({ index }) => frozen.shareFile(index))];
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    const { backups } = await cli.run('emergency', 'recover', ...shares, ...who, '--out', cli.newPath());
    expect(parseFedimintWallet(readFileSync(backups[0].secrets[0].file))).toEqual(wallet);
  });

  it('recognises a wallet, and finishes its interrupted update although a guardian was restored since', async () => {
    const { wallet } = frozen.set.wallets!.updating;
    const result = await frozen.cli.callLibrary(frozen.path('cli/wallet-updating'), 'protectWallet', { wallet });
    expect(result).toMatchObject({ status: 'updated', backupVersion: 3 });
  });

  it('returns a restored wallet again until the app has saved it', async () => {
    const { memorable, wallet } = frozen.set.wallets!.restoring;
    const state = frozen.path('cli/wallet-restoring');
    const restore = () => frozen.cli.callLibrary(state, 'restoreWallet', { app: wallet.app, memorable });
    expect(await restore()).toMatchObject({ status: 'restored', wallets: [{ ...wallet, isSameApp: true }] });
    await frozen.cli.callLibrary(state, 'checkWallets', [wallet]);
    expect(await restore()).toMatchObject({ status: 'stopped', reason: 'finished' });
  });

  it('tells the lost device that its wallet was taken over', async () => {
    const { wallet } = frozen.set.wallets!.restoring;
    const notices = await frozen.cli.callLibrary(frozen.path('cli/wallet-lost'), 'checkWallets', [wallet]);
    expect(notices).toContainEqual(expect.objectContaining({ type: 'taken-over' }));
  });

  const { theft } = readSet(release);
  if (theft === undefined) return;

  it("keeps a claim's dated override, pause, note and evidence", async () => {
    expect(await caseOn(frozen, 1, theft.claimId)).toMatchObject({
      overriddenKeys: [{ standing: { since: theft.since } }],
      objections: [{ kind: 'operator' }],
      notes: [{ text: theft.note }],
      evidence: [{ mediaType: 'application/pdf' }],
    });
  });

  // Last, because it moves the clock.
  it("obeys the thief's veto until the override's delay has passed, and then recovers the owner's secret", async () => {
    for (const index of running)
      expect((await caseOn(frozen, index, theft.claimId)).backups).toMatchObject([{ status: 'vetoed' }]);
    frozen.setDay(15);
    // The claim's document has waited on the device, because a vetoed claim takes no uploads.
    await frozen.cli.run('claim', 'status', '--state', frozen.path('cli/robbed'));
    const options = ['--dir', frozen.at(1).folder, '--out', frozen.cli.newPath()];
    const { files } = await frozen.cli.run('case', 'evidence', theft.claimId, ...options);
    expect(readFileSync(files[0], 'utf8')).toBe(theft.evidence);
    expect(await frozen.cli.recover(frozen.path('cli/robbed'), theft.memorable, '--keep-keys')).toEqual(theft.secrets);
  });
}
