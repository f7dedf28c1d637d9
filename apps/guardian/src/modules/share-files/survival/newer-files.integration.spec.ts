// @tier ci
// Promise 6: no clean-up deletes a file that a former machine made after the restored one.
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { RescueSheet } from '@wardkeep/protocol/internal';
import { MEMORY_STORAGE_FORM, MemoryStorage } from '@wardkeep/testing';
import { restoreNode } from '../../../node/restore-node.js';
import { Database } from '../../../platform/database/index.js';
import { type SettingName, SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import { countWhere } from '../../../testing/tables.js';
import { eventually, type FederationNode, isActing } from '../../../testing/test-federation.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { newestReshareOn, refresh } from '../../reshare/refresh.fixture.js';
import { CopiesWorker } from '../copies/copies.worker.js';
import { StorageClient } from '../copies/storage.client.js';
import { exchange, findCause, survivalOf } from './survival.fixture.js';

const life = new Lifetime();
const storage = new MemoryStorage(readFile);
let node: FederationNode;
let sheet: RescueSheet;
let folder: string;
let restored: string;
/** The files that the first machine made after `restored`. */
const newer = { remote: [] as string[], local: [] as string[] };

const shown = async () => (await survivalOf(node)).newerFiles!;
const consent = (listId: string) => node.admin('POST', '/survival/delete-newer-files', { listId });
const scheduledFiles = async () =>
  (await readdir(folder))
    .filter((name) => name.endsWith('.wkshare'))
    .map((name) => join(folder, name))
    .sort();
const removeSetting = (name: SettingName) =>
  node.get(Database).write((tx) => node.get(SettingsRepository).remove(tx, name));

async function copyNow(): Promise<string> {
  await node.admin('POST', '/copies/now');
  await node.get(CopiesWorker).work();
  return (await node.admin('GET', '/copies')).copies[0].name;
}

/** Writes one scheduled file, and rotates the folder. */
async function writeScheduled(keep: number): Promise<string> {
  life.clock.shift += 1000;
  const before = await scheduledFiles();
  const schedule = { folder, everyHours: 24, keep, passphrase: 'correct horse battery staple' };
  await node.admin('PUT', '/share-file/schedule', { schedule });
  await node.admin('PUT', '/share-file/schedule', { schedule: null });
  return (await scheduledFiles()).find((path) => !before.includes(path))!;
}

async function restore(name: string): Promise<void> {
  const file = join(dirname(folder), name);
  await writeFile(file, storage.files.get(name)!);
  await node.stop();
  const settings = JSON.parse(await readFile(join(node.folder, 'node.json'), 'utf8'));
  await rm(node.folder, { recursive: true });
  await restoreNode({
    options: node.place,
    file,
    passphrase: null,
    sheet,
    node: settings,
    replace: null,
    isCheck: false,
  });
  await node.start();
  await eventually(() => isActing(node));
}

async function connect(to = storage): Promise<void> {
  node.get(StorageClient).open = () => to;
  await node.admin('PUT', '/copies', { storage: { ...MEMORY_STORAGE_FORM, folder: to === storage ? '' : 'other' } });
  await node.get(CopiesWorker).work();
}

async function pass(days: number): Promise<void> {
  life.clock.shift += days * DAY;
  await exchange(life.guardians);
}

async function reshare(): Promise<void> {
  await refresh(life.guardians);
  for (const each of life.guardians) await eventually(async () => (await newestReshareOn(each))?.erased.length === 3);
  await pass(0.1);
}

async function expectKept(): Promise<void> {
  expect(storage.copies).toEqual(expect.arrayContaining(newer.remote));
  expect(await scheduledFiles()).toEqual(expect.arrayContaining(newer.local));
  expect(await shown()).toMatchObject({ remote: newer.remote.toSorted(), local: newer.local.toSorted() });
}

beforeAll(async () => {
  jest.spyOn(StorageClient.prototype, 'open').mockReturnValue(storage);
  await life.found();
  node = life.first;
  folder = join(dirname(node.folder), 'scheduled');
  await mkdir(folder);
  await new Owner(life, 'Ada').enrol();
  for (const peer of life.guardians.slice(1)) await setUpCopies(peer);
  ({ sheet } = await setUpCopies(node, storage));
  await writeScheduled(3);
  restored = await copyNow();
  await new Owner(life, 'Ben').enrol();
  // The clock is put back, so the newer files bear the earlier times.
  life.clock.shift -= 30_000;
  const [copy, scheduled] = [await copyNow(), await writeScheduled(3)];
  life.clock.shift += 30_000;
  // These stand for a reshare that the restored federation will not know of.
  newer.remote = [copy, copy.replace('.keys1.', '.keys2.')];
  newer.local = [scheduled, join(folder, basename(scheduled).replace('epoch1-share1of3', 'epoch2-share1of4'))];
  storage.files.set(newer.remote[1]!, new Uint8Array(1));
  await writeFile(newer.local[1]!, 'content');
});
afterAll(async () => {
  await life.stop();
  jest.restoreAllMocks();
});

it('names exactly the newer copies as soon as the storage is connected, whatever the clock said', async () => {
  expect(await shown()).toBeNull();
  await restore(restored);
  await connect();
  expect(await shown()).toMatchObject({ remote: newer.remote, restoredFileAt: expect.any(Number) });
  expect(await findCause(node, 'newer-share-files')).toMatchObject({ count: 2 });
});

it("rotates the former machine's earlier scheduled file away, but not its newer ones", async () => {
  const own = await writeScheduled(1);
  expect(await scheduledFiles()).toEqual([...newer.local, own].sort());
  await expectKept();
});

it('keeps them after a second restore, from a later copy of the restored node', async () => {
  const second = await copyNow();
  newer.remote.push(await copyNow());
  await restore(second);
  await writeScheduled(1);
  await connect();
  await expectKept();
});

it('takes a hidden version for a newer file too, and keeps it', async () => {
  const hidden = newer.remote[0]!.replace(/^\d{4}/, '2021').replace('.keys1.', '.');
  storage.hidden.add(hidden);
  await copyNow();
  expect(await survivalOf(node)).toMatchObject({ trash: { hidden: [hidden], undeleted: [] } });
  expect((await shown()).remote).toContain(hidden);
  storage.hidden.clear();
  await copyNow();
});

it('deletes only the other files of that epoch after a reshare', async () => {
  await reshare();
  await expectKept();
  expect(storage.copies.filter((name) => name.includes('.keys1.') && !newer.remote.includes(name))).toEqual([]);
});

it('keeps the file that bears the new epoch through a new sheet, a restart and forty days of rotation', async () => {
  await setUpCopies(node, storage);
  await node.stop();
  await node.start();
  await eventually(() => isActing(node));
  await pass(40);
  await expectKept();
});

it('keeps them when the storage returns after another reshare, and when an admin deletes the old files', async () => {
  await node.admin('DELETE', '/copies');
  await setUpCopies(node, storage);
  await connect(new MemoryStorage(readFile));
  await reshare();
  await connect();
  expect((await node.admin('POST', '/survival/delete-old-files', { epoch: 3, acceptsRisk: true })).oldFiles).toBeNull();
  await expectKept();
});

it.each([
  ['file-lineage', 'as a release up to 0.14 left it'],
  ['restored-from', 'as after a rollback'],
] as const)('keeps them in a database without the setting %s, %s', async (setting, _) => {
  await removeSetting(setting);
  await pass(1);
  await expectKept();
});

it('does not tell a guardian that has left to shut down while they are kept', async () => {
  await life.replace([node]);
  await node.start();
  life.clock.shift += 366 * DAY;
  await node.admin('POST', '/survival/delete-old-files', { epoch: 4, acceptsRisk: true });
  await eventually(async () => (await survivalOf(node)).leaving?.step !== 'await-erasure');
  expect(await survivalOf(node)).toMatchObject({ oldFiles: null, leaving: { step: 'delete-files' } });
  await expectKept();
});

it('throws STORAGE_REFUSED and goes on showing them if the storage ignores the deletion', async () => {
  const ignoring = jest.spyOn(storage, 'remove').mockResolvedValue();
  await expect(consent((await shown()).listId)).rejects.toThrow('STORAGE_REFUSED');
  ignoring.mockRestore();
  await expectKept();
});

it('throws STORAGE_KEEPS_VERSIONS and goes on showing them if the storage only hides them', async () => {
  storage.mayDeleteVersions = false;
  await expect(consent((await shown()).listId)).rejects.toThrow('STORAGE_KEEPS_VERSIONS');
  storage.mayDeleteVersions = true;
  expect((await shown()).remote).toEqual(newer.remote.toSorted());
});

it('deletes only the files that were shown, and throws NEWER_FILES_CHANGED for that consent afterwards', async () => {
  const { listId } = await shown();
  const late = newer.remote[0]!.replace(/^\d{4}/, '2020');
  storage.files.set(late, new Uint8Array(1));
  expect((await consent(listId)).newerFiles).toMatchObject({ local: [], remote: [late] });
  await expect(consent(listId)).rejects.toThrow('NEWER_FILES_CHANGED');
  expect([...storage.copies, ...storage.hidden, ...(await scheduledFiles())]).toEqual([late]);
  expect(await consent((await shown()).listId)).toMatchObject({ newerFiles: null, leaving: { step: 'shut-down' } });
  expect(await findCause(node, 'newer-share-files')).toBeUndefined();
  expect(await countWhere(node.get(Database), 'audit_entries', { action: 'node.delete-newer-files' })).toBe(4);
});
