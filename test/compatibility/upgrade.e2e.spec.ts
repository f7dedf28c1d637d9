import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { supportsFeature } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { approveOn, newIdentity } from '../e2e/claims/people.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { buildCommit, hasCommit } from './build-commit.js';
import { Cli, guardianOf, InProcessCli } from './programs.js';
import { type FrozenOwner, listReleases } from './release-set.js';

jest.setTimeout(600_000);

const versionOf = (checkout: string): string =>
  JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')).version;

/** @returns The URL of a module that makes Argon2id cheap in a build that has its own copy of the package. */
function lightArgon2Of(checkout: string): string {
  const preload = join(checkout, 'argon2-light.mjs');
  copyFileSync(join(ROOT, 'test/support/argon2-light.mjs'), preload);
  return pathToFileURL(preload).href;
}

for (const { name, commit } of listReleases()) {
  const title = `a running federation of release ${name}`;
  if (hasCommit(commit) || arePrerequisitesRequired()) describe(title, () => testUpgradeFrom(commit));
  else describe.skip(`${title} (needs its commit: git fetch --unshallow)`, () => testUpgradeFrom(commit));
}

function testUpgradeFrom(commit: string): void {
  let federation: RunningFederation;
  let clients: Record<'old' | 'new', Cli>;
  let oldVersion: string;
  /** Enrolled and claimed with the old client on old nodes, and recovered last. */
  let early: { owner: FrozenOwner; state: string };

  async function enrol(cli: Cli, state = cli.newPath()): Promise<FrozenOwner> {
    const identity = newIdentity();
    const secrets = { wallet: Buffer.from(`the seed of ${identity.surname}`).toString('base64') };
    const memorable = 'the blue boat at Arosa';
    await cli.run('join', federation.plainInvite(), '--state', state);
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    await cli.run('enrol', '--state', state, ...who, ...cli.secretOptions(secrets));
    return { identity, memorable, secrets };
  }

  /** @returns The state folder of a new device whose claim all guardians have approved. */
  async function claim(cli: Cli, { identity }: FrozenOwner): Promise<string> {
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
    clients = { old: new InProcessCli(release, world.path('old')), new: new InProcessCli(ROOT, world.path('new')) };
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

    it('has logged no error on any node', () => {
      expect(federation.world.readLogs().match(/^.*"level":"(error|fatal)".*$/gm)).toBeNull();
    });
  });
}
