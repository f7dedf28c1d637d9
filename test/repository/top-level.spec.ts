import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const ALLOWED = new Set([
  '.browserslistrc',
  '.ci',
  '.dockerignore',
  '.github',
  '.gitignore',
  '.npmrc',
  '.oxfmtrc.json',
  '.prettierignore',
  '.prettierrc.json',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'SECURITY.md',
  'apps',
  'deploy',
  'docs',
  'jest.config.js',
  'libs',
  'nest-cli.json',
  'oxlint.config.js',
  'package-lock.json',
  'package.json',
  'prisma',
  'scripts',
  'test',
  'tsconfig.base.json',
  'tsconfig.json',
]);

const tracked = execFileSync('git', ['ls-files'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');

describe('when the checkout is listed', () => {
  it('has only the allowed top-level entries', () => {
    const top = new Set(tracked.map((path) => path.split('/')[0]!));
    expect([...top].filter((name) => !ALLOWED.has(name))).toEqual([]);
  });

  it('has the pages that a new reader looks for', () => {
    const pages = [
      'README.md',
      'CONTRIBUTING.md',
      'SECURITY.md',
      'LICENSE',
      'docs/protocol/README.md',
      'docs/security/threat-model.md',
    ];
    expect(tracked).toEqual(expect.arrayContaining([...pages, 'docs/glossary.md', '.ci/run', 'nest-cli.json']));
  });

  it('has no path named util, helper or manager', () => {
    expect(tracked.filter((path) => /(^|[/.-])(utils?|helpers?|managers?)([/.-]|$)/i.test(path))).toEqual([]);
  });

  it('has every end-to-end file in the folder of a chapter or topic', () => {
    expect(tracked.filter((path) => /^test\/e2e\/[^/]+$/.test(path))).toEqual([]);
  });

  it('keeps one Prisma model file, which both engines share', () => {
    const schemas = tracked.filter((path) => path.endsWith('.prisma') && !lstatSync(join(ROOT, path)).isSymbolicLink());
    const models = schemas.filter((path) => /^model /m.test(readFileSync(join(ROOT, path), 'utf8')));
    expect(models).toEqual(['prisma/model.prisma']);
  });

  it('tracks no built, installed or generated file', () => {
    expect(tracked.filter((path) => /(^|\/)(node_modules|dist|generated|coverage)\//.test(path))).toEqual([]);
  });
});
