/** An inter-process lock on a folder. */
import { randomBytes } from 'node:crypto';
import { mkdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '../core/index.js';
import { findProcessStart } from './process-start.js';

const LOCK = 'state.lock';
const HOLDER = 'holder';
/** Errors from renaming onto a non-empty directory. */
const TAKEN: ReadonlySet<unknown> = new Set(['ENOTEMPTY', 'EEXIST', 'ENOTDIR', 'EPERM', 'EACCES']);

/** Random marks of the locks that this process holds. */
const held = new Set<string>();

/**
 * Locks a folder for this process. The lock is a directory that names its holder and is renamed into place. This needs
 * no hard links, which FAT and network shares lack, and the lock never exists without a holder. The holder is
 * identified by process id and start time, so stale locks and reused ids are detected.
 *
 * @returns a function that releases the lock
 * @throws InputError STATE_BUSY if a running process holds the lock
 */
export async function acquireFolder(folder: string): Promise<() => Promise<void>> {
  const path = join(folder, LOCK);
  const mark = randomBytes(8).toString('hex');
  const own = `${path}.${mark}`;
  try {
    await mkdir(own, { mode: 0o700 });
    const start = (await findProcessStart(process.pid)) ?? '';
    await writeFile(join(own, HOLDER), `${String(process.pid)} ${mark} ${start}\n`, { mode: 0o600, flag: 'wx' });
    for (let tried = 0; tried < 3; tried++) {
      if (await tryMove(own, path)) {
        held.add(mark);
        return () => releaseFolder(path, mark);
      }
      const holder = await holderOf(path);
      if (holder !== null && (await isHeld(holder))) break;
      await removeStale(path, holder?.mark ?? mark);
    }
  } finally {
    await rm(own, { recursive: true, force: true });
  }
  throw new InputError('STATE_BUSY', 'another process uses this state folder');
}

async function tryMove(from: string, to: string): Promise<boolean> {
  try {
    await rename(from, to);
    return true;
  } catch (error) {
    // If the target does not exist, the error is a file system failure.
    if (TAKEN.has((error as NodeJS.ErrnoException).code) && (await isThere(to))) return false;
    throw error;
  }
}

/** Renames the stale lock aside and rechecks it, because another process may have taken the lock in between. */
async function removeStale(path: string, mark: string): Promise<void> {
  const aside = `${path}.${mark}.${randomBytes(4).toString('hex')}.stale`;
  try {
    await rename(path, aside);
  } catch {
    return;
  }
  const moved = await holderOf(aside);
  if (moved !== null && moved.mark !== mark && (await tryMove(aside, path))) return;
  await rm(aside, { recursive: true, force: true });
}

async function releaseFolder(path: string, mark: string): Promise<void> {
  held.delete(mark);
  if ((await holderOf(path))?.mark === mark) await rm(path, { recursive: true, force: true });
}

interface Holder {
  readonly pid: number;
  readonly mark: string;
  readonly start: string;
}

async function holderOf(path: string): Promise<Holder | null> {
  try {
    const [pid, mark, start] = (await readFile(join(path, HOLDER), 'utf8')).trim().split(' ');
    return { pid: Number(pid), mark: mark ?? '', start: start ?? '' };
  } catch {
    return null;
  }
}

async function isThere(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

async function isHeld({ pid, mark, start }: Holder): Promise<boolean> {
  if (pid === process.pid) return held.has(mark);
  const living = await findProcessStart(pid);
  if (living === null) return false;
  // Without a start time, the process id alone decides.
  return living === '' || start === '' || living === start;
}
