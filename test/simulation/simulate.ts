import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

/** Only ends a run that hangs. */
export const TIMEOUT_MS = 20 * 60_000;

export const simulate = (...args: readonly string[]) => runInVirtualTime('simulation', args);

/** For specs: runs a folder's program in a process of its own, which it needs because it replaces the timers. */
export function runInVirtualTime(folder: string, args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(ROOT, 'test/dist', folder, 'main.js'), ...args],
    {
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
      maxBuffer: 64 * 1024 * 1024,
      // The preloads of the other tests slow it down, and it has its own.
      env: { ...process.env, NODE_OPTIONS: '' },
    },
  );
  return { status, output: stdout + stderr };
}
