import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { migrate } from './migrations.js';
import { SqliteConnection } from './sqlite-connection.js';
import { SqliteDatabase } from './sqlite-database.js';
import { countWhere, insertRow, listRows } from '../../testing/tables.js';

/** Simulates a full disk by capping the file's page count. */
const limitPages = (database: SqliteDatabase, pages: number): Promise<unknown> =>
  database.write((tx) => tx.query(`PRAGMA max_page_count = ${pages}`, [], {}));

describe('SqliteDatabase', () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-sqlite-'));
  });
  afterAll(() => rm(folder, { recursive: true }));

  it('throws DISK_FULL when full, keeps its data, and recovers once there is space', async () => {
    const path = join(folder, 'full.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    const put = (key: string, size: number) =>
      database.write((tx) => insertRow(tx, 'settings', { key, value: 'x'.repeat(size) }));
    await put('before', 10);
    await limitPages(database, 100);
    await expect(put('large', 10_000_000)).rejects.toMatchObject({ code: 'DISK_FULL', status: 507 });
    expect(await listRows(database, 'settings', {}, { shape: { key: 'text' } })).toEqual([{ key: 'before' }]);
    await limitPages(database, 1_000_000);
    await put('after', 10_000);
    expect(await countWhere(database, 'settings', {})).toBe(2);
    expect(await database.freeBytes()).toBeGreaterThan(0);
    await database.close();
  });

  it('asks macOS to flush the drive’s cache, on every connection that can write', () => {
    const connection = new SqliteConnection(join(folder, 'full-sync.db'));
    expect(connection.pragma('fullfsync')).toBe(1);
    connection.close();
  });

  it('uses WAL mode with a full sync at every commit', async () => {
    const path = join(folder, 'flush.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    const pragmas = await database.write(async (tx) => [
      await tx.query('PRAGMA synchronous', [], {}),
      await tx.query('PRAGMA journal_mode', [], {}),
      await tx.query('PRAGMA foreign_keys', [], {}),
    ]);
    expect(pragmas).toEqual([[{ synchronous: 2 }], [{ journal_mode: 'wal' }], [{ foreign_keys: 1 }]]);
    await database.close();
    expect(new SqliteConnection(path).pragma('integrity_check')).toBe('ok');
  });

  it('checkpoints all writes into the main file on close', async () => {
    const path = join(folder, 'whole.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    await database.write((tx) => insertRow(tx, 'settings', { key: 'last', value: '1' }));
    await database.close();
    await copyFile(path, `${path}.alone`);
    expect(new SqliteConnection(`${path}.alone`).query('SELECT key FROM settings')).toEqual([{ key: 'last' }]);
  });

  it('rejects statements once it is closed', async () => {
    const path = join(folder, 'closed.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    const count = () => database.query('SELECT COUNT(*) AS n FROM settings', [], {});
    expect(await count()).toEqual([{ n: 0 }]);
    await database.close();
    await expect(count()).rejects.toThrow('database is closed');
    await expect(database.write((tx) => insertRow(tx, 'settings', { key: 'a', value: 'a' }))).rejects.toThrow('closed');
  });

  it('opens a file whose name contains URI characters', async () => {
    const path = join(folder, 'file:%41 ?#.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    await database.write((tx) => insertRow(tx, 'settings', { key: 'a', value: 'a' }));
    expect(await (await database.prisma()).setting.count()).toBe(1);
    await database.close();
  });

  it('rejects transactions on the read-only client', async () => {
    const path = join(folder, 'reading.db');
    await migrate({ provider: 'sqlite', path });
    const database = new SqliteDatabase(path);
    const prisma: object = await database.prisma();
    if (!('$transaction' in prisma) || typeof prisma.$transaction !== 'function') throw new Error('no client');
    await expect(prisma.$transaction(async () => undefined)).rejects.toThrow('no transactions');
    await database.close();
  });
});
