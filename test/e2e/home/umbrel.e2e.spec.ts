// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { CSRF_HEADER } from '@wardkeep/operator';
import { ROOT } from '#scripts/processes.mjs';
import { type Answer, type GuardianNode, waitFor } from '../harness/index.js';
import { callConsole } from '../harness/node-console.js';
import { describeWithNetwork, type Host, Network } from './network.js';
import { offerPasskey, read, resolveCompose } from './shipped.js';

const REPOSITORY = 'https://git.example/store';
const IMAGE = `registry.example/test:1@sha256:${'0'.repeat(64)}`;
const APP_PASSWORD = '0123456789abcdef'.repeat(4);
const PASSPHRASE = 'seven herons cross the lake at dawn';
const ADMIN = new URL('https://wardkeep-admin.tail1234.ts.net');

const pack = (...args: readonly string[]) =>
  spawnSync(process.execPath, [join(ROOT, 'scripts/pack-umbrel.mjs'), ...args], { encoding: 'utf8' });
const programOf = ({ entrypoint }: Answer): string =>
  entrypoint[1].replace('/usr/local/lib/node_modules/wardkeep', ROOT);

describeWithNetwork(['docker-compose'], 'when the Umbrel app is packed', () => {
  let network: Network;
  let client: Host;
  let app = '';
  let manifest: Answer;
  let hosts = 0;

  beforeAll(async () => {
    network = await Network.create();
    client = await network.add('client');
    const { status, stderr } = pack(network.world.folder, REPOSITORY, IMAGE, IMAGE);
    if (status !== 0) throw new Error(stderr);
    app = join(network.world.folder, 'wardkeep-guardian');
    // Compose serves as the YAML parser.
    const nested = `services: {}\nx-app:\n${readFileSync(join(app, 'umbrel-app.yml'), 'utf8').replaceAll(/^/gm, '  ')}`;
    manifest = resolveCompose(client.folder, [client.write('manifest.yml', nested)], '')['x-app'];
  });
  afterAll(() => network?.close());

  /** Adds what Umbrel adds: its proxy, its variables, and the user's setting for the services that the manifest lists. */
  function install(folder: string, tailnet = ''): Answer {
    const services: Answer = { app_proxy: { image: IMAGE } };
    for (const service of manifest.environment.find(({ name }: Answer) => name === 'WARDKEEP_TAILNET').services)
      services[service] = { environment: { WARDKEEP_TAILNET: tailnet } };
    const files = [join(folder, 'docker-compose.yml'), client.write('umbrel.json', JSON.stringify({ services }))];
    return resolveCompose(client.folder, files, `APP_DATA_DIR=${folder}\nAPP_PASSWORD=${APP_PASSWORD}`);
  }

  async function openPage(tailnet: string, language = 'en'): Promise<string> {
    const { page, app_proxy: proxy } = install(app, tailnet).services;
    const host = await network.add(`page${++hosts}`);
    const port = Number(proxy.environment.APP_PORT);
    await host.serve(port, [process.execPath, programOf(page), ...page.command], page.environment);
    return (await client.fetch(`http://${host.name}:${port}/`, { headers: { 'accept-language': language } })).text();
  }

  async function startNode(folder: string, tailnet: string): Promise<GuardianNode> {
    const { guardian } = install(folder, tailnet).services;
    const mounted = (path: string): string => guardian.volumes.find(({ target }: Answer) => target === path).source;
    const host = await network.add(`guardian${++hosts}`);
    const environment = {
      ...guardian.environment,
      TMPDIR: host.folder,
      WARDKEEP_SHARE_FILES_DIR: mounted(guardian.environment.WARDKEEP_SHARE_FILES_DIR),
    };
    const node = host.node({
      url: `http://${host.name}:8422`,
      folder: mounted('/data'),
      program: programOf(guardian),
      environment,
    });
    await node.start();
    return node;
  }

  async function callRestore({ url }: GuardianNode, path: string, token: string, body?: object): Promise<Answer> {
    const headers = {
      host: ADMIN.host,
      origin: ADMIN.origin,
      [CSRF_HEADER]: '1',
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
    };
    const response = await client.fetch(`${url}/admin/v1/setup/restore${path}`, {
      headers,
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }

  it.each([
    ['needs a tag and a digest', [REPOSITORY, 'wardkeep:latest', IMAGE]],
    ['not an https address', ['store', IMAGE, IMAGE]],
    ['four arguments', [REPOSITORY]],
  ])('writes nothing for wrong arguments, and says "%s"', (message, args) => {
    const folder = join(client.folder, 'store');
    expect(pack(folder, ...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
    expect(existsSync(folder)).toBe(false);
  });

  it("has this release's version, and Tailscale's files with their variable escaped", () => {
    expect(manifest).toMatchObject({ id: 'wardkeep-guardian', version: JSON.parse(read('package.json')).version });
    const { services, configs } = install(app);
    for (const name of ['public', 'admin']) {
      const { content } = configs[services[`tailscale-${name}`].configs[0].source];
      expect(content.replaceAll('$$', '$')).toBe(read(`deploy/tailscale/${name}.json`));
    }
  });

  it("puts only the page on Umbrel's network, without data or secrets, and publishes no port", () => {
    const { app_proxy: proxy, page, ...others } = install(app).services;
    expect(proxy.environment.APP_HOST).toBe(`${manifest.id}_page_1`);
    expect([page.networks, page.volumes, page.environment]).toEqual([
      { default: null },
      undefined,
      { WARDKEEP_TAILNET: '' },
    ]);
    for (const { networks, ports } of Object.values<Answer>(others))
      expect([networks, ports]).toEqual([{ private: null }, undefined]);
  });

  it('restarts Tailscale even after it exits with status 0', () => {
    const { services } = install(app);
    for (const name of ['public', 'admin']) expect(services[`tailscale-${name}`].restart).toBe('unless-stopped');
  });

  it.each(['tail1234.ts.net', ' Tail1234.ts.net. ', ADMIN.href])(
    'links to the admin app for the setting "%s"',
    async (setting) => {
      const page = await openPage(setting);
      expect(page).toContain(`href="${ADMIN.origin}"`);
      expect(page).not.toMatch(/<(form|input|script)/);
    },
  );

  it("shows the steps in the browser's language while there is no setting", async () => {
    expect(await openPage('', 'ca,es;q=0.9,en;q=0.8')).toContain('Conecte su guardián');
  });

  it('says that a setting is no tailnet, without showing it', async () => {
    const page = await openPage('tskey-auth-secret');
    expect(page).toContain('is not a tailnet’s name');
    expect(page).not.toContain('tskey');
  });

  it("is set up with Umbrel's password, and restores from a backup that holds only an encrypted share file", async () => {
    // Umbrel starts an app before its settings can be entered.
    await (await startNode(app, '')).stop();
    const node = await startNode(app, 'tail1234.ts.net');
    expect(await offerPasskey(client, node.url, ADMIN.origin, APP_PASSWORD)).toBe(ADMIN.host);
    const put = (path: string, body: object) =>
      callConsole(join(node.folder, 'node.sock'), 'PUT', `/admin/v1/${path}`, body);
    await put('node', { name: 'Ada', contact: 'call Ada', urls: ['https://wardkeep.tail1234.ts.net'] });
    const { shareFilesFolder: folder } = await node.get('/admin/v1/first-run');
    await put('share-file/schedule', { schedule: { folder, everyHours: 24, keep: 3, passphrase: PASSPHRASE } });
    await node.stop();

    const backup = join(network.world.folder, 'backup');
    const isIgnored = (path: string): boolean =>
      manifest.backupIgnore.includes(relative(app, path).replace(/[^/]+$/, '*'));
    cpSync(app, backup, { recursive: true, filter: (path) => !isIgnored(path) });
    const data = join(backup, 'data');
    const files = readdirSync(data, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(data, path)).isFile())
      .filter((path) => !['share-files/opening.md', 'share-files/wardkeep_open.py'].includes(path))
      .sort();
    expect(files).toEqual(['share-files/.gitkeep', expect.stringMatching(/^share-files\/.+\.wkshare$/)]);
    expect(readFileSync(join(data, files[1]!), 'latin1')).toMatch(/^age-encryption\.org/);

    const restored = await startNode(backup, 'tail1234.ts.net');
    const [{ name: stored, size }] = (await callRestore(restored, '/choices', APP_PASSWORD)).files;
    const { token } = await callRestore(restored, '', APP_PASSWORD, { stored, size, passphrase: PASSPHRASE });
    await waitFor('the restore to finish', async () => (await callRestore(restored, '', token)).result);
    expect(readFileSync(join(restored.folder, 'root.key'))).toEqual(readFileSync(join(node.folder, 'root.key')));
    expect(await offerPasskey(client, restored.url, ADMIN.origin, APP_PASSWORD)).toBe(ADMIN.host);
  }, 300_000);
});
