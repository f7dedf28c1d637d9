// @tier ci
import { copyFile, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { initNode } from '../../node/init-node.js';
import { startNode } from '../../node/start-node.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { deleteRows, insertRow, listRows } from '../../testing/tables.js';
import { loadConfig, NodeConfig, NodeFile } from '../config/node-config.js';
import type { Database } from '../database/index.js';
import { SqliteConnection } from '../database/sqlite-connection.js';
import { createLog } from '../logging/logger.js';
import { SettingsRepository } from '../settings/settings.repository.js';
import { TaskRegistry } from '../tasks/task-registry.js';
import { RollbackService } from './rollback.service.js';

const anyPort = { host: '127.0.0.1', port: 0 };
const file = { name: 'A', publicUrl: 'http://127.0.0.1:1', public: anyPort, admin: anyPort };
const log = createLog('silent');

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-starts-'));
});
afterEach(() => rm(folder, { recursive: true }));

const startsFile = (): string => join(folder, 'starts.json');

describeOnBothEngines('RollbackService', (databases) => {
  /** Simulates a process that starts and then exits without a clean shutdown. */
  const start = async (database: Database): Promise<RollbackService> => {
    const config = new NodeConfig(NodeFile.parse(file), { folder });
    const settings = new SettingsRepository(database);
    const count = new RollbackService(config, database, settings, systemRng, log, new TaskRegistry());
    await count.raise();
    return count;
  };
  /** Returns a function that rolls the database back to its current state. */
  const backUp = async (database: Database): Promise<() => Promise<void>> => {
    const rows = await listRows(database, 'settings', {});
    return () =>
      database.write(async (tx) => {
        await deleteRows(tx, 'settings', {});
        for (const row of rows) await insertRow(tx, 'settings', row);
      });
  };

  it('detects no rollback across ordinary restarts', async () => {
    const database = await databases.open();
    for (let times = 0; times < 3; times++) {
      const count = await start(database);
      expect(count.isRolledBack).toBe(false);
      await expect(count.ensure()).resolves.toBeUndefined();
    }
    expect(JSON.parse(await readFile(startsFile(), 'utf8'))).toMatchObject({ count: 3 });
    expect((await stat(startsFile())).mode & 0o777).toBe(0o600);
  });

  it('throws DATABASE_PUT_BACK after a rollback, across restarts, until it is released', async () => {
    const database = await databases.open();
    await start(database);
    const rollBack = await backUp(database);
    await start(database);
    await rollBack();
    await start(database);
    const count = await start(database);
    expect(count.isRolledBack).toBe(true);
    await expect(count.ensure()).rejects.toMatchObject({ code: 'DATABASE_PUT_BACK', status: 503 });
    expect(await database.write((tx) => count.release(tx))).toBe(true);
    await expect(count.ensure()).resolves.toBeUndefined();
    expect((await start(database)).isRolledBack).toBe(false);
    expect(await database.write((tx) => count.release(tx))).toBe(false);
  });

  it('detects a rollback to before the first start', async () => {
    const database = await databases.open();
    const rollBack = await backUp(database);
    await start(database);
    await rollBack();
    expect((await start(database)).isRolledBack).toBe(true);
  });

  it('tolerates a crash between the two counter writes, and still detects a rollback', async () => {
    const database = await databases.open();
    await start(database);
    const rollBack = await backUp(database);
    await start(database);
    const before = await readFile(startsFile());
    await start(database);
    await writeFile(startsFile(), before);
    expect((await start(database)).isRolledBack).toBe(false);
    await start(database);
    await writeFile(startsFile(), before);
    await rollBack();
    expect((await start(database)).isRolledBack).toBe(true);
  });

  it('detects a rollback at run time, and resumes when another process releases it', async () => {
    const database = await databases.open();
    const rollBack = await backUp(database);
    const count = await start(database);
    await rollBack();
    await count.raise();
    expect(count.isRolledBack).toBe(true);
    const other = await start(database);
    await database.write((tx) => other.release(tx));
    await expect(count.ensure()).resolves.toBeUndefined();
    expect(count.isRolledBack).toBe(false);
  });

  it('keeps a separate start count for each folder of one database', async () => {
    const database = await databases.open();
    for (let times = 0; times < 3; times++) await start(database);
    const first = await readFile(startsFile());
    await rm(startsFile());
    expect((await start(database)).isRolledBack).toBe(false);
    await writeFile(startsFile(), first);
    expect((await start(database)).isRolledBack).toBe(false);
  });

  it('throws CONFIG_INVALID when starts.json is damaged', async () => {
    const database = await databases.open();
    for (const text of ['', '{', '{"folder":"x","count":1}', `{"folder":"${'a'.repeat(22)}","count":0}`]) {
      await writeFile(startsFile(), text);
      await expect(start(database)).rejects.toMatchObject({ code: 'CONFIG_INVALID' });
    }
  });
});

describe('when a SQLite database file is replaced with an older copy', () => {
  it('detects the rollback at the next start, even for a copy made during the last run', async () => {
    await initNode({ folder, file });
    const run = async (whileRunning: () => Promise<void> = async () => undefined): Promise<boolean> => {
      const node = await startNode(await loadConfig({ folder }), { log });
      await whileRunning();
      const { isRolledBack: isPutBack } = node.app.get(RollbackService);
      await node.stop();
      return isPutBack;
    };
    expect(await run()).toBe(false);
    const path = join(folder, 'guardian.db');
    const backUp = async (): Promise<void> => {
      const live = new SqliteConnection(path);
      live.run(`VACUUM INTO '${path}.yesterday'`);
      live.close();
    };
    expect(await run(backUp)).toBe(false);
    // Replace the files as the runbook says, while this process still has the old one open.
    for (const each of ['', '-wal', '-shm']) await rm(`${path}${each}`, { force: true });
    await copyFile(`${path}.yesterday`, path);
    expect([await run(), await run()]).toEqual([true, true]);
  });
});
