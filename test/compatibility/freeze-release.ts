// `npm run release:fixtures`: has the programs of a release write a set of fixtures, and adds it to releases.json.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { findPostgres } from '#scripts/test/prerequisites.mjs';
import { launchChromium } from '../browser/harness/chromium.js';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { startS3, startWebdav } from '../e2e/harness/storage-servers.js';
import { World } from '../e2e/harness/world.js';
import { addRemote, type CopyStage, saveCopies, startCopies } from './freeze-copies.js';
import { makeHistory } from './freeze-history.js';
import { ChannelServers } from './channel-servers.js';
import { freezeReshare } from './freeze-reshare.js';
import { addNode, CHANNEL_PORTS, HOME_PORT, saveFile, saveFolder } from './freeze-stage.js';
import { Cli, guardianOf, postgresProgram } from './programs.js';
import {
  digestOf,
  type FrozenGuardian,
  listReleases,
  RELEASES_FILE,
  RELEASES_FOLDER,
  type ReleaseSet,
} from './release-set.js';
import { readFormats } from './stored-formats.js';

const PASSPHRASE = 'nine herons over the old mill';
/** The last one joins in a reshare, after which three of the four recover. */
const GUARDIANS = [
  { engine: 'sqlite', keySource: 'file', storage: 'webdav', sharePassphrase: 'correct horse battery staple' },
  { engine: 'sqlite', keySource: 'passphrase', storage: 'webdav', sharePassphrase: null },
  { engine: 'postgresql', keySource: 'file', storage: 's3', sharePassphrase: null },
  { engine: 'sqlite', keySource: 'unseal-keys', storage: 'node-file', sharePassphrase: null },
] as const;

async function startNode(world: World, stage: CopyStage, at: number): Promise<void> {
  const databaseUrl =
    GUARDIANS[at]?.engine === 'postgresql' ? await world.createDatabase(`g${String(at + 1)}`) : undefined;
  const node = addNode(world, at + 1, { databaseUrl, program: guardianOf(stage.checkout) });
  await node.init();
  if (GUARDIANS[at]?.storage === 'node-file') addRemote(stage, node, at + 1);
  await node.start();
}

/** @returns The secrets that unseal the node. */
async function setKeySource(node: GuardianNode, kind: FrozenGuardian['keySource']): Promise<string[]> {
  if (kind === 'file') return [];
  const next = kind === 'passphrase' ? { kind, passphrase: PASSPHRASE } : { kind, count: 3, needed: 2 };
  const { change, unsealKeys } = await node.post('/admin/v1/key-source', { next });
  const secrets = kind === 'passphrase' ? [PASSPHRASE] : (unsealKeys as string[]);
  for (const secret of secrets) await node.post('/admin/v1/key-source/verify', { nonce: change.nonce, secret });
  return secrets.slice(0, 2);
}

async function saveGuardian(world: World, stage: CopyStage, at: number, out: string): Promise<FrozenGuardian> {
  const [node, plan, index] = [world.nodes[at], GUARDIANS[at], at + 1];
  if (node === undefined || plan === undefined) throw new RangeError(`no guardian ${String(index)}`);
  const { databaseUrl } = node.plan;
  const unsealSecrets = await setKeySource(node, plan.keySource);
  const cli = new Cli(
    stage.checkout,
    `${node.folder}-home`,
    databaseUrl === undefined ? {} : { DATABASE_URL: databaseUrl },
  );
  const share = `${node.folder}.wkshare`;
  const encryption =
    plan.sharePassphrase === null ? ['--unencrypted'] : ['--passphrase-file', cli.file(plan.sharePassphrase)];
  await cli.run('guardian', 'backup', '--dir', node.folder, '--out', share, ...encryption);
  saveFile(out, `shares/${String(index)}.wkshare`, readFileSync(share));
  const storage = await saveCopies(stage, node, index);
  await node.stop();
  saveFolder(out, `nodes/${String(index)}`, node.folder);
  if (databaseUrl !== undefined) {
    const pgDump = postgresProgram('pg_dump');
    const dump = execFileSync(pgDump, ['--no-owner', '--no-privileges', databaseUrl], { maxBuffer: 2 ** 26 });
    saveFile(out, `dumps/${String(index)}.sql`, dump);
  }
  return { index, name: node.name, url: node.url, ...plan, unsealSecrets, storage };
}

async function freezeHistory(world: World, checkout: string, out: string, home: string): Promise<ReleaseSet> {
  const save = (path: string, content: string | Buffer): void => saveFile(out, path, content);
  const devices = world.path('devices');
  const stage = { checkout, save, webdav: await startWebdav(), s3: await startS3() };
  const browser = await launchChromium();
  const channels = await ChannelServers.start(CHANNEL_PORTS);
  try {
    for (const at of GUARDIANS.keys()) await startNode(world, stage, at);
    const cli = new Cli(checkout, world.path('home'));
    const history = await makeHistory({ cli, browser, nodes: world.nodes, home, devices, save });
    for (const [at, node] of world.nodes.entries()) await startCopies(stage, node, at + 1, GUARDIANS[at]!.storage);
    const guardians: FrozenGuardian[] = [];
    for (const at of GUARDIANS.keys()) guardians.push(await saveGuardian(world, stage, at, out));
    saveFolder(out, 'cli', devices);
    const { versions } = await cli.run('guardian', 'restore', world.path('g3.wkshare'), '--check', '--unencrypted');
    return { frozenAt: Date.now(), guardians, versions, ...history };
  } finally {
    await Promise.all([browser.close(), channels.close(), stage.webdav.stop(), stage.s3.stop()]);
  }
}

async function freeze(): Promise<void> {
  const { values } = parseArgs({ options: { checkout: { type: 'string' } } });
  const checkout = resolve(values.checkout ?? ROOT);
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).trim();
  if (git('status', '--porcelain', '--untracked-files=no') !== '')
    throw new Error(`${checkout} has uncommitted changes: a set belongs to one commit`);
  const commit = git('rev-parse', 'HEAD');
  const name = commit.slice(0, 8);
  const target = join(RELEASES_FOLDER, name);
  if (existsSync(target)) throw new Error(`${target} exists already: a frozen set is never replaced`);
  const formats = readFormats(checkout);
  const postgres = findPostgres();
  if (postgres === null)
    throw new Error('PostgreSQL is needed: install it, or name its programs in WARDKEEP_POSTGRES_BIN');
  process.env.WARDKEEP_POSTGRES_BIN = postgres;
  const world = new World();
  try {
    const out = world.path('set');
    const home = await world.serveApp(join(checkout, 'apps/portal/dist'), HOME_PORT);
    const [history, reshare] = await Promise.all([
      freezeHistory(world, checkout, out, home),
      freezeReshare(checkout, out, home),
    ]);
    const set: ReleaseSet = { ...history, reshare };
    saveFile(out, 'set.json', `${JSON.stringify(set, null, 2)}\n`);
    cpSync(out, target, { recursive: true });
  } finally {
    await world.close();
  }
  const releases = [...listReleases(), { name, commit, sha256: digestOf(target), formats }];
  writeFileSync(RELEASES_FILE, `${JSON.stringify(releases, null, 2)}\n`);
  process.stdout.write(`Wrote ${target}. Commit it together with releases.json.\n`);
}

await freeze();
