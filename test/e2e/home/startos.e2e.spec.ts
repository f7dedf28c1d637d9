// @tier full
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { arePrerequisitesRequired } from '#scripts/test/prerequisites.mjs';
import { describeWith } from '../../support/prerequisites.js';
import type { Answer } from '../harness/index.js';
import { callConsole } from '../harness/node-console.js';
import { describeWithNetwork, Network } from './network.js';
import { offerPasskey, read, setupCodeOf } from './shipped.js';

const MODULES = process.env.WARDKEEP_STARTOS_MODULES ?? '';
const ADDRESSES = { publicUrl: 'https://guardian.example', adminUrl: 'https://admin.guardian.example' };

function describeWithSdk(title: string, tests: () => void): void {
  if (existsSync(MODULES) || arePrerequisitesRequired()) describeWith(['make', 'rsync'], title, tests);
  else describe.skip(`${title} (needs the StartOS SDK)`, tests);
}

describeWithSdk('when the StartOS SDK has checked, linted and bundled the package', () => {
  let folder = '';
  const built = (path: string): string => join(folder, 'deploy/startos', path);
  const media = (path: string): string => join(folder, 'media', path);

  function call(procedure: string, argument: unknown = null, LANG = 'en_US.UTF-8'): Answer {
    const args = [join(ROOT, 'test/e2e/home/startos-host.mjs'), built('moved.js'), procedure, JSON.stringify(argument)];
    const output = execFileSync(process.execPath, args, { env: { PATH: process.env.PATH, LANG }, encoding: 'utf8' });
    return JSON.parse(output.split('\n').at(-1)!);
  }

  function emptyVolumes(): void {
    rmSync(media('volumes'), { recursive: true, force: true });
    for (const name of ['node', 'share-files', 'settings']) mkdirSync(media(`volumes/${name}`), { recursive: true });
  }

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'wardkeep-startos-'));
    const filter = (path: string): boolean => !/(node_modules|javascript|\.s9pk)$/.test(path);
    for (const path of ['deploy/startos', 'package.json', 'LICENSE', 'apps/admin/src/icon.svg'])
      cpSync(join(ROOT, path), join(folder, path), { recursive: true, filter });
    symlinkSync(MODULES, built('node_modules'));
    const made = spawnSync('make', ['--assume-old=node_modules', 'javascript/index.js'], {
      cwd: built(''),
      encoding: 'utf8',
    });
    if (made.status !== 0) throw new Error(made.stdout + made.stderr);
    writeFileSync(
      built('moved.js'),
      readFileSync(built('javascript/index.js'), 'utf8').replaceAll('/media/startos', media('')),
    );
  });
  beforeEach(emptyVolumes);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it("has this release's version, its Dockerfile, and the files that start-cli packs", () => {
    const { version, images } = call('manifest').result;
    expect(version).toBe(`${JSON.parse(read('package.json')).version}:0`);
    const { workdir, dockerfile } = images.guardian.source.dockerBuild;
    expect([workdir, dockerfile].map((path) => join('deploy/startos', path))).toEqual(['.', 'deploy/Dockerfile']);
    expect(readdirSync(built(''))).toEqual(
      expect.arrayContaining(['LICENSE', 'assets', 'icon.svg', 'instructions.md']),
    );
  });

  it('exports the portal and the passkey listener as separate hosts, and asks for their addresses', () => {
    const addSsl = { addXForwardedHeaders: true };
    expect(call('init', 'install')).toMatchObject({
      error: null,
      calls: {
        bind: [
          { id: 'portal', internalPort: 8420, addSsl },
          { id: 'admin', internalPort: 8422, addSsl },
        ],
        createTask: [{ actionId: 'set-addresses', severity: 'critical' }],
      },
    });
  });

  it.each([
    ['http://admin.example', 'https://name.example'],
    ['https://admin.example/app', 'without a path'],
    ['192.168.1.2', 'https://name.example'],
    ['two words', 'https://name.example'],
    ['https://GUARDIAN.example:8443', 'different host names'],
  ])('refuses the admin address %s, and saves nothing', (adminUrl, message) => {
    expect(call('setAddresses', { ...ADDRESSES, adminUrl }).error).toContain(message);
    expect(readdirSync(media('volumes/settings'))).toEqual([]);
  });

  it("refuses to start without addresses, in the system's language", () => {
    expect(call('main', null, 'es_ES.UTF-8').error).toContain('Escriba las direcciones');
  });

  it("backs up and restores the share files, and nothing of the node's folder", () => {
    for (const path of ['node/root.key', 'node/guardian.db', 'share-files/a.wkshare', 'share-files/b.wkshare'])
      writeFileSync(media(`volumes/${path}`), path);
    expect(call('backup').error).toBeNull();
    expect(readdirSync(media('backup/volumes'))).toEqual(['share-files']);
    emptyVolumes();
    expect(call('init', 'restore').error).toBeNull();
    expect(readdirSync(media('volumes/share-files'))).toEqual(['a.wkshare', 'b.wkshare']);
    expect(readdirSync(media('volumes/node'))).toEqual([]);
  });

  describeWithNetwork([], "when a node starts with the daemon's variables", () => {
    let network: Network;
    afterAll(() => network?.close());

    it('serves the set-up at the entered address, which can change only during the first run', async () => {
      expect(call('setAddresses', { ...ADDRESSES, adminUrl: ' Admin.Guardian.example/ ' }).error).toBeNull();
      const { command, env } = call('main').result.at(-1);
      expect([command, env.WARDKEEP_TRUSTED_PROXIES]).toEqual([['wardkeep-guardian', 'start'], '10.0.3.1']);
      network = await Network.create();
      const environment = { ...env, WARDKEEP_SHARE_FILES_DIR: media(`volumes${env.WARDKEEP_SHARE_FILES_DIR}`) };
      const node = (await network.add('service')).node({
        url: ADDRESSES.publicUrl,
        folder: media('volumes/node'),
        environment,
      });
      await node.start();
      const { code, url } = setupCodeOf(node);
      expect(await offerPasskey(await network.add('proxy'), 'http://service:8422', url, code)).toBe(
        'admin.guardian.example',
      );

      expect(call('setAddresses', ADDRESSES).error).toBeNull();
      await callConsole(join(node.folder, 'node.sock'), 'PUT', '/admin/v1/first-run', { step: null });
      expect(call('setAddresses', ADDRESSES).error).toContain('already set up');
    });
  });
});
