// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { Database } from '../../platform/database/index.js';
import { eventually } from '../../testing/test-federation.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { PullService } from '../replication/pull.service.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { Owner } from '../reshare/owners.fixture.js';
import { RecordTransferService } from './record-transfer.service.js';
import { RecordWorker } from './record.worker.js';

const life = new Lifetime();
beforeAll(async () => {
  await life.found();
  // The tests run each pass themselves.
  await life.first.get(RecordWorker).stop();
});
afterAll(() => life.stop());

const hasWork = (): Promise<boolean> => life.first.get(RecordTransferService).hasWork();
const untilIdle = () => eventually(async () => (await life.first.get(RecordWorker).catchUp()) && !(await hasWork()));

it('needs a pass once a pull shows that a peer’s log has grown', async () => {
  await untilIdle();
  const owner = new Owner(life, 'Ada', 'A');
  await owner.enrol();
  await life.first.get(PullService).pull(2);
  expect(await hasWork()).toBe(true);
});

it('needs a pass after a failed pull', async () => {
  await untilIdle();
  await expect(life.first.get(PullService).pull(2, AbortSignal.abort())).rejects.toMatchObject({
    code: 'PEER_TIMEOUT',
  });
  expect(await hasWork()).toBe(true);
});

it('needs a pass while a record is pending', async () => {
  await untilIdle();
  const subject = { kind: 'claim', id: encodeBase64url(systemRng.bytes(32)) } as const;
  await life.first.get(Database).write((tx) => life.first.get(PendingRecordService).add(tx, subject, ''));
  expect(await hasWork()).toBe(true);
});

it.each([
  [1, true],
  [11, false],
  [-40 * 1440, false],
])('leaves a locked record that was tried %i minutes ago: %s', async (minutes, isLeft) => {
  const pending = life.first.get(PendingRecordService);
  const subject = { kind: 'claim', id: encodeBase64url(systemRng.bytes(32)) } as const;
  const tried = { reporters: [1, 2, 3, 4], at: life.clock.now() - minutes * 60_000 };
  await life.first.get(Database).write((tx) => pending.save(tx, subject, { isLocked: true, cause: '', tried }));
  await life.first.get(RecordWorker).catchUp();
  const found = (await pending.page('claim', '', 10)).find((each) => each.subject.id === subject.id);
  expect(found?.tried?.at === tried.at).toBe(isLeft);
});
