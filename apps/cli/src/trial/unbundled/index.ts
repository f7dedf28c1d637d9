/**
 * `wardkeep/trial`: a trial federation for a wallet's tests. It runs `wardkeep trial start` in a process of its own, so the test
 * runner's module loader and fake timers never reach the guardians. The package ships this folder as it is compiled, so its files
 * import only each other and Node.js.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Trial, TrialOptions, TrialStatus } from './api.js';
import { sendCall, statusIn, TrialError, type Answer, type CallName } from './send-call.js';
import { readShift } from './shift-date.js';

export type * from './api.js';
export { TrialError };

/** The relative path is the same in a checkout and in an installation. */
const PROGRAM = fileURLToPath(new URL('../../../../../scripts/bin/wardkeep.mjs', import.meta.url));

async function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  await setTimeout(ms, undefined, { signal }).catch((error: unknown) => {
    if (signal?.aborted !== true) throw error;
  });
}

/**
 * Starts real guardian nodes on free loopback ports, and founds their federation. A recovery waits seven days.
 *
 * @throws TrialError
 */
export async function startTrial({ guardians }: TrialOptions = {}): Promise<Trial> {
  const size = guardians === undefined ? [] : ['--guardians', String(guardians)];
  // The trial ends when the channel closes, so it outlives no test run, however that ends.
  const child = spawn(process.execPath, [PROGRAM, 'trial', 'start', '--json', ...size], {
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  });
  const [stdout, stderr] = [child.stdout, child.stderr] as [Socket, Socket];
  const [ended, errors] = [once(child, 'close'), text(stderr)];
  const [line] = (await Promise.race([once(createInterface(stdout), 'line'), ended.then(() => [])])) as string[];
  if (line === undefined) throw new TrialError('NODE_EXITED', `the trial did not start: ${await errors}`);
  const { dir, invite, home, clockFile } = statusIn(JSON.parse(line) as Answer);
  // A test that forgets to close its trial must still end.
  const handles = [child, child.channel, stdout, stderr];
  for (const handle of handles) handle?.unref();
  const call =
    (name: CallName) =>
    (input?: unknown): Promise<TrialStatus> =>
      sendCall(dir, name, input);
  return {
    ...{ dir, invite, home },
    clock: { now: () => Date.now() + readShift(clockFile), sleep },
    status: call('status'),
    approve: call('approve'),
    reject: call('reject'),
    match: call('match'),
    skip: call('skip'),
    skipWait: call('skipWait'),
    stopGuardian: call('stopGuardian'),
    startGuardian: call('startGuardian'),
    reportDeath: call('reportDeath'),
    reportStolen: call('reportStolen'),
    windDown: call('windDown'),
    saveCopies: call('saveCopies'),
    restoreCopies: call('restoreCopies'),
    restartWaits: call('restartWaits'),
    async close() {
      for (const handle of handles) handle?.ref();
      child.kill('SIGTERM');
      const [code] = (await ended) as [number | null];
      if (code !== 0) throw new TrialError('NODE_EXITED', `the trial in ${dir} did not end cleanly: ${await errors}`);
    },
  };
}
