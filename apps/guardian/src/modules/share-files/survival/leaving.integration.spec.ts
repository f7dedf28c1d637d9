// @tier full
import { mkdir, readdir } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { setUpCopies } from '../../../testing/copies.fixture.js';
import { eventually, type NodeFederation, startTestFederation } from '../../../testing/test-federation.js';
import { PullService } from '../../replication/pull.service.js';
import { DAY, indexOf } from '../../reshare/lifetime.fixture.js';
import { newestReshareOn, type Nodes, ShiftedClock } from '../../reshare/refresh.fixture.js';
import { ShareScheduleWorker } from '../share-schedule.worker.js';
import { exchange, survivalOf } from './survival.fixture.js';
import { SurvivalWorker } from './survival.worker.js';

const clock = new ShiftedClock();
let federation: NodeFederation;

beforeAll(async () => {
  federation = await startTestFederation(4, () => ({ clock }));
});
afterAll(() => federation.stop());

it('offers a leaver the deletion at once after a theft, deletes once all have copies, and writes no more', async () => {
  const [leaver, ...staying] = federation.nodes as Nodes;
  const { storage } = await setUpCopies(leaver);
  const folder = `${leaver.folder}-scheduled`;
  await mkdir(folder);
  const schedule = { folder, everyHours: 24, keep: 3, passphrase: 'correct horse battery staple' };
  await leaver.admin('PUT', '/share-file/schedule', { schedule });
  const files = async () => [...storage.copies, ...(await readdir(folder)).filter((name) => name.endsWith('.wkshare'))];
  const proposal = { reason: 'theft', leaving: [await indexOf(leaver)] };
  const { reshareId } = await staying[0]!.admin('POST', '/reshares', proposal);
  for (const node of staying.slice(1)) {
    await eventually(async () => (await newestReshareOn(node)) !== undefined);
    await node.admin('POST', '/reshares/agree', { reshareId });
  }
  await eventually(async () => (await survivalOf(leaver)).leaving?.step === 'delete-files');
  await leaver.get(SurvivalWorker).work();
  expect(await survivalOf(leaver)).toMatchObject({ answer: null, oldFiles: { isOffered: true, isAfterTheft: true } });
  expect(await files()).toHaveLength(2);

  for (const node of staying) await setUpCopies(node);
  await exchange(staying);
  for (const node of staying) await leaver.get(PullService).pull(await indexOf(node));
  await leaver.get(SurvivalWorker).work();
  clock.shift += 2 * DAY;
  await leaver.get(ShareScheduleWorker).work();
  expect(await files()).toEqual([]);
  expect(await survivalOf(leaver)).toMatchObject({ oldFiles: null, leaving: { step: 'shut-down' } });
});
