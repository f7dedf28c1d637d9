// @tier full
import { readFileSync } from 'node:fs';
import { afterAll, expect, it, jest } from '@jest/globals';
import { parseRescueSheet, readShareFileHeader } from '@wardkeep/protocol/internal';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { copyNow, startS3, type StorageServer } from '../e2e/harness/storage-servers.js';
import { describeWith } from '../support/prerequisites.js';
import { FrozenFederation } from './frozen-federation.js';
import { hasStorage, listReleases } from './release-set.js';

jest.setTimeout(300_000);

describeWith(['rclone', 'weed'], 'S3 settings', () => {
  for (const release of listReleases().filter(hasStorage))
    describeOnPostgres(`in the dump of release ${release.name}`, () => {
      let frozen: FrozenFederation;
      let s3: StorageServer<'s3'>;
      afterAll(async () => {
        await frozen?.close();
        await s3?.stop();
      });

      it('lead a new copy to the stored bucket, where the frozen sheet opens it', async () => {
        s3 = await startS3();
        frozen = await FrozenFederation.unpack(release);
        const { index, storage } = frozen.set.guardians.find((each) => each.storage?.kind === 's3')!;
        frozen.serveStorage(new Map([[storage!.url, s3.form('').endpoint]]));
        await frozen.loadDump(index);
        await frozen.start([...frozen.indexesOn('sqlite').slice(0, -1), index]);
        const copy = await s3.download(String(index), await copyNow(frozen.at(index)));
        const sheet = parseRescueSheet(readFileSync(frozen.path(`sheets/${index}.txt`), 'utf8'));
        expect(await readShareFileHeader(copy, sheet)).toMatchObject({ place: { index } });
      });
    });
});
