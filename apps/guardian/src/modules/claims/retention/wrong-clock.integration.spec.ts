// @tier ci
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import { Database, selectRows } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { eventually, isActing } from '../../../testing/test-federation.js';
import { RecordWorker } from '../../records/record.worker.js';
import { DAY, Lifetime } from '../../reshare/lifetime.fixture.js';
import { type Claim, Owner, willFor } from '../../reshare/owners.fixture.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { ClaimExpiryWorker } from './claim-expiry.worker.js';

const life = new Lifetime();
/** How far the first guardian's clock is ahead of the others'. */
let aheadMs = 0;
beforeAll(() => life.found((at) => (at === 0 ? { now: () => life.clock.now() + aheadMs } : life.clock)));
afterEach(() => void (aheadMs = 0));
afterAll(() => life.stop());

const db = () => life.first.get(Database);
const sweep = () => life.first.get(ClaimExpiryWorker).sweep();
const stored = ({ built }: Claim) => life.first.get(ClaimStatusService).getClaim(built.claim.id);
const settle = ({ built }: Claim) =>
  db().write((tx) => life.first.get(ClaimSettlementService).settle(tx, built.claim.id));
const queued = (kind: string) => db().all(selectRows('outbox').where('kind', '=', kind));

it('neither ends nor announces the end of live claims while its clock is ahead, also after a restart', async () => {
  // Two owners, because guardians who meet an owner for her recovery reject the claim of her death (promise 5).
  const deceased = await new Owner(life, 'Ada').enrol(willFor('Eva', 30));
  const living = await new Owner(life, 'Cleo').enrol();
  const [heirs, recovery] = [await deceased.claim('Eva'), await living.claim()];
  aheadMs = 400 * DAY;
  await sweep();
  await life.first.stop();
  await life.first.start();
  await sweep();
  for (const claim of [heirs, recovery]) {
    await settle(claim);
    expect(await stored(claim)).toMatchObject({ status: 'approved', closed_at: null });
  }
  expect(await db().all(selectRows('notices').where('created_at', '>', life.clock.now()))).toEqual([]);

  aheadMs = 0;
  await eventually(() => isActing(life.first));
  await life.pass(10);
  expect(await recovery.release()).toEqual(['ok', 'ok', 'ok']);
});

it('stores an expiry and erases the claim only once a quorum has the same time', async () => {
  const claim = await (await new Owner(life, 'Ben').enrol()).claim();
  life.clock.shift += 60 * DAY;
  await settle(claim);
  await eventually(async () => (await stored(claim)).status === 'expired');
  for (const node of life.guardians) await node.get(ClaimExpiryWorker).sweep();
  await life.first.get(RecordWorker).catchUp();

  aheadMs = 400 * DAY;
  await sweep();
  expect(await stored(claim)).toMatchObject({ erased_at: null });

  aheadMs = 0;
  await life.guardians[2]!.stop();
  life.clock.shift += 400 * DAY;
  await sweep();
  expect(await stored(claim)).toMatchObject({ erased_at: expect.any(Number) });
});

it('keeps a message that only its own clock shows as expired, and sends it after the correction', async () => {
  const outbox = life.first.get(OutboxService);
  const sent: string[] = [];
  outbox.register('note', async ({ destination }) => void sent.push(destination));
  const message = { kind: 'note', payload: new Uint8Array() };
  aheadMs = 40 * DAY;
  await db().write(async (tx) => {
    await outbox.enqueue(tx, { ...message, destination: 'expiring', expiresAt: life.clock.now() + DAY });
    await outbox.enqueue(tx, { ...message, destination: 'lasting' });
  });
  await eventually(() => sent.length > 0);
  await eventually(async () => (await queued('note')).length < 2);
  expect(await queued('note')).toMatchObject([{ destination: 'expiring' }]);

  aheadMs = 0;
  outbox.wake();
  await eventually(() => sent.length > 1);
  expect(sent).toEqual(['lasting', 'expiring']);
});
