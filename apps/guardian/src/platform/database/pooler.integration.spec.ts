import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, startPostgres } from '@wardkeep/testing/postgres';
import pg from 'pg';
import { migrate } from './migrations.js';
import { ensureMigrated } from './open-database.js';
import { PostgresDatabase } from './postgres-database.js';
import { countWhere, insertRow } from '../../testing/tables.js';

/** Start parameters that pgbouncer passes on; it refuses all others (`ignore_startup_parameters`). */
const PASSED = ['user', 'database', 'application_name', 'client_encoding', 'DateStyle', 'TimeZone'];

/** Names of the start parameters in the first message of a connection (PostgreSQL, 54.7 StartupMessage). */
function parametersOf(message: Buffer): string[] {
  const parts = message.subarray(8).toString().split('\0');
  return parts.filter((part, at) => at % 2 === 0 && part !== '');
}

function refusal(name: string): Buffer {
  const fields = ['SFATAL', 'VFATAL', 'C08P01', `Munsupported startup parameter: ${name}`];
  const body = Buffer.from(`${fields.join('\0')}\0\0`);
  const head = Buffer.alloc(5);
  head.write('E');
  head.writeInt32BE(body.length + 4, 1);
  return Buffer.concat([head, body]);
}

/** A proxy that filters startup parameters as pgbouncer does. */
function startPooler(port: number, passed: readonly string[]): Promise<Server> {
  const pooler = createServer((client: Socket) => {
    client.on('error', () => undefined);
    client.once('data', (message: Buffer) => {
      const refused = parametersOf(message).find((name) => !passed.includes(name));
      if (refused !== undefined) {
        client.end(refusal(refused));
        return;
      }
      const server = connect(port, '127.0.0.1', () => {
        server.write(message);
        client.pipe(server).pipe(client);
      });
      server.on('error', () => client.destroy());
      client.on('close', () => server.destroy());
    });
  });
  return new Promise((resolve) => pooler.listen(0, '127.0.0.1', () => resolve(pooler)));
}

describe('when the server is not PostgreSQL', () => {
  it('throws DATABASE_UNAVAILABLE and points to the host and port in DATABASE_URL', async () => {
    const other = createServer((client) => client.end());
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    const { port } = other.address() as AddressInfo;
    const lost = ensureMigrated({ provider: 'postgresql', url: `postgresql://u:p@127.0.0.1:${String(port)}/none` });
    await expect(lost).rejects.toMatchObject({
      code: 'DATABASE_UNAVAILABLE',
      message: expect.stringContaining('host and port in DATABASE_URL'),
    });
    other.close();
  });
});

describeOnPostgres('behind a pooler that rejects startup parameters', () => {
  let server: PostgresServer;
  let direct: string;
  const poolers: Server[] = [];

  beforeAll(async () => {
    server = await startPostgres();
    direct = await server.createDatabase('pooled');
  }, 60_000);
  afterAll(async () => {
    for (const pooler of poolers) pooler.close();
    await server.stop();
  }, 60_000);

  const through = async (passed: readonly string[]): Promise<string> => {
    const pooler = await startPooler(Number(new URL(direct).port), passed);
    poolers.push(pooler);
    const url = new URL(direct);
    url.port = String((pooler.address() as AddressInfo).port);
    return url.href;
  };

  it('migrates, writes and reads, and still sets the idle transaction timeout', async () => {
    const url = await through(PASSED);
    await migrate({ provider: 'postgresql', url });
    const database = new PostgresDatabase(url);
    try {
      const [row] = await database.write(async (tx) => {
        await insertRow(tx, 'settings', { key: 'a', value: 'b' });
        return tx.query("SELECT current_setting('idle_in_transaction_session_timeout') AS value", [], {
          value: 'text',
        });
      });
      expect(row).toEqual({ value: '20s' });
      expect(await countWhere(database, 'settings', {})).toBe(1);
    } finally {
      await database.close();
    }
  });

  it.each<[string, (database: PostgresDatabase) => Promise<unknown>]>([
    ['writes', (database) => database.write((tx) => insertRow(tx, 'settings', { key: 'a', value: 'b' }))],
    ['reads', (database) => countWhere(database, 'settings', {})],
  ])('%s although the server was just closing the connection', async (name, use) => {
    const url = await server.createDatabase(`closing_${name}`);
    await migrate({ provider: 'postgresql', url });
    const database = new PostgresDatabase(url);
    const other = new pg.Client({ connectionString: url });
    await other.connect();
    try {
      await countWhere(database, 'settings', {});
      const { rows } = await other.query<{ pid: number }>(
        'SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()',
      );
      // Suspend the backends, so that the query is sent before they can report their termination.
      for (const { pid } of rows) process.kill(pid, 'SIGSTOP');
      for (const { pid } of rows) await other.query('SELECT pg_terminate_backend($1)', [pid]);
      const used = use(database);
      await setTimeout(100);
      for (const { pid } of rows) process.kill(pid, 'SIGCONT');
      await expect(used).resolves.toBeDefined();
    } finally {
      await other.end();
      await database.close();
    }
  });

  it.each(['repeatable read', 'serializable'])('writers see earlier commits if the default is %s', async (level) => {
    const url = new URL(await server.createDatabase(level.replace(' ', '_')));
    url.searchParams.set('options', `-c default_transaction_isolation=${level.replace(' ', '\\ ')}`);
    await Promise.all([1, 2].map(() => migrate({ provider: 'postgresql', url: url.href })));
    const [first, second] = [new PostgresDatabase(url.href), new PostgresDatabase(url.href)];
    try {
      const { seen } = await first.write(async (tx) => {
        await insertRow(tx, 'settings', { key: 'a', value: 'b' });
        const waiting = second.write((later) => countWhere(later, 'settings', {}));
        while ((await tx.query('SELECT mode FROM pg_locks WHERE NOT granted', [], { mode: 'text' })).length === 0)
          await setTimeout(10);
        return { seen: waiting };
      });
      expect(await seen).toBe(1);
    } finally {
      await Promise.all([first.close(), second.close()]);
    }
  });

  it('throws DATABASE_UNAVAILABLE and mentions the pooler if application_name is rejected', async () => {
    const lost = ensureMigrated({ provider: 'postgresql', url: await through(['user', 'database']) });
    await expect(lost).rejects.toMatchObject({
      code: 'DATABASE_UNAVAILABLE',
      message: expect.stringContaining('pooler'),
    });
  });
});
