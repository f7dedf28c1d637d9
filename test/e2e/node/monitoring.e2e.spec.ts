// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { CONDITION_IDS, CONDITIONS } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { makeCertificate } from '../../faults/self-signed.js';
import { describeWith } from '../../support/prerequisites.js';
import { callConsole, ignoreCodes, type GuardianNode, RunningFederation, waitFor, World } from '../harness/index.js';
import { type Json, WARDKEEP, wardkeep, wardkeepText } from '../support/wardkeep.js';

const FOLDER = join(ROOT, 'deploy/monitoring');
const read = (name: string): string => readFileSync(join(FOLDER, name), 'utf8');
const doctorOf = ({ folder }: GuardianNode) => ['guardian', 'doctor', '--dir', folder];

describeWith(['promtool'], 'when promtool reads deploy/monitoring', () => {
  it.each(['check config prometheus.yml', 'test rules alerts.test.yml'])('passes %s', (command) => {
    const { status, stdout, stderr } = spawnSync('promtool', command.split(' '), { cwd: FOLDER, encoding: 'utf8' });
    expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: expect.stringContaining('SUCCESS') });
  });

  it('has a test for every alert', () => {
    const alerts = read('alerts.yml').match(/(?<=alert: )\w+/g)!;
    expect(alerts.filter((name) => !read('alerts.test.yml').includes(`alertname="${name}"`))).toEqual([]);
  });
});

describeWith(['prometheus', 'promtool'], 'when Prometheus scrapes a guardian', () => {
  let federation: RunningFederation;
  let node: GuardianNode;
  let prometheus: ChildProcess | undefined;
  let [metricsPort, webPort] = [0, 0];

  async function api(path: string): Promise<Json> {
    const body: Json = await (await fetch(`http://127.0.0.1:${webPort}/api/v1/${path}`)).json();
    if (body.status !== 'success') throw new Error(`${path}: ${body.error}`);
    return body.data;
  }
  const query = async (expression: string): Promise<Json[]> =>
    (await api(`query?query=${encodeURIComponent(expression)}`)).result;
  const until = (expression: string) => waitFor(expression, async () => (await query(expression)).length > 0);

  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 3, inProcess: true });
    node = federation.nodes[0]!;
    [metricsPort, webPort] = [await findFreePort(), await findFreePort()];
    await node.stop();
    const file = join(node.folder, 'node.json');
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), metrics: { port: metricsPort } }));
    node.plan = { ...node.plan, inProcess: false };
    await node.start();
    await node.untilReady();

    const config = read('prometheus.yml')
      .replace(/^alerting:\n( .*\n)+/m, '')
      .replaceAll('15s', '1s')
      .replace('- alerts.yml', `- ${join(FOLDER, 'alerts.yml')}`)
      .replace('127.0.0.1:8423', `127.0.0.1:${metricsPort}`);
    expect(config).not.toContain('alertmanagers');
    const { world } = federation;
    writeFileSync(world.path('prometheus.yml'), config);
    const options = [
      `--config.file=${world.path('prometheus.yml')}`,
      `--storage.tsdb.path=${world.path('tsdb')}`,
      `--web.listen-address=127.0.0.1:${webPort}`,
    ];
    prometheus = spawn('prometheus', options, { stdio: 'ignore' });
    await waitFor(
      'Prometheus to be ready',
      async () => (await fetch(`http://127.0.0.1:${webPort}/-/ready`).catch(ignoreCodes('ECONNREFUSED')))?.ok,
    );
    await until('up == 1');
  });
  afterAll(async () => {
    if (prometheus?.kill('SIGKILL') === true) await once(prometheus, 'exit');
    await federation.world.close();
  });

  it("gets metrics that pass promtool's lint, and a rule for every condition", async () => {
    const text = await (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text();
    const input = `${text.match(/^(# \w+ )?wardkeep_.*$/gm)!.join('\n')}\n`;
    expect(spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' })).toMatchObject({
      stderr: '',
      status: 0,
    });
    const { groups } = await api('rules');
    const { rules } = groups.find(({ name }: Json) => name === 'wardkeep-conditions');
    expect(rules.map(({ query: rule, labels, annotations }: Json) => [rule, labels.severity, annotations])).toEqual(
      CONDITION_IDS.map((id) => {
        const { severity, summary, remedy: description } = CONDITIONS[id];
        return [`wardkeep_condition{condition="${id}"} == 1`, severity, { summary, description }];
      }),
    );
  });

  it("answers the dashboard's queries", async () => {
    await until('sum(wardkeep_peer_up) == 2 and sum(wardkeep_federation_quorum) == 2');
    await until('rate(wardkeep_http_requests_total{listener="public"}[1m])');
    const panels: Json[] = JSON.parse(read('dashboard.json')).panels.filter(({ type }: Json) => type !== 'row');
    const empty: string[] = [];
    for (const { title, targets } of panels) {
      const expressions = targets.map(({ expr }: Json) =>
        expr.replaceAll('$instance', '.*').replaceAll('$__rate_interval', '1m'),
      );
      if ((await Promise.all(expressions.map(query))).flat().length === 0) empty.push(title);
    }
    expect(empty.filter((title) => title !== 'Outgoing messages')).toEqual([]);
  });

  it('fires an alert when both peers are gone, which doctor reports too', async () => {
    for (const peer of federation.nodes.slice(1)) await peer.stop();
    // Both requests make the node contact its peers now, instead of at its next round.
    await node.post('/admin/v1/federation/urls', { urls: [node.url] });
    await waitFor('the quorum to be lost', async () => {
      await node.get('/admin/v1/federation');
      const { pending } = await node.get('/admin/v1/conditions');
      return pending.some(({ id }: Json) => id === 'quorum-lost');
    });
    const { code, json } = await wardkeep(doctorOf(node));
    expect([code, json.ok, json.code]).toEqual([1, false, 'NODE_UNHEALTHY']);
    const { remedy } = CONDITIONS['quorum-lost'];
    expect(json.checks).toContainEqual(expect.objectContaining({ status: 'failed', condition: 'quorum-lost', remedy }));

    node.shiftClock((CONDITIONS['quorum-lost'].raiseAfterMinutes + 1) * 60_000);
    await until('ALERTS{alertname="WardkeepQuorumLost", alertstate="firing"}');
    await until('sum(wardkeep_peer_up) == 0');
    await node.kill9();
    await until('ALERTS{alertname="WardkeepNodeDown", alertstate="pending"}');
  });
});

describe('when doctor runs beside a node process with TLS', () => {
  const world = new World();
  let node: GuardianNode;
  let cert: string;

  beforeAll(async () => {
    const tls = await makeCertificate(world.path('tls'));
    cert = tls.cert;
    node = await world.makeNode({ tls });
    await node.start();
    const url = `http://127.0.0.1:${await findFreePort()}`;
    await callConsole(join(node.folder, 'node.sock'), 'PUT', '/admin/v1/webhook', { url });
  });
  afterAll(() => world.close());

  it('fails a certificate that is not trusted, and exits with 0 once it is', async () => {
    const untrusted = await wardkeepText(doctorOf(node));
    expect(untrusted.stdout).toMatch(/^FAILED +public-url +https:.* not trusted .*\n +-> Serve the full chain/m);
    expect([untrusted.code, untrusted.stderr]).toEqual([1, 'wardkeep: 1 problem found; 1 check skipped\n']);

    const env = { ...process.env, NODE_EXTRA_CA_CERTS: cert };
    const { status, stdout } = spawnSync(process.execPath, [WARDKEEP, ...doctorOf(node)], { env, encoding: 'utf8' });
    expect(stdout).toMatch(/reaches this node, with a valid certificate\.$[^]*^No problem found; 1 check skipped\.$/m);
    expect(status).toBe(0);
  });

  it('changes no file after a crash, not even the write-ahead log', async () => {
    await node.kill9();
    // SQLite rebuilds its shared-memory index for any reader.
    const digests = () =>
      readdirSync(node.folder, { withFileTypes: true }).map((entry) => [
        entry.name,
        entry.isFile() && !entry.name.endsWith('-shm')
          ? createHash('sha256')
              .update(readFileSync(join(node.folder, entry.name)))
              .digest('hex')
          : null,
      ]);
    const before = digests();
    expect(readFileSync(join(node.folder, 'guardian.db-wal')).length).toBeGreaterThan(0);
    const { json } = await wardkeep(doctorOf(node));
    expect(json.checks.filter(({ status }: Json) => status === 'failed')).toMatchObject([{ check: 'node' }]);
    expect(digests()).toEqual(before);
  });
});
