// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findCommit } from '#scripts/commit.mjs';
import { ROOT } from '#scripts/processes.mjs';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { version } = JSON.parse(read('package.json'));

describe('the version of the root package', () => {
  it.each(['wardkeep', 'wardkeep-guardian'])('is printed by %s --version, with the commit', (program) => {
    const printed = execFileSync(process.execPath, [join(ROOT, `scripts/bin/${program}.mjs`), '--version']);
    expect(printed.toString()).toBe(`${version}+${read('apps/guardian/dist/commit')}\n`);
    expect(printed.toString()).toMatch(/^\d+\.\d+\.\d+\+[\da-f]{8,}(-dirty)?\n$/);
  });

  it('fits a card beside the digest of its keys', () => {
    expect(version.length).toBeLessThanOrEqual(7);
  });

  it('is in the lock file', () => {
    expect(JSON.parse(read('package-lock.json'))).toMatchObject({ version, packages: { '': { version } } });
  });

  const cargoFiles = execFileSync('git', ['grep', '-l', '^name = "wardkeep"', '*Cargo.*'], { cwd: ROOT })
    .toString()
    .trim()
    .split('\n');
  const entry = (number: string): string => `name = "wardkeep"\nversion = "${number}"`;

  it.each(cargoFiles)('is in %s', (path) => {
    expect(read(path)).toContain(entry(version));
  });

  it("is raised in cargo's files by npm version", () => {
    const cwd = mkdtempSync(join(tmpdir(), 'wardkeep-version-'));
    try {
      for (const path of ['package.json', 'scripts/crate/version.mjs', ...cargoFiles])
        cpSync(join(ROOT, path), join(cwd, path));
      execFileSync('sh', ['-c', 'git init --quiet && git add . && npm version 99.0.0 --no-git-tag-version'], { cwd });
      for (const path of cargoFiles)
        expect(readFileSync(join(cwd, path), 'utf8')).toBe(read(path).replace(entry(version), entry('99.0.0')));
    } finally {
      rmSync(cwd, { recursive: true });
    }
  });

  it('is the first in the changelog', () => {
    expect(/^## (\d.*)$/m.exec(read('CHANGELOG.md'))?.[1]).toBe(version);
  });
});

describe('findCommit', () => {
  let folder: string;
  const git = (...args: string[]): string =>
    execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.org', ...args], { cwd: folder }).toString();

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'wardkeep-commit-'));
    mkdirSync(join(folder, 'unpacked'));
    writeFileSync(join(folder, 'file'), 'one');
    git('init', '--quiet');
    git('add', 'file');
    git('commit', '--quiet', '--no-gpg-sign', '--message', 'First');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('names the commit of a clone even if it has a tag, and marks edited sources', () => {
    git('tag', '--no-sign', '--annotate', '--message', 'Release', 'v1');
    const commit = git('rev-parse', 'HEAD').slice(0, 8);
    expect(findCommit(folder, {})).toBe(commit);
    writeFileSync(join(folder, 'file'), 'two');
    expect(findCommit(folder, {})).toBe(`${commit}-dirty`);
  });

  it('ignores a repository that only contains the sources, and then uses WARDKEEP_COMMIT', () => {
    const sources = join(folder, 'unpacked');
    expect(findCommit(sources, { WARDKEEP_COMMIT: '' })).toBeNull();
    expect(findCommit(sources, { WARDKEEP_COMMIT: '1a2b3c4d'.repeat(5) })).toBe('1a2b3c4d');
    expect(() => findCommit(sources, { WARDKEEP_COMMIT: 'main' })).toThrow('hexadecimal digits');
  });
});
