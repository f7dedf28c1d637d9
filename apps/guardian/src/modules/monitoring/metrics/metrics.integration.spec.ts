// @tier ci
import { readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { CONDITION_IDS } from '@wardkeep/operator';
import { insertIfAbsent, TABLES } from '../../../platform/database/index.js';
import { OutboxRepository } from '../../../platform/outbox/outbox.repository.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestNodes,
} from '../../../testing/test-federation.js';
import { call } from '../../../testing/test-node.js';
import { SOFTWARE_COMMIT } from '../../membership/software-version.js';
import { StoredCountsRepository } from './stored-counts.repository.js';

const read = (path: string): string => readFileSync(new URL(`../../../../../../${path}`, import.meta.url), 'utf8');
const namesIn = (text: string): string[] => [
  ...new Set(text.match(/\b(?:wardkeep|process|nodejs)_[a-z0-9_]*[a-z0-9]\b/g)),
];

describeOnBothEngines('the metrics', (databases) => {
  let nodes: NodeFederation;
  let node: FederationNode;
  let portsWhenOff: object;
  const get = (path: string, method = 'GET') => call({ port: node.running.ports.metrics! }, method, path, {});
  const scrape = async (): Promise<string> => (await get('/metrics')).body;

  async function configure(metrics: object): Promise<void> {
    const path = join(node.folder, 'node.json');
    await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), metrics }));
  }

  beforeAll(async () => {
    const location = await databases.create();
    nodes = await startTestNodes(1, () => (location.provider === 'sqlite' ? {} : { databaseUrl: location.url }));
    node = nodes.nodes[0]!;
    portsWhenOff = node.running.ports;
    await node.stop();
    await configure({ port: 0 });
    await node.start();
  });
  afterAll(() => nodes.stop());

  it('are off by default, and have a listener of their own that serves nothing else', async () => {
    expect(Object.keys(portsWhenOff)).toEqual(['public', 'admin']);
    expect((await get('/metrics?a=b')).headers['content-type']).toMatch(/^text\/plain; version=0\.0\.4/);
    const others = [await get('/health/live'), await get('/admin/v1/card'), await get('/metrics', 'POST')];
    expect(others.map(({ status }) => status)).toEqual([404, 404, 405]);
    for (const listener of ['public', 'admin', 'console'] as const)
      expect(JSON.stringify((await node.call(listener, 'GET', '/metrics')).body)).not.toContain('wardkeep_');
  });

  it('label requests with the route template, never with what the client sent', async () => {
    for (const id of ['eriksson1', 'eriksson2']) {
      await node.call('admin', 'GET', `/admin/v1/cases/${id}?name=${id}`);
      await node.call('public', 'PROPFIND', `/v1/${id}`);
    }
    const route = 'listener="admin",method="GET",route="/admin/v1/cases/:claimId"';
    const other = 'wardkeep_http_requests_total{listener="public",method="other",route="other",status="404"} 2';
    await eventually(async () => (await scrape()).includes(other));
    const text = await scrape();
    expect(text).toContain(`wardkeep_http_requests_total{${route},status="401"} 2`);
    expect(text).toContain(`wardkeep_http_request_duration_seconds_count{${route}} 2`);
    expect(text).toContain('wardkeep_http_errors_total{listener="admin",code="UNAUTHENTICATED"} 2');
    expect(text).not.toMatch(/eriksson|Guardian 1|example\.org/);
  });

  it('include every metric that the rules, the dashboard and the docs name, and the docs name them all', async () => {
    const exported = namesIn((await scrape()).match(/^# TYPE \S+|^\w+_bucket/gm)!.join('\n'));
    const docs = read('docs/operations/monitoring.md');
    const named = namesIn(read('deploy/monitoring/alerts.yml') + read('deploy/monitoring/dashboard.json') + docs);
    expect(named.filter((name) => !exported.includes(name))).toEqual([]);
    expect(exported.filter((name) => /^wardkeep_(?!.*_bucket$)/.test(name) && !docs.includes(name))).toEqual([]);
  });

  it('count backup versions and claims by status', async () => {
    const database = await databases.open();
    const insert = (table: 'backups' | 'claims', status: string, at: number) => {
      const values = { text: `id${at}`, integer: at, blob: new Uint8Array([at]) };
      const row = Object.entries(TABLES[table].columns).map(([name, kind]) => [
        name,
        Reflect.get(values, kind) ?? null,
      ]);
      return database.write((tx) => tx.run(insertIfAbsent(table, { ...Object.fromEntries(row), status })));
    };
    for (const [at, status] of ['committed', 'committed', 'staged'].entries()) await insert('backups', status, at);
    await insert('claims', 'vetoed', 0);
    const counts = new StoredCountsRepository(database);
    expect([...(await counts.countBackups()), ...(await counts.countClaims())].filter(([, n]) => n > 0)).toEqual([
      ['wardkeep_backup_versions', 1, 'staged'],
      ['wardkeep_backup_versions', 2, 'committed'],
      ['wardkeep_claims', 1, 'vetoed'],
    ]);
  });

  it('count queued messages by kind', async () => {
    const database = await databases.open();
    const outbox = new OutboxRepository(database);
    for (const kind of ['mail', 'mail', 'push'])
      await database.write((tx) => outbox.insert(tx, { kind, destination: 'ann', payload: new Uint8Array(1) }, 1));
    const [message] = await outbox.lease('test', ['mail'], 1, 2, 1);
    await outbox.postpone('test', message!, 3, 'refused');
    expect((await new StoredCountsRepository(database).countOutbox()).toSorted()).toEqual([
      ['wardkeep_outbox_failing_messages', 0, 'push'],
      ['wardkeep_outbox_failing_messages', 1, 'mail'],
      ['wardkeep_outbox_messages', 1, 'push'],
      ['wardkeep_outbox_messages', 2, 'mail'],
    ]);
  });

  it('name the version of the root package and the commit of the build', async () => {
    const labels = `version="${JSON.parse(read('package.json')).version}",commit="${SOFTWARE_COMMIT}"`;
    expect(await scrape()).toContain(`wardkeep_build_info{${labels}} 1`);
  });

  it('continue while the node is sealed, and omit what is unknown', async () => {
    const state = async () => (await scrape()).match(/^wardkeep_(sealed|ready) \d$|^wardkeep_collector.* 0$/gm);
    expect(await state()).toEqual(['wardkeep_sealed 0', 'wardkeep_ready 1']);
    await node.admin('POST', '/seal', {});
    // The sealed application serves this request, so it has replaced the other one.
    await node.admin('GET', '/seal');
    expect(await state()).toEqual(['wardkeep_sealed 1', 'wardkeep_ready 0']);
    const text = await scrape();
    expect(text.match(/^wardkeep_condition\{/gm)).toHaveLength(CONDITION_IDS.length);
    expect(text).toContain('wardkeep_backup_versions{status="committed"} 0');
    expect(text).not.toMatch(/^wardkeep_federation_epoch/m);
    expect(/^wardkeep_disk_free_bytes [1-9]/m.test(text)).toBe(databases.provider === 'sqlite');
    await node.admin('POST', '/unseal', {});
    expect(await state()).toEqual(['wardkeep_sealed 0', 'wardkeep_ready 1']);
  });

  it('throw PORT_IN_USE at start, and leave nothing running', async () => {
    const {
      nodes: [other],
      stop,
    } = await startTestNodes(1);
    await node.stop();
    await configure({ port: other!.port });
    await expect(node.start()).rejects.toMatchObject({
      code: 'PORT_IN_USE',
      message: expect.stringContaining('metrics'),
    });
    await stop();
    await node.start();
    expect(node.running.ports.metrics).toBe(other!.port);
  });
});
