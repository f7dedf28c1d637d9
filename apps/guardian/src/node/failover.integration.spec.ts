// @tier full
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { type PostgresServer, sharePostgres } from '@wardkeep/testing/postgres';
import { BlackHole } from '../testing/black-hole.js';
import { startTestNode, type TestNode } from '../testing/test-node.js';

describeOnPostgres('a node whose database is lost during a commit', () => {
  let server: PostgresServer;
  let proxy: BlackHole;
  let node: TestNode;

  beforeAll(async () => {
    server = await sharePostgres();
    proxy = await BlackHole.before(await server.createDatabase('lost'));
    node = await startTestNode({ databaseUrl: proxy.url });
  });
  afterAll(async () => {
    await node.stop();
    proxy.close();
    await server.stop();
  });

  it('throws DATABASE_UNAVAILABLE, is not ready meanwhile, and then serves what was committed', async () => {
    const isReady = async (): Promise<boolean> =>
      (await node.call('admin', 'GET', '/health/ready')).body.checks.database;
    expect(await isReady()).toBe(true);
    const sprung = proxy.silenceAt({ after: 'node.card', text: 'COMMIT\0', loses: 'response' });
    const body = { name: 'Renamed', contact: 'at the harbour', urls: ['http://127.0.0.1:1'] };
    const renaming = node.call('console', 'PUT', '/admin/v1/node', { body });
    await sprung;
    proxy.isDown = true;
    expect(await isReady()).toBe(false);
    expect((await node.call('admin', 'GET', '/health/live')).status).toBe(200);
    expect(await renaming).toMatchObject({
      status: 503,
      headers: { 'retry-after': '5' },
      body: { code: 'DATABASE_UNAVAILABLE' },
    });
    proxy.isDown = false;
    for (let tries = 0; tries < 100 && !(await isReady()); tries++) await sleep(200);
    expect(await isReady()).toBe(true);
    // The card is held in memory, and the failed request did not update it.
    expect((await node.call('console', 'GET', '/admin/v1/card')).body).toMatchObject({ name: 'Renamed' });
  });
});
