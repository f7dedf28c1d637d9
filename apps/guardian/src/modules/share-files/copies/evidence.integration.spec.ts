// @tier full
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { CopiesResponse } from '@wardkeep/operator';
import { MEMORY_STORAGE_FORM, MemoryStorage } from '@wardkeep/testing';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import type { FederationNode } from '../../../testing/test-federation.js';
import { OperatorMailService } from '../../notifications/mail/operator-mail.service.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { exchange, findCause, survivalOf } from '../survival/survival.fixture.js';
import { copiesProblem } from './copies-problems.js';
import { StorageClient } from './storage.client.js';

const life = new Lifetime({ hasHome: true });
let [ada, ben] = [] as unknown as [FederationNode, FederationNode];
let storage: MemoryStorage;
let recipient: string;

const status = (): Promise<CopiesResponse> => ada.admin('GET', '/copies');
const newest = async () => (await status()).copies[0]!.name;
const counted = async () => (await status()).copies.map(({ name }) => name);
const reasons = async () => (await status()).doubts!.map(({ reason }) => reason);
const failDrill = (body: object) => ada.admin('POST', '/copies/failed-drill', body);
const passDrill = () => ada.admin('POST', '/copies/drill', { recipient });
const has = async (id: string) => (await findCause(ada, id)) !== undefined;

async function pass(days: number): Promise<void> {
  life.clock.shift += days * DAY;
  await exchange(life.guardians);
}

async function copyNow(): Promise<void> {
  await ada.admin('POST', '/copies/now');
  await pass(0);
}

/** Whether Ada's node says at once that backups would survive, and whether Ben's does after one exchange. */
async function promises(): Promise<boolean[]> {
  const own = (await survivalOf(ada)).answer!.before;
  await pass(0);
  return [own !== null, (await survivalOf(ben)).answer!.before !== null];
}

beforeAll(async () => {
  await life.found();
  [ada, ben] = life.guardians as [FederationNode, FederationNode];
  await new Owner(life, 'Olga').enrol();
  ({ storage, recipient } = await setUpCopies(ada));
  await setUpCopies(ben);
  await pass(1.1);
});
afterAll(() => life.stop());

describe('a failed drill', () => {
  const fetchHead = () => expect(ada.admin('POST', '/copies/head')).rejects.toThrow('STORAGE_ALTERED');

  it.each([
    ['a lost sheet', 'sheet-lost', () => failDrill({ reason: 'sheet-lost' })],
    ['no way into the storage', 'locked-out', () => failDrill({ reason: 'locked-out' })],
    ['another sheet', 'wrong-sheet', (name: string) => failDrill({ reason: 'unopened', name, recipient: 'other' })],
    ['an altered file', 'unopened', (name: string) => failDrill({ reason: 'unopened', name, recipient })],
    ['a missing file', 'unopened', (name: string) => storage.remove(name).then(fetchHead)],
  ])('with %s withdraws the copies, even new ones, until a drill passes', async (_, reason, fail) => {
    const name = await newest();
    await fail(name);
    expect([await reasons(), await promises()]).toEqual([[reason], [false, false]]);
    expect((await status()).copies.some((copy) => copy.name === name)).toBe(reason !== 'unopened');
    await copyNow();
    expect([await promises(), await has('copies-not-counted')]).toEqual([[false, false], true]);
    if (reason === 'unopened') expect(await counted()).not.toContain(name);
    await passDrill();
    expect([await promises(), await has('copies-not-counted')]).toEqual([[true, true], false]);
  });

  it('is not answered by a new sheet if the guardian cannot get into her storage', async () => {
    for (const reason of ['sheet-lost', 'locked-out']) await failDrill({ reason });
    ({ recipient } = await setUpCopies(ada, storage));
    expect([await reasons(), await promises()]).toEqual([['locked-out'], [false, false]]);
    await passDrill();
  });

  it('only reports a problem if the node cannot reach the storage', async () => {
    jest.spyOn(storage, 'read').mockImplementationOnce(() => {
      throw copiesProblem('STORAGE_UNREACHABLE');
    });
    await expect(ada.admin('POST', '/copies/head')).rejects.toThrow('STORAGE_UNREACHABLE');
    expect(await status()).toMatchObject({ doubts: [], problem: { code: 'STORAGE_UNREACHABLE' } });
    await pass(0.1);
    expect((await status()).problem).toBeNull();
  });

  it('condemns no copy that the storage lists, but did not return', async () => {
    const { copies, vanished } = await status();
    jest.spyOn(storage, 'read').mockImplementationOnce(() => Readable.from([]) as never);
    await expect(ada.admin('POST', '/copies/head')).rejects.toThrow('STORAGE_FAILED');
    expect(await status()).toMatchObject({ copies, vanished, doubts: [], problem: { code: 'STORAGE_FAILED' } });
    await pass(0.1);
  });
});

describe('a listing', () => {
  const acknowledge = (at: number) => ada.admin('POST', '/copies/vanished', { at });
  beforeAll(async () => acknowledge((await status()).vanished!.at));

  it('reports no copy that the node deleted, even if the storage’s answer was lost', async () => {
    const remove = jest.spyOn(storage, 'remove').mockImplementation((name) => {
      storage.files.delete(name);
      return Promise.reject(copiesProblem('STORAGE_SLOW'));
    });
    for (let count = 0; count < 4; count++) await copyNow();
    expect(remove).toHaveBeenCalled();
    remove.mockRestore();
    await copyNow();
    expect((await status()).vanished).toBeNull();
  });

  it('that is empty only once changes nothing', async () => {
    const before = await counted();
    jest.spyOn(storage, 'list').mockResolvedValueOnce([]);
    await pass(1);
    expect([await counted(), (await status()).vanished]).toEqual([before, null]);
  });

  it('counts a copy again once it is back, and reports only those that are still missing', async () => {
    const before = await counted();
    const files = new Map(storage.files);
    const [newer, older] = before as [string, string];
    const putBack = (name: string) => storage.files.set(name, files.get(name)!);
    for (const name of [newer, older]) storage.files.delete(name);
    await pass(1);
    expect((await status()).vanished).toMatchObject({ count: 2 });
    putBack(newer);
    storage.files.set(older, new Uint8Array(9));
    await pass(1);
    expect((await status()).vanished).toMatchObject({ count: 1 });
    expect(await counted()).toContain(newer);
    putBack(older);
    await pass(1);
    expect([(await status()).vanished, await has('copies-vanished')]).toEqual([null, false]);
  });

  it('reports missing and cut copies after they are replaced, until an admin has seen the latest report', async () => {
    const { copies } = await status();
    storage.files.clear();
    storage.files.set(copies[0]!.name, new Uint8Array(9));
    await pass(1);
    const { at } = (await status()).vanished!;
    expect(await promises()).toEqual([true, true]);
    expect(await findCause(ada, 'copies-vanished')).toMatchObject({ count: copies.length });
    storage.files.clear();
    await pass(1);
    const { vanished } = await acknowledge(at);
    expect(vanished.count).toBe(copies.length + 1);
    await acknowledge(vanished.at);
    expect(await has('copies-vanished')).toBe(false);
  });

  it('raises a condition while another guardian’s copies are in the folder', async () => {
    const own = storage.copies;
    await setUpCopies(ben, storage);
    await pass(1);
    expect((await status()).foreignFiles).toEqual(storage.copies.filter((name) => !own.includes(name)));
    expect(await has('shared-storage')).toBe(true);
    for (const name of (await status()).foreignFiles!) storage.files.delete(name);
    await setUpCopies(ben);
    await pass(1);
    expect(await has('shared-storage')).toBe(false);
  });
});

describe('a test of storage', () => {
  const test = (change: object) =>
    ben.admin('POST', '/copies/check', { storage: { ...MEMORY_STORAGE_FORM, ...change } });
  let own: MemoryStorage;
  let shared: MemoryStorage;
  beforeEach(async () => {
    own = ben.get(StorageClient).open(MEMORY_STORAGE_FORM) as unknown as MemoryStorage;
    shared = new MemoryStorage(readFile);
    shared.files.set(await newest(), new Uint8Array(1));
    jest.spyOn(ben.get(StorageClient), 'open').mockReturnValue(shared);
  });
  afterEach(() => void jest.restoreAllMocks());

  it('throws STORAGE_SHARED for another guardian’s folder, which cannot be saved either', async () => {
    const form = { ...MEMORY_STORAGE_FORM, folder: 'ada' };
    await expect(test(form)).rejects.toThrow('STORAGE_SHARED');
    await expect(ben.admin('PUT', '/copies', { storage: form })).rejects.toThrow('STORAGE_SHARED');
  });

  it('passes the folder in use, so that a planted file cannot block a new password', async () => {
    await expect(test({ password: 'new' })).resolves.toBeFalsy();
  });

  it('passes a shared folder with this guardian’s own copies, as after a restore', async () => {
    shared.files.set(own.copies[0]!, new Uint8Array(1));
    await expect(test({ folder: 'former' })).resolves.toBeFalsy();
  });
});

describe('a change', () => {
  /** The mails to Ada's operators and to Ben's, and Ada's audit entries. */
  async function announced(change: () => Promise<unknown>): Promise<string[][]> {
    const audit = ada.get(AuditRepository);
    const lastId = await audit.lastId();
    const spies = [ada, ben].map((node) => jest.spyOn(node.get(OperatorMailService), 'notify'));
    await change();
    await pass(0);
    const mails = spies.map(({ mock }) => mock.calls.map(([, reason]) => reason).filter((each) => /copies/.test(each)));
    for (const spy of spies) spy.mockRestore();
    return [...mails, (await audit.list(lastId, 9)).map(({ action }) => action)];
  }
  const setStorage = (change: object) =>
    ada.admin('PUT', '/copies', { storage: { ...MEMORY_STORAGE_FORM, ...change } });

  it('is not announced if the same storage and password are entered again', async () => {
    expect(await announced(() => setStorage({}))).toEqual([[], [], []]);
  });

  it.each([
    ['sheet', () => setUpCopies(ada, storage), ['node.rescue-sheet']],
    ['login', () => setStorage({ password: 'another' }), ['node.storage-login']],
    ['storage', () => setStorage({ folder: 'moved' }), ['node.storage']],
    ['stop', () => ada.admin('DELETE', '/copies'), ['node.copies-stopped']],
    ['setup', () => setUpCopies(ada, storage), ['node.storage', 'node.rescue-sheet']],
  ])('of the kind %s is announced as that', async (kind, change, audited) => {
    const seen = async () => (await survivalOf(ben)).answer!.guardians[0]!;
    const { changedAt } = await seen();
    expect(await announced(change)).toEqual([[`copies-${kind}`], [`peer-copies-${kind}`], audited]);
    expect((await seen()).changes!.at(-1)!.kind).toBe(kind);
    // Earlier releases announce a new sheet or storage whenever this time moves.
    expect((await seen()).changedAt === changedAt).toBe(kind === 'stop');
  });
});

describe('a local folder', () => {
  const answer = (isInAnotherBuilding: boolean, path = '/mnt/second') =>
    ada.admin('PUT', '/copies/building', { path, isInAnotherBuilding });
  const warnings = async () => [await has('copies-not-counted'), await has('stale-share-file')];

  it('does not count until its guardian says that it is in another building', async () => {
    await expect(answer(true)).rejects.toThrow('STORAGE_NOT_A_FOLDER');
    ada.get(NodeConfig).file.copies = { folder: '/mnt/second' };
    await pass(0);
    expect(await status()).toMatchObject({ building: 'unanswered', copies: [expect.anything()] });
    expect([await promises(), await warnings()]).toEqual([
      [false, false],
      [true, false],
    ]);
    await expect(answer(true, '/mnt/former')).rejects.toThrow('STORAGE_NOT_A_FOLDER');
    await answer(true);
    expect([await promises(), await warnings()]).toEqual([
      [true, true],
      [false, false],
    ]);
  });

  it('counts if an earlier release set it up, until she says that it is in the same building', async () => {
    const settings = ada.get(SettingsRepository);
    const { building: _, ...released } = JSON.parse((await settings.find('copies/state'))!);
    await ada.get(Database).write((tx) => settings.save(tx, 'copies/state', JSON.stringify(released)));
    expect([(await status()).building, await promises()]).toEqual(['assumed', [true, true]]);
    await answer(false);
    expect([await promises(), await warnings()]).toEqual([
      [false, false],
      [false, true],
    ]);
  });
});
