// @tier ci
// Guardians upgrade one at a time from the oldest release that this one works with. No other test builds a release.
import { copyFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { verificationWords } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { agreeAll, type Answer, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import { approveOn, caseOn, newIdentity } from '../e2e/support/claims/people.js';
import { buildCommit, hasCommit } from './build-commit.js';
import { WALLETS } from './freeze-wallets.js';
import { type Cli, guardianOf, InProcessCli } from './programs.js';
import type { FrozenOwner } from './release-set.js';

jest.setTimeout(600_000);

const OLD_RELEASE = '8bf66c8fd363b99ae35c5f55469e905f0c4028d3';
const ALL = [1, 2, 3];

type Release = 'old' | 'new';
/** `state` is the folder of the device that enrolled. */
type Owner = FrozenOwner & { readonly state: string };
type Claim = { readonly claimId: string; readonly state: string };

let federation: RunningFederation;
let clients: Record<Release, Cli>;
let oldVersion: string;

const versionOf = (checkout: string): string =>
  JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')).version;

/** @returns The URL of a module that makes Argon2id cheap in a build that has its own copy of the package. */
function lightArgon2Of(checkout: string): string {
  const preload = join(checkout, 'argon2-light.mjs');
  copyFileSync(join(ROOT, 'test/support/argon2-light.mjs'), preload);
  return pathToFileURL(preload).href;
}

const whoIs = (cli: Cli, { identity, memorable, secrets }: FrozenOwner): string[] => [
  ...['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)],
  ...cli.secretOptions(secrets),
];

async function enrol(cli: Cli): Promise<Owner> {
  const [identity, state] = [newIdentity(), cli.newPath()];
  const secrets = { wallet: btoa(`the seed of ${JSON.stringify(identity)}`) };
  const owner = { identity, memorable: 'the blue boat at Arosa', secrets, state };
  await cli.run('join', federation.plainInvite(), '--state', state);
  await cli.run('enrol', '--state', state, ...whoIs(cli, owner));
  return owner;
}

/** Opens a claim on a new device. If all guardians approve, it waits until they would release. */
async function claim(cli: Cli, { identity }: Pick<Owner, 'identity'>, approvers = ALL): Promise<Claim> {
  const state = cli.newPath();
  const { claimId } = await cli.run(
    'claim',
    'open',
    federation.plainInvite(),
    '--identity-file',
    cli.file(identity),
    '--state',
    state,
  );
  await approveOn(
    approvers.map((index) => federation.at(index)),
    { claimId },
    identity,
  );
  if (approvers === ALL) await cli.run('claim', 'status', '--wait', '--state', state);
  return { claimId, state };
}

const guess = (cli: Cli, { state }: Claim, memorable: string): Promise<Answer> =>
  cli.attempt('claim', 'recover', '--state', state, '--memorable-file', cli.file(memorable), '--out', cli.newPath());

const veto = (cli: Cli, { state }: Owner, { claimId }: Claim): Promise<Answer> =>
  cli.attempt('veto', '--state', state, verificationWords(claimId).join(' '));

async function expectVetoed(cli: Cli, thief: Claim, { memorable }: Owner): Promise<void> {
  for (const index of ALL)
    await waitFor(
      `guardian ${String(index)} to obey the veto`,
      async () => (await caseOn(federation, index, thief.claimId)).status === 'vetoed',
    );
  expect(await guess(cli, thief, memorable)).toMatchObject({ code: 'CLAIM_CLOSED' });
}

async function upgrade(index: number): Promise<void> {
  const node = federation.at(index);
  await node.stop();
  node.plan = { ...node.plan, program: undefined, environment: undefined };
  await node.start();
  await node.untilReady();
}

/** Founds three guardians of the old release, of whom `threshold` decide. */
async function foundOld(threshold: number): Promise<void> {
  const release = await buildCommit(OLD_RELEASE);
  oldVersion = versionOf(release);
  const preload = lightArgon2Of(release);
  const environment = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --import=${preload}` };
  const thresholds = { guardians: 3, recoverThreshold: threshold, approvalThreshold: threshold };
  federation = await RunningFederation.found({
    ...thresholds,
    proxied: ALL,
    program: guardianOf(release),
    environment,
  });
  await import(preload);
  const { world } = federation;
  clients = {
    old: new InProcessCli(release, world.path('old'), environment),
    new: new InProcessCli(ROOT, world.path('new')),
  };
}

const describeWithHistory = hasCommit(OLD_RELEASE) || arePrerequisitesRequired() ? describe : describe.skip;

describeWithHistory(`a federation that upgrades from ${OLD_RELEASE.slice(0, 8)} (needs a full clone)`, () => {
  /** Enrolled and claimed with the old client on old nodes, and recovered last. */
  let early: { owner: Owner; claim: Claim };
  /** Enrolled while the nodes were upgraded, and recovered last. */
  const meanwhile: Owner[] = [];

  beforeAll(async () => {
    // Three of three, so that no operation succeeds without both the old and the new nodes.
    await foundOld(3);
    const owner = await enrol(clients.old);
    early = { owner, claim: await claim(clients.old, owner) };
  });
  afterEach(() => ALL.forEach((index) => federation?.proxyAt(index).reset()));
  afterAll(() => federation?.close());

  describe.each([0, 1, 2, 3])('with %i of 3 nodes upgraded', (upgraded) => {
    beforeAll(async () => {
      if (upgraded > 0) await upgrade(upgraded);
    });

    it.each([
      ['old', 'new'],
      ['new', 'old'],
    ] as const)('lets the %s client enrol, and the %s client recover and renew', async (enrolling, recovering) => {
      const owner = await enrol(clients[enrolling]);
      const cli = clients[recovering];
      const { state } = await claim(cli, owner);
      expect(await cli.recover(state, owner.memorable)).toEqual(owner.secrets);
      expect((await cli.run('check-up', '--state', state)).backups).toMatchObject([{ backupVersion: 2, healthy: 3 }]);
      if (upgraded === 1) meanwhile.push(owner);
    });

    it("shows the first guardian's operator which peers have upgraded", async () => {
      const expected = [2, 3].map((index) => (index <= upgraded ? versionOf(ROOT) : oldVersion));
      const versions = async (): Promise<string[]> =>
        (await federation.at(1).get('/admin/v1/federation')).peers.map((peer: Answer) => peer.softwareVersion);
      await waitFor('the versions of the peers', async () => (await versions()).join() === expected.join());
      expect(await versions()).toEqual(expected);
    });

    it('keeps counting the guesses of a claim from before the upgrade', async () => {
      expect(await guess(clients.old, early.claim, `wrong guess ${upgraded}`)).toMatchObject({
        guessesLeft: 9 - upgraded,
      });
    });

    if (upgraded === 1 || upgraded === 2)
      testMixedNodes(upgraded === 1 ? 'old' : 'new', upgraded === 1 ? 'new' : 'old');
  });

  describe('after the upgrade', () => {
    testOldClients();

    it('lets the new client finish the claim that the old client began', async () => {
      expect(await clients.new.recover(early.claim.state, early.owner.memorable)).toEqual(early.owner.secrets);
    });

    it('keeps the backups of the mixed federation, and a veto, through a reshare', async () => {
      const robbed = await enrol(clients.old);
      const thief = await claim(clients.old, robbed);
      expect((await veto(clients.old, robbed, thief)).code).toBeUndefined();
      await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
      for (const node of federation.nodes) await node.untilReady();
      await expectVetoed(clients.new, thief, robbed);
      expect(meanwhile).toHaveLength(2);
      for (const owner of meanwhile)
        expect(await clients.new.recover((await claim(clients.new, owner)).state, owner.memorable)).toEqual(
          owner.secrets,
        );
    });

    it('has logged no error on any node', () => {
      expect(federation.world.readLogs().match(/^.*"level":"(error|fatal)".*$/gm)).toBeNull();
    });
  });
});

describeWithHistory('a guardian who upgrades after the others have signed a new form', () => {
  beforeAll(() => foundOld(2));
  afterAll(() => federation?.close());

  it('obeys a later veto meanwhile, and then fetches what it had rejected', async () => {
    const owner = await enrol(clients.old);
    const thief = await claim(clients.old, owner);
    const backupOn = async (index: number) => (await caseOn(federation, index, thief.claimId)).backups[0];
    for (const index of [1, 2]) await upgrade(index);
    for (const index of [1, 2]) {
      const peers = async () => (await federation.at(index).get('/admin/v1/federation')).peers;
      await waitFor('a second upgraded guardian', async () =>
        (await peers()).some((peer: Answer) => peer.softwareVersion === versionOf(ROOT)),
      );
      const unlock = { manifestId: (await backupOn(index)).manifestId, path: 'recovery', limit: 15 };
      await federation.at(index).post(`/admin/v1/cases/${thief.claimId}/unlock`, unlock);
    }
    federation.proxyAt(3).drop('/v1/statements');
    await veto(clients.new, owner, thief);
    await expectVetoed(clients.new, thief, owner);
    expect((await backupOn(3)).guesses.limit).toBe(10);

    await upgrade(3);
    await waitFor('the added guesses', async () => (await backupOn(3)).guesses.limit === 15);
  });
});

/** Guardian 1 is upgraded, and guardian 3 is not. */
function testMixedNodes(owners: Release, claimants: Release): void {
  const NODES = [
    ['an old', 3],
    ['a new', 1],
  ] as const;

  it.each(NODES)(`obeys a veto of the ${owners} client that reaches only %s node`, async (_, reached) => {
    const owner = await enrol(clients[owners]);
    const thief = await claim(clients[claimants], owner);
    for (const index of ALL) if (index !== reached) federation.proxyAt(index).drop('/v1/statements');
    expect(await veto(clients[owners], owner, thief)).toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    await expectVetoed(clients[claimants], thief, owner);
  });

  it.each(NODES)(
    `gives the ${claimants} client nothing while %s node has not approved, or has paused the claim`,
    async (_, index) => {
      const cli = clients[claimants];
      const owner = await enrol(clients[owners]);
      const pending = await claim(
        cli,
        owner,
        ALL.filter((each) => each !== index),
      );
      expect(await guess(cli, pending, owner.memorable)).toMatchObject({ code: 'NOT_APPROVED' });
      await approveOn([federation.at(index)], pending, owner.identity);
      await cli.run('claim', 'status', '--wait', '--state', pending.state);
      await federation.at(index).post(`/admin/v1/cases/${pending.claimId}/pause`, {});
      for (const each of ALL)
        await waitFor(
          'the pause',
          async () => (await caseOn(federation, each, pending.claimId)).objections?.length > 0,
        );
      expect(await guess(cli, pending, owner.memorable)).toMatchObject({ code: 'NOT_APPROVED' });
    },
  );

  it('refuses a reshare that keeps a guardian who is behind', async () => {
    await expect(federation.at(1).post('/admin/v1/reshares', { reason: 'routine' })).rejects.toThrow(
      'GUARDIAN_OUTDATED',
    );
  });
}

/** An outdated client may fail with an error. What it must never do is succeed and show no claim. */
function testOldClients(): void {
  it.each(['it enrolled', 'the new client has renewed', 'the new client has renewed with other conditions'])(
    'never lets the old CLI miss a claim on a backup that %s',
    async (history) => {
      const owner = await enrol(clients.old);
      if (history !== 'it enrolled') {
        const laptop = clients.new.newPath();
        cpSync(owner.state, laptop, { recursive: true });
        const change = history.endsWith('conditions') ? ['--contact', 'ask at the mill'] : [];
        await clients.new.run('renew', '--state', laptop, ...whoIs(clients.new, owner), ...change);
      }
      const thief = await claim(clients.new, owner);
      const checked = await clients.old.attempt('check-up', '--state', owner.state);
      if (checked.ok === false) return expect(checked.code).toEqual(expect.any(String));
      expect(checked.claims).toMatchObject([{ claimId: thief.claimId }]);
      expect((await veto(clients.old, owner, thief)).code).toBeUndefined();
      await expectVetoed(clients.new, thief, owner);
    },
  );

  it('never lets the old library miss a claim on a wallet, which the new one restores', async () => {
    const { wallet, memorable } = WALLETS.updating;
    const [state, identity] = [clients.old.newPath(), newIdentity()];
    const request = { wallet, invite: federation.plainInvite(), identity, memorable };
    expect(await clients.old.callLibrary(state, 'protectWallet', request)).toMatchObject({ status: 'enrolled' });
    const device = await claim(clients.new, { identity });
    const notices = await clients.old.callLibrary(state, 'checkWallets', [wallet]);
    expect(notices).toContainEqual(expect.objectContaining({ type: expect.stringMatching(/^(claim|unchecked)$/) }));
    const restored = await clients.new.callLibrary(device.state, 'restoreWallet', { app: wallet.app, memorable });
    expect(restored).toMatchObject({ status: 'restored', wallets: [wallet] });
  });
}
