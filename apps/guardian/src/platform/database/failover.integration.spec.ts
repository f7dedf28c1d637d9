// @tier full
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, startPostgres } from '@wardkeep/testing/postgres';
import pg from 'pg';
import { BlackHole } from '../../testing/black-hole.js';
import { countWhere, insertRow } from '../../testing/tables.js';
import { toStartError } from '../system-fault.js';
import { migrate } from './migrations.js';
import { PostgresDatabase } from './postgres-database.js';
import { type PostgresLimits, PostgresSession } from './postgres-session.js';

const LIMITS: PostgresLimits = { connectMs: 1500, silenceMs: 500, writeMs: 1000, lockMs: 200, recoveryMs: 200 };
const UNAVAILABLE = { code: 'DATABASE_UNAVAILABLE' };

/** Repeats an attempt while the database is unavailable, as a client does after a 503. */
async function eventually<T>(attempt: () => Promise<T>): Promise<T> {
  for (const end = Date.now() + 20_000; ; await sleep(20)) {
    try {
      return await attempt();
    } catch (error) {
      if ((error as { code?: string }).code !== UNAVAILABLE.code || Date.now() > end) throw error;
    }
  }
}

describeOnPostgres('when connections go silent', () => {
  // A server of its own, because some tests change its replication settings.
  let server: PostgresServer;
  let url: string;
  let admin: pg.Client;
  let proxy: BlackHole;
  let database: PostgresDatabase;
  let committed: string[];

  const put = (key: string, into = database): Promise<void> =>
    into.write(async (tx) => {
      await insertRow(tx, 'settings', { key, value: 'x' });
      tx.afterCommit(() => committed.push(key));
    });
  const count = (key: string): Promise<number> => countWhere(database, 'settings', { key });

  beforeAll(async () => {
    server = await startPostgres();
    url = await server.createDatabase('failover');
    await migrate({ provider: 'postgresql', url });
    admin = new pg.Client({ connectionString: url });
    await admin.connect();
  });
  beforeEach(async () => {
    await admin.query('DELETE FROM settings');
    proxy = await BlackHole.before(url);
    database = new PostgresDatabase(proxy.url, LIMITS);
    committed = [];
    await eventually(() => Promise.all(['a', 'b', 'c'].map(count)));
  });
  afterEach(async () => {
    await database.close();
    proxy.close();
  });
  afterAll(async () => {
    await admin.end();
    await server.stop();
  });

  it.each<[string, () => Promise<unknown>]>([
    ['a write', () => put('a')],
    ['a read', () => count('a')],
    ['a read through Prisma', async () => (await database.prisma()).setting.count()],
  ])('moves %s from an idle connection to a new one', async (_, use) => {
    proxy.silence();
    await expect(use().then(() => 'done')).resolves.toBe('done');
  });

  it.each([
    ['before a statement', { text: 'insert into', loses: 'request' }, 0],
    ['in the middle of a statement', { text: 'insert into', loses: 'half' }, 0],
    // With its terminator, because a transaction begins with READ COMMITTED.
    ['before the commit arrives', { text: 'COMMIT\0', loses: 'request' }, 0],
    ['after the commit', { text: 'COMMIT\0', loses: 'response' }, 1],
  ] as const)(
    'rejects a write that is cut off %s, and resumes although its session lives on',
    async (_, trap, rows) => {
      void proxy.silenceAt(trap);
      await expect(put('cut')).rejects.toMatchObject(UNAVAILABLE);
      await eventually(() => put('next'));
      expect(committed).toEqual(['next']);
      expect(await count('cut')).toBe(rows);
    },
  );

  it('throws DATABASE_UNAVAILABLE for all waiting work during an outage, and resumes afterwards', async () => {
    const prisma = await database.prisma();
    proxy.isDown = true;
    proxy.silence();
    const writes = Array.from({ length: 1000 }, (_, at) => put(String(at)));
    for (const outcome of await Promise.allSettled([...writes, count('a'), prisma.setting.count()]))
      expect(outcome).toMatchObject({ reason: UNAVAILABLE });
    proxy.isDown = false;
    await eventually(() => put('next'));
    expect(committed).toEqual(['next']);
  });

  it('waits for a slow statement while the server works on it, but not for a silent one', async () => {
    const session = await PostgresSession.connect(proxy.url, LIMITS);
    await expect(session.query('SELECT 1 AS n FROM pg_sleep(?)', [1.3])).resolves.toEqual([{ n: 1 }]);
    proxy.silence();
    const error = await session.query('SELECT 1', []).catch((cause: unknown) => toStartError(cause, 'cannot restore'));
    expect(error).toMatchObject({ name: 'StartError', ...UNAVAILABLE });
    await session.end();
  });

  it('acknowledges nothing that a synchronous standby has not confirmed', async () => {
    const requireStandby = async (name: string): Promise<void> => {
      await admin.query(`ALTER SYSTEM SET synchronous_standby_names = '${name}'`);
      await admin.query('SELECT pg_reload_conf()');
    };
    const cancelWait = async (): Promise<void> => {
      const cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
      for (const end = Date.now() + 20_000; (await admin.query(cancel)).rowCount === 0; await sleep(20))
        if (Date.now() > end) throw new Error('no commit waits');
    };
    const options = encodeURIComponent('-c synchronous_commit=on -c client_min_messages=error');
    const replicated = new PostgresDatabase(`${url}?options=${options}`, { ...LIMITS, writeMs: 15_000 });
    try {
      await requireStandby('absent');
      // The setting takes effect a moment later.
      let key = '';
      const writeUntilRejected = async (): Promise<unknown> => {
        for (let at = 0; ; at++) await put((key = `key ${String(at)}`), replicated);
      };
      await Promise.all([expect(writeUntilRejected()).rejects.toMatchObject(UNAVAILABLE), cancelWait()]);
      expect(committed).not.toContain(key);
      // The primary has the row, so a repeated request would find it and succeed.
      expect(await count(key)).toBe(1);
      await expect(countWhere(replicated, 'settings', { key })).rejects.toMatchObject(UNAVAILABLE);
      await requireStandby('');
      expect(await eventually(() => countWhere(replicated, 'settings', { key }))).toBe(1);
    } finally {
      await requireStandby('');
      await replicated.close();
    }
  });

  it('rejects a write that ignored a failed statement, which the server rolls back without an error', async () => {
    const write = database.write(async (tx) => {
      await insertRow(tx, 'settings', { key: 'a', value: 'x' });
      await insertRow(tx, 'settings', { key: 'a', value: 'x' }).catch(() => undefined);
    });
    await expect(write).rejects.toThrow('rolled back');
  });

  it('sends the concurrent statements of a write one at a time', async () => {
    const keys = ['a', 'b', 'c', 'd'];
    await database.write((tx) => Promise.all(keys.map((key) => insertRow(tx, 'settings', { key, value: 'x' }))));
    expect(await countWhere(database, 'settings', {})).toBe(keys.length);
  });
});
