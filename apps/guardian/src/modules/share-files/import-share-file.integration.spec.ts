// @tier ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { openShareFile, type ShareCell, type ShareFileHeader, writeShareFile } from '@wardkeep/protocol/internal';
import { type DatabaseLocation, type TableName, TABLES } from '../../platform/database/index.js';
import { connectForMigration } from '../../platform/database/migration-connection.js';
import { readMigrations } from '../../platform/database/migrations.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { countWhere, insertRow } from '../../testing/tables.js';
import { importShareFile } from './import-share-file.js';
import { SHARED_SETTINGS, SHARED_TABLES } from './share-contents.js';
import { tablePages } from './share-file-writer.service.js';

const tables = Object.keys(TABLES) as TableName[];
const shared = tables.filter((table) => SHARED_TABLES[table] === 'in the file');
const ROWS = 40;

/** A value that differs from row to row, and is the same wherever one row refers to another. */
function cell(kind: string, row: number): ShareCell {
  if (kind.startsWith('text')) return `x${row}`;
  return kind.startsWith('integer') ? row : new Uint8Array([row, 0, 255]);
}

describeOnBothEngines('a share file', (databases) => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-import-'));
  });
  afterAll(() => rm(folder, { recursive: true }));

  /** Reads all rows that a share file would contain. */
  const read = async (location: DatabaseLocation): Promise<Record<string, unknown>> => {
    const connection = (await connectForMigration(location, 'read'))!;
    await connection.beginReading();
    const found: Record<string, unknown> = {};
    for (const table of shared) {
      const rows: ShareCell[][] = [];
      for await (const page of tablePages(connection.statements, table))
        rows.push(...page.map((row) => row.map((each) => (each instanceof Uint8Array ? Uint8Array.from(each) : each))));
      found[table] = rows;
    }
    await connection.close();
    return found;
  };
  const headerFor = async (schema?: string): Promise<ShareFileHeader> => ({
    ...{ wardkeep: 'share-file', format: 1, software: '0', createdAt: 1, guardian: 'A', place: null, backups: 0 },
    schema: schema ?? (await readMigrations(databases.provider)).at(-1)!.name,
  });
  const fileOf = async (names: readonly string[], schema?: string) => {
    const written = names.map((table) => {
      const { columns } = TABLES[table as TableName] ?? { columns: { key: 'text' } };
      const rows = Array.from({ length: ROWS }, (_, at) => Object.values(columns).map((kind) => cell(kind, at + 1)));
      const pages = (async function* () {
        yield await Promise.resolve(rows);
      })();
      return { table, columns, pages };
    });
    const rootKey = SecretBytes.from(new Uint8Array(32));
    return openShareFile(writeShareFile(await headerFor(schema), rootKey, written), null);
  };
  const nothing = () => Promise.resolve();

  it('imports the same rows into an empty database, a used one and one of the other engine', async () => {
    const own = await databases.createEmpty();
    await importShareFile(own, await fileOf(shared), nothing);
    const rows = await read(own);
    for (const table of shared)
      expect([table, (rows[table] as unknown[]).length]).toEqual([table, table === 'settings' ? 0 : ROWS]);
    await importShareFile(own, await fileOf(shared), nothing);
    expect(await read(own)).toEqual(rows);
    const other: DatabaseLocation = { provider: 'sqlite', path: join(folder, `${databases.provider}.db`) };
    await importShareFile(other, await fileOf(shared), nothing);
    expect(await read(other)).toEqual(rows);
  });

  it('advances generated ids past the imported rows', async () => {
    const location = await databases.createEmpty();
    await importShareFile(location, await fileOf(shared), nothing);
    const database = await databases.open(location);
    await database.write((tx) =>
      insertRow(tx, 'audit_entries', { at: 1, who: 'a', via: 'console', action: 'b', subject: '' }),
    );
    expect(await countWhere(database, 'audit_entries', { id: ROWS + 1 })).toBe(1);
  });

  it('leaves the database unchanged when the import fails at any step', async () => {
    const location = await databases.createEmpty();
    await importShareFile(location, await fileOf(shared), nothing);
    const before = await read(location);
    // One after the other: SQLite waits for a lock synchronously, so imports that overlap in one process block each other.
    const failing = async (names: readonly string[], schema?: string) =>
      importShareFile(location, await fileOf(names, schema), nothing);
    const atLast = importShareFile(location, await fileOf(['owners']), () => Promise.reject(new Error('at last')));
    await expect(atLast).rejects.toThrow('at last');
    await expect(failing(['owners', 'owners'])).rejects.toThrow(/unique constraint/i);
    await expect(failing(['owners; DROP TABLE owners'])).rejects.toMatchObject({ code: 'SHARE_FILE_ALTERED' });
    await expect(failing(['owners'], '99990101000000_later')).rejects.toMatchObject({
      code: 'SHARE_FILE_NEWER',
      message: expect.stringContaining('migration 99990101000000_later'),
    });
    expect(await read(location)).toEqual(before);
  });
});

it('declares every table and setting as included in the share file, or gives a reason', () => {
  expect(Object.keys(SHARED_TABLES)).toEqual(tables);
  for (const place of [...Object.values(SHARED_TABLES), ...Object.values(SHARED_SETTINGS)])
    expect(place).toMatch(/^(in the file|not needed: [a-z].{10,})$/);
});
