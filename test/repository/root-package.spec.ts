import { describe, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';

interface Manifest {
  readonly dependencies: Record<string, string>;
  readonly devDependencies: Record<string, string>;
  readonly bundleDependencies?: string[];
}

const read = (folder: string) => JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8')) as Manifest;
const [root, guardian, crypto] = [read('.'), read('apps/guardian'), read('libs/crypto')];

describe('when the root package is installed from git or packed', () => {
  it("depends on exactly what the bundles leave out, in the workspaces' versions", async () => {
    const url = pathToFileURL(join(ROOT, 'apps/guardian/scripts/left-out.mjs')).href;
    const { LEFT_OUT } = (await import(url)) as { LEFT_OUT: string[] };
    const versions = { ...crypto.dependencies, ...guardian.dependencies };
    expect(root.dependencies).toEqual(Object.fromEntries(LEFT_OUT.map((name) => [name, versions[name]])));
    expect(root.bundleDependencies).toEqual(Object.keys(root.dependencies));
  });

  it('builds with the same tools as a full installation', () => {
    const shared = Object.entries(guardian.devDependencies).filter(([name]) => name in root.devDependencies);
    expect(shared.map(([name]) => name)).toContain('@typescript/native');
    expect(root.devDependencies).toMatchObject(Object.fromEntries(shared));
  });
});

describe('when npm install runs in an ordinary clone', () => {
  it('has a prepare script that does nothing', () => {
    const result = spawnSync(process.execPath, [join(ROOT, 'scripts/prepare.mjs')], { env: {}, encoding: 'utf8' });
    expect(result).toMatchObject({ status: 0, stdout: '', stderr: '' });
  });
});
