import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow, listRows } from '../../testing/tables.js';
import type { DatabaseLocation } from './database.js';
import { readMigrations } from './migrations.js';
import { rebuildDatabase } from './rebuild.js';
import type { SqlExecutor } from './transaction.js';

const INDEXES = {
  sqlite: "SELECT name, sql FROM sqlite_master WHERE type = 'index' ORDER BY name",
  postgresql: 'SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema() ORDER BY indexname',
};
const INSERT_STATEMENT = `INSERT INTO statements (id, type, signer_key, text, shared, origin, received_at)
                          VALUES (?, 'vote', 'key', '{}', 1, 'self', 1)`;

describeOnBothEngines('rebuildDatabase', (databases) => {
  const rebuild = async (location: DatabaseLocation, ids: readonly string[]): Promise<void> => {
    const schema = (await readMigrations(databases.provider)).at(-1)!.name;
    const fill = async (statements: SqlExecutor): Promise<void> => {
      for (const id of ids) await statements.execute(INSERT_STATEMENT, [id]);
    };
    await rebuildDatabase(location, schema, fill, () => Promise.resolve());
  };
  const createUsed = async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    await database.write((tx) => insertRow(tx, 'settings', { key: 'kept', value: '' }));
    const indexes = await database.query(INDEXES[databases.provider], [], {});
    await database.close();
    return { location, indexes };
  };

  it('ends with the indexes that the migrations create', async () => {
    const { location, indexes } = await createUsed();
    await rebuild(location, ['a', 'b']);
    const database = await databases.open(location);
    expect(JSON.stringify(indexes)).toContain('statements_id_key');
    expect(await database.query(INDEXES[databases.provider], [], {})).toEqual(indexes);
    expect(await listRows(database, 'statements', { id: 'b' })).toHaveLength(1);
  });

  it('rejects rows that violate a unique index, and changes nothing', async () => {
    const { location, indexes } = await createUsed();
    await expect(rebuild(location, ['a', 'a'])).rejects.toThrow(/unique/i);
    const database = await databases.open(location);
    expect(await database.query(INDEXES[databases.provider], [], {})).toEqual(indexes);
    expect(await listRows(database, 'settings', {})).toMatchObject([{ key: 'kept' }]);
  });
});
