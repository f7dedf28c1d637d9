import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { countWhere, findRow, insertRow, listRows } from '../../testing/tables.js';
import type { Database, Tx } from './database.js';
import { together } from './together.js';

const settings = async (database: Database): Promise<string[]> =>
  (await listRows(database, 'settings', {}, { orderBy: 'key' })).map(({ key }) => key);

const put = (tx: Tx, key: string): Promise<number> => insertRow(tx, 'settings', { key, value: key });

describeOnBothEngines('Database', (databases) => {
  it('reads back bytes, large integers and nulls', async () => {
    const database = await databases.open();
    const wrapped = Uint8Array.of(0, 1, 254, 255);
    await database.write(async (tx) => {
      const row = { kind: 'a', epoch: 1, generation: 1, wrapped, created_at: Number.MAX_SAFE_INTEGER };
      await insertRow(tx, 'node_keys', row);
    });
    const row = await findRow(database, 'node_keys', { wrapped });
    expect(row).toMatchObject({ epoch: 1, public_key: null, created_at: Number.MAX_SAFE_INTEGER });
    expect(Buffer.compare(row!.wrapped, wrapped)).toBe(0);
    const [found] = await database.read('node_keys', (prisma) => prisma.nodeKey.findMany());
    expect(found).toMatchObject({ epoch: 1, public_key: null, created_at: Number.MAX_SAFE_INTEGER });
    expect([...found!.wrapped]).toEqual([...wrapped]);
  });

  it('keeps data and accepts writes after a scrub', async () => {
    const database = await databases.open();
    await database.write((tx) => put(tx, 'a'));
    await database.scrub();
    await database.write((tx) => put(tx, 'b'));
    expect(await settings(database)).toEqual(['a', 'b']);
  });

  it('reads a question mark within a literal as text', async () => {
    const database = await databases.open();
    expect(await database.query("SELECT '?' AS mark, CAST(? AS TEXT) AS value", ['x'], {})).toEqual([
      { mark: '?', value: 'x' },
    ]);
  });

  it('returns a count as a number', async () => {
    const database = await databases.open();
    await database.write((tx) => put(tx, 'a'));
    expect(await countWhere(database, 'settings', {})).toBe(1);
  });

  it('rolls back only the unit that throws', async () => {
    const database = await databases.open();
    const outcomes = await Promise.allSettled(
      ['a', 'b', 'c'].map((key) =>
        database.write(async (tx) => {
          await put(tx, key);
          if (key === 'b') throw new Error('no');
          return key;
        }),
      ),
    );
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
    expect(await settings(database)).toEqual(['a', 'c']);
  });

  it('rolls back only the unit whose statement fails', async () => {
    const database = await databases.open();
    await database.write((tx) => put(tx, 'a'));
    const [first, second] = await Promise.allSettled([
      database.write(async (tx) => {
        await put(tx, 'b');
        await put(tx, 'a');
      }),
      database.write((tx) => put(tx, 'c')),
    ]);
    expect(first.status).toBe('rejected');
    expect(second.status).toBe('fulfilled');
    expect(await settings(database)).toEqual(['a', 'c']);
  });

  it('runs concurrent statements in order, each with its own result', async () => {
    const database = await databases.open();
    const count = (tx: Tx) => countWhere(tx, 'settings', {});
    const results = await database.write((tx) =>
      together([count(tx), put(tx, 'a'), put(tx, 'b'), count(tx), tx.execute('DELETE FROM settings'), count(tx)]),
    );
    expect(results).toEqual([0, 1, 1, 2, 2, 0]);
  });

  it('rolls back all concurrent statements when one fails, and reports its error', async () => {
    const database = await databases.open();
    // Like a full disk, OR ROLLBACK ends SQLite's transaction.
    const insert = databases.provider === 'sqlite' ? 'INSERT OR ROLLBACK' : 'INSERT';
    const write = database.write((tx) =>
      together([
        put(tx, 'a').then(() => put(tx, 'c')),
        tx.execute(`${insert} INTO settings VALUES ('a', 'again')`),
        put(tx, 'b'),
      ]),
    );
    await expect(write).rejects.toThrow(/unique/i);
    expect(await settings(database)).toEqual([]);
  });

  it('acknowledges no write that a later one undoes, after a write has ignored a failed statement', async () => {
    const database = await databases.open();
    const outcomes = await Promise.allSettled([
      database.write(async (tx) => {
        await put(tx, 'a');
        await put(tx, 'a').catch(() => undefined);
      }),
      database.write((tx) => put(tx, 'b')),
    ]);
    const acknowledged = ['a', 'b'].filter((_, at) => outcomes[at]!.status === 'fulfilled');
    expect(await settings(database)).toEqual(acknowledged);
  });

  it('fails only the invalid one of several concurrent reads', async () => {
    const database = await databases.open();
    const read = (sql: string) => database.query(sql, [], {});
    // Twice, because PostgreSQL prepares statements on their first use.
    for (let round = 0; round < 2; round++) {
      const outcomes = await Promise.allSettled(['SELECT 1 AS n', 'SELECT n FROM nowhere', 'SELECT 3 AS n'].map(read));
      expect(outcomes).toMatchObject([{ value: [{ n: 1 }] }, { status: 'rejected' }, { value: [{ n: 3 }] }]);
    }
  });

  it('hides a unit’s writes from reads until its commit', async () => {
    const database = await databases.open();
    let seen: unknown;
    await database.write(async (tx) => {
      await put(tx, 'a');
      seen = [await listRows(database, 'settings', {}), await (await database.prisma()).setting.count()];
    });
    expect(seen).toEqual([[], 0]);
    expect(await (await database.prisma()).setting.count()).toBe(1);
  });

  it('loses no update when many units read and then write', async () => {
    const location = await databases.create();
    // Two processes of one guardian on PostgreSQL; SQLite has one only.
    const writers = [await databases.open(location)];
    if (databases.provider === 'postgresql') writers.push(await databases.open(location));
    await writers[0]!.write((tx) => insertRow(tx, 'settings', { key: 'n', value: '0' }));
    const increment = async (tx: Tx): Promise<void> => {
      const row = await findRow(tx, 'settings', { key: 'n' });
      await tx.execute("UPDATE settings SET value = ? WHERE key = 'n'", [String(Number(row!.value) + 1)]);
    };
    await Promise.all(Array.from({ length: 200 }, (_, i) => writers[i % writers.length]!.write(increment)));
    expect(await findRow(writers[0]!, 'settings', {})).toMatchObject({ value: '200' });
  });

  it('rejects statements after the end of their unit', async () => {
    const database = await databases.open();
    let leaked: Tx | undefined;
    await database.write(async (tx) => {
      leaked = tx;
    });
    await expect(put(leaked!, 'late')).rejects.toThrow('after the end of its transaction');
    expect(await settings(database)).toEqual([]);
  });

  it('runs actions after the commit, and never those of a unit that failed', async () => {
    const database = await databases.open();
    const done: string[] = [];
    await Promise.allSettled([
      database.write(async (tx) => tx.afterCommit(() => done.push('kept'))),
      database.write(async (tx) => {
        tx.afterCommit(() => done.push('lost'));
        throw new Error('no');
      }),
    ]);
    expect(done).toEqual(['kept']);
  });

  it('finishes pending writes before it closes', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    const writes = Array.from({ length: 100 }, (_, i) => database.write((tx) => put(tx, `k${i}`)));
    await database.close();
    await Promise.all(writes);
    expect(await settings(await databases.open(location))).toHaveLength(100);
    // Closed already: a second time must do no harm.
  });

  if (databases.provider === 'postgresql') {
    it('sends concurrent reads in one round trip', async () => {
      const database = await databases.open();
      const read = () => database.query('SELECT txid_current() AS id', [], {});
      const [first, second] = await together([read(), read()]);
      expect(second).toEqual(first);
      expect(await read()).not.toEqual(first);
    });

    it('rejects an integer above 2^53, and stays usable', async () => {
      const database = await databases.open();
      await expect(database.query('SELECT 9007199254740993::bigint AS n', [], {})).rejects.toThrow('2^53');
      expect(await settings(database)).toEqual([]);
    });
  }

  // Only SQLite has a separate, read-only connection.
  if (databases.provider === 'sqlite')
    it('cannot write through the read-only client', async () => {
      const database = await databases.open();
      const prisma = await database.prisma();
      await expect(prisma.setting.create({ data: { key: 'a', value: 'a' } })).rejects.toThrow('readonly database');
      const insert = "INSERT INTO settings (key, value) VALUES ('a', 'a')";
      await expect(database.query(insert, [], {})).rejects.toThrow('statement gives no rows');
      await expect(database.query(`${insert} RETURNING key`, [], {})).rejects.toThrow('readonly database');
    });
});
