// @tier full
import { readFile, rm, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { ShareFilesResponse } from '@wardkeep/operator';
import type { MemoryStorage } from '@wardkeep/testing';
import { restoreNode } from '../../node/restore-node.js';
import { setUpCopies } from '../../testing/copies.fixture.js';
import { downloadFrom, showing } from '../../testing/downloads.fixture.js';
import { eventually, type FederationNode, isActing } from '../../testing/test-federation.js';
import { PeerUnreachableError } from '../peers/transport.js';
import { intercepting } from '../repair/health.fixture.js';
import { CopyReportService } from '../replication/copy-report.service.js';
import { DAY, Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';
import { newestReshareOn, refresh } from '../reshare/refresh.fixture.js';
import { exchange, findCause, survivalOf } from './survival/survival.fixture.js';

const life = new Lifetime();
/** Ada keeps downloads. Ben has copies in a storage. Cleo has nothing at first. */
let [ada, ben, cleo] = [] as unknown as [FederationNode, FederationNode, FederationNode];
let storage: MemoryStorage;
let file: string;

const status = (): Promise<ShareFilesResponse> => ada.admin('GET', '/share-file');
const answer = async (node = ben) => (await survivalOf(node)).answer!;
const seenByPeer = async () => (await answer()).guardians[0]!;
const warnings = async () => [await findCause(ada, 'fire-risk'), await findCause(ada, 'stale-share-file')].map(Boolean);

async function pass(days: number): Promise<void> {
  life.clock.shift += days * DAY;
  await exchange(life.guardians);
}

/** @returns The error code, if any. */
async function show(shown: string, change: object = {}): Promise<string | undefined> {
  const body = { ...showing(shown), ...change };
  const response = await ada.call('console', 'PUT', '/admin/v1/share-file/checked', { body });
  await pass(0);
  return response.body.code;
}

beforeAll(async () => {
  await life.found();
  [ada, ben, cleo] = life.guardians as [FederationNode, FederationNode, FederationNode];
  await new Owner(life, 'Olga').enrol();
  ({ storage } = await setUpCopies(ben));
  await pass(1.1);
});
afterAll(() => life.stop());

it('does not count a download that is only said to be saved', async () => {
  file = await downloadFrom(ada);
  await ada.admin('PUT', '/share-file/kept', { downloadId: 'page' });
  await pass(0);
  expect(await status()).toMatchObject({ checked: null, uncheckedAt: expect.any(Number) });
  expect([(await seenByPeer()).state, (await answer()).before]).toEqual(['none', null]);
});

it.each([
  ['a cut file', async () => file.slice(0, -1), 'DOWNLOAD_DAMAGED'],
  ['an empty file', async () => '', 'DOWNLOAD_DAMAGED'],
  ['another guardian’s file', () => downloadFrom(cleo), 'DOWNLOAD_UNKNOWN'],
])('refuses %s', async (_, make, code) => {
  expect([await show(await make()), (await seenByPeer()).state]).toEqual([code, 'none']);
});

it('refuses the whole file without the word that it is in another building', async () => {
  expect(await show(file, { isInAnotherBuilding: false })).toBeDefined();
  expect((await status()).checked).toBeNull();
});

it('counts it once it is shown, also after a restart and a second download, and gives peers its dates', async () => {
  const at = (await status()).uncheckedAt!;
  await downloadFrom(ada);
  await ada.stop();
  await ada.start();
  await eventually(() => isActing(ada));
  expect(await show(file)).toBeUndefined();
  const { checkedAt } = (await status()).checked!;
  expect(await seenByPeer()).toMatchObject({ state: 'current', copiedAt: at, download: { at, checkedAt } });
  expect(await answer()).toMatchObject({ before: expect.any(Number), isAtRisk: false });
  // Earlier releases read only this list, and delete their old files because of it.
  expect((await ada.get(CopyReportService).own()).copies!.copies).toEqual([]);
});

it.each([1.1, 31])('warns of nothing %d days later if nothing has changed', async (days) => {
  await pass(days);
  expect([(await seenByPeer()).state, await warnings()]).toEqual(['current', [false, false]]);
  expect((await answer()).before).toBeGreaterThan(life.clock.now() - DAY);
});

it('asks to see the file again after a year', async () => {
  await pass(335);
  expect(await warnings()).toEqual([false, true]);
  await show(file);
  expect(await warnings()).toEqual([false, false]);
});

it('keeps its date before a later backup, however many downloads are never shown', async () => {
  const savedAt = life.clock.now();
  await new Owner(life, 'Paul').enrol();
  for (let count = 0; count < 9; count++) await downloadFrom(ada);
  await pass(1.1);
  expect((await answer()).before).toBeLessThanOrEqual(savedAt);
  expect([(await seenByPeer()).state, await warnings()]).toEqual(['behind', [true, true]]);
  file = await downloadFrom(ada);
  await show(file);
  expect([(await seenByPeer()).state, await warnings()]).toEqual(['current', [false, false]]);
});

it.each([
  ['turns out to be damaged', () => show(`${file.slice(0, 600)}x${file.slice(600)}`)],
  ['may have been overwritten by a cut one', async () => show((await downloadFrom(ada)).slice(0, -1))],
  ['may have been emptied', () => show('')],
  ['is given up', () => ada.admin('DELETE', '/share-file/checked').then(() => pass(0))],
])('stops counting on every node when it %s, until it is shown whole', async (_, withdraw) => {
  await withdraw();
  expect([(await answer(ada)).before, (await answer()).before, await warnings()]).toEqual([null, null, [true, true]]);
  await show(file);
  expect((await seenByPeer()).state).toBe('current');
});

it('goes on counting when some other file is chosen by mistake', async () => {
  expect([await show('a letter'), (await seenByPeer()).state]).toEqual(['DOWNLOAD_UNKNOWN', 'current']);
});

it('dates a download that was made without the peers once they are back', async () => {
  await new Owner(life, 'Rita').enrol();
  const savedAt = life.clock.now();
  const cut = () => Promise.reject(new PeerUnreachableError('CONNECTION_FAILED', 'cut off'));
  file = await intercepting(ada, cut, () => downloadFrom(ada));
  await ada.admin('PUT', '/share-file/checked', showing(file));
  expect((await status()).checked!.upTo).toBeLessThan(savedAt);
  await pass(0.1);
  expect((await status()).checked!.upTo).toBeGreaterThan(savedAt);
});

it('counts no download from before a reshare', async () => {
  await setUpCopies(cleo);
  const unshown = await downloadFrom(ada);
  await refresh(life.guardians);
  for (const node of life.guardians) await eventually(async () => (await newestReshareOn(node))?.erased.length === 3);
  await pass(0.1);
  expect(await show(unshown)).toBe('DOWNLOAD_OUTDATED');
  expect(await status()).toMatchObject({ checked: { isOutdated: true, upTo: null }, uncheckedAt: null });
  expect((await seenByPeer()).state).toBe('earlier');
});

it('restores the federation with a new one, but lets no node delete its old files unasked', async () => {
  file = await downloadFrom(ada);
  await show(file);
  await pass(0.1);
  expect(await answer()).toMatchObject({ epoch: 2, restorableBefore: expect.any(Number) });
  expect((await survivalOf(ben)).oldFiles).toMatchObject({ isOffered: true, afterwards: 'restorable', waitingFor: [] });
  expect(storage.copies.join()).toContain('.keys1.');
});

it('counts nothing after a restore from that very file, until a new one is shown', async () => {
  const path = `${ada.folder}.wkshare`;
  await writeFile(path, file);
  await ada.stop();
  const node = JSON.parse(await readFile(`${ada.folder}/node.json`, 'utf8'));
  await rm(ada.folder, { recursive: true });
  await restoreNode({ options: ada.place, file: path, passphrase: null, node, replace: null, isCheck: false });
  await ada.start();
  await eventually(() => isActing(ada));
  expect([await show(file), (await seenByPeer()).state]).toEqual(['DOWNLOAD_UNKNOWN', 'none']);
  expect([await show(await downloadFrom(ada)), (await seenByPeer()).state]).toEqual([undefined, 'current']);
});
