// Upgrades nodes that send copies and write scheduled files. The earlier release has also restored the last of them.
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { encodeRescueSheet, readShareFileHeader, type RescueSheet } from '@wardkeep/protocol/internal';
import { agreeAll, callConsole, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import {
  copiesOf,
  copyNow,
  setCopies,
  setUpCopies,
  startWebdav,
  type StorageServer,
  waitForCopy,
} from '../e2e/harness/storage-servers.js';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { destroy } from '../e2e/support/fire.js';
import { buildCommit } from './build-commit.js';
import { Cli, guardianOf } from './programs.js';

const INDEXES = [1, 2, 3];
const PASSPHRASE = 'nine herons over the old mill';

export function testUpgradeOfCopies(commit: string): void {
  let storage: StorageServer;
  let federation: RunningFederation;
  let sheets: RescueSheet[];
  /** The last guardian's copies: one that its former machine made after the restored one, and one of its new machine. */
  let [newer, own] = ['', ''];

  const oldCopiesOf = async (index: number) =>
    (await storage.list(String(index))).filter((name) => name.includes('.keys1.'));
  const scheduled = async () =>
    (await readdir(federation.world.path('scheduled'))).filter((name) => name.endsWith('.wkshare'));

  beforeAll(async () => {
    const release = await buildCommit(commit);
    storage = await startWebdav();
    federation = await RunningFederation.found({ guardians: 3, program: guardianOf(release) });
    const { world } = federation;
    await enrolPerson(federation);
    sheets = await Promise.all(INDEXES.map((index) => setUpCopies(federation.at(index), storage.form(String(index)))));
    const schedule = { folder: world.path('scheduled'), everyHours: 24, keep: 3, passphrase: PASSPHRASE };
    await mkdir(schedule.folder);
    await callConsole(join(federation.at(1).folder, 'node.sock'), 'PUT', '/admin/v1/share-file/schedule', { schedule });

    const last = federation.at(3);
    await writeFile(world.path('copy'), await storage.download('3', await waitForCopy(last)));
    newer = await copyNow(last);
    await destroy([last]);
    const cli = new Cli(release, world.path('old'));
    const source = [world.path('copy'), '--sheet', cli.file(encodeRescueSheet(sheets[2]!))];
    const ports = ['--public-port', String(last.plan.publicPort), '--admin-port', String(last.plan.adminPort)];
    await cli.run('guardian', 'restore', ...source, '--dir', last.folder, '--url', last.url, ...ports);
    await last.start();
    await last.untilReady();
    await setCopies(last, { storage: storage.form('3') });
    own = await waitForCopy(last);
  });
  afterAll(async () => {
    await federation?.close();
    await storage?.stop();
  });

  it.each(INDEXES)(
    'lets guardian %i go on with its storage, its sheet and the copies that it counted',
    async (index) => {
      const node = federation.at(index);
      const before = await copiesOf(node);
      await node.stop();
      node.plan = { ...node.plan, program: undefined };
      await node.start();
      await node.untilReady();
      const name = await copyNow(node);
      const after = await copiesOf(node);
      expect(after).toMatchObject({ sheet: before.sheet, storage: before.storage });
      expect(after.copies.slice(0, 2)).toMatchObject([{ name }, { name: before.copies[0]!.name }]);
      const copy = await storage.download(String(index), name);
      expect(await readShareFileHeader(copy, sheets[index - 1]!)).toMatchObject({ place: { index } });
    },
  );

  it("deletes the earlier release's files after a reshare, except the former machine's newer copy", async () => {
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    for (const node of federation.nodes)
      await waitFor('the clean-up', async () => (await node.get('/admin/v1/survival')).oldFiles === null, 180_000);
    expect([...(await oldCopiesOf(1)), ...(await oldCopiesOf(2))]).toEqual([]);
    await waitFor('a scheduled file', async () => (await scheduled()).length > 0);
    expect(await scheduled()).toEqual([expect.stringContaining('epoch2')]);
    const kept = await oldCopiesOf(3);
    expect(kept).toContain(newer);
    expect(kept).not.toContain(own);
    expect((await federation.at(3).get('/admin/v1/survival')).newerFiles.remote).toEqual(kept);
  });
}
