/** Starts the programs that `buildFedimint` has built, with every public service switched off. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import { delimiter } from 'node:path';
import { FEDIMINT_PROGRAMS } from '#scripts/fedimint.mjs';

const IROH_SERVICES = ['DHT', 'N0_DISCOVERY', 'NEXT', 'PKARR_PUBLISHER', 'PKARR_RESOLVER', 'RELAYS'];
const PUBLIC_SERVICES = ['FM_ENABLE_IROH', 'FM_PKARR_ENABLE', 'FM_IROH_ENABLE_DHT'].concat(
  IROH_SERVICES.map((name) => `FM_IROH_${name}_ENABLE`),
);
/** Only ends a program that hangs. The search for a deposit address can take many minutes. */
export const TIMEOUT_MS = 30 * 60_000;

const isIsolated = (): boolean => Object.keys(networkInterfaces()).join() === 'lo';

/** Starts a program with Fedimint's on its PATH. It dies with this process. */
export function startProgram(command: readonly string[], env: NodeJS.ProcessEnv = {}) {
  if (!isIsolated()) throw new Error('Fedimint runs only on an isolated network: use npm run test:fedimint');
  // The user's own settings could name a real wallet.
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('FM_'));
  const settings = Object.fromEntries([...inherited, ...PUBLIC_SERVICES.map((name) => [name, 'false'])]);
  const PATH = [FEDIMINT_PROGRAMS, process.env['PATH']].join(delimiter);
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...command], { env: { ...settings, PATH, ...env } });
  const said = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (said.stderr = (said.stderr + text).slice(-8000)));
  return { child, said, ended: once(child, 'close').then(([code]) => ({ code: code as number | null, ...said })) };
}

/**
 * @returns the standard output of a program that must succeed
 * @throws Error with all that it printed
 */
export async function runProgram(command: readonly string[], env: NodeJS.ProcessEnv = {}, input?: string) {
  const { child, ended } = startProgram(command, env);
  const timer = setTimeout(() => child.kill('SIGKILL'), TIMEOUT_MS);
  child.stdin.end(input);
  const { code, stdout, stderr } = await ended.finally(() => clearTimeout(timer));
  if (code !== 0) throw new Error(`${command.join(' ').slice(0, 200)} ended with ${code}: ${stdout}\n${stderr}`);
  return stdout;
}
