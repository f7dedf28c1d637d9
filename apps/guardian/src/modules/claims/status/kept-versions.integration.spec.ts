// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { keyOf, textOf } from '../../../testing/claimants.fixture.js';
import type { RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import type { MailingNode } from '../../notifications/mailing-node.fixture.js';
import { ColumnCheckService } from '../../repair/column-check.service.js';
import { idOf, RENEWAL, startOwnerNode, type OwnerNode } from './owner-node.fixture.js';

describeOnBothEngines('when a version is due for erasure', (databases) => {
  let mail: MailingNode;
  let node: RecoveryNode;
  let first: SealedBackup;
  let heirs: OwnerNode['heirs'];
  let ada: OwnerNode['ada'];
  beforeEach(async () => {
    ({ mail, node, first, heirs, ada } = await startOwnerNode(await databases.open()));
  });
  afterEach(() => mail.stop());

  const remove = (sealed: SealedBackup) =>
    node.sayAs('ada', 'deletion', { backupId: idOf(sealed), nonce: 'A'.repeat(43) });

  it.each(['open', 'approved', 'vetoed', 'released'])(
    'keeps a deleted backup until a recovery that is %s expires',
    async (status) => {
      await remove(await ada.addItem());
      node.clock.time += 115 * DAY;
      const built = await (status === 'open' ? node.openClaim() : ada.approvedClaim());
      if (status === 'vetoed') await ada.veto(built);
      if (status === 'released') await ada.release(built, first);
      const claim = await node.standing.getClaim(built.claim.id);
      expect(claim.status).toBe(status);
      // Only the agreed time counts, not this node's clock.
      node.clock.time += 400 * DAY;
      expect(await node.retirement.sweep(claim.expires_at - 1)).toBe(0);
      expect(await node.retirement.sweep(claim.expires_at)).toBe(1);
    },
  );

  it('keeps a backup that an overridden key deleted, also after the claim has expired', async () => {
    await remove(first);
    const { id: claimId } = (await ada.approvedClaim()).claim;
    for (const index of node.quorum)
      await node.takeAs(index, 'override', { claimId, backupId: idOf(first), ownerKey: textOf(keyOf('ada')) });
    node.clock.time += 400 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
  });

  it.each([
    ['after a release, for good', true, 0],
    ['before any release, until the claim would expire', false, 1],
  ])('keeps what a thief deleted when she withdraws her claim %s', async (_, isReleased, erased) => {
    const deleted = await ada.addItem();
    await remove(deleted);
    node.clock.time += 115 * DAY;
    const built = await ada.approvedClaim();
    for (const index of node.quorum)
      await node.takeAs(index, 'override', {
        claimId: built.claim.id,
        backupId: idOf(deleted),
        ownerKey: textOf(keyOf('ada')),
      });
    node.clock.time += 8 * DAY;
    if (isReleased) await ada.release(built, first);
    await node.statements.accept(
      { text: node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id }) },
      'client',
    );
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    node.clock.time += 400 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(erased);
  });

  it('keeps a deleted backup until the heirs’ claim expires, since a veto may be a thief’s', async () => {
    const deleted = await ada.addItem();
    const built = await heirs.claim();
    await heirs.approveAs(node.others[0]!, built);
    await remove(deleted);
    node.clock.time += 121 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    await ada.veto(built);
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    node.clock.time += 60 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(1);
  });

  it('keeps a version that was recovered under another name while a claim keeps the one before it', async () => {
    const hers = { surname: 'Former', givenNames: 'Ada', dateOfBirth: '1980-05-01' };
    const { origin } = (await ada.addItem('ada', {}, { lookup: hers })).manifest.body.header;
    await ada.recover(await ada.addItem('ada', {}, RENEWAL), 'thief');
    await node.enrol('thief', {}, { origin, backupVersion: 3, number: 3 });
    node.clock.time += 115 * DAY;
    const { claim } = await node.openClaim(hers);
    node.clock.time += 10 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    node.clock.time = (await node.standing.getClaim(claim.id)).expires_at + DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(2);
  });

  it('keeps a backup for 120 days although an earlier release stored seven', async () => {
    await remove(first);
    const onDay = (day: number) => node.clock.now() + day * DAY;
    await node.db.write((tx) => node.backups.setDerived(tx, first.manifest.id, { delete_at: onDay(7) }));
    expect(await node.retirement.sweep(onDay(8))).toBe(0);
    expect(await node.retirement.hasDue(onDay(119))).toBe(false);
    expect(await node.retirement.sweep(onDay(120))).toBe(1);
  });

  it('opens a thief’s deleted backup to a claim of day 100 only after an override that ends past its retention', async () => {
    await remove(first);
    node.clock.time += 100 * DAY;
    const built = await ada.approvedClaim();
    node.clock.time += 15 * DAY;
    expect(await ada.release(built, first)).toBe('BACKUP_SUPERSEDED');
    const fields = { claimId: built.claim.id, backupId: idOf(first), ownerKey: textOf(keyOf('ada')) };
    for (const index of node.quorum) await node.takeAs(index, 'override', fields);
    node.clock.time += 7 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    expect(await ada.release(built, first)).toBe('ok');
  });

  it('erases nothing because of a wrong column, and corrects the columns of versions and claims', async () => {
    const renewed = await node.enrol('ada', {}, RENEWAL);
    const checks = node.get(ColumnCheckService);
    const columns = () => node.backups.listVersions(node.db, idOf(first));
    const right = await columns();
    await node.db.write((tx) => tx.execute('UPDATE backups SET delete_at = 1, policy_number = 77'));
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    expect(await columns()).toEqual(right);
    await node.db.write((tx) => tx.execute('UPDATE backups SET delete_at = NULL, policy_number = 77'));
    expect([await checks.checkBackup(renewed.manifest.id), await checks.checkBackup(first.manifest.id)]).toEqual([
      true,
      false,
    ]);
    expect(await columns()).toEqual(right);
    node.clock.time += 115 * DAY;
    const { id } = (await ada.approvedClaim()).claim;
    const claim = await node.standing.getClaim(id);
    await node.db.write((tx) => tx.execute("UPDATE claims SET status = 'open', approved_at = NULL, expires_at = 1"));
    node.clock.time += 8 * DAY;
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    expect([await checks.checkClaims(), await checks.checkClaims()]).toEqual([[id], []]);
    expect(await node.standing.getClaim(id)).toEqual(claim);
  });
});
