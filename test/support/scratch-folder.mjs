import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isAlive } from '#scripts/processes.mjs';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';

const PREFIX = 'wardkeep-tests-';

/** Makes the folder of one run, and removes those of runs that were killed. */
export function makeScratchFolder() {
  const parent = scratchParent();
  for (const name of readdirSync(parent)) {
    const pid = Number(name.startsWith(PREFIX) ? name.slice(PREFIX.length).split('-')[0] : NaN);
    if (pid > 0 && !isAlive(pid)) rmSync(join(parent, name), { recursive: true, force: true });
  }
  const folder = mkdtempSync(join(parent, `${PREFIX}${process.pid}-`));
  // PostgreSQL runs as a user of its own.
  chmodSync(folder, 0o711);
  return folder;
}
