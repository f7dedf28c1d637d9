import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { countWhere, deleteRows, findRow, insertRow, listRows, updateRows } from '../../testing/tables.js';
import type { Database } from './database.js';
import { countRows, kysely, precompile, selectRows, upsert } from './query.js';
import { TABLES } from './tables.js';

const SETTING = { value: ['1', '2'] } as const;

describeOnBothEngines('typed tables', (databases) => {
  const withSettings = async (...keys: string[]): Promise<Database> => {
    const database = await databases.open();
    await database.write(async (tx) => {
      for (const key of keys) await insertRow(tx, 'settings', { key, value: key });
    });
    return database;
  };
  const keysOf = async (database: Database): Promise<string[]> =>
    (await listRows(database, 'settings', {}, { orderBy: 'key' })).map(({ key }) => key);

  it('have the columns that the database has', async () => {
    const database = await databases.open();
    for (const [table, { columns }] of Object.entries(TABLES)) {
      const sql =
        databases.provider === 'sqlite'
          ? 'SELECT name FROM pragma_table_info(?) ORDER BY name'
          : 'SELECT column_name AS name FROM information_schema.columns WHERE table_name = ? ORDER BY column_name';
      const found = await database.query(sql, [table], { name: 'text' });
      expect([table, found.map(({ name }) => name)]).toEqual([table, Object.keys(columns).sort()]);
    }
  });

  it('return inserted rows with defaults and nulls filled in', async () => {
    const database = await databases.open();
    const found = await database.write(async (tx) => {
      await insertRow(tx, 'operators', { name: 'ada', role: 'admin', password_hash: 'x', created_at: 2 ** 50 });
      return findRow(tx, 'operators', { name: 'ada' });
    });
    const row = { name: 'ada', role: 'admin', password_hash: 'x', created_at: 2 ** 50, disabled_at: null, mail: null };
    expect(found).toEqual({ ...row, failures: 0, locked_until: 0 });
    expect(await findRow(database, 'operators', { name: 'bob' })).toBeNull();
  });

  it('are searched by equality, null, lists and bytes', async () => {
    const database = await databases.open();
    const value = Uint8Array.of(0, 255);
    await database.write(async (tx) => {
      await insertRow(tx, 'nonces', { purpose: 'a', value, expires_at: 1 });
      await insertRow(tx, 'nonces', { purpose: 'b', value: Uint8Array.of(1), expires_at: 2 });
      await insertRow(tx, 'nonces', { purpose: 'c', value: Uint8Array.of(1), expires_at: 3 });
      await insertRow(tx, 'operators', { name: 'ada', role: 'admin', password_hash: 'x', created_at: 0, mail: 'a@b' });
      await insertRow(tx, 'operators', { name: 'bob', role: 'admin', password_hash: 'x', created_at: 0 });
    });
    expect((await findRow(database, 'nonces', { value }))?.purpose).toBe('a');
    expect(await countWhere(database, 'nonces', { expires_at: [1, 2, 3, 4, 5] })).toBe(3);
    expect(await countWhere(database, 'nonces', { expires_at: [3, 9, 1], purpose: 'c' })).toBe(1);
    expect(await countWhere(database, 'nonces', { expires_at: [] })).toBe(0);
    expect((await listRows(database, 'operators', { mail: null })).map(({ name }) => name)).toEqual(['bob']);
    const newest = await listRows(database, 'nonces', {}, { orderBy: ['expires_at desc', 'purpose'], limit: 2 });
    expect(newest.map(({ purpose }) => purpose)).toEqual(['c', 'b']);
  });

  it('update, replace and delete only matching rows, and return the count', async () => {
    const database = await withSettings('a', 'b', 'c');
    const counts = await database.write(async (tx) => [
      await updateRows(tx, 'settings', { value: 'new' }, { key: ['a', 'b'], value: 'a' }),
      await insertRow(tx, 'settings', { key: 'a', value: 'ignored' }, 'ignore'),
      await insertRow(tx, 'settings', { key: 'b', value: 'replaced' }, 'replace'),
      await deleteRows(tx, 'settings', { key: ['c', 'd'] }),
    ]);
    expect(counts).toEqual([1, 0, 1, 1]);
    expect(await listRows(database, 'settings', {}, { orderBy: 'key' })).toEqual([
      { key: 'a', value: 'new' },
      { key: 'b', value: 'replaced' },
    ]);
  });

  it('keep the columns that an upsert does not name', async () => {
    const database = await databases.open();
    const save = precompile((index: number, pulled: number) => upsert('peers', { guardian_index: index, pulled }));
    await database.write(async (tx) => {
      await insertRow(tx, 'peers', { guardian_index: 1, pulled: 1, pushed: 2 });
      await tx.run(save(1, 3));
      await tx.run(save(2, 4));
    });
    expect(await listRows(database, 'peers', {}, { orderBy: 'guardian_index' })).toMatchObject([
      { guardian_index: 1, pulled: 3, pushed: 2 },
      { guardian_index: 2, pulled: 4, pushed: 0 },
    ]);
  });

  it('affect no row when a condition has no value', async () => {
    const database = await withSettings('a');
    const query = kysely.deleteFrom('settings').where('key', '=', undefined as unknown as string);
    await expect(database.write((tx) => tx.run(query))).rejects.toThrow('query parameter must be');
    expect(await keysOf(database)).toEqual(['a']);
  });

  it('return only the columns of a shape, and reject a row that does not fit it', async () => {
    const database = await withSettings('1', '2', '3');
    const values = selectRows('settings', SETTING);
    expect(await database.first(values.where('key', '=', '1'), SETTING)).toEqual({ value: '1' });
    expect(await database.all(values.where('key', 'in', ['1', '2']), SETTING)).toHaveLength(2);
    const unfit = 'database column value has an unexpected value';
    await expect(database.first(values.where('key', '=', '3'), SETTING)).rejects.toThrow(unfit);
    await expect(database.query('SELECT value FROM settings', [], { value: 'integer' })).rejects.toThrow(unfit);
    await expect(database.query('SELECT key FROM settings', [], SETTING)).rejects.toThrow(unfit);
  });

  it('check rows against the model when a query has no shape', async () => {
    const database = await withSettings('a');
    const from = kysely.selectFrom('settings');
    await expect(database.all(from.select((eb) => eb.lit(1).as('value')))).rejects.toThrow('column value');
    await expect(database.all(from.select('value as other'))).rejects.toThrow('column other');
    const joined = from.leftJoin('operators', 'name', 'key').select('value');
    await expect(database.all(joined)).rejects.toThrow('query needs a shape');
  });

  it('cannot be written outside the write queue', async () => {
    await expect(kysely.deleteFrom('settings').execute()).rejects.toThrow('must be run by a database');
  });

  it('compile a precompiled query once for each structure of its arguments', async () => {
    const database = await withSettings('a', 'b', 'c');
    let builds = 0;
    const count = precompile((keys: readonly string[], except: { readonly value: string } | null) => {
      builds += 1;
      const query = countRows('settings').where('key', 'in', keys);
      return except === null ? query : query.where('value', '<>', except.value);
    });
    expect(await database.scalar(count(['a', 'b', 'c'], { value: 'a' }))).toBe(2);
    expect(await database.scalar(count(['x', 'y', 'c'], { value: 'b' }))).toBe(1);
    expect(builds).toBe(1);
    expect(await database.scalar(count(['a', 'b', 'c'], null))).toBe(3);
    expect(await database.scalar(count([], null))).toBe(0);
    expect(builds).toBe(3);
    const computing = precompile((key: string) => countRows('settings').where('key', 'like', `${key}%`));
    expect(() => computing('a')).toThrow('must not compute');
  });
});
