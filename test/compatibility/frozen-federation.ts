// Runs this checkout's programs on a working copy of a release's fixtures.
import { execFileSync } from 'node:child_process';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { ROOT } from '#scripts/processes.mjs';
import { approveHeirs, dayOf, matchHeirs } from '../e2e/support/claims/heirs.js';
import { approveOn, findCase } from '../e2e/support/claims/people.js';
import { GuardianNode } from '../e2e/harness/guardian-node.js';
import { waitFor } from '../e2e/harness/wait.js';
import { World } from '../e2e/harness/world.js';
import { Cli, postgresProgram, type Secrets, workingIn } from './programs.js';
import { redirectStorage } from './redirect-storage.js';
import {
  type FrozenGuardian,
  type FrozenOwner,
  type FrozenSide,
  type Release,
  type ReleaseSet,
  unpackSet,
} from './release-set.js';

const PRELOADS = ['faults/die-with-parent.mjs', 'faults/clock-shift.mjs', 'compatibility/redirect-ports.mjs'];
/** The modules that the suites preload to make Argon2id cheap, in Node.js and in the portal. */
const LIGHT_ARGON2 = /argon2-light|light-portal/;
/** Time between the freeze and the start of a test, as the programs see it. */
const DOWNTIME_MS = 3_600_000;

interface UnpackOptions {
  /** Runs this federation of the set instead of the main one. */
  readonly side?: FrozenSide;
  readonly downtimeMs?: number;
}

/** The programs see the day of the freeze, use the real Argon2id, and reach each other at free ports. */
export class FrozenFederation {
  readonly set: ReleaseSet;
  readonly cli: Cli;
  /** Added to the machine's clock. */
  readonly shiftMs: number;
  /** The port at which each port of the signed config and of the channels is served. */
  readonly ports: Record<string, number> = {};
  readonly #side: FrozenSide;
  readonly #environment: Record<string, string>;
  readonly #nodes = new Map<number, GuardianNode>();

  private constructor(
    readonly world: World,
    release: Release,
    { side, downtimeMs = DOWNTIME_MS }: UnpackOptions,
  ) {
    this.set = unpackSet(release, this.path());
    this.#side = side ?? { ...this.set, folder: '' };
    this.shiftMs = this.#side.frozenAt + downtimeMs - Date.now();
    this.setDay(0);
    this.serveStorage(new Map());
    const inherited = (process.env.NODE_OPTIONS ?? '').split(' ').filter((option) => !LIGHT_ARGON2.test(option));
    const preloads = PRELOADS.map((path) => `--import=${pathToFileURL(join(ROOT, 'test', path)).href}`);
    this.#environment = {
      NODE_OPTIONS: [...inherited, ...preloads, workingIn(this.path(this.#side.folder))].join(' '),
      PATH: [world.path('bin'), process.env.PATH].join(delimiter),
      WARDKEEP_TEST_CLOCK_FILE: world.path('clock'),
    };
    this.cli = this.cliOf(ROOT);
  }

  /** Unpacks a set; no node is started. */
  static async unpack(release: Release, options: UnpackOptions = {}): Promise<FrozenFederation> {
    const federation = new FrozenFederation(new World(), release, options);
    const { guardians } = federation.#side;
    const channels = federation.set.records?.channels;
    const stored = [
      ...guardians.map(({ url }) => new URL(url).port),
      ...(federation.set.portal.home === undefined ? [] : [new URL(federation.set.portal.home).port]),
      ...(channels ? [channels.smtpPort, channels.httpPort] : []),
    ];
    for (const port of stored) federation.ports[port] = await findFreePort();
    federation.#environment.WARDKEEP_TEST_PORTS = JSON.stringify(federation.ports);
    for (const guardian of guardians) federation.#addNode(guardian);
    return federation;
  }

  /** A path in the working copy. */
  path(...names: readonly string[]): string {
    return this.world.path('set', ...names);
  }

  /** Sets the programs' clock to a number of days after the freeze. */
  setDay(day: number): void {
    writeFileSync(this.world.path('clock.next'), String(this.shiftMs + day * 86_400_000));
    renameSync(this.world.path('clock.next'), this.world.path('clock'));
  }

  /** Leads the stored addresses of storage to a test's servers. Until then, the nodes reach no storage. */
  serveStorage(urls: ReadonlyMap<string, string>): void {
    redirectStorage(this.world.path('bin'), urls);
  }

  /** The command of another build, under the same conditions. */
  cliOf(checkout: string): Cli {
    return new Cli(checkout, this.world.path(checkout === ROOT ? 'home' : 'other-home'), this.#environment);
  }

  /** @param index - A guardian's index, from 1. */
  at(index: number): GuardianNode {
    const node = this.#nodes.get(index);
    if (node === undefined) throw new RangeError(`no guardian ${String(index)}`);
    return node;
  }

  /** Indexes of the guardians that were frozen on an engine. */
  indexesOn(engine: FrozenGuardian['engine']): number[] {
    return this.#side.guardians.filter((guardian) => guardian.engine === engine).map(({ index }) => index);
  }

  /** Loads a guardian's dump into a new PostgreSQL database, which its node then uses. */
  async loadDump(index: number): Promise<void> {
    const databaseUrl = await this.world.createDatabase(`g${String(index)}`);
    const psql = postgresProgram('psql');
    const dump = this.path('dumps', `${String(index)}.sql`);
    execFileSync(psql, ['--no-psqlrc', '--quiet', '--set=ON_ERROR_STOP=1', `--file=${dump}`, databaseUrl]);
    this.at(index).plan = { ...this.at(index).plan, databaseUrl };
  }

  /** Starts and unseals nodes, and waits until they are ready. */
  async start(indexes: readonly number[]): Promise<void> {
    await this.unseal(indexes);
    await Promise.all(indexes.map((index) => this.at(index).untilReady(60_000)));
  }

  /** Starts and unseals nodes. */
  async unseal(indexes: readonly number[]): Promise<void> {
    const guardians = this.#side.guardians.filter(({ index }) => indexes.includes(index));
    await Promise.all(
      guardians.map(async ({ index, unsealSecrets, passphraseFile }) => {
        await this.at(index).start();
        for (const secret of unsealSecrets) await this.at(index).post('/admin/v1/unseal', { secret });
        if (passphraseFile === undefined) return;
        await this.cli.run(
          'guardian',
          'unseal',
          '--dir',
          this.at(index).folder,
          '--secrets-file',
          this.path(passphraseFile),
        );
      }),
    );
  }

  /** The options that name a guardian's share file's passphrase. */
  passphraseOptions(index: number): string[] {
    const passphrase = this.set.guardians.find((guardian) => guardian.index === index)?.sharePassphrase ?? null;
    return passphrase === null ? ['--unencrypted'] : ['--passphrase-file', this.cli.file(passphrase)];
  }

  /** Path of a guardian's share file. */
  shareFile(index: number): string {
    return this.path('shares', `${String(index)}.wkshare`);
  }

  /** The invite code as it is printed in a file of the set. */
  inviteIn(name: string): string {
    const [invite] =
      /\bwk1(?:[a-z0-9]{100,}|[a-z0-9]{2}(?: [a-z0-9]{1,5}){20,})/.exec(readFileSync(this.path(name), 'utf8')) ?? [];
    if (invite === undefined) throw new Error(`${name} has no invite code`);
    return invite;
  }

  /** Claims an owner's backup on a new device, has these guardians approve, and recovers it. */
  async recoverOwn({ identity, memorable }: FrozenOwner, invite: string, indexes: readonly number[]): Promise<Secrets> {
    const { cli } = this;
    const state = cli.newPath();
    const claim = await cli.run('claim', 'open', invite, '--identity-file', cli.file(identity), '--state', state);
    await approveOn(
      indexes.map((index) => this.at(index)),
      claim,
      identity,
    );
    return cli.recover(state, memorable, '--keep-keys');
  }

  /** Claims the will as its executor, has these guardians approve, and recovers it. */
  async inherit(invite: string, indexes: readonly number[]): Promise<Secrets> {
    const { cli } = this;
    const { identity, executor, memorable } = this.set.will;
    const state = cli.newPath();
    const who = ['--identity-file', cli.file(identity), '--heir-file', cli.file(executor), '--state', state];
    const { claimId } = await cli.run('claim', 'open', invite, '--inheritance', ...who);
    await approveHeirs(this, indexes, { claimId, dead: identity, heir: executor, diedOn: dayOf(this.set.frozenAt) });
    const { backupId } = await waitFor('the will', async () => (await findCase(this, 1, claimId))?.backups[0]);
    await matchHeirs(this, indexes, claimId, [backupId]);
    return cli.recover(state, memorable);
  }

  /** Ends every process and removes the working copy. */
  close(): Promise<void> {
    return this.world.close();
  }

  #addNode({ index, name, url }: FrozenGuardian): void {
    const node = new GuardianNode({
      name,
      url,
      folder: this.path(this.#side.folder, 'nodes', String(index)),
      logFile: join(this.world.logs, `g${String(index)}.log`),
      publicPort: this.ports[new URL(url).port] ?? 0,
      adminPort: 0,
      environment: this.#environment,
    });
    this.world.nodes.push(node);
    this.#nodes.set(index, node);
  }
}
