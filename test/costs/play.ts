import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import type { SCENES } from './scenes.js';

/** Only ends a run that hangs. */
export const TIMEOUT_MS = 10 * 60_000;

export type Measured<Name extends keyof typeof SCENES> = Awaited<ReturnType<(typeof SCENES)[Name]['play']>>;

/** For specs: plays a scene in a process of its own, which it needs because it replaces the timers. */
export function play<Name extends keyof typeof SCENES>(scene: Name): Measured<Name> {
  const printed = execFileSync(process.execPath, [join(ROOT, 'test/dist/costs/main.js'), scene], {
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    // The preloads of the other tests slow it down, and it has its own.
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  return JSON.parse(printed) as Measured<Name>;
}
