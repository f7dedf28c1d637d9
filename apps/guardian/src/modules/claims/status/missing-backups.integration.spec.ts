// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database } from '../../../platform/database/index.js';
import { updateRows } from '../../../testing/tables.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { RecordWorker } from '../../records/record.worker.js';
import { Lifetime } from '../../reshare/lifetime.fixture.js';
import { Owner, willFor } from '../../reshare/owners.fixture.js';
import { ClaimExpiryWorker } from '../retention/claim-expiry.worker.js';
import { ClaimStatusService } from './claim-status.service.js';

const life = new Lifetime();
beforeAll(() => life.found());
afterAll(() => life.stop());

async function pass(days: number): Promise<void> {
  await life.pass(days);
  for (const node of life.guardians) await node.get(ClaimExpiryWorker).sweep();
  await life.first.get(RecordWorker).catchUp();
}

it('keeps a claim whose backup it lacks while the others report it as live, and serves it once the backup is back', async () => {
  const owner = await new Owner(life, 'Ada').enrol(willFor('Eva', 360));
  const [lapsed, claim] = [await owner.claim(), await owner.claim('Eva')];
  const db = life.first.get(Database);
  const stored = ({ built }: typeof claim) => life.first.get(ClaimStatusService).getClaim(built.claim.id);
  const { lookup_tag: tag } = (await owner.rowOn(life.first))!;
  // Claims find no backup under another tag, as on a node restored from a share file that is older than the backup.
  const setTag = (to: Uint8Array) => db.write((tx) => updateRows(tx, 'backups', { lookup_tag: to }, {}));
  await setTag(new Uint8Array(32));

  for (const days of [181, 60, 60]) await pass(days);
  expect(await stored(claim)).toMatchObject({ status: 'expired', erased_at: null });
  expect(await stored(lapsed)).toMatchObject({ status: 'expired', erased_at: expect.any(Number) });

  await setTag(tag);
  await pass(60);
  expect(await claim.release()).toEqual(['ok', 'ok', 'ok']);
  expect(await life.first.get(PendingRecordService).page('claim', '', 10)).toEqual([]);
});
