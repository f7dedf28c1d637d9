import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { codeBlocksOf, installSpecsOf, misreadSpecsOf } from '../e2e/packaging/documented-commands.js';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
const inPages = (find: (page: string) => string[]): string[] =>
  pages.flatMap((page) => find(page).map((found) => `${page}: ${found}`));

describe('the check of npm install specs', () => {
  it.each(['dist/wardkeep.tgz', 'libs/client', '/clone/dist/*.tgz'])('reports %s', (spec) => {
    expect(misreadSpecsOf(`npm run pack && npm install --global ${spec} # a/comment`)).toEqual([spec]);
  });

  it('accepts paths, git URLs and package names, and skips the values of options', () => {
    const specs = ['./dist/wardkeep.tgz', '../clone', 'git+file:///clone#main', '@scope/name@1.0.0', 'name'];
    const script = `npm install --prefix opt/wardkeep \\\n  ${specs.join(' ')}`;
    expect([installSpecsOf(script), misreadSpecsOf(script)]).toEqual([specs, []]);
  });
});

describe('documented npm commands', () => {
  it('install only specs that npm reads as intended', () => {
    expect(inPages((page) => codeBlocksOf(page).flatMap(installSpecsOf))).toContain('README.md: ./dist/wardkeep.tgz');
    expect(inPages((page) => codeBlocksOf(page).flatMap(misreadSpecsOf))).toEqual([]);
  });

  it('name no archive by its version', () => {
    expect(inPages((page) => read(page).match(/wardkeep[a-z-]*-\d[\w.-]*\.tgz/g) ?? [])).toEqual([]);
  });

  it('run only scripts that package.json defines', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
    const namesIn = (page: string) =>
      [...read(page).matchAll(/\bnpm run (?:-\S+ )*([a-z][\w:-]*\w)/g)].map(([, name]) => name!);
    expect(namesIn('README.md')).toContain('pack');
    expect(inPages((page) => namesIn(page).filter((name) => !Object.hasOwn(scripts, name)))).toEqual([]);
  });
});

it('installs the archive in the Dockerfile by its exact path', () => {
  expect(installSpecsOf(read('deploy/Dockerfile'))).toEqual(['/archive/wardkeep.tgz']);
});
