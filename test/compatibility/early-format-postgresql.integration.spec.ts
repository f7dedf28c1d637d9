// @tier full
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { sharePostgres, type PostgresServer } from '@wardkeep/testing/postgres';
import pg from 'pg';
import { frozenExport, readFixture, rowsOf, runWardkeep, unpackNode } from './early-format/fixture.js';

const ALL_DATA = "SELECT schema_to_xml('public', true, false, '')::text AS data";

describeOnPostgres('an early-format node', () => {
  let server: PostgresServer;
  let client: pg.Client;
  let [work, url] = ['', ''];
  const guardian = async (...args: string[]) =>
    (await runWardkeep(work, ['guardian', ...args], { DATABASE_URL: url })).json;

  beforeAll(async () => {
    work = mkdtempSync(join(tmpdir(), 'wardkeep-early-'));
    unpackNode(3, join(work, 'chen'));
    server = await sharePostgres();
    url = await server.createDatabase('early');
    client = new pg.Client({ connectionString: url });
    await client.connect();
    // Without the lines that only psql understands.
    await client.query(
      readFixture('guardian-3.sql.gz')
        .toString()
        .replace(/^\\(un)?restrict .*$/gm, ''),
    );
  }, 60_000);

  afterAll(async () => {
    await client.end();
    await server.stop();
    rmSync(work, { recursive: true, force: true });
  });

  it('is recognised and exported without a change to its database', async () => {
    const before = (await client.query<{ data: string }>(ALL_DATA)).rows;
    expect(before[0]?.data).toContain('backup_parts');
    expect(await guardian('start', '--dir', 'chen')).toMatchObject({ code: 'DATABASE_EARLY_FORMAT' });
    const init = await guardian('init', '--dir', 'new', '--name', 'Chen', '--url', 'https://chen.example');
    expect(init).toMatchObject({ code: 'DATABASE_EARLY_FORMAT' });
    const made = await guardian('backup', '--dir', 'chen', '--out', 'chen.wkshare', '--unencrypted');
    expect(made.header).toMatchObject({ format: 1001, guardian: 'Chen', backups: 8, place: { index: 3 } });
    // The order of rows depends on the server's collation.
    expect(rowsOf(readFileSync(join(work, 'chen.wkshare'))).sort()).toEqual(rowsOf(frozenExport(3)).sort());
    expect((await client.query(ALL_DATA)).rows).toEqual(before);
  }, 120_000);

  it('asks for DATABASE_URL when it is missing', async () => {
    const { json } = await runWardkeep(work, ['guardian', 'backup', '--dir', 'chen', '--out', 'none', '--unencrypted']);
    expect(json).toMatchObject({ code: 'KEYS_MISSING', message: expect.stringContaining('DATABASE_URL') });
  }, 60_000);
});
