import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, statfsSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isAlive } from '#scripts/processes.mjs';

const PREFIX = 'wardkeep-tests-';
const IN_MEMORY = '/dev/shm';
/** Free memory that a browser, a few dozen nodes and their files need. */
const MEMORY_BYTES = 8 * 2 ** 30;

/** Every commit of every node waits for the disk, so tests write to memory where there is plenty. */
export function makeScratchFolder() {
  const { bavail, bsize } = existsSync(IN_MEMORY) ? statfsSync(IN_MEMORY) : { bavail: 0, bsize: 0 };
  const parent = Math.min(bavail * bsize, freemem()) > MEMORY_BYTES ? IN_MEMORY : tmpdir();
  for (const name of readdirSync(parent)) {
    const pid = Number(name.startsWith(PREFIX) ? name.slice(PREFIX.length).split('-')[0] : NaN);
    if (pid > 0 && !isAlive(pid)) rmSync(join(parent, name), { recursive: true, force: true });
  }
  const folder = mkdtempSync(join(parent, `${PREFIX}${process.pid}-`));
  // PostgreSQL runs as a user of its own.
  chmodSync(folder, 0o711);
  return folder;
}
