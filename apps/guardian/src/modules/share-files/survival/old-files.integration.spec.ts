// @tier full
import { mkdir, readdir, rename, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { MemoryStorage } from '@wardkeep/testing';
import { Database } from '../../../platform/database/index.js';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import { countWhere } from '../../../testing/tables.js';
import { eventually, type FederationNode } from '../../../testing/test-federation.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { newestReshareOn, refresh } from '../../reshare/refresh.fixture.js';
import { exchange, findCause, survivalOf } from './survival.fixture.js';
import { SurvivalWorker } from './survival.worker.js';

const life = new Lifetime();
const storages: MemoryStorage[] = [];
let folder: string;
/** Written by the schedule; named as by an earlier release; and not this node's. */
let [written, earlier, foreign] = ['', '', ['']];

const oldFiles = async () => (await survivalOf(life.first)).oldFiles;
const remoteOf = (epoch: number) => storages[0]!.copies.filter((name) => name.includes(`.keys${String(epoch)}.`));
const refuseUploads = (storage: MemoryStorage) =>
  jest.spyOn(storage, 'upload').mockImplementation(() => Promise.reject(new Error('full')));
const remove = (node: FederationNode, epoch: number, acceptsRisk: boolean) =>
  node.admin('POST', '/survival/delete-old-files', { epoch, acceptsRisk });

async function pass(days: number): Promise<void> {
  life.clock.shift += days * DAY;
  await exchange(life.guardians);
}

async function reshare(): Promise<void> {
  await refresh(life.guardians);
  for (const node of life.guardians) await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
  await pass(0.1);
}

beforeAll(async () => {
  await life.found();
  await new Owner(life, 'Ada').enrol();
  for (const node of life.guardians) storages.push((await setUpCopies(node)).storage);
  folder = join(dirname(life.first.folder), 'scheduled');
  await mkdir(folder);
  const schedule = { folder, everyHours: 24, keep: 3, passphrase: 'correct horse battery staple' };
  await life.first.admin('PUT', '/share-file/schedule', { schedule });
  await life.first.admin('PUT', '/share-file/schedule', { schedule: null });
  written = (await readdir(folder)).find((name) => name.endsWith('.wkshare'))!;
  earlier = written.replace(/\.\d{4}-/, '.2020-');
  foreign = [
    written.replace('share1of3', 'share2of3'),
    `Other${written}`,
    written.replace(/\.generation.*/, '.wkshare'),
  ];
  for (const name of [earlier, ...foreign]) await writeFile(join(folder, name), 'content');
});
afterAll(() => life.stop());

it('keeps old files while one guardian has no new copy, then deletes only those that it wrote', async () => {
  const refusal = refuseUploads(storages[2]!);
  await reshare();
  expect(await oldFiles()).toMatchObject({ isOffered: false, afterwards: 'restorable', remote: remoteOf(1) });
  expect(remoteOf(1)).not.toEqual([]);
  expect(await readdir(folder)).toContain(written);
  expect(await findCause(life.first, 'old-share-files')).toBeUndefined();
  // A folder that cannot be read is no evidence that its files are gone.
  await rename(folder, `${folder}-away`);
  await writeFile(folder, '');
  await pass(0.3);
  expect(await oldFiles()).toMatchObject({ local: [join(folder, written)] });
  await rm(folder);
  await rename(`${folder}-away`, folder);
  await pass(0.3);
  refusal.mockRestore();
  await pass(0.1);
  expect(remoteOf(1)).toEqual([]);
  expect(remoteOf(2)).not.toEqual([]);
  expect(await readdir(folder)).not.toContain(written);
  expect(await oldFiles()).toMatchObject({ isOffered: true, local: [join(folder, earlier)], remote: [] });
  expect(await findCause(life.first, 'old-share-files')).toMatchObject({ count: 1 });
});

it('throws OLD_FILES_REMAIN for a file that it cannot delete, and finishes when asked again', async () => {
  const obstacle = join(folder, earlier.replace('.2020-', '.2019-'));
  await mkdir(obstacle);
  await expect(remove(life.first, 2, false)).rejects.toThrow('OLD_FILES_REMAIN');
  await rmdir(obstacle);
  expect((await remove(life.first, 2, false)).oldFiles).toBeNull();
  expect((await readdir(folder)).filter((name) => name.endsWith('.wkshare')).sort()).toEqual(foreign.toSorted());
});

it('offers the last set that opens after seven days, and throws OLD_FILES_NEEDED without consent', async () => {
  for (const storage of storages.slice(1)) refuseUploads(storage);
  await reshare();
  await pass(7);
  expect((await survivalOf(life.first)).answer).toMatchObject({ epoch: 2, isAtRisk: false });
  expect(await oldFiles()).toMatchObject({ isOffered: true, afterwards: 'nothing' });
  await expect(remove(life.first, 3, false)).rejects.toThrow('OLD_FILES_NEEDED');
  await expect(remove(life.first, 2, true)).rejects.toThrow('OLD_FILES_NEEDED');
  expect(remoteOf(2)).not.toEqual([]);
});

it('deletes that set with consent, audits it, and then tells the guardians of the risk', async () => {
  const [, second, third] = life.guardians;
  for (const node of [life.first, second!]) await remove(node, 3, true);
  await pass(0);
  expect(remoteOf(2)).toEqual([]);
  expect(await countWhere(second!.get(Database), 'audit_entries', { action: 'node.delete-old-files' })).toBe(1);
  expect(await findCause(third!, 'fire-risk')).toMatchObject({ guardians: [2, 3] });
});

it('offers files that the storage only hid, tries again daily rather than at once, and counts none as gone', async () => {
  const storage = storages[0]!;
  jest.restoreAllMocks();
  await pass(0.1);
  storage.mayDeleteVersions = false;
  await refresh(life.guardians);
  for (const node of life.guardians) await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
  life.clock.shift += 0.1 * DAY;
  // The node's own timer may get there first.
  await exchange(life.guardians).catch((error: unknown) => expect(String(error)).toContain('only hid'));
  await eventually(async () => (await oldFiles())?.isOffered === true);
  // Listed only now, because the node's own timer can send one more copy of the old keys during the reshare.
  const old = [...new Set([...storage.copies, ...storage.hidden])].filter((name) => name.includes('.keys3.'));
  expect(old).not.toEqual([]);
  expect((await oldFiles())?.remote.toSorted()).toEqual(old.toSorted());
  expect(await findCause(life.first, 'old-share-files')).toMatchObject({ count: old.length });
  storage.mayDeleteVersions = true;
  await life.first.get(SurvivalWorker).work();
  expect([...storage.hidden]).toEqual(expect.arrayContaining(old));
  await pass(1);
  expect([await oldFiles(), ...storage.hidden]).toEqual([null]);
});
