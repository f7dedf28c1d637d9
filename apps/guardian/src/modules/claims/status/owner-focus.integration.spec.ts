// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { AsyncLocalStorage } from 'node:async_hooks';
import { keyOf, textOf } from '../../../testing/claimants.fixture.js';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY, INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { OwnerHistoryRepository } from '../../backups/storage/owner-history.repository.js';
import type { MailingNode } from '../../notifications/mailing-node.fixture.js';
import { idOf, RENEWAL, startOwnerNode, type OwnerNode } from './owner-node.fixture.js';
import { OwnerRecordService } from './owner-record.service.js';

describeOnBothEngines('when backups are planted under an owner’s name', (databases) => {
  let mail: MailingNode;
  let node: RecoveryNode;
  let first: SealedBackup;
  let heirs: OwnerNode['heirs'];
  let ada: OwnerNode['ada'];
  beforeEach(async () => {
    ({ mail, node, first, heirs, ada } = await startOwnerNode(await databases.open()));
  });
  afterEach(() => mail.stop());

  const plant = async (from: number, to: number) => {
    for (let at = from; at < to; at++) await node.enrol(`planter ${at}`);
  };

  it('reads no more for her release and her check-up when more backups are planted under her name', async () => {
    await plant(0, 9);
    const built = await ada.approvedClaim();
    await mail.start();
    await mail.read();
    // Background tasks, such as the operator's mail, load all owners and must not be counted.
    const request = new AsyncLocalStorage<number[]>();
    const records = node.get(OwnerRecordService);
    const read = records.read.bind(records);
    jest.spyOn(records, 'read').mockImplementation((reader, rows, ...rest) => {
      request.getStore()?.push(rows.length);
      return read(reader, rows, ...rest);
    });
    const rowsRead = async (call: () => Promise<unknown>) => {
      const counts: number[] = [];
      return [await request.run(counts, call), Math.max(...counts)];
    };
    for (const planted of [9, 12]) {
      await plant(9, planted);
      expect(await rowsRead(() => heirs.ticket(built, first, 11, 'recovery'))).toEqual(['PATH_LOCKED', 1]);
      expect(await rowsRead(ada.statusesShown)).toEqual([['releasable'], 1]);
    }
  });

  it('follows her keys through two recoveries among planted backups', async () => {
    const left = await ada.addItem();
    await plant(0, 9);
    const stopped = await ada.approvedClaim();
    await ada.veto(stopped, left);
    await ada.recover(first, 'second phone');
    const added = await ada.addItem('second phone');
    await ada.recover(first, 'third phone');
    const last = await ada.addItem('third phone');
    for (const sealed of [first, left, added, last]) expect(await ada.release(stopped, sealed)).toBe('CLAIM_VETOED');
  });

  it('keeps the claim for another owner’s backup after a release, but not for a version saved since', async () => {
    await plant(0, 9);
    const slow = await node.enrol('namesake', { delaySeconds: 30 * 86_400 });
    const built = await ada.approvedClaim();
    const { expires_at } = await node.standing.getClaim(built.claim.id);
    expect(await ada.release(built, first)).toBe('ok');
    expect(await node.standing.getClaim(built.claim.id)).toMatchObject({ status: 'released', expires_at });
    node.clock.time += 40 * DAY;
    expect(await ada.daysLeft(built, slow)).toBeLessThan(0);
    const renewed = await node.enrol('namesake', {}, RENEWAL);
    expect(await ada.release(built, renewed)).toBe('BACKUP_SUPERSEDED');
  });

  it('counts the signs of life of a key that only a reported history links to her will', async () => {
    const will = await ada.addItem('ada', {}, { heirs: { ...INHERITANCE_POLICY, silenceSeconds: 180 * 86_400 } });
    await plant(0, 9);
    const change = { backupId: 'erased', claimId: 'ended', from: textOf(keyOf('ada')), to: textOf(keyOf('new phone')) };
    const histories = node.get(OwnerHistoryRepository);
    await node.db.write((tx) => histories.add(tx, idOf(will), { keyChanges: [change], lastSigns: [], renamed: [] }));
    node.clock.time += 200 * DAY;
    const added = await node.enrol('new phone');
    await node.sayAs('new phone', 'check-in', { backupId: idOf(added), nonce: 'A'.repeat(43) });
    const signs = await node.get(OwnerRecordService).listSignsOfLife(node.db, [idOf(will)]);
    expect(signs.get(idOf(will))?.at(-1)).toBe(node.clock.now());
  });
});
