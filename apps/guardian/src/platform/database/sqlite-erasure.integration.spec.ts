// @tier ci
import { randomBytes } from 'node:crypto';
import { copyFile, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { EvidenceRepository } from '../../modules/claims/evidence/evidence.repository.js';
import { deleteRows, insertRow, updateRows } from '../../testing/tables.js';
import { deleteEpochKeys } from '../keystore/node-key.repository.js';
import type { Database, Tx } from './database.js';
import { connectForMigration } from './migration-connection.js';
import { migrate, readMigrations } from './migrations.js';
import { openDatabase } from './open-database.js';
import { rebuildDatabase } from './rebuild.js';
import { TRUNCATE_WITHIN_MS } from './sqlite-writer.js';

type Store = (tx: Tx, secret: Buffer) => Promise<unknown>;
type Erase = (tx: Tx) => Promise<unknown>;

const storePlanKey: Store = (tx, sealed) => insertRow(tx, 'plan_keys', { policy_id: 'p', epoch: 1, sealed });
const erasePlanKey: Erase = (tx) => deleteRows(tx, 'plan_keys', { policy_id: 'p' });

const ERASURES: [string, Store, Erase][] = [
  ['a plan key', storePlanKey, erasePlanKey],
  [
    'a document of many pages',
    (tx, secret) => {
      const content = Buffer.alloc(100_000, secret);
      return insertRow(tx, 'evidence', { claim_id: 'c', digest: 'd', media_type: 'image/png', size: 1, content });
    },
    (tx) => new EvidenceRepository().dropOf(tx, 'c'),
  ],
  [
    'a share of an old epoch',
    (tx, sealed) => insertRow(tx, 'backup_parts', { manifest_id: 'm', path: 'recovery', epoch: 1, sealed }),
    (tx) => deleteRows(tx, 'backup_parts', { epoch: 1 }),
  ],
  [
    'a key of the node',
    (tx, wrapped) => insertRow(tx, 'node_keys', { kind: 'storage', epoch: 1, generation: 1, wrapped, created_at: 1 }),
    (tx) => deleteEpochKeys(tx, 1, ['storage']),
  ],
];

describe('the files of a SQLite database', () => {
  const secret = Buffer.from(randomBytes(16).toString('hex'));
  let folder: string;
  let location: { provider: 'sqlite'; path: string };
  let database: Database;

  const filesWithSecret = async (name = 'live.db'): Promise<string[]> => {
    const found: string[] = [];
    for (const file of await readdir(folder))
      if (file.startsWith(name) && (await readFile(join(folder, file))).includes(secret)) found.push(file);
    return found;
  };
  /** Holds a snapshot, as writing a share file does. */
  const startReading = async () => {
    const reader = (await connectForMigration(location, 'read'))!;
    await reader.beginReading();
    return reader;
  };
  /** Copies the files as a crash would leave them. */
  const crash = async (): Promise<typeof location> => {
    const path = join(folder, 'crashed.db');
    for (const suffix of ['', '-wal']) await copyFile(location.path + suffix, path + suffix);
    return { provider: 'sqlite', path };
  };

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-erasure-'));
    location = { provider: 'sqlite', path: join(folder, 'live.db') };
    await migrate(location);
    jest.useFakeTimers({ doNotFake: ['setImmediate', 'nextTick', 'performance'] });
    database = await openDatabase(location);
  });
  afterEach(async () => {
    await database.close();
    jest.useRealTimers();
    await rm(folder, { recursive: true });
  });

  describe.each(['live.db-wal', 'live.db'])('with data in %s', (file) => {
    it.each(ERASURES)('no longer contain %s once its erasure is acknowledged', async (_, store, erase) => {
      await database.write((tx) => store(tx, secret));
      if (file === 'live.db') await database.scrub();
      expect(await filesWithSecret()).toEqual([file]);
      await database.write(erase);
      expect(await filesWithSecret()).toEqual([]);
    });
  });

  it('contain no key of a large table that was erased in random order', async () => {
    const ids = Array.from({ length: 3000 }, () => randomBytes(16).toString('hex'));
    await database.write(async (tx) => {
      for (const [at, policy_id] of ids.entries()) {
        const sealed = Buffer.alloc(72, at % 2 === 0 ? secret : 'kept');
        await insertRow(tx, 'plan_keys', { policy_id, epoch: at % 2, sealed });
      }
    });
    await database.write((tx) => deleteRows(tx, 'plan_keys', { epoch: 0 }));
    expect(await filesWithSecret()).toEqual([]);
  });

  it('no longer contain a replaced value after a minute', async () => {
    await database.write((tx) => insertRow(tx, 'settings', { key: 'a', value: secret.toString() }));
    await database.write((tx) => updateRows(tx, 'settings', { value: 'other' }, { key: 'a' }));
    expect(await filesWithSecret()).not.toEqual([]);
    await jest.advanceTimersByTimeAsync(TRUNCATE_WITHIN_MS);
    expect(await filesWithSecret()).toEqual([]);
  });

  it('no longer contain erased data a second after its last reader has ended', async () => {
    await database.write((tx) => storePlanKey(tx, secret));
    const reader = await startReading();
    await database.write(erasePlanKey);
    await jest.advanceTimersByTimeAsync(5000);
    expect(await filesWithSecret()).not.toEqual([]);
    await reader.close();
    await jest.advanceTimersByTimeAsync(1000);
    expect(await filesWithSecret()).toEqual([]);
  });

  it('are cleared of erased data at the next start after a crash before the truncation', async () => {
    await database.write((tx) => storePlanKey(tx, secret));
    const reader = await startReading();
    await database.write(erasePlanKey);
    const crashed = await crash();
    await reader.close();
    expect(await filesWithSecret('crashed.db')).not.toEqual([]);
    const restarted = await openDatabase(crashed);
    expect(await filesWithSecret('crashed.db')).toEqual([]);
    await restarted.close();
  });

  it('no longer contain data that a restore replaced', async () => {
    await database.write((tx) => storePlanKey(tx, secret));
    await database.close();
    // Keeps the restore's connection from being the last one, which would checkpoint when it closes.
    database = await openDatabase(location, 'read');
    await database.query('SELECT 1 FROM settings', [], {});
    const nothing = () => Promise.resolve();
    await rebuildDatabase(location, (await readMigrations('sqlite')).at(-1)!.name, nothing, nothing);
    expect(await filesWithSecret()).toEqual([]);
  });

  it('are neither written nor checkpointed by a reader', async () => {
    await database.write((tx) => storePlanKey(tx, secret));
    const crashed = await crash();
    const reading = await openDatabase(crashed, 'read');
    const checkpoint = 'PRAGMA wal_checkpoint(TRUNCATE)';
    // What SQLite reports when a checkpoint writes to a file that is open for reading only.
    const refusal = 'disk I/O error';
    const prisma = await reading.prisma();
    expect(await prisma.planKey.count()).toBe(1);
    await expect(reading.write(erasePlanKey)).rejects.toThrow('opened for reading');
    await expect(reading.query(checkpoint, [], {})).rejects.toThrow(refusal);
    await expect(prisma.$queryRawUnsafe(checkpoint)).rejects.toThrow(refusal);
    await reading.close();
    const connection = (await connectForMigration(crashed, 'read'))!;
    await expect(async () => connection.execute(checkpoint)).rejects.toThrow(refusal);
    await connection.close();
    expect(await filesWithSecret('crashed.db')).toEqual(['crashed.db-wal']);
  });
});
