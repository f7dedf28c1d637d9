/** Runs the user's own `fedimint-cli`. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { tieToParent } from '@wardkeep/operator';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';

const SECRET_VARIABLE = 'FM_FEDERATION_SECRET_HEX';
const INSTALL = 'install fedimint-cli 0.13 or newer from fedimint.org, and put it on the PATH';

/** A database of `fedimint-cli`, and the secret that opens it. */
export interface WalletAccess {
  readonly folder: string;
  readonly secret: string;
}

interface Run {
  readonly wallet?: WalletAccess;
  /** Kills the program. The call then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  readonly onOutput?: (line: string) => void;
  readonly onLog?: (line: string) => void;
}

/**
 * Runs one command, and settles only when the program has ended.
 *
 * @returns its standard output
 * @throws CliError FEDIMINT_CLI_MISSING, FEDIMINT_CLI_FAILED
 */
export async function runFedimintCli(args: readonly string[], { wallet, signal, ...on }: Run): Promise<string> {
  signal.throwIfAborted();
  // A guardian's shell may name its own folder and id, and progress is logged only at the default level.
  const own = { FM_CLIENT_DIR: wallet?.folder, FM_OUR_ID: undefined, RUST_LOG: undefined };
  const env = { ...process.env, ...own, [SECRET_VARIABLE]: wallet?.secret };
  const child = spawn('fedimint-cli', args, { env, signal, killSignal: 'SIGKILL', stdio: ['ignore', 'pipe', 'pipe'] });
  tieToParent(spawn, child, 'KILL');
  // Its help prints the values of its variables.
  const clean = (line: string): string =>
    stripVTControlCharacters(wallet === undefined ? line : line.replaceAll(wallet.secret, '(hidden)'));
  let output = '';
  let lastLogs: string[] = [];
  createInterface({ input: child.stdout }).on('line', (line) => {
    output += `${clean(line)}\n`;
    on.onOutput?.(clean(line));
  });
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (line.trim() !== '') lastLogs = [...lastLogs.slice(-2), clean(line)];
    on.onLog?.(clean(line));
  });
  const errors: Error[] = [];
  child.on('error', (error) => errors.push(error));
  const code = await new Promise((resolve) => child.once('close', resolve));
  if (code === 0) return output;
  signal.throwIfAborted();
  const [cause] = errors;
  if (cause !== undefined)
    throw new CliError('FEDIMINT_CLI_MISSING', `cannot start fedimint-cli (${cause.message}): ${INSTALL}`, { cause });
  const reason = findJson(output, z.object({ error: z.string() }))?.error ?? lastLogs.join(' ');
  // An invite can contain the federation's API secret.
  const shown = reason.replace(/\bfed(1|imint)[a-z\d]{40,}/g, '(hidden)') || 'it gave no reason';
  throw new CliError('FEDIMINT_CLI_FAILED', `fedimint-cli failed: ${shown}`);
}

/** Parses the program's output. Null if it is not JSON of this shape. */
export function findJson<T>(output: string, schema: z.ZodType<T>): T | null {
  try {
    return schema.safeParse(JSON.parse(output)).data ?? null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/** @throws CliError FEDIMINT_CLI_MISSING, also for a version that cannot take a derived secret */
export async function requireFedimintCli(signal: AbortSignal): Promise<void> {
  if (!(await runFedimintCli(['--help'], { signal })).includes(SECRET_VARIABLE))
    throw new CliError('FEDIMINT_CLI_MISSING', `this fedimint-cli does not read ${SECRET_VARIABLE}: ${INSTALL}`);
}
