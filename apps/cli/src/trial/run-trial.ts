/** Runs a trial federation from its founding until it is erased. */
import { once } from 'node:events';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { CliError } from '../command/cli-error.js';
import { codeOf, toFileError } from '../input/file-error.js';
import { DevFederation } from './dev-federation.js';
import { serveTrial } from './serve-trial.js';
import { TrialFederation } from './trial-federation.js';
import type { TrialStatus } from './unbundled/api.js';

/** A real federation's wait. */
const DELAY_SECONDS = 7 * 86_400;

/** The trial erases its folder, so it never takes one that exists. */
async function makeFolder(dir: string | undefined): Promise<string> {
  try {
    if (dir === undefined) return await mkdtemp(join(tmpdir(), 'wardkeep-trial-'));
    await mkdir(dir, { mode: 0o700 });
    return resolve(dir);
  } catch (cause) {
    if (codeOf(cause) === 'EEXIST')
      throw new CliError('FILE_EXISTS', `${dir ?? ''} exists, and a trial erases its folder: name a new one`, {
        cause,
      });
    throw toFileError(cause, `cannot create the trial's folder`) ?? cause;
  }
}

/**
 * @param onReady - called once the guardians take enrolments
 * @param signal - ends the trial
 */
export async function runTrial(
  { dir, guardians }: { readonly dir?: string | undefined; readonly guardians: number },
  onReady: (status: TrialStatus) => void,
  signal: AbortSignal,
): Promise<void> {
  // On a guardian's own machine these would have the trial's nodes listen on its network, or write among its share files.
  for (const name of Object.keys(process.env))
    if (name.startsWith('WARDKEEP_')) Reflect.deleteProperty(process.env, name);
  const closing = new AbortController();
  // `startTrial` holds a channel to this process, which closes when its own process ends.
  process.once('disconnect', () => closing.abort());
  if (process.send !== undefined && !process.connected) closing.abort();
  const ending = AbortSignal.any([signal, closing.signal]);
  const folder = await makeFolder(dir);
  let federation: DevFederation | undefined;
  const erase = async (): Promise<void> => {
    await federation?.stop(0);
    // A node's last log line can create a file during the removal.
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const majority = Math.floor(guardians / 2) + 1;
    const thresholds = { recoverThreshold: majority, approvalThreshold: majority };
    federation = await DevFederation.make({ folder, guardians, ...thresholds, delaySeconds: DELAY_SECONDS });
    const trial = await TrialFederation.found(federation);
    const { server, untilIdle } = await serveTrial(trial, () => erase().finally(() => closing.abort()));
    if (!ending.aborted) {
      onReady(trial.status);
      await once(ending, 'abort');
    }
    server.close();
    // A call that is under way now fails soon. It must end first, or it could start a node in the erased folder.
    await federation.stop(0);
    await untilIdle();
  } finally {
    await Promise.all([erase(), federation?.closeHome()]);
    if (process.connected) process.disconnect?.();
  }
}
