import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';
import { digestOf, filesIn, listReleases, RELEASES_FOLDER } from './release-set.js';
import { findUnlistedFormats, readFormats } from './stored-formats.js';

describe('the frozen fixtures', () => {
  const releases = listReleases();

  it('begin with the first release, and have one folder for each', () => {
    expect(releases[0]?.name).toBe('ef02b19f');
    expect(readdirSync(RELEASES_FOLDER).sort()).toEqual(releases.map(({ name }) => name).sort());
  });

  it.each(releases)('of $name are as the release wrote them; fix the reader, never the fixture', ({ name, sha256 }) => {
    expect(digestOf(join(RELEASES_FOLDER, name))).toBe(sha256);
  });

  it('have no file that git ignores', () => {
    const list = ['ls-files', '--cached', '--others', '--exclude-standard'];
    const visible = execFileSync('git', list, { cwd: RELEASES_FOLDER, encoding: 'utf8' });
    expect(visible.trim().split('\n').sort()).toEqual(filesIn(RELEASES_FOLDER));
  });
});

describe('the newest frozen set, which `npm run release:fixtures` writes', () => {
  it('has the current version of every stored format, and the newest migration', () => {
    expect(readFormats(ROOT)).toEqual(listReleases().at(-1)?.formats);
  });

  it('is checked against every source file that declares the version of a format', () => {
    expect(findUnlistedFormats(ROOT)).toEqual([]);
  });
});
