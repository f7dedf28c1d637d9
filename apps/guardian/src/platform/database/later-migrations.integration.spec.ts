// @tier ci
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { Writable } from 'node:stream';
import { expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { openShareFile, writeShareFile } from '@wardkeep/protocol/internal';
import { importShareFile } from '../../modules/share-files/import-share-file.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { deleteRows, insertRow, listRows } from '../../testing/tables.js';
import { eventually } from '../../testing/test-federation.js';
import { createLog } from '../logging/logger.js';
import type { DatabaseLocation } from './database.js';
import { SNAPSHOT_LIFETIME } from './migration-snapshot.js';
import { describeMigrations, migrate, type Migration, readMigrations } from './migrations.js';
import { startSnapshotExpiry } from './snapshot-expiry.js';

/** Renames a table, splits one of its columns in two, and inserts a row with a generated id. */
const SPLIT: Migration = {
  name: '90000101000000_split_action',
  sql: `ALTER TABLE "audit_entries" RENAME TO "audit_v2";
ALTER TABLE "audit_v2" ADD COLUMN "verb" TEXT NOT NULL DEFAULT '';
ALTER TABLE "audit_v2" ADD COLUMN "noun" TEXT NOT NULL DEFAULT '';
UPDATE "audit_v2" SET "verb" = substr("action", 1, 3), "noun" = substr("action", 5);
ALTER TABLE "audit_v2" DROP COLUMN "action";
INSERT INTO "audit_v2" ("at", "who", "via", "subject", "verb", "noun") VALUES (2, '', 'console', '', 'run', 'migration');`,
};
/** Rebuilds a table by copying it, as Prisma does on SQLite. */
const COPY: Migration = {
  name: '90000102000000_copy_settings',
  sql: `CREATE TABLE "new_settings" ("key" TEXT NOT NULL PRIMARY KEY, "value" TEXT NOT NULL);
INSERT INTO "new_settings" SELECT "key", "value" FROM "settings";
DROP TABLE "settings";
ALTER TABLE "new_settings" RENAME TO "settings";`,
};
const ENTRY = { at: 1, who: 'anna', via: 'console', action: 'add invite', subject: '' };
const MIGRATED = [
  { id: 1, verb: 'add', noun: 'invite' },
  { id: 2, verb: 'run', noun: 'migration' },
];

function recordingLog() {
  const lines: object[] = [];
  const sink = new Writable({
    write(line: Buffer, _encoding, done) {
      lines.push(JSON.parse(line.toString()) as object);
      done();
    },
  });
  return { lines, log: createLog('info', sink) };
}

describeOnBothEngines('migrations of a later release', (databases) => {
  const withLater = async (...later: Migration[]) => [...(await readMigrations(databases.provider)), ...later];
  const readMigrated = async (location: DatabaseLocation) => {
    const database = await databases.open(location);
    const rows = await database.query('SELECT id, verb, noun FROM audit_v2 ORDER BY id', [], {});
    await database.close();
    return rows;
  };
  /** The connection stays open, so on SQLite the row is only in the write-ahead log, as after a crash. */
  const createUsed = async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    await database.write((tx) => insertRow(tx, 'audit_entries', ENTRY));
    const path = location.provider === 'sqlite' ? location.path : '';
    return { location, database, path, snapshot: `${path}.before-${SPLIT.name}` };
  };

  it('transform the rows, and are logged one by one', async () => {
    const { location } = await createUsed();
    const { lines, log } = recordingLog();
    await migrate(location, { log, migrations: await withLater(SPLIT, COPY) });
    expect(await readMigrated(location)).toEqual(MIGRATED);
    expect(lines.slice(-2)).toMatchObject(
      [SPLIT, COPY].map(({ name }) => ({ msg: 'migration applied', migration: name })),
    );
  });

  it('are all undone when the last one fails, and leave no snapshot', async () => {
    const { location, database, snapshot } = await createUsed();
    const { lines, log } = recordingLog();
    const migrations = await withLater(SPLIT, { name: COPY.name, sql: 'DROP TABLE "missing"' });
    await expect(migrate(location, { log, migrations })).rejects.toThrow('missing');
    expect(await listRows(database, 'audit_entries', {})).toMatchObject([ENTRY]);
    expect(lines).not.toContainEqual(expect.objectContaining({ msg: 'migration applied' }));
    expect(existsSync(snapshot)).toBe(false);
  });

  it('transform the rows of an older share file, in a new database and over a migrated one', async () => {
    const migrations = await withLater(SPLIT, COPY);
    const header = {
      ...({ wardkeep: 'share-file', format: 1, software: '0', createdAt: 1, guardian: 'A', place: null } as const),
      ...{ backups: 0, schema: migrations.at(-3)!.name },
    };
    const columns = { id: 'integer', at: 'integer', who: 'text', via: 'text', action: 'text', subject: 'text' };
    async function* pages() {
      yield await Promise.resolve([[1, ...Object.values(ENTRY)]]);
    }
    const location = await databases.createEmpty();
    for (let round = 0; round < 2; round++) {
      const tables = [{ table: 'audit_entries', columns, pages: pages() }];
      const file = await openShareFile(writeShareFile(header, SecretBytes.from(new Uint8Array(32)), tables), null);
      await importShareFile(location, file, () => Promise.resolve(), migrations);
      expect(await readMigrated(location)).toEqual(MIGRATED);
    }
    expect(await migrate(location, { migrations })).toEqual([]);
  });

  if (databases.provider !== 'sqlite') return;

  const filesBeside = async (path: string) =>
    (await readdir(dirname(path))).filter((name) => name.includes(`${basename(path)}.before-`));

  it('are preceded by a private snapshot that the earlier release opens', async () => {
    const { location, path, snapshot } = await createUsed();
    const { lines, log } = recordingLog();
    await migrate(location, { log, clock: new FakeClock(), migrations: await withLater(SPLIT, COPY) });
    expect(await filesBeside(path)).toEqual([basename(snapshot)]);
    expect((await stat(snapshot)).mode & 0o777).toBe(0o600);
    expect(lines[1]).toMatchObject({ snapshot, keptUntil: '2026-01-08T00:00:00.000Z' });
    const copy = { provider: 'sqlite', path: snapshot } as const;
    expect(await describeMigrations(copy)).toEqual({ isEmpty: false, isPending: false });
    expect(await listRows(await databases.open(copy), 'audit_entries', {})).toMatchObject([ENTRY]);
  });

  it('take no snapshot of a new database', async () => {
    const location = await databases.createEmpty();
    await migrate(location, { migrations: await withLater(SPLIT) });
    expect(await filesBeside((location as { path: string }).path)).toEqual([]);
  });

  it('throw SNAPSHOT_FAILED and change nothing when the snapshot cannot be written', async () => {
    const { location, database, path, snapshot } = await createUsed();
    await mkdir(snapshot);
    await expect(migrate(location, { migrations: await withLater(SPLIT) })).rejects.toMatchObject({
      code: 'SNAPSHOT_FAILED',
      message: expect.stringContaining(`${snapshot} (about 1 MB) cannot be written`),
    });
    expect(await listRows(database, 'audit_entries', {})).toMatchObject([ENTRY]);
    expect(await filesBeside(path)).toEqual([basename(snapshot)]);
  });

  it('leave no copy of a key that is erased afterwards, in a snapshot or in a free page', async () => {
    const { location, database, path } = await createUsed();
    const key = 'key material '.repeat(2000);
    await database.write((tx) => insertRow(tx, 'settings', { key: 'erased', value: key }));
    await migrate(location, { migrations: await withLater(COPY) });
    expect(await filesBeside(path)).toHaveLength(1);
    await database.write((tx) => deleteRows(tx, 'settings', {}));
    await database.scrub();
    expect(await filesBeside(path)).toEqual([]);
    expect((await readFile(path)).includes('key material')).toBe(false);
  });

  it.each([
    ['after seven days', SNAPSHOT_LIFETIME],
    ['that was dated by a clock far ahead', -SNAPSHOT_LIFETIME],
  ])('delete a snapshot %s, and keep a younger one', async (_, age) => {
    const { location, path, snapshot } = await createUsed();
    const clock = new FakeClock();
    await migrate(location, { clock, migrations: await withLater(SPLIT) });
    clock.time += Math.sign(age) * 1000;
    await migrate(location, { clock, migrations: await withLater(SPLIT, COPY) });
    const { lines, log } = recordingLog();
    const expiry = startSnapshotExpiry(location, new FakeClock(new FakeClock().time + age), log);
    await eventually(() => lines.length > 0);
    await expiry.stop();
    expect(lines).toMatchObject([{ snapshot }]);
    expect(await filesBeside(path)).toEqual([`${basename(path)}.before-${COPY.name}`]);
  });
});
