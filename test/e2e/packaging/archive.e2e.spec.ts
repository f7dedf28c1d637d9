// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { runScriptAsUser } from './as-a-user.js';
import { enrolAndRecover, SEED } from './enrol-and-recover.js';
import { startLocalRegistry } from './local-registry.js';
import { loadedBy } from '../support/loaded-code.js';
import { background, type Background } from '../support/wardkeep.js';

jest.setTimeout(300_000);

const execute = promisify(execFile);
let folder = '';
/** What packing said beside the name of the archive. */
let told = '';
let node: Background | undefined;
const installed = (name: string): string => join(folder, 'prefix', name);

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-archive-'));
  const { stdout, stderr } = await execute(process.execPath, [
    join(ROOT, 'scripts/pack.mjs'),
    '--no-build',
    '--no-deb',
    folder,
  ]);
  told = stderr;
  const registry = await startLocalRegistry(folder);
  try {
    const options = { prefix: join(folder, 'prefix'), env: { ...registry.env, ARCHIVE: stdout.trim() } };
    await runScriptAsUser(folder, 'npm install --global "$ARCHIVE"', options);
  } finally {
    registry.close();
  }
});
afterAll(async () => {
  await node?.stop();
  await rm(folder, { recursive: true, force: true });
});

async function wardkeep(...args: readonly string[]): Promise<string> {
  return (await execute(process.execPath, [installed('bin/wardkeep'), ...args], { cwd: folder })).stdout;
}

describe('the files beside the archive', () => {
  const packed = (path: string): string => installed(`lib/node_modules/wardkeep/${path}`);

  /** What the SBOM lists for one part, each as `name@version`. */
  async function listedFor(part: string): Promise<string[]> {
    const { components, dependencies } = JSON.parse(await readFile(join(folder, 'wardkeep.cdx.json'), 'utf8')) as {
      components: { 'bom-ref': string; name: string; version: string }[];
      dependencies: { ref: string; dependsOn: string[] }[];
    };
    const { dependsOn } = dependencies.find(({ ref }) => ref === part)!;
    return components
      .filter((each) => dependsOn.includes(each['bom-ref']))
      .map(({ name, version }) => `${name}@${version}`);
  }

  async function packageAt(path: string): Promise<string> {
    const { name, version } = JSON.parse(await readFile(join(ROOT, path, 'package.json'), 'utf8'));
    return `${name}@${version}`;
  }

  it('give its digest and a copy of the SBOM in it', async () => {
    const digest = createHash('sha256').update(await readFile(join(folder, 'wardkeep.tgz')));
    expect(await readFile(join(folder, 'SHA256SUMS'), 'utf8')).toContain(`${digest.digest('hex')}  wardkeep.tgz\n`);
    expect(await readFile(join(folder, 'wardkeep.cdx.json'), 'utf8')).toBe(
      await readFile(packed('sbom.cdx.json'), 'utf8'),
    );
  });

  it('list every package that npm installs', async () => {
    const { dependencies, optionalDependencies } = JSON.parse(await readFile(packed('package.json'), 'utf8'));
    const pinned = Object.entries({ ...dependencies, ...optionalDependencies }).map((pair) => pair.join('@'));
    expect(await listedFor('wardkeep')).toEqual(expect.arrayContaining(pinned));
  });

  it.each(['apps/guardian', 'apps/cli'])('list every package whose code is in the bundle of %s', async (app) => {
    const bundle = packed(`${app}/dist/bundle`);
    const code = await Promise.all((await readdir(bundle)).map((name) => readFile(join(bundle, name), 'utf8')));
    // esbuild puts each module's path in a comment before its code.
    const paths = new Set(
      code.join('\n').match(/(?<=^\/\/ )((apps|libs)\/\w+\/)?(node_modules\/(@[\w-]+\/)?\w[\w.-]*\/)+/gm),
    );
    expect(paths.size).toBeGreaterThan(10);
    expect(await listedFor(app)).toEqual(expect.arrayContaining(await Promise.all([...paths].map(packageAt))));
  });

  it.each([
    ['apps/admin', 'react-dom'],
    ['apps/portal', 'hash-wasm'],
    ['apps/portal/guardian-page', 'react-dom'],
  ])('list for %s its package %s, and no build tool', async (app, name) => {
    expect(await listedFor(app)).toContain(await packageAt(`node_modules/${name}`));
    expect(await listedFor(app)).not.toContain(await packageAt('node_modules/vite'));
  });
});

describe('when npm installs the archive into an empty prefix', () => {
  it('pins every dependency to an exact version', async () => {
    const manifest = installed('lib/node_modules/wardkeep/package.json');
    const { dependencies, optionalDependencies } = JSON.parse(await readFile(manifest, 'utf8')) as Record<
      string,
      object
    >;
    const versions = Object.values({ ...dependencies, ...optionalDependencies });
    expect(versions.length).toBeGreaterThan(20);
    expect(versions.filter((version) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(String(version)))).toEqual([]);
  });

  it.each(['wardkeep', 'wardkeep-guardian'])('provides a %s command that loads little to print its version', (name) => {
    const { stdout, bytes } = loadedBy(installed(`bin/${name}`), '--version');
    expect(stdout).toMatch(/^\d+\.\d+\.\d+\+/);
    expect(bytes).toBeLessThan(25_000);
  });

  it('provides a wardkeep command that enrols and recovers outside the checkout', async () => {
    expect(await enrolAndRecover(installed('bin'), folder)).toBe(SEED);
  });

  it('initialises and starts a node that serves both web apps', async () => {
    const dir = join(folder, 'node');
    const url = `http://127.0.0.1:${String(await findFreePort())}`;
    await wardkeep('guardian', 'init', '--dir', dir, '--name', 'Ada', '--url', url);
    node = await background(installed('bin/wardkeep'), ['guardian', 'start', '--dir', dir, '--json']);
    expect((await fetch(`${url}/health/live`)).status).toBe(200);
    const admin = `http://127.0.0.1:${String(node.json.ports.admin)}`;
    for (const page of [url, admin]) {
      const answer = await fetch(page);
      // The text comes first, because a refusal gives its reason there.
      expect(await answer.text()).toContain('<script');
      expect(answer.headers.get('content-type')).toContain('text/html');
    }
    const status = await wardkeep('guardian', 'status', '--dir', dir);
    expect(status).toContain('Running');
    const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
    expect(status).toContain(`This node runs version ${version}.`);
    expect(await wardkeep('--version')).toMatch(new RegExp(`^${version}\\+[\\da-f]{8}`));
    // A node that cannot find the addon only runs slower, so nothing else would show a packaging error.
    if (process.platform === 'linux')
      expect(await readFile(`/proc/${String(node.pid)}/maps`, 'utf8')).toContain('sodium-native.node');
  });

  it('writes the Python opener with the digest that packing printed, and its specification', async () => {
    await wardkeep('emergency', 'opener', '--out', folder);
    const opener = await readFile(join(folder, 'wardkeep_open.py'));
    expect(told).toContain(`Python opener: SHA-256 ${createHash('sha256').update(opener).digest('hex')}`);
    expect(await readFile(join(folder, 'opening.md'), 'utf8')).toMatch(/^# Opening share files/);
  });

  it('writes the emergency page with the digest that packing printed', async () => {
    const out = join(folder, 'emergency.html');
    const { sha256 } = JSON.parse(await wardkeep('emergency', 'page', '--out', out, '--json')) as { sha256: string };
    expect(told).toContain(`emergency page: SHA-256 ${sha256}`);
    expect(
      createHash('sha256')
        .update(await readFile(out))
        .digest('hex'),
    ).toBe(sha256);
  });

  it("serves the app from the command, and only the guardian's page from the node", async () => {
    const portal = await background(installed('bin/wardkeep'), ['portal', 'serve', '--port', '0', '--json']);
    try {
      const said = (await (await fetch(`http://127.0.0.1:${String(node?.json.ports.public)}/v1/portal`)).json()) as {
        digest: string;
        files: { path: string }[];
      };
      expect(said.files.map(({ path }) => path)).toEqual(
        expect.arrayContaining(['index.html', 'worker.js', 'worker-2.js']),
      );
      expect(portal.json.digest).toMatch(/^[\da-f]{64}$/);
      expect(said.digest).not.toBe(portal.json.digest);
    } finally {
      await portal.stop();
    }
  });
});
