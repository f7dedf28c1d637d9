import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { NodeConfig, NodeFile } from '../config/node-config.js';
import { DiskCapacityService } from './disk-capacity.service.js';
import { SqliteDatabase } from '../database/sqlite-database.js';

const MEGABYTE = 1024 * 1024;

/** Reports a fixed amount of free space, regardless of the real disk. */
class SmallDatabase extends SqliteDatabase {
  override freeBytes(): Promise<number> {
    return Promise.resolve(100 * MEGABYTE);
  }
}

describe('a node’s disk capacity', () => {
  let folder: string;
  let database: SmallDatabase;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-room-'));
    database = new SmallDatabase(join(folder, 'guardian.db'));
  });
  afterAll(async () => {
    await database.close();
    await rm(folder, { recursive: true });
  });

  it('throws DISK_FULL once concurrent reservations would use the reserved free space', async () => {
    const at = { host: '127.0.0.1', port: 0 };
    const file = NodeFile.parse({ name: 'A', publicUrl: 'http://127.0.0.1:1', public: at, admin: at });
    const room = new DiskCapacityService(
      database,
      new NodeConfig({ ...file, freeBytesFloor: 64 * MEGABYTE }, { folder }),
    );
    const wanted = [16, 16, 16, 4, 1];
    const outcomes = await Promise.allSettled(wanted.map((megabytes) => room.assertCapacity(megabytes * MEGABYTE)));
    expect(outcomes.map(({ status }) => status)).toEqual([
      'fulfilled',
      'fulfilled',
      'rejected',
      'fulfilled',
      'rejected',
    ]);
    expect(outcomes[2]).toMatchObject({ reason: { code: 'DISK_FULL', status: 507 } });
  });
});
