import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import type { Database } from './database.js';
import { connectForMigration } from './migration-connection.js';
import { describeMigrations, migrate, readMigrations } from './migrations.js';

const SCHEMA_ENGINE = new URL('../../../scripts/schema-engine.mjs', import.meta.url).href;

/** Everything that the engine's own catalogue says of tables, columns, keys and indexes, but for Prisma's own table. */
async function describeTables(database: Database): Promise<unknown[]> {
  if (database.provider === 'sqlite') {
    // Not the text of CREATE TABLE, which differs where a later migration added a column.
    const tables = `(SELECT name, sql FROM sqlite_master WHERE type = 'table' AND name <> '_prisma_migrations') AS t`;
    const parts = [
      `SELECT t.name, t.sql LIKE '%AUTOINCREMENT%' AS is_numbered FROM ${tables} ORDER BY 1`,
      `SELECT t.name AS relation, c.name, c.type, c."notnull", c.dflt_value, c.pk
       FROM ${tables}, pragma_table_info(t.name) AS c ORDER BY 1, 2`,
      `SELECT t.name, k."from", k."table", k."to", k.on_update, k.on_delete
       FROM ${tables}, pragma_foreign_key_list(t.name) AS k ORDER BY 1, 2`,
      `SELECT name, sql FROM sqlite_master WHERE type <> 'table' AND sql IS NOT NULL ORDER BY name`,
    ];
    return (await Promise.all(parts.map((sql) => database.query(sql, [], {})))).flat();
  }
  const columns = await database.query(
    `SELECT table_name, column_name, data_type, is_nullable, column_default FROM information_schema.columns
     WHERE table_schema = 'public' AND table_name <> '_prisma_migrations' ORDER BY 1, 2`,
    [],
    {},
  );
  const indexes = await database.query(
    `SELECT indexname, indexdef FROM pg_indexes WHERE schemaname = 'public' AND tablename <> '_prisma_migrations' ORDER BY 1`,
    [],
    {},
  );
  const constraints = await database.query(
    `SELECT conname, pg_get_constraintdef(oid) AS definition FROM pg_constraint
     WHERE connamespace = 'public'::regnamespace AND conname NOT LIKE '%prisma_migrations%' ORDER BY 1`,
    [],
    {},
  );
  return [...columns, ...indexes, ...constraints];
}

describeOnBothEngines('migrations', (databases) => {
  const allNames = async () => (await readMigrations(databases.provider)).map(({ name }) => name);

  it('create exactly the tables of the Prisma schema', async () => {
    const { diffSchema } = (await import(SCHEMA_ENGINE)) as {
      diffSchema(provider: string, from: null): Promise<string>;
    };
    const script = await diffSchema(databases.provider, null);
    const migrated = await databases.open(await databases.create());
    const fresh = await databases.open(await databases.createEmpty());
    await fresh.write(async (tx) => {
      for (const statement of script.split(/;\s*$/m)) if (statement.trim() !== '') await tx.execute(statement);
    });
    const expected = await describeTables(fresh);
    expect(expected.length).toBeGreaterThan(10);
    expect(await describeTables(migrated)).toEqual(expected);
  });

  it('are applied once', async () => {
    const location = await databases.createEmpty();
    expect(await describeMigrations(location)).toEqual({ isEmpty: true, isPending: true });
    expect(await migrate(location)).toContain('00000000000000_initial');
    expect(await describeMigrations(location)).toEqual({ isEmpty: false, isPending: false });
    expect(await migrate(location)).toEqual([]);
  });

  it('throw DATABASE_NEWER when one was changed after it was applied', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    await database.write((tx) => tx.execute("UPDATE _prisma_migrations SET checksum = 'other'"));
    const refusal = {
      code: 'DATABASE_NEWER',
      message: expect.stringContaining('was changed after it had been applied'),
    };
    await expect(describeMigrations(location)).rejects.toMatchObject(refusal);
  });

  it('throw DATABASE_NEWER when the database comes from a newer version', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    await database.write((tx) =>
      tx.execute(`INSERT INTO _prisma_migrations (id, checksum, finished_at, migration_name, started_at, applied_steps_count)
                  SELECT 'x', 'x', finished_at, '99999999999999_later', started_at, 1 FROM _prisma_migrations LIMIT 1`),
    );
    const refusal = { code: 'DATABASE_NEWER', message: expect.stringContaining('which this version does not know') };
    await expect(describeMigrations(location)).rejects.toMatchObject(refusal);
  });

  it('leave nothing behind when interrupted, and are applied on the next run', async () => {
    const location = await databases.createEmpty();
    const [{ sql } = { sql: '' }] = await readMigrations(databases.provider);
    const connection = await connectForMigration(location, 'write');
    await connection.begin();
    await connection.execute(sql.slice(0, sql.indexOf(';', sql.length / 2) + 1));
    await connection.close();
    expect(await describeMigrations(location)).toEqual({ isEmpty: true, isPending: true });
    expect(await migrate(location)).toEqual(await allNames());
  });

  it('restart after a non-transactional tool was killed during the first migration', async () => {
    const location = await databases.createEmpty();
    await migrate(location, { migrations: (await readMigrations(databases.provider)).slice(0, 1) });
    const database = await databases.open(location);
    // The state after such a kill: some tables, and an unfinished migration record.
    await database.write(async (tx) => {
      await tx.execute('DROP TABLE settings');
      await tx.execute('UPDATE _prisma_migrations SET finished_at = NULL');
    });
    expect(await describeMigrations(location)).toEqual({ isEmpty: true, isPending: true });
    expect(await migrate(location)).toEqual(await allNames());
    expect(await describeMigrations(location)).toEqual({ isEmpty: false, isPending: false });
  });

  it('discard the unfinished record of a tool that was killed before it changed anything', async () => {
    const location = await databases.createEmpty();
    await migrate(location);
    const database = await databases.open(location);
    await database.write((tx) =>
      tx.execute(`INSERT INTO _prisma_migrations (id, checksum, migration_name, applied_steps_count)
                  VALUES ('x', 'x', '99999999999999_later', 0)`),
    );
    expect(await migrate(location)).toEqual([]);
    expect(
      await database.query('SELECT id FROM _prisma_migrations WHERE finished_at IS NULL', [], { id: 'text' }),
    ).toEqual([]);
  });

  if (databases.provider === 'postgresql') {
    it('are applied once by processes that start together', async () => {
      const location = await databases.createEmpty();
      const applied = await Promise.all([migrate(location), migrate(location), migrate(location)]);
      expect(applied.flat()).toEqual(await allNames());
    });
  }
});
