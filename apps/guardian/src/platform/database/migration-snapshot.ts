// Copies of the SQLite file from before a migration (docs/adr/compatibility.md). They keep data that the node erases later, so they expire.
import { randomUUID } from 'node:crypto';
import { open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { withTemporary } from '../files/temporary-files.js';
import { StartError } from '../start-error.js';
import { codeOf, toStartError } from '../system-fault.js';
import { BUSY_TIMEOUT, SqliteConnection } from './sqlite-connection.js';

/** How long a snapshot is kept, in milliseconds. */
export const SNAPSHOT_LIFETIME = 7 * 24 * 3_600_000;

const prefixOf = (database: string): string => `${database}.before-`;

/**
 * Copies a database as last committed, including its write-ahead log, into one private file. The file is whole or absent.
 *
 * @param migration - The first migration that the snapshot lacks; names the file.
 * @param now - Becomes the file's modification time, from which its age is counted.
 * @throws StartError SNAPSHOT_FAILED
 */
export async function writeSnapshot(database: string, migration: string, now: number): Promise<string> {
  const path = `${prefixOf(database)}${migration}`;
  // Named so that `removeTornFiles` finds it after a kill.
  const partial = join(dirname(path), `.${basename(path)}.${String(process.pid)}.${randomUUID()}`);
  try {
    await withTemporary(partial, async () => {
      await copyDatabase(database, partial, new Date(now));
      await rename(partial, path);
    });
    await syncFolder(dirname(path));
    return path;
  } catch (cause) {
    const megabytes = Math.ceil((await stat(database)).size / 1e6);
    const reason = toStartError(cause, `${path} (about ${String(megabytes)} MB) cannot be written`);
    const what = 'database was not migrated and is unchanged, because its snapshot failed';
    throw new StartError('SNAPSHOT_FAILED', `${what}: ${reason instanceof Error ? reason.message : codeOf(cause)}`, {
      cause,
    });
  }
}

async function copyDatabase(database: string, target: string, time: Date): Promise<void> {
  // SQLite fills an existing empty file and keeps its mode.
  const file = await open(target, 'wx', 0o600);
  try {
    const source = new SqliteConnection(database, BUSY_TIMEOUT, 'read');
    try {
      source.execute('VACUUM INTO ?', [target]);
    } finally {
      source.close();
    }
    await file.utimes(time, time);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Makes renames and deletions in a folder durable. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/**
 * Deletes snapshots of a database, durably.
 *
 * @param isDue - Selects snapshots by the time they were written; all by default.
 * @returns Paths of the deleted files.
 */
export async function removeSnapshots(
  database: string,
  isDue: (writtenAt: number) => boolean = () => true,
): Promise<string[]> {
  const folder = dirname(database);
  const removed: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (!entry.isFile() || !entry.name.startsWith(prefixOf(basename(database)))) continue;
    const path = join(folder, entry.name);
    if (!isDue((await stat(path)).mtimeMs)) continue;
    await rm(path, { force: true });
    removed.push(path);
  }
  if (removed.length > 0) await syncFolder(folder);
  return removed;
}
