// @tier full
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { MemoryStorage } from '@wardkeep/testing';
import { Database } from '../../../platform/database/index.js';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import type { FederationNode } from '../../../testing/test-federation.js';
import { OperatorMailService } from '../../notifications/mail/operator-mail.service.js';
import { PeerUnreachableError } from '../../peers/transport.js';
import { flipBit, intercepting, scrub } from '../../repair/health.fixture.js';
import { HolderCensusService } from '../../repair/holder-census.service.js';
import { CopyReportService } from '../../replication/copy-report.service.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner } from '../../reshare/owners.fixture.js';
import { CoverageService } from './coverage.service.js';
import { exchange, findCause, survivalOf } from './survival.fixture.js';

const life = new Lifetime({ hasHome: true });
let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
const storages: MemoryStorage[] = [];
const ada = new Owner(life, 'Ada');

const answer = async () => (await survivalOf(first)).answer!;
const states = async () => (await answer()).guardians.map(({ state }) => state);
const risk = () => findCause(first, 'fire-risk');

async function pass(days: number, nodes = life.guardians): Promise<void> {
  life.clock.shift += days * DAY;
  await exchange(nodes);
}

/** The dates that a copy would cover if the node made one now. */
async function coverageOf(node: FederationNode) {
  const coverage = node.get(CoverageService);
  return (await coverage.date([{ epoch: 1, at: 0, mark: await coverage.mark() }]))[0]!;
}

beforeAll(async () => {
  await life.found();
  [first, second, third] = life.guardians as [FederationNode, FederationNode, FederationNode];
});
afterAll(() => life.stop());

it('sees no risk in an empty federation, nor before its first backup is a day old', async () => {
  await pass(30);
  expect(await answer()).toMatchObject({ hasBackups: false, before: null, isAtRisk: false });
  await ada.enrol();
  await pass(0.9);
  expect(await risk()).toBeUndefined();
  await pass(0.2);
  expect(await risk()).toMatchObject({ guardians: [1, 2, 3] });
});

it('gives a date once t guardians report a copy, and tells peers once of each new sheet', async () => {
  const notify = jest.spyOn(third.get(OperatorMailService), 'notify');
  const told = () => notify.mock.calls.filter(([, reason]) => reason.startsWith('peer-copies')).length;
  const startedAt = life.clock.now();
  storages.push((await setUpCopies(first)).storage);
  await pass(0);
  expect([(await answer()).before, await states(), told()]).toEqual([null, ['current', 'none', 'none'], 1]);
  storages.push((await setUpCopies(second)).storage);
  await pass(0);
  expect((await answer()).before).toBeGreaterThanOrEqual(startedAt);
  expect(await risk()).toBeUndefined();
  storages.push((await setUpCopies(third)).storage);
  await pass(0);
  expect(told()).toBe(2);
  await setUpCopies(first, storages[0]);
  await pass(0);
  expect(told()).toBe(3);
  notify.mockRestore();
});

it('moves the date of unchanged copies forward, and names overdue drills', async () => {
  await pass(1);
  const copies = storages.map((each) => each.copies.at(-1));
  expect((await answer()).guardians.filter((each) => each.isDrillOverdue)).toEqual([]);
  await pass(20);
  expect(storages.map((each) => each.copies.at(-1))).toEqual(copies);
  expect((await answer()).before).toBeGreaterThan(life.clock.now() - DAY);
  await pass(350);
  expect((await answer()).guardians.map((each) => each.isDrillOverdue)).toEqual([true, true, true]);
});

it('keeps the date before a backup that two storages refuse, and sees a risk after a day', async () => {
  const refusals = storages.slice(1).map((each) => jest.spyOn(each, 'upload'));
  for (const each of refusals) each.mockImplementation(() => Promise.reject(new Error('full')));
  const savedAt = life.clock.now();
  await new Owner(life, 'Ben').enrol();
  await pass(0.6);
  expect(await risk()).toBeUndefined();
  await pass(0.6);
  expect((await answer()).before).toBeLessThanOrEqual(savedAt);
  expect(await states()).toEqual(['current', 'behind', 'behind']);
  expect(await risk()).toMatchObject({ guardians: [2, 3] });
  for (const each of refusals) each.mockRestore();
  await pass(0.1);
  expect(await risk()).toBeUndefined();
});

it('stops counting copies in a storage that cannot be listed for three days', async () => {
  const list = jest.spyOn(storages[1]!, 'list').mockImplementation(() => Promise.reject(new Error('closed')));
  await pass(3.1);
  expect(await states()).toEqual(['current', 'none', 'current']);
  list.mockRestore();
  await pass(0.1);
  expect(await states()).toEqual(['current', 'current', 'current']);
});

it.each([
  ['no report, like an earlier release', {}],
  ['a malformed report', { copies: { copies: 'all' } }],
])('still pulls from a peer that sends %s, and knows nothing of its copies', async (_, sent) => {
  const own = jest.spyOn(second.get(CopyReportService), 'own').mockImplementation(async () => sent as never);
  await pass(0);
  expect(await states()).toEqual(['current', 'unknown', 'current']);
  own.mockRestore();
  await pass(0);
});

it('sends an undated copy if the comparison fails, and replaces it later', async () => {
  const collect = jest.spyOn(third.get(HolderCensusService), 'collect');
  collect.mockImplementation(() => Promise.reject(new Error('unreadable row')));
  const newest = async () => (await third.get(CopyReportService).own()).copies!.copies[0]!;
  await new Owner(life, 'Dora').enrol();
  await pass(0.6);
  expect((await newest()).upTo).toBeNull();
  collect.mockRestore();
  await pass(0.1);
  expect((await newest()).upTo).toBeGreaterThan(life.clock.now() - 0.1 * DAY);
});

it('does not move the date of a node that reaches no quorum', async () => {
  const { upTo } = await coverageOf(third);
  const cut = () => Promise.reject(new PeerUnreachableError('CONNECTION_FAILED', 'cut off'));
  expect(upTo).not.toBeNull();
  expect((await intercepting(third, cut, () => coverageOf(third))).upTo).toBe(upTo);
});

it('covers no date at which a version that the node missed was in force', async () => {
  const cleo = await new Owner(life, 'Cleo').enrol();
  const savedAt = life.clock.now();
  await third.get(Database).write(async (tx) => {
    for (const table of ['backup_parts', 'epoch_parts', 'payloads'])
      await tx.execute(`DELETE FROM ${table} WHERE manifest_id = ?`, [cleo.sealed.manifest.id]);
    await tx.execute("UPDATE backups SET status = 'staged' WHERE manifest_id = ?", [cleo.sealed.manifest.id]);
  });
  expect((await coverageOf(third)).upTo).toBeLessThan(savedAt);
  await cleo.enrol();
  const { from, upTo } = await coverageOf(third);
  expect(from).toBeGreaterThan(savedAt);
  expect(upTo).toBeGreaterThanOrEqual(from!);
  expect((await coverageOf(first)).from).toBeNull();
});

it('withdraws the dates of all its copies when a node finds a damaged share', async () => {
  await pass(1);
  await flipBit(second, ada, 'shares');
  await scrub(second);
  await pass(0);
  expect(await states()).toEqual(['current', 'incomplete', 'current']);
  expect(await risk()).toBeUndefined();
});

it('keeps a report across a restart, and counts it as unknown after a day of silence', async () => {
  await third.stop();
  await first.stop();
  await first.start();
  expect(await states()).toEqual(['current', 'incomplete', 'current']);
  life.clock.shift += 1.1 * DAY;
  expect((await states())[2]).toBe('unknown');
  expect((await answer()).before).toBeNull();
});
