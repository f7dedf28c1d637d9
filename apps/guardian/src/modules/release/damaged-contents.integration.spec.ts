// @tier ci
import { afterEach, expect, it } from '@jest/globals';
import { DamageMarkService } from '../backups/storage/damage-mark.service.js';
import { type RecoveryNode, startClaimed } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow, updateRows } from '../../testing/tables.js';

describeOnBothEngines('rows under an old storage key that no longer decrypt', (databases) => {
  let node: RecoveryNode;
  afterEach(() => node.stop());

  it('do not keep that key from being erased', async () => {
    const started = await startClaimed(await databases.open());
    ({ node } = started);
    const claim = { claim_id: started.built.claim.id };
    await node.identityChecked(claim.claim_id);
    await node.moveOn();
    const sealed = new Uint8Array(64);
    const file = { digest: 'damaged', media_type: 'image/png', size: 64, content: sealed };
    await node.db.write(async (tx) => {
      await updateRows(tx, 'claims', { identity_sealed: sealed }, claim);
      await insertRow(tx, 'evidence', { ...claim, ...file, key_sealed: sealed, key_epoch: 1 });
      await insertRow(tx, 'plan_keys', { policy_id: 'damaged', epoch: 1, sealed });
      await insertRow(tx, 'kept_details', { statement_id: claim.claim_id, epoch: 1, sealed });
      await insertRow(tx, 'case_notes', {
        ...claim,
        note_id: 'damaged',
        author: 'ada',
        sealed,
        epoch: 1,
        written_at: 0,
      });
    });

    await node.moves.eraseEpoch(1);

    expect(await node.count('node_keys', 'epoch = 1')).toBe(0);
  });
});

describeOnBothEngines('a claim on two backups, one of which is damaged', (databases) => {
  let node: RecoveryNode;
  afterEach(() => node.stop());

  it.each([
    ['an unreadable manifest', "UPDATE backups SET manifest = 'x' || manifest WHERE manifest_id = ?"],
    ['an unreadable epoch part', "UPDATE epoch_parts SET text = 'x' || text WHERE manifest_id = ?"],
    ['an unreadable copy of its policy', "UPDATE backups SET policy = 'x' || policy WHERE manifest_id = ?"],
    [
      'a policy whose delay has changed',
      `UPDATE statements SET text = replace(text, '"delaySeconds":7200', '"delaySeconds":3200')
       WHERE id = (SELECT policy_id FROM backups WHERE manifest_id = ?)`,
    ],
  ])('serves only the other, and marks the one with %s for repair', async (_, damage) => {
    const started = await startClaimed(await databases.open());
    ({ node } = started);
    const { built, sealed } = started;
    const { id: claimId } = built.claim;
    const { manifest } = await node.enrol('bo', { delaySeconds: 7200 });
    await node.db.write((tx) => tx.execute(damage, [manifest.id]));

    await node.approve(claimId);

    const { backups } = await node.queries.query(
      node.signAsClaimant(built, 'claim-query', { claimId, nonce: claimId }),
    );
    expect(backups).toMatchObject([{ manifest: sealed.manifest.text, status: 'releasable' }]);
    const notified = await node.standing.listNamed(await node.standing.get(node.db, claimId));
    expect(notified.map(({ row }) => row.manifest_id)).toContain(sealed.manifest.id);
    expect(await node.get(DamageMarkService).page('version', '', 10)).toEqual([manifest.id]);
  });
});
