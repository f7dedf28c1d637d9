/** Stores the device state in a file. */
import { randomBytes } from 'node:crypto';
import { open, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { DeviceStore } from '../core/index.js';
import { markCopying } from '../core/state/release-bytes.js';
import { acquireFolder } from './folder-lock.js';
import { makeFolder } from './make-folder.js';

const STATE_FILE = 'state.json';
const ATTACHMENT = /^attachment-([0-9a-f]{64})$/;
const TEMPORARY = /^state\.json\.[0-9a-f]+\.tmp$/;

/** A {@link DeviceStore} in a folder that this process has locked. */
interface FileStore extends DeviceStore {
  /** Unlocks the folder for other processes. */
  release(): Promise<void>;
}

/**
 * Stores the device state in a folder that only the current user can read, and locks the folder against other
 * processes. Each save writes, flushes and renames a new file, so a crash leaves either the old or the new state. Documents and
 * large backups that wait for their upload are further files, so copy the folder only as a whole.
 *
 * @example
 * ```ts
 * const store = await fileStore('./device');
 * try {
 *   await checkUp(clientContext({ store }));
 * } finally {
 *   await store.release();
 * }
 * ```
 * @param folder - created if missing
 * @throws InputError STATE_BUSY if another process uses the folder
 */
export async function fileStore(folder: string): Promise<FileStore> {
  await makeFolder(folder);
  const release = await acquireFolder(folder);
  try {
    await removeLeftovers(folder);
  } catch (error) {
    await release();
    throw error;
  }
  const fileOf = (name: string): string => `attachment-${name}`;
  return {
    release,
    load: async () => (await findFile(join(folder, STATE_FILE)))?.toString('utf8') ?? null,
    save: (text) => replaceFile(folder, STATE_FILE, text),
    attachments: markCopying({
      load: (name: string) => findFile(join(folder, fileOf(name))),
      save: (name: string, bytes: Uint8Array) => replaceFile(folder, fileOf(name), bytes),
      remove: (name: string) => rm(join(folder, fileOf(name)), { force: true }),
      list: async () => (await readdir(folder)).flatMap((file) => ATTACHMENT.exec(file)?.[1] ?? []),
    }),
  };
}

async function findFile(path: string): Promise<Buffer | null> {
  try {
    return await readFile(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

async function replaceFile(folder: string, name: string, content: string | Uint8Array): Promise<void> {
  const temporary = join(folder, `${STATE_FILE}.${randomBytes(8).toString('hex')}.tmp`);
  try {
    await writeSynced(temporary, content);
    await rename(temporary, join(folder, name));
  } catch (error) {
    // A partly written file contains keys.
    await rm(temporary, { force: true });
    throw error;
  }
  await syncFolder(folder);
}

async function writeSynced(path: string, content: string | Uint8Array): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Temporary files of an interrupted save contain keys. */
async function removeLeftovers(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (TEMPORARY.test(name)) await rm(join(folder, name), { force: true });
  }
}

/** Errors from file systems that cannot sync a directory, such as some network shares. */
const NO_SYNC = ['EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'EPERM'];

/** A rename is durable only after its directory is synced. Windows cannot open a directory and does not need this. */
async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(folder, 'r');
  try {
    await handle.sync();
  } catch (error) {
    if (!NO_SYNC.includes(String((error as NodeJS.ErrnoException).code))) throw error;
  } finally {
    await handle.close();
  }
}
