// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findRuntimeEnd } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findDebObstacle } from '#scripts/pack/deb.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { copyCheckout, runAsUser } from './as-a-user.js';

jest.setTimeout(900_000);

/** In the first project that is compiled, so that the type check stops early. */
const TYPE_ERROR = 'libs/crypto/src/mistake.ts';
let folder = '';
let clone = '';
let bundlesOfDemo: string[] = [];

const npmRun = (...args: readonly string[]) => runAsUser(clone, 'npm', 'run', '--silent', ...args);
const has = (path: string): boolean => existsSync(join(clone, path));
/** The names of the node's files contain a hash of their content. */
const listBundles = () => readdir(join(clone, 'apps/guardian/dist/bundle'));

/** The titles of the steps that a build reports, and every other line as it is. */
const linesOf = (stderr: string): string[] =>
  stderr
    .split('\n')
    .filter((line) => line !== '' && !/: done in [\d.]+ s$/.test(line))
    .map((line) => line.replace(/ …$/, ''));

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-clone-'));
  clone = join(folder, 'wardkeep');
  await copyCheckout(clone);
  await writeFile(join(clone, TYPE_ERROR), "export const count: number = 'one';\n");
});
afterAll(() => rm(folder, { recursive: true, force: true }));

// The tests share one clone, in this order, because installing is expensive.
describe('when the demo is the first command in a fresh clone', () => {
  it('builds only what it needs, without type checking, and prints only its steps', async () => {
    const { stdout, stderr } = await npmRun('demo', '--', '--help');
    expect(stdout).toMatch(/^usage: npm run demo/);
    expect(linesOf(stderr)).toEqual([
      'installing packages',
      'generating database clients',
      'compiling',
      'bundling the programs',
      'building apps/admin',
      'building apps/portal',
      'building apps/portal/emergency',
      'building apps/portal/guardian-page',
    ]);
    expect(['node_modules/jest', 'npm-shrinkwrap.json'].filter(has)).toEqual([]);
    bundlesOfDemo = await listBundles();
  });

  it('builds enough to initialise a node', async () => {
    const url = `http://127.0.0.1:${String(await findFreePort())}`;
    const node = ['--dir', join(folder, 'node'), '--name', 'Ada', '--url', url];
    await runAsUser(clone, join(clone, 'scripts/bin/wardkeep.mjs'), 'guardian', 'init', ...node);
    expect(existsSync(join(folder, 'node/guardian.db'))).toBe(true);
  });

  it('builds nothing the second time', async () => {
    expect((await npmRun('demo', '--', '--help')).stderr).toBe('');
  });

  it('leaves the other packages and the type check to npm test', async () => {
    await expect(npmRun('test')).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/mistake\.ts.*TS2322[^]*compiling failed/),
    });
    expect(has('node_modules/jest')).toBe(true);
  });

  it('then packs without a warning, and without the secrets in deploy/', async () => {
    await rm(join(clone, TYPE_ERROR));
    await writeFile(join(clone, 'deploy/.env'), 'POSTGRES_PASSWORD=example\n');
    await writeFile(join(clone, 'deploy/guardian.wkshare'), 'example\n');
    const { stdout, stderr } = await npmRun('pack');
    expect(linesOf(stderr)).toEqual([
      'compiling',
      'bundling the programs',
      'building apps/admin',
      'building apps/portal',
      'building apps/portal/emergency',
      'building apps/portal/guardian-page',
      'packing',
      ...(findDebObstacle() === null ? ['packing for Debian'] : []),
      expect.stringMatching(/^Debian package: /),
      ...(findRuntimeEnd(process.versions.node, Date.now()) === null
        ? []
        : [expect.stringMatching(/^warning: Node\.js .* no security fixes/)]),
      expect.stringMatching(/^emergency page: SHA-256 /),
      expect.stringMatching(/^Python opener: SHA-256 /),
    ]);
    const packed = (await runAsUser(clone, 'tar', '--list', '--file', stdout.trim())).stdout.split('\n');
    expect(packed).toContain('package/deploy/compose.yaml');
    expect(packed.filter((path) => /\.(env|wkshare)$/.test(path))).toEqual([]);
  });

  it('has bundled the same node with the development packages installed as without them', async () => {
    expect(await listBundles()).toEqual(bundlesOfDemo);
  });

  it("packs the same bytes as this checkout's build, despite another folder, umask, time zone and locale", async () => {
    // The copy has no git history to take the commit from.
    await copyFile(join(ROOT, 'apps/guardian/dist/commit'), join(clone, 'apps/guardian/dist/commit'));
    const pack = 'chmod -R go= . && umask 077 && TZ=Pacific/Auckland LC_ALL=C node scripts/pack.mjs --no-build';
    await runAsUser(clone, 'sh', '-c', pack);
    await runAsUser(ROOT, 'node', 'scripts/pack.mjs', '--no-build', join(folder, 'other'));
    const sums = await readFile(join(clone, 'dist/SHA256SUMS'), 'utf8');
    expect(sums).toMatch(/^[\da-f]{64} {2}wardkeep\.tgz$/m);
    expect(await readFile(join(folder, 'other/SHA256SUMS'), 'utf8')).toBe(sums);
  });
});
