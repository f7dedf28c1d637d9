// @tier ci
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, type Server } from 'node:http';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { OperatorsRepository } from '../../modules/auth/operators.repository.js';
import { WebhookSettingsRepository } from '../../modules/notifications/webhooks/webhook-settings.repository.js';
import type { StartOptions } from '../../platform/config/node-config.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { connectForMigration } from '../../platform/database/migration-connection.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { startMailServer } from '../../testing/mail-server.js';
import { eventually, type FederationNode, startTestNodes } from '../../testing/test-federation.js';
import { diagnoseNode } from './diagnose-node.js';

const SHORT_STEP_MS = 200;
const PASSWORD = 'smtp secret 7391';

let node: FederationNode;
let cleanUps: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.toReversed()) await cleanUp();
  cleanUps = [];
});

async function startNode(databaseUrl?: string): Promise<FederationNode> {
  const started = await startTestNodes(1, () => (databaseUrl === undefined ? {} : { databaseUrl }));
  cleanUps.push(() => started.stop());
  return started.nodes[0]!;
}

/** Runs the doctor, and checks what must hold for every report. */
async function diagnose(place: Partial<StartOptions> = {}, stepMs?: number) {
  const report = await diagnoseNode({ ...node.place, ...place }, stepMs);
  expect(report.checks.filter(({ status, remedy }) => status !== 'ok' && !remedy)).toEqual([]);
  expect(JSON.stringify(report)).not.toMatch(/secret|unexpectedly/);
  const of = (name: string) =>
    report.checks.filter(({ check }) => check === name).map(({ status, message }) => `${status}: ${message}`);
  return { ...report, of };
}

const like = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

async function configure(changes: object): Promise<void> {
  const path = join(node.folder, 'node.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), ...changes }, null, 2));
}

/** Without a handler, the server accepts connections and never responds. */
async function serve(where: number | string, handler: RequestListener = () => undefined): Promise<Server> {
  const server = createServer(handler);
  await once(
    server.listen(typeof where === 'string' ? { path: where } : { port: where, host: '127.0.0.1' }),
    'listening',
  );
  cleanUps.push(async () => {
    server.close().closeAllConnections();
    await once(server, 'close');
  });
  return server;
}

describeOnBothEngines('the doctor', (databases) => {
  const isSqlite = databases.provider === 'sqlite';
  beforeEach(async () => {
    const location = await databases.create();
    node = await startNode(location.provider === 'sqlite' ? undefined : location.url);
  });

  async function execute(sql: string): Promise<void> {
    const { folder, databaseUrl: url } = node.place;
    const path = join(folder, 'guardian.db');
    const connection = await connectForMigration(
      url === undefined ? { provider: 'sqlite', path } : { provider: 'postgresql', url },
      'write',
    );
    await connection.execute(sql).finally(() => connection.close());
  }

  it('passes a healthy node, and fails it when it is sealed or stopped', async () => {
    await node.admin('PUT', '/webhook', { url: `http://127.0.0.1:${await findFreePort()}` });
    const healthy = await diagnose();
    expect(healthy.checks.filter(({ status }) => status !== 'ok').map(({ check, status }) => [check, status])).toEqual([
      ...(isSqlite ? [] : ['warning', 'warning', 'skipped'].map((status) => ['database', status])),
      ['mail', 'skipped'],
    ]);
    // The tests' PostgreSQL server runs without fsync and synchronous commits.
    expect(healthy.of('database').join().includes('synchronous_commit off')).toBe(!isSqlite);
    expect([healthy.ok, healthy.of('database').join().includes('fsync off')]).toEqual([isSqlite, !isSqlite]);
    expect(healthy.of('public-url')).toEqual(like(/^ok: .* reaches this node\.$/));

    await node.admin('POST', '/seal', {});
    const sealed = await diagnose();
    expect(sealed.checks.filter(({ status }) => status === 'failed')).toMatchObject([{ condition: 'node-sealed' }]);
    expect(sealed.of('public-url')).toEqual(healthy.of('public-url'));
    expect(sealed.of('conditions')).toEqual(like(/^skipped: A sealed node/));

    await node.stop();
    const stopped = await diagnose();
    expect(stopped.ok).toBe(false);
    expect(stopped.of('node')).toEqual(like(/^failed: No node is running/));
    expect(stopped.of('database')[0]).toMatch(/^ok: .* current schema.* Writing was not tested\.$/);
    expect([...stopped.of('public-url'), ...stopped.of('conditions')]).toEqual(like(/^skipped/, /^skipped/));
  });

  it('warns until an alert would reach someone', async () => {
    const alerts = async () => (await diagnose()).of('alerts');
    const write = (work: (tx: Tx) => Promise<void>) => node.get(Database).write(work);
    expect(await alerts()).toEqual(like(/^warning: .* no mail server/));
    const port = await findFreePort();
    const settings = { host: '127.0.0.1', port, security: 'none', user: '', password: '', from: 'node@example.org' };
    await node.admin('PUT', '/mail', { settings });
    await node.admin('POST', '/operators', { name: 'ann', role: 'admin', password: 'correct horse battery' });
    expect(await alerts()).toEqual(like(/^warning: .* has an email address/));

    const webhook = { url: `http://127.0.0.1:${port}`, secret: 'whsec_AAAA' };
    await write((tx) => node.get(WebhookSettingsRepository).save(tx, { ...webhook, disabledAt: 1 }));
    expect(await alerts()).toEqual(like(/^warning/));
    await configure({ metrics: { port } });
    expect(await alerts()).toEqual(like(/^skipped: .* Prometheus/));

    await write((tx) => node.get(WebhookSettingsRepository).save(tx, webhook));
    await write((tx) => node.get(OperatorsRepository).setMail(tx, 'ann', 'ann@example.org'));
    await node.stop();
    expect(await alerts()).toEqual(['ok: Alerts go to 1 email address and the webhook.']);
  });

  it('reports a root key of another node, and a newer or older schema', async () => {
    await node.stop();
    await writeFile(join(node.folder, 'root.key'), Buffer.alloc(32, 1));
    expect((await diagnose()).of('root-key')).toEqual(like(/^failed: The root key does not open/));

    const newest = 'migration_name = (SELECT MAX(migration_name) FROM _prisma_migrations)';
    await execute(`UPDATE _prisma_migrations SET migration_name = '9999_future' WHERE ${newest}`);
    const newer = await diagnose();
    expect(newer.checks).toContainEqual(expect.objectContaining({ check: 'database', code: 'DATABASE_NEWER' }));
    expect([...newer.of('root-key'), ...newer.of('mail')]).toEqual(like(/^skipped/, /^skipped/));

    await execute(`DELETE FROM _prisma_migrations WHERE ${newest}`);
    const older = (await diagnose()).of('database');
    expect(older[0]).toMatch(/^ok: .*older schema/);
    // The first run must not have migrated it.
    expect((await diagnose()).of('database')).toEqual(older);
  });

  if (isSqlite) {
    it('reports a damaged or missing file, and does not create one', async () => {
      await node.stop();
      const path = join(node.folder, 'guardian.db');
      const file = await open(path, 'r+');
      await file.write(Buffer.alloc(8 * 4096, 0xff), 0, 8 * 4096, 10 * 4096).finally(() => file.close());
      expect((await diagnose()).of('database')).toEqual(like(/^failed: .* is damaged/));

      await rm(path);
      const before = await readdir(node.folder);
      expect((await diagnose()).of('database')).toEqual(like(/^failed: .* is missing or empty/));
      expect(await readdir(node.folder)).toEqual(before);
    });
  } else {
    it('relies on a running node if DATABASE_URL is not set, and fails without one', async () => {
      const running = await diagnose({ databaseUrl: undefined });
      expect(running.of('database')).toEqual(like(/^ok: The node reads and writes/, /^skipped/));
      expect(running.ok).toBe(true);
      await node.stop();
      const { checks } = await diagnose({ databaseUrl: undefined });
      expect(checks).toContainEqual(expect.objectContaining({ check: 'database', code: 'DATABASE_DIFFERS' }));
    });

    it('reports a locked table, and a server that is down or lacks TLS', async () => {
      await node.stop();
      const url = new URL(node.place.databaseUrl!);
      const locker = await connectForMigration({ provider: 'postgresql', url: url.href }, 'write');
      cleanUps.push(() => locker.close());
      await locker.execute('BEGIN; LOCK TABLE _prisma_migrations');
      expect((await diagnose({}, 3000)).of('database')).toEqual(like(/^failed: .*holds a lock/));
      url.searchParams.set('sslmode', 'verify-full');
      expect((await diagnose({ databaseUrl: url.href })).of('database')).toEqual(like(/^failed: .*(SSL|TLS)/));
      const databaseUrl = `postgresql://ann:secret@127.0.0.1:${await findFreePort()}/db`;
      expect((await diagnose({ databaseUrl })).of('database')).toEqual(like(/^failed: .*cannot connect/));
    });

    it('reports a read-only server', async () => {
      await node.stop();
      await execute(
        `ALTER DATABASE ${new URL(node.place.databaseUrl!).pathname.slice(1)} SET default_transaction_read_only = on`,
      );
      expect((await diagnose()).of('database')).toContain('failed: The server is read-only.');
    });
  }
});

describe('when the doctor examines a node that cannot start', () => {
  beforeEach(async () => {
    node = await startNode();
    await node.stop();
  });

  it('lists every error in the configuration, and still makes the other checks', async () => {
    const port = await findFreePort();
    await configure({
      name: 7,
      logLevl: 'info',
      freeBytesFloor: -1,
      publicUrl: 'http://guardian.example',
      admin: { host: '127.0.0.1', port },
      metrics: { port },
      tls: { certFile: 'node.json', keyFile: 'node.json' },
    });
    await writeFile(join(node.folder, 'starts.json'), '{');
    const { of } = await diagnose();
    expect(of('configuration')).toEqual(
      like(
        /^failed: node\.json, line 2: name must be text/,
        /freeBytesFloor/,
        /unknown key logLevl/,
        /^failed: publicUrl must be https/,
        /admin and metrics listeners both use port/,
        /starts\.json is damaged/,
      ),
    );
    expect(of('tls')).toEqual(like(/^failed: certFile must be a PEM certificate/));
    expect([...of('database'), ...of('root-key'), ...of('public-url')]).toEqual(like(/^ok/, /^ok/, /^skipped/));
  });

  it('says what it could not check without a folder or a readable node.json, and creates nothing', async () => {
    const folder = join(node.folder, 'missing');
    const missing = await diagnose({ folder });
    expect(missing.checks[0]).toMatchObject({ check: 'configuration', code: 'NOT_INITIALISED' });
    expect(missing.checks.filter(({ status }) => status === 'ok')).toEqual([]);
    expect(await readdir(node.folder)).not.toContain('missing');

    await mkdir(folder);
    for (const text of ['', '{"name": }', '[]']) {
      await writeFile(join(folder, 'node.json'), text);
      const { of } = await diagnose({ folder });
      expect([...of('configuration'), ...of('database')]).toEqual(like(/^failed: node\.json/, /^skipped/));
    }
  });

  it('reports exposed files with the command that fixes each', async () => {
    const modes = { '': 0o777, 'guardian.db': 0o644, 'node.json': 0o644, 'root.key': 0o640 };
    for (const [name, mode] of Object.entries(modes)) await chmod(join(node.folder, name), mode);
    const { checks } = await diagnose();
    expect(checks.flatMap(({ remedy }) => (remedy?.startsWith('Run: ') ? remedy : []))).toEqual([
      `Run: chmod 755 ${node.folder}`,
      `Run: chmod 600 ${node.folder}/guardian.db`,
      `Run: chmod 600 ${node.folder}/root.key`,
    ]);
  });

  it("reports a file that the node's user cannot use", async () => {
    const path = join(node.folder, 'starts.json');
    // Root can use any file, so the folder gets another owner instead.
    await (process.getuid?.() === 0 ? chown(node.folder, 54_321, 54_321) : chmod(path, 0));
    expect((await diagnose()).of('files')).toContainEqual(expect.stringMatching(/^failed: .*starts\.json/));
  });

  it('reports a port that another program uses, and a full disk', async () => {
    await serve(node.port, (_, response) => response.end('hello'));
    await configure({ freeBytesFloor: Number.MAX_SAFE_INTEGER });
    const { checks } = await diagnose();
    expect(checks).toContainEqual(expect.objectContaining({ check: 'node', code: 'PORT_IN_USE' }));
    expect(checks).toContainEqual(expect.objectContaining({ status: 'failed', condition: 'disk-space' }));
  });

  it('ends when the console, the public URL and the database are all silent, and shows no password', async () => {
    await serve(join(node.folder, 'node.sock'));
    await serve(node.port);
    await configure({ database: 'postgresql' });
    const port = await findFreePort();
    // The listener keeps the HTTP server from closing the connection.
    (await serve(port)).on('clientError', () => undefined);
    const silent = await diagnose({ databaseUrl: `postgresql://ann:secret@127.0.0.1:${port}/db` }, SHORT_STEP_MS);
    expect([...silent.of('node'), ...silent.of('database'), ...silent.of('public-url')]).toEqual(
      like(/^failed: .*does not respond \(timeout\)/, /^failed: No result within/, /^skipped/),
    );
    const invalid = await diagnose(
      { databaseUrl: `postgresql://ann:secret#secret@127.0.0.1:${port}/db` },
      SHORT_STEP_MS,
    );
    expect(invalid.checks).toContainEqual(expect.objectContaining({ code: 'DATABASE_URL_INVALID' }));
  });
});

describe('when the doctor examines the surroundings of a running node', () => {
  beforeEach(async () => {
    node = await startNode();
  });

  it('fails a public URL that leads anywhere else', async () => {
    const { body: hello } = await node.call('public', 'GET', '/peer/v1/hello');
    const [other, closed, copy, site] = [
      await startNode(),
      await findFreePort(),
      await findFreePort(),
      await findFreePort(),
    ];
    await serve(copy, (_, response) => response.setHeader('X-Wardkeep-Process', 'other').end(JSON.stringify(hello)));
    await serve(site, (_, response) => response.writeHead(502).end('Bad gateway'));
    const urls = [other.port, closed, copy, site].map((port) => `http://127.0.0.1:${port}`);
    await node.admin('POST', '/federation/urls', { urls });
    await configure({ publicUrl: `https://127.0.0.1:${node.port}` });
    expect((await diagnose()).of('public-url')).toEqual(
      like(
        /^failed: .* fails the TLS handshake/,
        /^failed: .* reaches another node/,
        /^failed: .* cannot be reached from this machine \(ECONNREFUSED\)/,
        /^failed: .* reaches another copy of this guardian/,
        /^failed: .* does not respond as a guardian \(status 502\)/,
      ),
    );
  });

  it('signs in to the mail server without sending, as far as the keys allow', async () => {
    const port = await findFreePort();
    const server = await startMailServer(port, PASSWORD);
    cleanUps.push(server.stop);
    const settings = { host: '127.0.0.1', port, security: 'none', user: 'ann', from: 'ann@example.org' };
    const mailWith = async (changes: object) => {
      await node.admin('PUT', '/mail', { settings: { ...settings, password: PASSWORD, ...changes } });
      return (await diagnose()).of('mail');
    };
    expect(await mailWith({ password: 'wrong secret' })).toEqual(like(/^failed: .*AUTH PLAIN: 535/));
    expect(await mailWith({ security: 'starttls' })).toEqual(like(/^failed: .*STARTTLS/));
    const copies = join(node.folder, 'alert-secrets');
    expect(await mailWith({})).toEqual(like(/^ok: .* for ann\. No mail was sent/));

    await node.stop();
    expect((await diagnose()).of('mail')).toEqual(like(/^ok: .* for ann/));
    expect(server.logins).toEqual(['ann:wrong secret', `ann:${PASSWORD}`, `ann:${PASSWORD}`]);

    await rm(copies, { force: true });
    await node.start();
    await eventually(() => existsSync(copies));
    await node.admin('POST', '/seal', {});
    expect((await diagnose()).of('mail')).toEqual(like(/^ok: .* for ann/));
    await rm(copies);
    expect((await diagnose()).of('mail')).toEqual(like(/^ok: .* connection\. No/, /^skipped: Signing in/));
    expect([server.logins.length, server.envelopes]).toEqual([4, []]);
  });
});
