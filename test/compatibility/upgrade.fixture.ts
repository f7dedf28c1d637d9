// Upgrades a running federation of an earlier release node by node, and switches it to suite 2.
import { copyFileSync, readFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { supportsFeature, verificationWords } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { approveOn, newIdentity } from '../e2e/support/claims/people.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { agreeAll, untilStage } from '../e2e/harness/reshares.js';
import { describeWith } from '../support/prerequisites.js';
import { buildCommit, hasCommit } from './build-commit.js';
import { WALLETS } from './freeze-wallets.js';
import { Cli, guardianOf, InProcessCli, readSecrets } from './programs.js';
import { type FrozenOwner, hasStorage, listReleases } from './release-set.js';
import { testUpgradeOfCopies } from './upgrade-copies.fixture.js';

/** A release before suite 2. */
export const MAIN_RELEASE = '965bad27';
/** CI tests the upgrade of the newest release. The full tier tests the others. */
export const CI_RELEASE = listReleases().at(-1)?.name;

const versionOf = (checkout: string): string =>
  JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')).version;

/** @returns The URL of a module that makes Argon2id cheap in a build that has its own copy of the package. */
function lightArgon2Of(checkout: string): string {
  const preload = join(checkout, 'argon2-light.mjs');
  copyFileSync(join(ROOT, 'test/support/argon2-light.mjs'), preload);
  return pathToFileURL(preload).href;
}

export function describeUpgrades(isWanted: (name: string) => boolean): void {
  for (const release of listReleases().filter((each) => isWanted(each.name))) {
    const { name, commit } = release;
    const tests = (): void => {
      describe('with old and new clients', () => testUpgradeFrom(name, commit));
      if (hasStorage(release)) describeWith(['rclone'], 'with storage', () => testUpgradeOfCopies(commit));
    };
    const title = `a running federation of release ${name}`;
    if (hasCommit(commit) || arePrerequisitesRequired()) describe(title, tests);
    else describe.skip(`${title} (needs its commit: git fetch --unshallow)`, tests);
  }
}

function testUpgradeFrom(name: string, commit: string): void {
  const formats = listReleases().find((each) => each.name === name)?.formats;
  let federation: RunningFederation;
  let clients: Record<'old' | 'new', Cli>;
  let oldVersion: string;
  /** Enrolled and claimed with the old client on old nodes, and recovered last. */
  let early: { owner: FrozenOwner; state: string };

  async function enrol(cli: Cli, state = cli.newPath(), identity = newIdentity()): Promise<FrozenOwner> {
    const secrets = { wallet: Buffer.from(`the seed of ${identity.surname}`).toString('base64') };
    const memorable = 'the blue boat at Arosa';
    await cli.run('join', federation.plainInvite(), '--state', state);
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    await cli.run('enrol', '--state', state, ...who, ...cli.secretOptions(secrets));
    return { identity, memorable, secrets };
  }

  /** @returns The state folder of a new device whose claim all guardians have approved. */
  async function claim(cli: Cli, { identity }: Pick<FrozenOwner, 'identity'>): Promise<string> {
    const state = cli.newPath();
    const who = ['--identity-file', cli.file(identity), '--state', state];
    await approveOn(federation.nodes, await cli.run('claim', 'open', federation.plainInvite(), ...who), identity);
    return state;
  }

  beforeAll(async () => {
    if (!hasCommit(commit)) throw new Error(`this clone lacks commit ${commit}: git fetch --unshallow`);
    const release = await buildCommit(commit);
    oldVersion = versionOf(release);
    const preload = lightArgon2Of(release);
    const environment = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${preload}` };
    // Three of three, so that no operation succeeds without both the old and the new nodes.
    const thresholds = { guardians: 3, recoverThreshold: 3, approvalThreshold: 3 };
    federation = await RunningFederation.found({ ...thresholds, program: guardianOf(release), environment });
    const { world } = federation;
    await import(preload);
    clients = {
      old: new InProcessCli(release, world.path('old'), environment),
      new: new InProcessCli(ROOT, world.path('new')),
    };
    const bundled = new Cli(release, world.path('early'), environment);
    const owner = await enrol(bundled);
    early = { owner, state: await claim(bundled, owner) };
    await clients.old.run('claim', 'status', '--wait', '--state', early.state);
  });
  afterAll(() => federation?.close());

  describe.each([0, 1, 2, 3])('with %i of 3 nodes upgraded', (upgraded) => {
    beforeAll(async () => {
      if (upgraded === 0) return;
      const node = federation.at(upgraded);
      await node.stop();
      node.plan = { ...node.plan, program: undefined, environment: undefined };
      await node.start();
      await node.untilReady();
    });

    it.each([
      ['old', 'new'],
      ['new', 'old'],
    ] as const)('lets the %s client enrol and the %s client recover and renew', async (enrolling, recovering) => {
      const owner = await enrol(clients[enrolling]);
      const cli = clients[recovering];
      const state = await claim(cli, owner);
      expect(await cli.recover(state, owner.memorable)).toEqual(owner.secrets);
      expect((await cli.run('check-up', '--state', state)).backups).toMatchObject([{ backupVersion: 2, healthy: 3 }]);
    });

    it("shows the first guardian's operator which peers have upgraded", async () => {
      const expected = [2, 3].map((index) => (index <= upgraded ? versionOf(ROOT) : oldVersion));
      const shown = await waitFor('the versions of the peers', async () => {
        const { peers } = await federation.at(1).get('/admin/v1/federation');
        const versions = peers.map((peer: { softwareVersion: string }) => peer.softwareVersion);
        return versions.join() === expected.join() && versions;
      });
      expect(shown).toEqual(expected);
    });

    it('rehearses only once every guardian has the feature', async () => {
      const cli = clients.new;
      const state = cli.newPath();
      const { memorable } = await enrol(cli, state);
      const isSupported = upgraded === 3 || supportsFeature(oldVersion, 'rehearsal');
      for (const node of isSupported ? federation.nodes : [])
        await waitFor('the versions of the peers', async () => {
          const { peers } = await node.get('/admin/v1/federation');
          return peers.every((peer: { softwareVersion: string }) => supportsFeature(peer.softwareVersion, 'rehearsal'));
        });
      expect(await cli.attempt('rehearse', '--state', state, '--memorable-file', cli.file(memorable))).toMatchObject(
        isSupported ? { outcome: 'right' } : { code: 'REHEARSAL_UNSUPPORTED' },
      );
    });

    if (upgraded === 1)
      it('lets the upgraded guardian pause a claim, and the others go on replicating', async () => {
        const owner = await enrol(clients.old);
        const state = await claim(clients.old, owner);
        const { claimId } = await clients.old.run('claim', 'status', '--wait', '--state', state);
        await federation.at(1).post(`/admin/v1/cases/${claimId}/pause`, {});
        const guess = ['--memorable-file', clients.old.file(owner.memorable), '--out', clients.old.newPath()];
        expect(await clients.old.attempt('claim', 'recover', '--state', state, ...guess)).toMatchObject({
          code: 'NOT_APPROVED',
        });
        expect(await clients.old.recover(await claim(clients.old, owner), owner.memorable)).toEqual(owner.secrets);
      });

    if (formats?.fedimintWallet !== undefined)
      it('lets the new library update a wallet of the old one, which then recognises and restores it', async () => {
        const { wallet, memorable } = WALLETS.updating;
        const [state, identity] = [clients.old.newPath(), newIdentity()];
        const protect = (cli: Cli, request: object) => cli.callLibrary(state, 'protectWallet', request);
        const first = { wallet: { ...wallet, invites: [] }, invite: federation.plainInvite(), identity, memorable };
        expect(await protect(clients.old, first)).toMatchObject({ status: 'enrolled' });
        expect(await protect(clients.new, { wallet, memorable })).toMatchObject({ status: 'updated' });
        expect(await protect(clients.old, { wallet })).toMatchObject({ status: 'unchanged', backupVersion: 2 });
        const device = await claim(clients.new, { identity });
        await clients.new.run('claim', 'status', '--wait', '--state', device);
        const restored = await clients.old.callLibrary(device, 'restoreWallet', { app: wallet.app, memorable });
        expect(restored).toMatchObject({ status: 'restored', wallets: [wallet] });
      });

    it('keeps counting the guesses of a claim from before the upgrade', async () => {
      const cli = clients.old;
      const guess = ['--memorable-file', cli.file(`wrong guess ${upgraded}`), '--out', cli.newPath()];
      const result = await cli.attempt('claim', 'recover', '--state', early.state, ...guess);
      expect(result).toMatchObject({ guessesLeft: 9 - upgraded });
    });
  });

  describe('after the upgrade', () => {
    it('lets the new client finish the claim that the old client began', async () => {
      expect(await clients.new.recover(early.state, early.owner.memorable)).toEqual(early.owner.secrets);
    });
  });

  const hasSuite2 = formats?.manifest?.includes('wardkeep-2');
  if (!hasSuite2) describe('after the switch to suite 2', testSwitch);

  function testSwitch(): void {
    let before: { owner: FrozenOwner; state: string; claimant: string };
    const suitesIn = (state: string): string[] =>
      JSON.parse(readFileSync(join(state, 'state.json'), 'utf8')).backups.map(
        ({ manifest }: { manifest: string }) => JSON.parse(manifest).body.header.suite,
      );
    const renewal = (cli: Cli, { identity, memorable, secrets }: FrozenOwner, state: string) => [
      ...['rotate', '--state', state, '--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)],
      ...cli.secretOptions(secrets),
    ];

    async function expectOldClientToVeto(owner: FrozenOwner, state: string): Promise<void> {
      const thief = await claim(clients.new, owner);
      const { claimId } = await clients.new.run('claim', 'status', '--wait', '--state', thief);
      expect((await clients.old.attempt('check-up', '--state', state)).claims).toMatchObject([{ claimId }]);
      await clients.old.run('veto', '--state', state, verificationWords(claimId).join(' '));
      const guess = ['--memorable-file', clients.new.file(owner.memorable), '--out', clients.new.newPath()];
      expect(await clients.new.attempt('claim', 'recover', '--state', thief, ...guess)).toMatchObject({
        code: 'CLAIM_CLOSED',
      });
    }

    beforeAll(async () => {
      const state = clients.old.newPath();
      const owner = await enrol(clients.old, state);
      before = { owner, state, claimant: await claim(clients.old, owner) };
      await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
      for (const node of federation.nodes) await node.untilReady();
    });

    it('lets the old client check up and finish a claim from before', async () => {
      expect((await clients.old.attempt('check-up', '--state', before.state)).backups).toMatchObject([{ healthy: 3 }]);
      expect(await clients.old.recover(before.claimant, before.owner.memorable)).toEqual(before.owner.secrets);
    });

    it("lets the old client enrol, and see and veto a new client's claim", async () => {
      const state = clients.old.newPath();
      const owner = await enrol(clients.old, state);
      expect(suitesIn(state)).toEqual(['wardkeep-1']);
      await expectOldClientToVeto(owner, state);
    });

    it('lets the new client recover a suite 1 backup, and renews it to suite 2', async () => {
      const owner = await enrol(clients.old);
      const state = await claim(clients.new, owner);
      expect(await clients.new.recover(state, owner.memorable)).toEqual(owner.secrets);
      expect(suitesIn(state)).toEqual(['wardkeep-2']);
      expect(await clients.new.recover(await claim(clients.new, owner), owner.memorable)).toEqual(owner.secrets);
    });

    it('lets the old client recover although a suite 2 backup is planted under the name', async () => {
      const identity = newIdentity();
      const owner = await enrol(clients.old, undefined, identity);
      await enrol(clients.new, undefined, identity);
      expect(await clients.old.recover(await claim(clients.old, owner), owner.memorable)).toEqual(owner.secrets);
    });

    it('lets the old client veto, but not downgrade or open, a backup that another device has renewed', async () => {
      const [state, other] = [clients.old.newPath(), clients.new.newPath()];
      const owner = await enrol(clients.old, state);
      cpSync(state, other, { recursive: true });
      await clients.new.run(...renewal(clients.new, owner, other));
      expect(suitesIn(other)).toEqual(['wardkeep-2']);
      await expectOldClientToVeto(owner, state);
      await expect(clients.old.run(...renewal(clients.old, owner, state))).rejects.toThrow('UPGRADE_NEEDED');
      const claimant = await claim(clients.old, owner);
      await expect(clients.old.recover(claimant, owner.memorable)).rejects.toThrow('UPGRADE_NEEDED');
      expect(await clients.new.recover(claimant, owner.memorable)).toEqual(owner.secrets);
    });

    it('opens both suites from the same share files, and suite 1 also with the old client', async () => {
      const [first, second] = [await enrol(clients.old), await enrol(clients.new)];
      const files = federation.nodes.map(() => clients.new.newPath());
      for (const [at, { folder }] of federation.nodes.entries())
        await clients.new.run('guardian', 'backup', '--dir', folder, '--out', files[at]!, '--unencrypted');
      for (const [cli, { identity, memorable, secrets }] of [
        [clients.old, first],
        [clients.new, first],
        [clients.new, second],
      ] as const) {
        const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
        expect(
          readSecrets(
            (await cli.run('emergency', 'recover', '--share', ...files, ...who, '--out', cli.newPath())).backups[0]
              .secrets,
          ),
        ).toEqual(secrets);
      }
    });
  }

  describe('in the end', () => {
    it('has logged no error on any node', () => {
      expect(federation.world.readLogs().match(/^.*"level":"(error|fatal)".*$/gm)).toBeNull();
    });
  });
}
