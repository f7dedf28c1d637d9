import { randomUUID } from 'node:crypto';
import { constants } from 'node:fs';
import { link, lstat, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { CliError } from '../command/cli-error.js';
import { codeOf, toFileError } from './file-error.js';

/** Errors from file systems without hard links, such as FAT or network shares. */
const NO_LINKS: ReadonlySet<string> = new Set(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK', 'EINVAL']);

/** Throws if the name exists, even as a dangling link. */
export async function requireFreeName(path: string): Promise<void> {
  const there = await lstat(path).catch((cause: unknown) => {
    if (codeOf(cause) === 'ENOENT') return null;
    throw toFileError(cause, `cannot write ${path}`) ?? cause;
  });
  if (there !== null) throw alreadyThere(path);
}

/**
 * Atomically writes a new file with mode 0600. A device or pipe such as `/dev/null` is written to directly: replacing
 * it or changing its mode would affect the whole machine.
 *
 * @throws CliError FILE_EXISTS, FILE_UNREADABLE, DISK_FULL
 */
export async function writeNewFile(path: string, content: Uint8Array): Promise<void> {
  if (await isDevice(path)) {
    await writeToDevice(path, content);
    return;
  }
  const files = new NewFiles();
  try {
    await files.add(path, content);
    await files.commit();
  } finally {
    await files.discard();
  }
}

async function isDevice(path: string): Promise<boolean> {
  const there = await stat(path).catch(() => null);
  return there !== null && (there.isCharacterDevice() || there.isFIFO());
}

async function writeToDevice(path: string, content: Uint8Array): Promise<void> {
  try {
    // No O_CREAT, in case the device has disappeared.
    const device = await open(path, constants.O_WRONLY);
    try {
      await device.writeFile(content);
    } finally {
      await device.close();
    }
  } catch (cause) {
    throw toFileError(cause, `cannot write ${path}`) ?? cause;
  }
}

/** Creates a set of files, all or none. Each is first written to a temporary file in its destination folder. */
export class NewFiles {
  readonly #written: { readonly temporary: string; readonly path: string }[] = [];

  /**
   * Writes the temporary file.
   *
   * @throws CliError FILE_EXISTS, FILE_UNREADABLE, DISK_FULL
   */
  async add(path: string, content: Uint8Array): Promise<void> {
    await requireFreeName(path);
    const temporary = temporaryBeside(path);
    // Recorded first, so that `discard` removes it after any failure.
    this.#written.push({ temporary, path });
    try {
      await writeSynced(temporary, content);
    } catch (cause) {
      throw toFileError(cause, `cannot write ${path}`) ?? cause;
    }
  }

  /**
   * Moves every file into place, and rolls back if one fails.
   *
   * @throws CliError FILE_EXISTS, FILE_UNREADABLE, DISK_FULL
   */
  async commit(): Promise<void> {
    const placed: string[] = [];
    try {
      for (const { temporary, path } of this.#written) {
        await place(temporary, path);
        placed.push(path);
      }
      for (const folder of new Set(placed.map((path) => dirname(path)))) await syncFolder(folder);
    } catch (error) {
      for (const path of placed) await rm(path, { force: true });
      throw error;
    }
  }

  /** Removes the temporary files. Always call it. */
  async discard(): Promise<void> {
    for (const { temporary } of this.#written.splice(0)) await rm(temporary, { force: true });
  }
}

async function place(temporary: string, path: string): Promise<void> {
  try {
    // Unlike a rename, a link fails if the destination has appeared in the meantime.
    await link(temporary, path);
  } catch (cause) {
    if (codeOf(cause) === 'EEXIST') throw alreadyThere(path);
    if (!NO_LINKS.has(codeOf(cause))) throw toFileError(cause, `cannot write ${path}`) ?? cause;
    await placeWithoutLink(temporary, path);
  }
}

/** Reserves the name with an exclusively created empty file, then renames over it. */
async function placeWithoutLink(temporary: string, path: string): Promise<void> {
  try {
    await (await open(path, 'wx', 0o600)).close();
  } catch (cause) {
    throw codeOf(cause) === 'EEXIST' ? alreadyThere(path) : (toFileError(cause, `cannot write ${path}`) ?? cause);
  }
  try {
    await rename(temporary, path);
  } catch (cause) {
    await rm(path, { force: true });
    throw toFileError(cause, `cannot write ${path}`) ?? cause;
  }
}

/** A temporary name in the same folder, so that the final move is atomic. */
export function temporaryBeside(path: string): string {
  return join(dirname(path), `${temporaryPrefix(path)}${randomUUID()}`);
}

/** Shortened, because a name has at most 255 bytes and a character up to four. */
const temporaryPrefix = (path: string): string => `.${[...basename(path)].slice(0, 50).join('')}.`;

/** Removes temporary files left by a killed command, which may contain part of a secret. */
export async function removeTornFiles(path: string): Promise<void> {
  const begin = temporaryPrefix(path);
  const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
  for (const name of await readdir(dirname(path))) {
    if (name.startsWith(begin) && uuid.test(name.slice(begin.length)))
      await rm(join(dirname(path), name), { force: true });
  }
}

/** Writes a new file with mode 0600 and syncs it. */
export async function writeSynced(path: string, content: Uint8Array): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Some network shares cannot sync a folder. The files themselves are already synced. */
async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r').catch(() => null);
  try {
    await folder?.sync().catch((error: unknown) => {
      if (!['EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'EPERM'].includes(codeOf(error))) throw error;
    });
  } finally {
    await folder?.close();
  }
}

function alreadyThere(path: string): CliError {
  return new CliError('FILE_EXISTS', `${path} already exists and is never overwritten: choose another file`);
}
