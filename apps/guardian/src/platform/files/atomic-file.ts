import { randomUUID } from 'node:crypto';
import { open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { existsSync } from 'node:fs';
import type { z } from 'zod';
import { StartError } from '../start-error.js';
import { codeOf } from '../system-fault.js';
import { isTemporary, withTemporary } from './temporary-files.js';

/**
 * Creates or replaces a file atomically and durably, with mode 0600. After a crash or a full disk, the path has either
 * its old content or the complete new content.
 *
 * @param mayReplace - Called just before the rename. It throws to cancel the write.
 */
export async function writeFileAtomically(
  path: string,
  content: string | Uint8Array | AsyncIterable<Uint8Array>,
  mayReplace: () => void = () => undefined,
): Promise<void> {
  const folder = dirname(path);
  const next = join(folder, `.${basename(path)}.${process.pid}.${randomUUID()}`);
  await withTemporary(next, async () => {
    await withSync(next, 'wx', (file) => writeFile(file, content));
    mayReplace();
    await rename(next, path);
  });
  await withSync(folder, 'r', () => Promise.resolve());
}

/** Removes a file durably. */
export async function removeFile(path: string): Promise<void> {
  await rm(path, { force: true });
  await withSync(dirname(path), 'r', () => Promise.resolve());
}

/** Removes partial files of killed processes, which may contain keys. No other process may be writing to the folder. */
export async function removePartialFiles(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (/^\..+\.[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(name)) await rm(join(folder, name), { force: true });
  }
}

/** Like {@link removePartialFiles} in a shared folder: keeps live processes' files; `isOwn` gets final names. */
export async function removePartialFilesOf(folder: string, isOwn: (name: string) => boolean): Promise<void> {
  for (const name of await readdir(folder)) {
    const [, whole, pid] = /^\.(.+)\.(\d+)\.[0-9a-f-]{36}$/.exec(name) ?? [];
    if (whole === undefined || !isOwn(whole)) continue;
    const partial = join(folder, name);
    if (!isWritten(partial, Number(pid))) await rm(partial, { force: true });
  }
}

function isWritten(path: string, pid: number): boolean {
  // In a container, a process often has the same pid as its predecessor.
  if (pid === process.pid) return isTemporary(path);
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== 'ESRCH';
  }
}

type OpenFile = Awaited<ReturnType<typeof open>>;

async function withSync(path: string, flags: string, work: (file: OpenFile) => Promise<void>): Promise<void> {
  const file = await open(path, flags, 0o600);
  try {
    await work(file);
    await file.sync();
  } finally {
    await file.close();
  }
}

/**
 * Streams a new file like {@link writeFileAtomically}, but never overwrites one. Removes partial files that killed
 * attempts have left.
 *
 * @throws StartError FILE_EXISTS; any error from the disk or the chunks.
 */
export async function writeNewFile(path: string, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  const requireFree = (): void => {
    if (existsSync(path))
      throw new StartError('FILE_EXISTS', `${path} already exists and is never overwritten: choose another name`);
  };
  requireFree();
  await removePartialFilesOf(dirname(path), (name) => name === basename(path));
  await writeFileAtomically(path, chunks, requireFree);
}

/**
 * Reads a JSON file that only the node writes, always atomically. Returns null if it does not exist.
 *
 * @throws StartError `CONFIG_INVALID` if it does not match the schema.
 */
export async function findJsonFile<T>(path: string, schema: z.ZodType<T>): Promise<T | null> {
  const text = await readFile(path, 'utf8').catch((error: unknown) => {
    if (codeOf(error) === 'ENOENT') return null;
    throw error;
  });
  if (text === null) return null;
  const parsed = schema.safeParse(parseJson(text));
  if (!parsed.success) throw new StartError('CONFIG_INVALID', `${basename(path)} is damaged: restore it from a backup`);
  return parsed.data;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
