import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

/** Only ends a run that hangs. */
export const TIMEOUT_MS = 30 * 60_000;
export const ALL_PASSED = /^(\d+) of \1 cases passed$/;

/**
 * For specs: runs the sweep in a process of its own, which it needs because it replaces the timers.
 * @returns its last line, or all of its output if it failed
 */
export function runSweep(operation: string, circumstance: string, only = ''): string {
  const args = ['--operation', operation, '--circumstance', circumstance, '--only', only];
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(ROOT, 'test/dist/interruptions/main.js'), ...args],
    {
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
      // The preloads of the other tests slow it down, and it has its own.
      env: { ...process.env, NODE_OPTIONS: '' },
    },
  );
  return status === 0 ? stdout.trimEnd().split('\n').at(-1)! : stdout + stderr;
}
