// What the parts of the freezer share: nodes at fixed ports, owners, and the way into a set.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import { GuardianNode, type NodePlan } from '../e2e/harness/guardian-node.js';
import { callConsole, type Answer } from '../e2e/harness/node-console.js';
import type { World } from '../e2e/harness/world.js';
import { approveOn } from '../e2e/support/claims/people.js';
import type { Cli } from './programs.js';
import { filesIn, type FrozenOwner } from './release-set.js';

/** Above the ports that tests take and below the ephemeral ones, so that redirecting them disturbs no other connection. */
const FIRST_PORT = 31_101;
/** Follow the ports of the four guardians. */
export const CHANNEL_PORTS = { smtpPort: FIRST_PORT + 4, httpPort: FIRST_PORT + 5 };
/** The first of the three ports of the federation that is stopped in a reshare. */
export const RESHARE_PORT = FIRST_PORT + 6;
/** The port of the app's home. */
export const HOME_PORT = FIRST_PORT + 9;
/** Belong to a running process, not to the data. */
const TRANSIENT = /^node\.lock$|-shm$/;
const COMPRESS_ABOVE_BYTES = 4096;

/** A federation in the making. */
export interface Stage {
  readonly cli: Cli;
  readonly browser: Browser;
  /** Started. All but the last found the federation; the last joins in a reshare. */
  readonly nodes: readonly GuardianNode[];
  /** Serves the release's app. */
  readonly home: string;
  /** Gets a folder for each CLI device. */
  readonly devices: string;
  /** Adds a file to the set. */
  readonly save: (path: string, content: string) => void;
}

/** Adds a guardian to a world, without making its folder. */
export function addNode(world: World, index: number, choices: Partial<NodePlan>, firstPort = FIRST_PORT): GuardianNode {
  const publicPort = firstPort + index - 1;
  const node = new GuardianNode({
    name: `Guardian ${String(index)}`,
    folder: world.path(`g${String(index)}`),
    logFile: join(world.logs, `g${String(index)}.log`),
    url: `http://127.0.0.1:${String(publicPort)}`,
    publicPort,
    adminPort: 0,
    ...choices,
  });
  world.nodes.push(node);
  return node;
}

/** Changes a setting through a node's console. */
export const put = (node: GuardianNode, path: string, body: object): Promise<Answer> =>
  callConsole(join(node.folder, 'node.sock'), 'PUT', `/admin/v1/${path}`, body);

/** Writes a file into a set, compressed if it is large. */
export function saveFile(folder: string, path: string, content: string | Buffer): void {
  const isLarge = content.length > COMPRESS_ABOVE_BYTES && path !== 'set.json';
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, isLarge ? `${path}.gz` : path), isLarge ? gzipSync(content, { level: 9 }) : content);
}

/** Copies the folder `from` into a set. */
export function saveFolder(folder: string, path: string, from: string): void {
  for (const file of filesIn(from))
    if (!TRANSIENT.test(basename(file))) saveFile(folder, join(path, file), readFileSync(join(from, file)));
}

/** The options that choose a device. */
export const stateOf = ({ devices }: Pick<Stage, 'devices'>, name: string): string[] => [
  '--state',
  join(devices, name),
];

/** An owner whose secret and memorable information follow from her surname. */
export const ownerNamed = (surname: string): FrozenOwner => ({
  identity: { surname, givenNames: 'Noor', dateOfBirth: '1972-09-14' },
  memorable: `eleven yellow boats left the bay of ${surname}`,
  secrets: { wallet: Buffer.from(`the seed of ${surname}`).toString('base64') },
});

/** Joins and enrols on a new device. @returns The id of the backup. */
export async function enrolOwner(
  cli: Cli,
  invite: string,
  owner: FrozenOwner,
  state: readonly string[],
  ...options: readonly string[]
): Promise<string> {
  await cli.run('join', invite, ...state);
  const who = ['--identity-file', cli.file(owner.identity), '--memorable-file', cli.file(owner.memorable)];
  return String((await cli.run('enrol', ...who, ...cli.secretOptions(owner.secrets), ...state, ...options)).backupId);
}

/** Opens a claim on a new device, and waits until it can be released. @returns Its id. */
export async function claimApproved(
  { cli, nodes }: Stage,
  invite: string,
  { identity }: FrozenOwner,
  state: readonly string[],
): Promise<string> {
  const claim = await cli.run('claim', 'open', invite, '--identity-file', cli.file(identity), ...state);
  await approveOn(nodes, claim, identity);
  await cli.run('claim', 'status', '--wait', ...state);
  return String(claim.claimId);
}
