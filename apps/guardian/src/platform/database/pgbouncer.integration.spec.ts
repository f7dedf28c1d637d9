// @tier full
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type PostgresServer, startPostgres } from '@wardkeep/testing/postgres';
import { checkDatabase } from '../../node/doctor/check-database.js';
import { migrate } from './migrations.js';
import { POSTGRES_LIMITS, PostgresSession } from './postgres-session.js';

const minorVersion = Number(/PgBouncer 1\.(\d+)/.exec(String(spawnSync('pgbouncer', ['--version']).stdout))?.[1]);

if (minorVersion > 0 || process.env.WARDKEEP_REQUIRE_PREREQUISITES === '1')
  describeOnPostgres('behind PgBouncer', tests);
else describe.skip('on postgresql behind PgBouncer (needs pgbouncer)', tests);

function tests(): void {
  let server: PostgresServer;
  let direct: string;
  let folder: string;
  const poolers: ChildProcess[] = [];
  const sessions: PostgresSession[] = [];

  beforeAll(async () => {
    server = await startPostgres();
    direct = await server.createDatabase('pooled');
    await migrate({ provider: 'postgresql', url: direct });
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-pgbouncer-'));
    await chmod(folder, 0o755);
  });
  afterAll(async () => {
    for (const session of sessions) await session.end();
    for (const pooler of poolers) if (pooler.kill('SIGKILL')) await once(pooler, 'close');
    await server.stop();
    await rm(folder, { recursive: true });
  });

  async function startPooler(...settings: string[]): Promise<string> {
    const url = new URL(direct);
    const target = `* = host=127.0.0.1 port=${url.port} user=${url.username} password=${url.password}`;
    url.port = String(await findFreePort());
    const file = join(folder, `${url.port}.ini`);
    const listener = ['listen_addr = 127.0.0.1', `listen_port = ${url.port}`, 'unix_socket_dir =', 'auth_type = any'];
    // Later versions keep prepared statements by default.
    const untracked = minorVersion >= 21 ? ['max_prepared_statements = 0'] : [];
    await writeFile(
      file,
      ['[databases]', target, '[pgbouncer]', ...listener, ...untracked, ...settings, ''].join('\n'),
    );
    await chmod(file, 0o644);
    const pooler = spawn('pgbouncer', [...(process.getuid?.() === 0 ? ['--user=nobody'] : []), file]);
    poolers.push(pooler);
    let log = '';
    await new Promise<void>((resolve, reject) => {
      pooler.stderr.on('data', (chunk) => (log += chunk).includes('process up') && resolve());
      pooler.once('close', () => reject(new Error(log)));
    });
    return url.href;
  }

  async function connect(url: string): Promise<PostgresSession> {
    sessions.push(await PostgresSession.connect(url, POSTGRES_LIMITS));
    return sessions.at(-1)!;
  }

  async function diagnose(databaseUrl: string): Promise<string> {
    const options = { node: 'stopped', databaseUrl, stepMs: 60_000 } as const;
    const { findings } = await checkDatabase({ folder, file: { database: 'postgresql' } }, options, async () => null);
    return findings.map(({ status, message }) => `${status}: ${message}`).join('\n');
  }

  it("returns each statement's own rows when two processes share a server connection", async () => {
    const url = await startPooler('pool_mode = transaction', 'default_pool_size = 1');
    const ask = await Promise.all(
      ['first', 'second'].map(async (name) => {
        const instance = await import(`./postgres-session.js?instance=${name}`);
        const session = await connect(url);
        return async () => (await session.runBatch([instance.statementOf(`SELECT '${name}' AS name`, [])]))[0]?.rows;
      }),
    );
    const rows = [];
    for (const each of [...ask, ...ask]) rows.push(await each());
    expect(rows).toEqual(['first', 'second', 'first', 'second'].map((name) => [{ name }]));
  });

  it.each([0, 1])('doctor reports transaction pooling each time, with server_round_robin = %i', async (rotates) => {
    const url = await startPooler('pool_mode = transaction', `server_round_robin = ${rotates}`);
    const clients = [await connect(url), await connect(url)];
    for (const text of ['BEGIN', 'COMMIT']) for (const client of clients) await client.run({ text });
    expect(await diagnose(url)).toContain('failed: A connection pooler');
    expect(await diagnose(url)).toContain('failed: A connection pooler');
  });

  it('doctor accepts session pooling', async () => {
    const findings = await diagnose(await startPooler('pool_mode = session'));
    expect(findings).toMatch(/^ok:/);
    expect(findings).not.toContain('failed:');
  });

  it.each(['off', 'on'])('doctor warns of synchronous_commit = %s only if it is off', async (value) => {
    await (await connect(direct)).run({ text: `ALTER ROLE CURRENT_USER SET synchronous_commit = ${value}` });
    expect((await diagnose(direct)).includes('warning: The server runs with synchronous_commit')).toBe(value === 'off');
  });
}
