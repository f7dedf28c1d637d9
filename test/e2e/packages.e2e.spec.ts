import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT, run } from '#scripts/processes.mjs';
import { RunningFederation } from './harness/index.js';
import { linkBuiltClone, runScriptAsUser } from './packaging/as-a-user.js';
import { getInstallBlock } from './packaging/documented-commands.js';
import { startLocalRegistry } from './packaging/local-registry.js';

jest.setTimeout(300_000);

const README = 'libs/client/README.md';
const execute = promisify(execFile);
let folder = '';
let project = '';

async function codeOfReadme(mark: 'node' | 'browser'): Promise<string> {
  const readme = await readFile(join(ROOT, README), 'utf8');
  const [, block] = new RegExp(`<!-- ${mark}: [^>]*-->\\s*\`\`\`js\\n(.*?)\\n\`\`\``, 's').exec(readme) ?? [];
  if (block === undefined) throw new Error(`README has no example for ${mark}`);
  return block;
}

/** An installed tool of this checkout, run in the project. */
const tool = (script: string, ...args: readonly string[]): Promise<number> =>
  run(process.execPath, [join(ROOT, 'node_modules', script), ...args], { cwd: project, stdio: ['ignore', 2, 2] });

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-packages-'));
  project = join(folder, 'wallet');
  await mkdir(project);
  await writeFile(join(project, 'package.json'), '{ "name": "wallet", "private": true, "type": "module" }');
  const clone = join(folder, 'clone');
  linkBuiltClone(clone);
  // Other archives that `dist` can hold. They are empty, so installing one fails.
  await mkdir(join(clone, 'dist'));
  for (const name of ['wardkeep.tgz', 'wardkeep-client-0.0.1.tgz']) await writeFile(join(clone, 'dist', name), '');
  const registry = await startLocalRegistry(folder);
  try {
    const options = { prefix: join(folder, 'prefix'), env: registry.env };
    const { stdout } = await runScriptAsUser(clone, getInstallBlock(README, 'npm run pack:libs'), options);
    expect(stdout.match(/\.tgz$/gm)).toHaveLength(3);
    await runScriptAsUser(project, getInstallBlock(README, 'npm install').replaceAll('/path/to/clone', clone), options);
  } finally {
    registry.close();
  }
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('when a wallet maker installs the packages in an empty project', () => {
  it('ships sources, types and the licence, but no tests', async () => {
    for (const name of ['crypto', 'protocol', 'client']) {
      const files = await readdir(join(project, 'node_modules/@wardkeep', name), { recursive: true });
      expect(files).toEqual(expect.arrayContaining(['LICENSE', 'README.md', 'dist/index.d.ts', 'src/index.ts']));
      expect(files.filter((path) => /\.(spec|fixture)\.|tsbuildinfo|^src\/testing/.test(path))).toEqual([]);
    }
  });

  it('generates the API reference from the doc comments', async () => {
    const reference = join(folder, 'api');
    const options = ['--options', join(ROOT, 'libs/client/typedoc.json'), '--out', reference];
    expect(await tool('typedoc/bin/typedoc', ...options)).toBe(0);
    const page = await readFile(join(reference, 'functions/index.joinAndEnrol.html'), 'utf8');
    expect(page).toContain('Fedimint meta that contains one');
    const pages = await readdir(reference, { recursive: true });
    expect(pages).toContain('classes/index.SecretBytes.html');
    expect(pages.filter((name) => /\.(Zod\w+|Uint8Array|AbortSignal)\.html$/.test(name))).toEqual([]);
  });

  it("joins and enrols with the README's example", async () => {
    const federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    try {
      await writeFile(join(project, 'protect.js'), await codeOfReadme('node'));
      const env = { ...process.env, INVITE: federation.plainInvite() };
      const { stdout } = await execute(process.execPath, ['protect.js'], { cwd: project, env });
      expect(stdout).toBe('3 guardians hold their parts\n');
    } finally {
      await federation.close();
    }
  });

  it('type-checks without the Node.js types', async () => {
    const use = `import type { BrowserClient } from '@wardkeep/client/browser';
import { clientContext, joinAndEnrol, memoryStore } from '@wardkeep/client';
import { SecretBytes } from '@wardkeep/crypto';
import { parseInvite, type Invite } from '@wardkeep/protocol';
const secret = { label: 'wallet', kind: 'file', bytes: SecretBytes.from(new Uint8Array(1)) };
const owner = { surname: 'E', givenNames: 'A', dateOfBirth: '1974-08-12' };
export const enrolled = joinAndEnrol(clientContext({ store: memoryStore() }), 'wk1', secret, owner, 'a boat');
export const holders: Promise<readonly number[]> = enrolled.then((result) => result.holders);
export const invite: Invite = parseInvite('wk1');
export const end = (client: BrowserClient): void => client.close();
// @ts-expect-error -- an invite is text
parseInvite(1);
`;
    await writeFile(join(project, 'use.ts'), use);
    const compilerOptions = {
      ...{ noEmit: true, strict: true, module: 'nodenext', target: 'es2023' },
      ...{ lib: ['es2023', 'dom', 'dom.iterable'], types: [] },
    };
    await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['use.ts'] }));
    expect(await tool('@typescript/native/bin/tsc', '-p', '.')).toBe(0);
  });

  it('builds a page and its worker with Vite, importing no Node.js module', async () => {
    await writeFile(join(project, 'page.js'), await codeOfReadme('browser'));
    await writeFile(join(project, 'main.js'), "import { protect } from './page.js';\nglobalThis.protect = protect;\n");
    await writeFile(join(project, 'index.html'), '<!doctype html><script type="module" src="/main.js"></script>');
    expect(await tool('vite/bin/vite.js', 'build', '--logLevel', 'warn')).toBe(0);
    const assets = await readdir(join(project, 'dist/assets'));
    expect(assets).toEqual(expect.arrayContaining([expect.stringMatching(/^client\.worker-.*\.js$/)]));
    for (const name of assets.filter((asset) => asset.endsWith('.js'))) {
      const text = await readFile(join(project, 'dist/assets', name), 'utf8');
      const imported = [...text.matchAll(/\bimport\s*(?:[\w{][^"'`;]*?from\s*)?["'`]([^"'`]+)["'`]/g)].map(
        ([, from]) => from!,
      );
      expect(imported.filter((from) => isBuiltin(from))).toEqual([]);
    }
  });
});
