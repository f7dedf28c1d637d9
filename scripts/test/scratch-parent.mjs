import { accessSync, constants, existsSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { freemem, tmpdir } from 'node:os';
import { join } from 'node:path';

/** Free memory that a browser, a few dozen nodes and their files need. */
const MEMORY_BYTES = 8 * 2 ** 30;

/** Docker mounts /dev/shm with `noexec`, and tests write wrappers and stand-ins for outside programs. */
function runsPrograms(folder) {
  const probe = mkdtempSync(join(folder, 'wardkeep-probe-'));
  try {
    writeFileSync(join(probe, 'program'), '', { mode: 0o700 });
    accessSync(join(probe, 'program'), constants.X_OK);
    return true;
  } catch (error) {
    if (error.code === 'EACCES') return false;
    throw error;
  } finally {
    rmSync(probe, { recursive: true });
  }
}

/**
 * The folder below which tests keep their files. Every commit of every node waits for the disk, so that is memory where there is plenty.
 * @returns {string}
 */
export function scratchParent(inMemory = '/dev/shm', neededBytes = MEMORY_BYTES) {
  if (!existsSync(inMemory)) return tmpdir();
  const { bavail, bsize } = statfsSync(inMemory);
  return Math.min(bavail * bsize, freemem()) > neededBytes && runsPrograms(inMemory) ? inMemory : tmpdir();
}
