import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const WILDCARDS: Readonly<Record<string, string>> = { '**/': '(.*/)?', '*': '[^/]*', '.': '\\.' };

const rules = readFileSync(join(ROOT, '.dockerignore'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => {
    const pattern = line.replace(/^!/, '').replaceAll(/\*\*\/|[*.]/g, (wildcard) => WILDCARDS[wildcard]!);
    return { allows: line.startsWith('!'), path: new RegExp(`^${pattern}(/|$)`) };
  });

/** Docker applies the last rule that matches a path or one of its parents. */
const isSent = (path: string): boolean => rules.findLast((rule) => rule.path.test(path))?.allows ?? true;

describe('when Docker collects the build context', () => {
  it('includes every source file needed to build the archive', () => {
    const folders = ['apps', 'deploy', 'docs', 'libs', 'prisma', 'scripts', 'package*.json', 'tsconfig*.json'];
    const sources = execFileSync('git', ['ls-files', ...folders, ':!libs/rust'], { cwd: ROOT, encoding: 'utf8' })
      .trim()
      .split('\n');
    expect(sources.filter((path) => !isSent(path))).toEqual(['prisma/.gitattributes']);
  });

  it.each(['', 'deploy/', 'deploy/monitoring/', 'backups/', 'docs/', 'apps/guardian/'])(
    'excludes share files, keys and databases in ./%s',
    (folder) => {
      const names = ['a.wkshare', 'a.wkshare.age', 'a.txt', '.env', 'root.key', 'privkey.pem', 'guardian.db'];
      expect(names.filter((name) => isSent(folder + name))).toEqual([]);
    },
  );

  it('excludes unlisted files in the folders where operators work', () => {
    const paths = ['share', 'deploy/share', 'node/key-source.json', '.git/config', 'libs/ui/node_modules/a/index.js'];
    expect(paths.filter(isSent)).toEqual([]);
  });
});
