import { afterEach, expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { type RecoveryNode, startClaimed } from './recovery-node.fixture.js';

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
      await tx.update('claims', { identity_sealed: sealed }, claim);
      await tx.insert('evidence', { ...claim, ...file, key_sealed: sealed, key_epoch: 1 });
      await tx.insert('plan_keys', { policy_id: 'damaged', epoch: 1, sealed });
      await tx.insert('kept_details', { statement_id: 'damaged', epoch: 1, sealed });
      await tx.insert('case_notes', { ...claim, note_id: 'damaged', author: 'ada', sealed, epoch: 1, written_at: 0 });
    });

    await node.moves.eraseEpoch(1);

    expect(await node.count('node_keys', 'epoch = 1')).toBe(0);
  });
});
