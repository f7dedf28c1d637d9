// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { codeOf, EPOCHS } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when heirs claim an inheritance', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      built = await heirs.claim();
    });
    afterEach(() => node.stop());

    const ticket = (number = 1) => heirs.ticket(built, sealed, number);
    const claimRow = () => node.standing.getClaim(built.claim.id);

    it('looks up no identity until a guardian has admitted the claim', async () => {
      await new Promise((resolve) => setTimeout(resolve, 50));
      expect(await claimRow()).toMatchObject({ identity_status: 'pending', admitted_at: null, lookup_tag: null });
      expect(await node.count('claim_names')).toBe(0);
      await heirs.admitAs(node.others[0]!, built);
      expect(await node.identityChecked(built.claim.id)).toBe('matches');
      expect(await claimRow()).toMatchObject({ admitted_at: node.clock.now() });
    });

    it('reports each missing step in turn, and issues a ticket when the waiting period ends', async () => {
      expect(await ticket()).toBe('NOT_APPROVED');
      for (const index of node.quorum) await heirs.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      expect(await ticket()).toBe('NOT_MATCHED');
      for (const index of node.quorum) await heirs.matchAs(index, built, [sealed]);
      // No notice has reached the owner: they wait twice as long.
      node.clock.time += 28 * DAY - 1;
      expect(await ticket()).toBe('DELAY_NOT_OVER');
      node.clock.time += 1;
      expect(await ticket()).toBe('ok');
    });

    it('does not double the waiting period if the owner was notified', async () => {
      const { backupId } = sealed.manifest.body.header;
      await heirs.certify(built, sealed);
      await node.db.write((tx) => node.ownerNotices.insert(tx, built.claim.id, backupId, node.clock.now()));
      node.clock.time += 14 * DAY;
      expect(await ticket()).toBe('ok');
    });

    it('stops at the owner’s veto, but not at a check-in', async () => {
      const { backupId } = sealed.manifest.body.header;
      await heirs.certify(built, sealed);
      node.clock.time += 28 * DAY;
      await node.sayAs('ada', 'check-in', { backupId, nonce: built.claim.id });
      expect(await ticket()).toBe('ok');
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId });
      expect(await ticket(2)).toBe('CLAIM_VETOED');
    });

    it('continues while the federation winds down', async () => {
      await heirs.certify(built, sealed);
      for (const index of node.quorum) await node.takeAs(index, 'winding-down', { configId: node.config.id });
      expect(await codeOf(() => node.enrol('bo'))).toBe('FEDERATION_WINDING_DOWN');
      node.clock.time += 28 * DAY;
      expect(await ticket()).toBe('ok');
      await heirs.claim();
    });

    it('backdates the waiting period on the statements of q other guardians, and no fewer', async () => {
      const before = node.clock.now();
      await heirs.admitAs(node.others[0]!, built);
      node.clock.time += 28 * DAY;
      node.othersSignAt = before;
      await heirs.certify(built, sealed);
      const votes = await heirs.votesOn(built.claim.id);
      for (const index of node.fewer) await heirs.certifiedAs(index, built, sealed, before, votes);
      // This node's own statement completes the quorum, and its date is the latest.
      expect(await ticket()).toBe('DELAY_NOT_OVER');
      await heirs.certifiedAs(node.quorum[0]!, built, sealed, before, votes);
      expect(await ticket()).toBe('ok');
    });

    it('throws VOTE_INVALID for a missing, mismatched or misplaced death check', async () => {
      const [one] = node.others as [number];
      expect(await codeOf(() => node.voteAs(one, built.claim.id))).toBe('VOTE_INVALID');
      expect(await codeOf(() => heirs.approveAs(one, built, { names: [built.claim.id] }))).toBe('VOTE_INVALID');
      const recovery = await node.openClaim();
      expect(await codeOf(() => heirs.approveAs(one, recovery))).toBe('VOTE_INVALID');
    });
  });
});
