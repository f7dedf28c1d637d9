// @tier full
// Backups that are locked by a name, with the matches and doubts that a release stored.
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { waitFor } from '../e2e/harness/wait.js';
import { matchOn } from '../e2e/support/claims/by-name.js';
import { FrozenFederation } from './frozen-federation.js';
import { readSecrets } from './programs.js';
import { type FrozenByName, listReleases, readSet, type Release } from './release-set.js';

jest.setTimeout(300_000);

for (const release of listReleases()) {
  const { byName } = readSet(release);
  if (byName !== undefined)
    describe(`the backups by name of release ${release.name}`, () => defineTests(release, byName));
}

function defineTests(release: Release, { halfMatched, doubted }: FrozenByName): void {
  let frozen: FrozenFederation;
  const run = (device: string, ...args: string[]) => frozen.cli.attempt(...args, '--state', frozen.path('cli', device));

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release);
    await frozen.start(frozen.indexesOn('sqlite'));
  });
  afterAll(() => frozen?.close());

  it('open from share files with the name alone', async () => {
    const { cli } = frozen;
    const shares = ['--share', ...[2, 3, 4].map((index) => frozen.shareFile(index))];
    const who = ['--identity-file', cli.file(halfMatched.identity)];
    const { backups } = await cli.run('emergency', 'recover', ...shares, ...who, '--out', cli.newPath());
    expect(readSecrets(backups[0].secrets)).toEqual(halfMatched.secrets);
  });

  it('still ask for the kit that is due', async () => {
    expect((await run('kit-due', 'check-up')).needKit).toEqual([halfMatched.backupId]);
  });

  it('open once one more guardian adds its match to the stored two', async () => {
    expect(await run('half-matched', 'claim', 'status')).toMatchObject({ outlook: 'unmatched', backups: [] });
    await matchOn([frozen.at(4)], halfMatched, { kind: 'member', backupId: halfMatched.backupId });
    await waitFor('the match', async () => (await run('half-matched', 'claim', 'status')).outlook === 'ready');
    const recovered = await run('half-matched', 'claim', 'recover', '--out', frozen.cli.newPath());
    expect([readSecrets(recovered.secrets), recovered.doubt]).toEqual([halfMatched.secrets, undefined]);
  });

  it('keep their doubt until the funds are moved', async () => {
    const { backupId } = doubted;
    expect((await run('doubted', 'check-up')).doubted).toEqual([{ backupId, doubt: 'contact-only' }]);
    const again = await run('doubted', 'claim', 'recover', '--out', frozen.cli.newPath());
    expect(again).toMatchObject({ doubt: 'contact-only', ownership: 'installed' });
    await run('doubted', 'answer', 'moved', `--backup=${backupId}`, '--accept-loss');
    const { doubted: left, backups } = await run('doubted', 'check-up');
    expect([left, backups[0].deletedFrom]).toEqual([undefined, expect.any(Number)]);
  });
}
