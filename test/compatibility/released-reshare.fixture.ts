import { cpSync, readdirSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { reshareViewOn, untilStage } from '../e2e/harness/reshares.js';
import { copiesOf, startWebdav } from '../e2e/harness/storage-servers.js';
import { waitFor } from '../e2e/harness/wait.js';
import { describeWith } from '../support/prerequisites.js';
import { FrozenFederation } from './frozen-federation.js';
import { type FrozenReshare, readSet, type Release } from './release-set.js';

/** Guardians give up a reshare that has stood still for ten minutes. */
const DOWNTIME_MS = 60_000;

export function describeReleasedReshare(releases: readonly Release[]): void {
  for (const release of releases) {
    const { reshare } = readSet(release);
    if (reshare !== undefined)
      describeWith(['rclone'], `the nodes that release ${release.name} stopped in a reshare`, () =>
        defineTests(release, reshare),
      );
  }
}

function defineTests(release: Release, side: FrozenReshare): void {
  let frozen: FrozenFederation;
  let webdav: Awaited<ReturnType<typeof startWebdav>>;
  const scheduled = (): string[] =>
    readdirSync(frozen.path(side.folder, 'scheduled')).filter((name) => name.endsWith('.wkshare'));

  beforeAll(async () => {
    webdav = await startWebdav();
    frozen = await FrozenFederation.unpack(release, { side, downtimeMs: DOWNTIME_MS });
    cpSync(frozen.path(side.folder, 'storage'), webdav.root, { recursive: true });
    frozen.serveStorage(new Map([[side.guardians[2]!.storage!.url, webdav.form('').url]]));
  });
  afterAll(async () => {
    await frozen?.close();
    await webdav?.stop();
  });

  it('start with their passphrase files, and know the reshare and the cause of a failed copy', async () => {
    await frozen.unseal([1]);
    const { problem } = await copiesOf(frozen.at(1));
    expect(problem).toMatchObject({ at: side.copyFailure.at });
    expect(Object.values(problem!)).toContain(side.copyFailure.cause);
    expect((await reshareViewOn(frozen.at(1), side.reshareId)).stage).not.toBe('done');
    await frozen.start([2, 3]);
    for (const { index, keySource } of side.guardians)
      expect(await frozen.at(index).get('/admin/v1/key-source')).toMatchObject({ kind: keySource });
  });

  it('finish the reshare, and release the backup in the new epoch', async () => {
    await untilStage(frozen.world.nodes, side.reshareId, 'done');
    for (const node of frozen.world.nodes) {
      await node.untilReady();
      expect((await node.get('/admin/v1/federation')).config.epoch).toBe(2);
    }
    expect(await frozen.recoverOwn(side.owner, side.invite, [1, 2, 3])).toEqual(side.owner.secrets);
  });

  /** Nodes delete nothing unasked here, because too few guardians send copies of the new epoch. */
  async function deleteOldFiles(index: number): Promise<void> {
    await frozen.at(index).post('/admin/v1/survival/delete-old-files', { epoch: 2, acceptsRisk: true });
  }

  it("delete the restored guardian's copies of the old epoch, except its former machine's newer one", async () => {
    await deleteOldFiles(3);
    const kept = (await webdav.list('3')).filter((name) => name.includes('.keys1.'));
    expect(kept).toContain(side.newerCopy);
    expect(kept).not.toContain(side.guardians[2]!.storage!.copies[0]);
    expect((await frozen.at(3).get('/admin/v1/survival')).newerFiles.remote).toEqual(kept);
  });

  // The stored folder is below /proc.
  (process.platform === 'linux' ? it : it.skip)(
    'replace the scheduled file by one with the stored passphrase',
    async () => {
      await waitFor('a scheduled file', () => scheduled().some((name) => name.includes('epoch2')));
      await deleteOldFiles(2);
      expect(scheduled()).toEqual([expect.stringContaining('epoch2')]);
      const file = frozen.path(side.folder, 'scheduled', scheduled()[0]!);
      const options = ['--check', '--passphrase-file', frozen.cli.file(side.schedulePassphrase)];
      expect(await frozen.cli.run('guardian', 'restore', file, ...options)).toMatchObject({ damaged: 0 });
    },
  );
}
