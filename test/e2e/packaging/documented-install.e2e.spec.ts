// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { linkBuiltClone, runScriptAsUser } from './as-a-user.js';
import { getInstallBlock } from './documented-commands.js';
import { startLocalRegistry, type LocalRegistry } from './local-registry.js';

jest.setTimeout(300_000);

let folder = '';
let registry: LocalRegistry;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-install-'));
  registry = await startLocalRegistry(folder);
});
afterAll(async () => {
  registry.close();
  await rm(folder, { recursive: true, force: true });
});

describe.each(['README.md', 'docs/getting-started.md'])('the commands in %s that install the archive', (page) => {
  it('pack it under both names, install it globally and run wardkeep', async () => {
    const home = await mkdtemp(join(folder, 'user-'));
    const [clone, prefix] = [join(home, 'clone'), join(home, 'prefix')];
    linkBuiltClone(clone);
    const { stdout } = await runScriptAsUser(clone, getInstallBlock(page, '.tgz'), { prefix, env: registry.env });
    expect(stdout).toContain('Usage: wardkeep');
    expect(await readdir(join(prefix, 'bin'))).toEqual(['wardkeep', 'wardkeep-guardian']);

    const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8')) as { version: string };
    const versioned = join(clone, `dist/wardkeep-${version}.tgz`);
    expect(stdout).toContain(`${versioned}\n`);
    expect((await readFile(versioned)).equals(await readFile(join(clone, 'dist/wardkeep.tgz')))).toBe(true);
  });
});

describe('a plain npm pack in the root', () => {
  it('fails, names npm run pack and writes no archive', async () => {
    const clone = join(folder, 'plain');
    linkBuiltClone(clone);
    await expect(runScriptAsUser(clone, 'npm pack', { prefix: folder, env: registry.env })).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining('use "npm run pack"'),
    });
    expect((await readdir(clone)).filter((name) => name.endsWith('.tgz'))).toEqual([]);
  });
});
