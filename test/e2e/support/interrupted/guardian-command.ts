import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '#scripts/processes.mjs';
import type { Json } from '../wardkeep.js';

/** The node's program. */
export const GUARDIAN = join(ROOT, 'apps/guardian/dist/bundle/wardkeep-guardian.js');

/** What the node's program did. */
interface Ended {
  readonly code: number | null;
  readonly said: string;
  /** The last line that it said, which is JSON. */
  readonly json: Json;
}

type Environment = Readonly<Record<string, string>>;

/**
 * Runs the node's program.
 *
 * @param args - command and options
 * @param environment - besides what is needed to run anything
 */
export function spawnGuardian(args: readonly string[], environment: Environment = {}): ChildProcess {
  const { PATH, HOME, NODE_OPTIONS, WARDKEEP_REACHED_CODES } = process.env;
  const env = { PATH, HOME, NODE_OPTIONS, WARDKEEP_REACHED_CODES, ...environment };
  return spawn(process.execPath, [GUARDIAN, ...args], { stdio: ['ignore', 'pipe', 'pipe'], env });
}

/** Runs it to its end. */
export async function runGuardian(args: readonly string[], environment?: Environment): Promise<Ended> {
  const child = spawnGuardian(args, environment);
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => (said += chunk.toString()));
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, said, json: JSON.parse(said.trim().split('\n').at(-1) ?? 'null') };
}

/** A node that runs. */
export interface Started {
  readonly child: ChildProcess;
  readonly ports: { readonly public: number; readonly admin: number };
  /** What it has logged. */
  readonly log: () => readonly Json[];
}

/** Starts a node and waits until it listens. */
export async function startGuardian(folder: string, environment?: Environment): Promise<Started> {
  const child = spawnGuardian(['start', '--dir', folder, '--public-port', '0', '--admin-port', '0'], environment);
  const lines: Json[] = [];
  if (child.stdout === null || child.stderr === null) throw new Error('it was started without pipes');
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  const ended = once(child, 'close').then(() => null);
  const listening = new Promise<Started['ports']>((resolve) => {
    createInterface({ input: child.stdout! }).on('line', (line) => {
      const entry = JSON.parse(line);
      lines.push(entry);
      if (entry.msg === 'listening') resolve(entry.ports);
    });
  });
  const ports = await Promise.race([listening, ended]);
  if (ports === null) throw new Error(`node ended: ${errors}`);
  return { child, ports, log: () => lines };
}

/** Ends a process at once. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  await ended;
}
