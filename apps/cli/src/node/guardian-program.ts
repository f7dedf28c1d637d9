import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { tieToParent } from '@wardkeep/operator';
import { CliError, NodeStartError } from '../command/cli-error.js';

/** Locates `wardkeep-guardian`. It is spawned, never imported, so that its keys stay in its own process. */
function findProgram(): string {
  try {
    // The relative path is the same in a checkout and in an installation.
    const manifest = fileURLToPath(new URL('../../../guardian/package.json', import.meta.url));
    const { bin } = JSON.parse(readFileSync(manifest, 'utf8')) as { bin: Record<string, string> };
    return join(dirname(manifest), bin['wardkeep-guardian'] ?? '');
  } catch (cause) {
    throw new CliError('NODE_EXITED', 'wardkeep-guardian is not installed', { cause });
  }
}

/**
 * Runs `wardkeep-guardian` to completion.
 *
 * @param input - written to standard input; used for secrets
 * @param onLine - receives each line of standard error
 * @returns standard output, which is JSON
 * @throws NodeStartError with the program's own code
 */
export async function runNodeProgram(
  args: readonly string[],
  input = '',
  onLine?: (line: string) => void,
): Promise<string> {
  const child = spawn(process.execPath, [findProgram(), ...args], { stdio: ['pipe', 'pipe', 'pipe'] });
  // On SIGTERM it removes its temporary files, which can hold shares.
  tieToParent(spawn, child, 'TERM');
  // If the program exits before reading its input, it reports the reason itself.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input);
  const errors = collectLines(child, onLine);
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  const [code] = (await once(child, 'close')) as [number | null];
  if (code !== 0) throw failureOf(await errors);
  return output;
}

/** Above the sum of the time limits of all checks. Only a hung disk can exceed it. */
const DOCTOR_TIMEOUT_MS = 90_000;

/**
 * Runs `wardkeep-guardian doctor`, which prints its report even when it exits with a failure.
 *
 * @returns the report, which is JSON
 * @throws CliError NODE_EXITED, NodeStartError if there is no report
 */
export async function runNodeDoctor(folder: string, signal: AbortSignal): Promise<string> {
  const child = spawn(process.execPath, [findProgram(), 'doctor', '--dir', folder], {
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: DOCTOR_TIMEOUT_MS,
    killSignal: 'SIGKILL',
    signal,
  });
  tieToParent(spawn, child, 'KILL');
  const errors = collectLines(child);
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  await once(child, 'close');
  if (output.endsWith('\n')) return output;
  if (!child.killed) throw failureOf(await errors);
  throw new CliError('NODE_EXITED', `the checks did not finish in time: check the disk that holds ${folder}`);
}

/** A node whose listeners are open. */
export interface StartedNode {
  readonly pid: number;
  readonly ports: { readonly public: number; readonly admin: number };
  readonly isSealed: boolean;
  /** Resolves to the exit code. */
  readonly ended: Promise<number | null>;
}

/** How a node's process is started. */
export interface NodeLaunch {
  /** Options of Node.js, followed by the program's file. */
  readonly nodeArgs: readonly string[];
  /** Receives each line of standard error. */
  readonly onErrorLine?: (line: string) => void;
}

/**
 * Starts a node in the foreground, and resolves once it is listening. The node never outlives this process.
 *
 * @param args - options of `wardkeep-guardian start`
 * @param launch - by default, the installed program runs
 * @throws NodeStartError with the program's own code
 */
export async function startNodeProgram(
  args: readonly string[],
  onLog: (line: string) => void,
  signal: AbortSignal,
  launch: NodeLaunch = { nodeArgs: [findProgram()] },
): Promise<StartedNode> {
  const child = spawn(process.execPath, [...launch.nodeArgs, 'start', ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  // An orderly stop would keep the folder locked while requests finish, and a node that hangs would ignore it.
  tieToParent(spawn, child, 'KILL');
  const stop = (): void => {
    child.kill('SIGTERM');
  };
  signal.addEventListener('abort', stop);
  const errors = collectLines(child, launch.onErrorLine);
  const ended = once(child, 'exit').then(([code]) => code as number | null);
  const listening = new Promise<Listeners>((resolve) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      onLog(line);
      const listeners = parseListeningLine(line);
      if (listeners !== null) resolve(listeners);
    });
  });
  const listeners = await Promise.race([listening, ended.then(() => null)]);
  if (listeners === null) throw failureOf(await errors);
  return { pid: child.pid ?? 0, ...listeners, ended };
}

type Listeners = Pick<StartedNode, 'ports' | 'isSealed'>;

function parseListeningLine(line: string): Listeners | null {
  if (!line.includes('"listening"')) return null;
  try {
    const { msg, ports, sealed } = JSON.parse(line) as { msg: unknown; ports: Listeners['ports']; sealed: boolean };
    return msg === 'listening' ? { ports, isSealed: sealed } : null;
  } catch {
    return null;
  }
}

async function collectLines(child: ChildProcess, onLine?: (line: string) => void): Promise<readonly string[]> {
  const lines: string[] = [];
  if (child.stderr === null) return lines;
  for await (const line of createInterface({ input: child.stderr })) {
    lines.push(line);
    onLine?.(line);
  }
  return lines;
}

/** The program reports a failure as one line of JSON on standard error. */
function failureOf(lines: readonly string[]): Error {
  for (const line of [...lines].reverse()) {
    try {
      const { code, message } = JSON.parse(line) as { code: unknown; message: unknown };
      if (typeof code === 'string' && typeof message === 'string') return new NodeStartError(code, message);
    } catch {
      // Not the error line.
    }
  }
  return new CliError('NODE_EXITED', `the node failed to run: ${lines.slice(-3).join(' ') || 'no output'}`);
}
