// @tier ci
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { frozenExport, OWNERS } from '../compatibility/early-format/fixture.js';
import { listReleases, readSet, type ReleaseSet, unpackSet } from '../compatibility/release-set.js';
import { describeWith } from '../support/prerequisites.js';
import { OPENER, runOpener, textsOf } from './run-opener.js';

describeWith(['ruff'], 'the source of the Python opener', () => {
  it('passes Ruff for Python 3.9', () => {
    const options = '--isolated --no-cache --quiet --target-version py39 --line-length 120 --select E,F,W,B,I,UP';
    const result = spawnSync('ruff', ['check', ...options.split(' '), OPENER], { encoding: 'utf8' });
    expect(result).toMatchObject({ status: 0, stdout: '' });
  });
});

describeWith(['python3'], 'the Python opener', () => {
  describe.each(listReleases())('with the share files of release $name', (release) => {
    let folder: string;
    let set: ReleaseSet;
    beforeAll(() => {
      folder = mkdtempSync(join(tmpdir(), 'wardkeep-set-'));
      set = unpackSet(release, folder);
    });
    afterAll(() => rmSync(folder, { recursive: true }));

    it.each(['renewed', 'will', 'portal'] as const)('opens the %s backup', async (name) => {
      // The encrypted file costs a second, so it is read once.
      const guardians = name === 'renewed' ? set.guardians.slice(0, -1) : set.guardians.slice(1);
      const files = guardians.map(({ index }) => join(folder, `shares/${index}.wkshare`));
      const passphrases = guardians.flatMap(({ sharePassphrase }) => sharePassphrase ?? []);
      const { backups } = await runOpener(files, { ...set[name], passphrases });
      expect(backups).toEqual([set[name].secrets]);
    });

    if (readSet(release).byName !== undefined)
      it('opens a backup that is locked by a name', async () => {
        const files = set.guardians.slice(1).map(({ index }) => join(folder, `shares/${index}.wkshare`));
        const { identity, secrets } = set.byName!.halfMatched;
        expect((await runOpener(files, { identity, memorable: null })).backups).toEqual([secrets]);
      });
  });

  it.each([
    ['rotating', 'old words', ['version 2', 'version 1']],
    ['testator', 'For the heirs: ٤٢ İstanbul.', ['the will']],
    ['quorum', null, ['opens without words']],
  ] as const)('opens the %s backup of the early format', async (name, memorable, expected) => {
    const opened = await runOpener([3, 2].map(frozenExport), { identity: OWNERS[name], memorable });
    expect(textsOf(opened)).toEqual(expected);
  });
});
