// @tier full
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { parseRescueSheet, readShareFileHeader } from '@wardkeep/protocol/internal';
import { copiesOf, copyNow, setCopies, startWebdav, waitForCopy } from '../e2e/harness/storage-servers.js';
import { describeWith } from '../support/prerequisites.js';
import { FrozenFederation } from './frozen-federation.js';
import { readSecrets } from './programs.js';
import { hasStorage, listReleases, readSet } from './release-set.js';

jest.setTimeout(600_000);

for (const release of listReleases().filter(hasStorage))
  describeWith(['rclone'], `the copies of release ${release.name}`, () => {
    const guardians = readSet(release)
      .guardians.filter(({ engine }) => engine === 'sqlite')
      .map(({ index, keySource, storage }) => ({ index, keySource, ...storage! }));
    let frozen: FrozenFederation;
    let webdav: Awaited<ReturnType<typeof startWebdav>>;

    const sheetOf = (index: number): string => frozen.path(`sheets/${index}.txt`);
    const openWithSheet = async (index: number, name: string) =>
      readShareFileHeader(
        await webdav.download(String(index), name),
        parseRescueSheet(readFileSync(sheetOf(index), 'utf8')),
      );

    beforeAll(async () => {
      webdav = await startWebdav();
      frozen = await FrozenFederation.unpack(release);
      cpSync(frozen.path('storage'), webdav.root, { recursive: true });
      frozen.serveStorage(new Map(guardians.map(({ url }) => [url, webdav.form('').url])));
      await frozen.start(guardians.map(({ index }) => index));
    });
    afterAll(async () => {
      await frozen?.close();
      await webdav?.stop();
    });

    it.each(guardians)(
      'go on to the stored $kind storage, with the key source $keySource',
      async ({ index, kind, sheet, copies }) => {
        const node = frozen.at(index);
        expect(await copiesOf(node)).toMatchObject({
          sheet,
          storage: { kind },
          copies: copies.map((name) => ({ name })),
        });
        const name = await copyNow(node);
        expect((await copiesOf(node)).copies.slice(0, 2)).toMatchObject([{ name }, { name: copies[0] }]);
        expect(await openWithSheet(index, name)).toMatchObject({ place: { index } });
        expect((await node.get('/admin/v1/survival')).newerFiles).toBeNull();
      },
    );

    it('give a secret back with the sheets alone', async () => {
      const { cli, set } = frozen;
      const { identity, memorable, secrets } = set.portal;
      const shares = ['--share', ...guardians.map(({ index, copies }) => frozen.path(`storage/${index}`, copies[0]!))];
      const sheets = ['--sheet', ...guardians.map(({ index }) => sheetOf(index))];
      const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
      const { backups } = await cli.run('emergency', 'recover', ...shares, ...sheets, ...who, '--out', cli.newPath());
      expect(readSecrets(backups[0].secrets)).toEqual(secrets);
    });

    it('restore a guardian, which keeps its later copy and sends new ones', async () => {
      const restore = async (index: number, ...source: string[]): Promise<void> => {
        const { folder, url } = frozen.at(index);
        rmSync(folder, { recursive: true });
        await frozen.cli.run('guardian', 'restore', ...source, '--dir', folder, '--url', url, '--admin-port', '0');
        await frozen.start([index]);
      };
      // Three others must acknowledge a restored guardian.
      const [fourth = 0] = frozen.indexesOn('postgresql');
      await restore(fourth, frozen.shareFile(fourth), ...frozen.passphraseOptions(fourth));
      const { index, url, copies } = guardians[0]!;
      const node = frozen.at(index);
      const later = await copyNow(node);
      await node.stop();
      await restore(index, frozen.path(`storage/${index}`, copies[0]!), '--sheet', sheetOf(index));
      await frozen.at(fourth).stop();

      await setCopies(node, { storage: { ...webdav.form(String(index)), url } });
      expect(await openWithSheet(index, await waitForCopy(node))).toMatchObject({ place: { index, generation: 2 } });
      expect((await node.get('/admin/v1/survival')).newerFiles.remote).toContain(later);
    });

    it('give that guardian the shares that a recovery needs', async () => {
      const { memorable, secrets } = frozen.set.renewed;
      expect(await frozen.cli.recover(frozen.path('cli/claimant'), memorable, '--keep-keys')).toEqual(secrets);
    });
  });
