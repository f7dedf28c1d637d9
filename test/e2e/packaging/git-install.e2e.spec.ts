// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { addArchiveAddresses } from '#scripts/archive-addresses.mjs';
import { readNpmSettings, ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';
import { copyCheckout, runAsUser, runScriptAsUser } from './as-a-user.js';
import { getInstallBlock } from './documented-commands.js';
import { enrolAndRecover, SEED } from './enrol-and-recover.js';

jest.setTimeout(900_000);

interface Manifest {
  readonly version: string;
  readonly files: string[];
  readonly dependencies: Record<string, string>;
}

const readManifest = async (folder: string) =>
  JSON.parse(await readFile(join(folder, 'package.json'), 'utf8')) as Manifest;

/** npm 12 needs permission for git. */
const NPM_SETTINGS = { npm_config_allow_git: 'all' };

let folder = '';
let url = '';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-git-'));
  const repository = join(folder, 'repository');
  await copyCheckout(repository);
  // The test is offline, and npm's cache has the archives but not the lists of versions that lead to them.
  const lock = join(repository, 'package-lock.json');
  await writeFile(lock, addArchiveAddresses(await readFile(lock, 'utf8'), readNpmSettings()));
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false'];
  for (const args of [['init'], ['add', '--all', '--force'], ['commit', '--message', 'Snapshot']])
    await runAsUser(repository, 'git', ...author, ...args);
  url = `git+${pathToFileURL(repository).href}`;
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe.each([
  { form: 'into a project', isGlobal: false, bin: 'node_modules/.bin', modules: 'node_modules' },
  { form: 'with --global', isGlobal: true, bin: 'bin', modules: 'lib/node_modules' },
])('when npm installs from git $form', ({ isGlobal, bin, modules }) => {
  let prefix = '';
  let installed = '';

  beforeAll(async () => {
    prefix = join(folder, isGlobal ? 'global' : 'project');
    installed = join(prefix, modules, 'wardkeep');
    await mkdir(prefix);
    if (!isGlobal) await writeFile(join(prefix, 'package.json'), '{ "private": true }');
    const block = getInstallBlock('docs/getting-started.md', `npm install ${isGlobal ? '--global ' : ''}git+`);
    const script = block.replace('git+file:///path/to/wardkeep', url);
    const { stdout } = await runScriptAsUser(prefix, script, { prefix, env: NPM_SETTINGS });
    expect(stdout).toContain('Usage: wardkeep');
  });

  it('provides a wardkeep command that enrols and recovers outside the checkout', async () => {
    expect(await enrolAndRecover(join(prefix, bin), prefix)).toBe(SEED);
  });

  it('installs the files of the archive, and no sources', async () => {
    // Chunk names depend on the path of the build.
    const paths = (await readManifest(ROOT)).files.filter((path) => !path.endsWith('/bundle'));
    expect(listFiles(installed, paths)).toEqual(listFiles(ROOT, paths).filter((path) => path !== 'deploy/.env'));
    // A StartOS package is defined in TypeScript.
    expect(listFiles(installed, ['.'], /\.tsx?$/).filter((path) => !path.startsWith('deploy/startos/'))).toEqual([]);
    expect(await readdir(join(prefix, modules))).toEqual(
      isGlobal ? ['wardkeep'] : ['.bin', '.package-lock.json', 'wardkeep'],
    );
  });

  it('installs the native packages in the tested versions', async () => {
    const { dependencies } = await readManifest(ROOT);
    const found = Object.keys(dependencies).map(async (name) => {
      return [name, (await readManifest(join(installed, 'node_modules', name))).version];
    });
    expect(Object.fromEntries(await Promise.all(found))).toEqual(dependencies);
  });
});

describe('when npm has installed from git with scripts disabled', () => {
  it.each(['wardkeep', 'wardkeep-guardian'])('%s says that it is not built and exits 1', async (name) => {
    await expect(runAsUser(folder, join(folder, `repository/scripts/bin/${name}.mjs`), '--help')).rejects.toMatchObject(
      {
        code: 1,
        stderr: expect.stringContaining('--ignore-scripts=false'),
      },
    );
  });
});
