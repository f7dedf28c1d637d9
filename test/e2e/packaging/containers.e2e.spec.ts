// @tier full
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { validate } from 'dockerfile-utils';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { ROOT, run } from '#scripts/processes.mjs';
import { describeWith } from '../../support/prerequisites.js';
import type { Answer } from '../harness/index.js';
import { describeWithNetwork, type Host, Network } from '../home/network.js';
import { documented, offerPasskey, read, resolveCompose, setupCodeOf } from '../home/shipped.js';

const DEPLOY = join(ROOT, 'deploy');
const DOMAIN = documented('docker.md', 'WARDKEEP_DOMAIN=');
const TAILNET = documented('home.md', 'WARDKEEP_TAILNET=');
const manifest = JSON.parse(read('package.json')) as Record<'bin' | 'scripts', object>;
let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'wardkeep-containers-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const services = (variables = ''): Answer => resolveCompose(folder, [join(DEPLOY, 'compose.yaml')], variables).services;
const mountedAt = ({ volumes }: Answer, path: string): string =>
  volumes.find(({ target }: Answer) => target === path).source;

/** What a Tailscale container serves, once it has filled in its name. */
function servedBy(service: Answer) {
  const { TS_HOSTNAME, TS_SERVE_CONFIG: path } = service.environment;
  const host = `${TS_HOSTNAME}.tail1234.ts.net`;
  const text = readFileSync(join(mountedAt(service, dirname(path)), basename(path)), 'utf8');
  const { Web, AllowFunnel } = JSON.parse(text.replaceAll(/\$\{TS_CERT_DOMAIN\}/g, host));
  return { host, upstream: Web[`${host}:443`].Handlers['/'].Proxy, isPublic: AllowFunnel?.[`${host}:443`] === true };
}

describe('when the Dockerfile is linted', () => {
  it('has no error or warning', () => {
    expect(validate(read('deploy/Dockerfile'))).toEqual([]);
  });

  it('names a script and a program that the package has', () => {
    expect(Object.keys(manifest.scripts)).toContain(/^RUN npm run (\S+)/m.exec(read('deploy/Dockerfile'))?.[1]);
    expect(Object.keys(manifest.bin)).toContain(/^ENTRYPOINT \["(.+)"\]/m.exec(read('deploy/Dockerfile'))?.[1]);
  });
});

describeWith(['docker-compose'], 'when Docker Compose reads compose.yaml', () => {
  it.each([
    ['no variable', '', ['guardian']],
    ['an empty domain', 'WARDKEEP_DOMAIN=', ['guardian']],
    ['a domain', DOMAIN, ['caddy', 'guardian']],
    ['a tailnet', TAILNET, ['guardian', 'tailscale-admin', 'tailscale-public']],
    ['the PostgreSQL profile', 'COMPOSE_PROFILES=postgres', ['guardian', 'postgres']],
  ])('selects the containers for %s, and rotates the log of each', (_, variables, expected) => {
    const started = Object.entries<Answer>(services(variables)).filter(
      ([, { deploy }]) => (deploy?.replicas ?? 1) === 1,
    );
    expect(started.map(([name]) => name)).toEqual(expected);
    for (const [, { logging }] of started) expect(logging.options).toEqual({ 'max-size': '10m', 'max-file': '5' });
  });

  it('keeps the volume and the loopback ports of earlier releases', () => {
    const {
      services: { guardian },
      volumes,
    } = resolveCompose(folder, [join(DEPLOY, 'compose.yaml')], '');
    expect(volumes[mountedAt(guardian, '/data')].name).toBe('deploy_guardian');
    expect(guardian.ports).toMatchObject(
      [8420, 8421].map((port) => ({ host_ip: '127.0.0.1', published: String(port), target: port })),
    );
  });

  it('keeps the names of the volumes of every profile', () => {
    const { volumes } = resolveCompose(folder, [join(DEPLOY, 'compose.yaml')], 'COMPOSE_PROFILES=tailscale,postgres');
    for (const volume of ['guardian', 'caddy', 'tailscale-public', 'tailscale-admin', 'postgres'])
      expect(volumes[volume].name).toBe(`deploy_${volume}`);
  });

  it('restarts the node even after a signal from `docker compose kill`', () => {
    expect(services().guardian.restart).toBe('always');
  });

  it('builds from the repository root', () => {
    const { context, dockerfile } = services().guardian.build;
    expect([existsSync(join(context, 'package-lock.json')), join(context, dockerfile)]).toEqual([
      true,
      join(DEPLOY, 'Dockerfile'),
    ]);
  });

  it.each([
    [200, 0],
    [503, 1],
  ])('has a health check that turns status %i into exit code %i', async (status, code) => {
    const [form, program, ...args] = services().guardian.healthcheck.test;
    expect([form, program]).toEqual(['CMD', 'node']);
    const server = createServer(({ url }, response) => response.writeHead(url === '/health/live' ? status : 404).end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const port = String((server.address() as AddressInfo).port);
      expect(
        await run(
          process.execPath,
          args.map((arg: string) => arg.replace('8420', port)),
        ),
      ).toBe(code);
    } finally {
      server.close();
    }
  });
});

describeWithNetwork(
  ['caddy', 'docker-compose'],
  'when the node starts with the variables that Compose resolves',
  () => {
    let network: Network;
    let container: Host, client: Host;

    beforeEach(async () => {
      network = await Network.create(['guardian.example', 'admin.guardian.example']);
      [container, client] = [await network.add('guardian'), await network.add('client')];
    });
    afterEach(() => network?.close());

    const nodeOf = ({ guardian: { environment } }: Answer) =>
      container.node({ url: 'https://own.example', behindProxy: true, environment });

    it('serves the portal and the set-up under separate HTTPS names through Caddy', async () => {
      const all = services(DOMAIN);
      const node = nodeOf(all);
      await node.start();
      const proxy = await network.add('guardian.example', 'admin.guardian.example');
      await proxy.caddy(readFileSync(mountedAt(all.caddy, '/etc/caddy/Caddyfile'), 'utf8'), all.caddy.environment);
      const { code, url } = setupCodeOf(node);
      expect(url).toBe('https://admin.guardian.example');
      expect(await offerPasskey(client, url, url, code)).toBe('admin.guardian.example');
      expect((await client.fetch('https://guardian.example/health/live')).status).toBe(200);
      expect((await client.fetch('https://guardian.example/admin/v1/setup')).status).toBe(404);
    });

    it('serves the set-up only at the Tailscale name that has no Funnel', async () => {
      const all = services(TAILNET);
      const node = nodeOf(all);
      await node.start();
      const [portal, admin] = [servedBy(all['tailscale-public']), servedBy(all['tailscale-admin'])];
      expect([portal.isPublic, admin.isPublic]).toEqual([true, false]);
      expect(JSON.parse(readFileSync(join(node.folder, 'node.json'), 'utf8')).publicUrl).toBe(`https://${portal.host}`);
      const { code, url } = setupCodeOf(node);
      expect(await offerPasskey(client, admin.upstream, url, code)).toBe(admin.host);
      const headers = { host: admin.host };
      expect((await client.fetch(`${portal.upstream}/admin/v1/setup`, { headers })).status).toBe(404);
    });

    it('serves the set-up at the published admin port if there is no variable', async () => {
      const node = nodeOf(services());
      await node.start();
      expect(await offerPasskey(client, 'http://guardian:8421', 'http://localhost:8421', setupCodeOf(node).code)).toBe(
        'localhost',
      );
    });

    it('leaves the settings of a node that init made', async () => {
      const node = nodeOf(services(DOMAIN));
      await node.init();
      const before = readFileSync(join(node.folder, 'node.json'), 'utf8');
      await node.start();
      expect(readFileSync(join(node.folder, 'node.json'), 'utf8')).toBe(before);
      expect(container.isListening(8422)).toBe(false);
    });
  },
);
