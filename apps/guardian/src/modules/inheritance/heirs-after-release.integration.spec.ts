// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { parseEnvelopeOf, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { APPROVE, INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';

describeOnBothEngines('when one of two backups was released to heirs', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let first: SealedBackup;
    /** Has a waiting period of one year. */
    let second: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      first = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      second = await node.enrol('bo', undefined, { heirs: { ...INHERITANCE_POLICY, waitingSeconds: 365 * 86_400 } });
      built = await heirs.claim();
    });
    afterEach(() => node.stop());

    const release = async () => {
      node.clock.time += 28 * DAY;
      await node.markReleased(built, first);
    };
    const ticket = (claim = built) => heirs.ticket(claim, second);
    const rowOf = ({ claim }: BuiltClaim) => node.standing.getClaim(claim.id);

    it('applies the other backup’s waiting period from its later match, and keeps the claim', async () => {
      await heirs.certify(built, first);
      await release();
      expect(await rowOf(built)).toMatchObject({ status: 'released' });
      node.clock.time += 100 * DAY;
      for (const index of node.quorum) await heirs.matchAs(index, built, [first, second], { number: 2 });
      node.clock.time += 365 * DAY - 1;
      await node.sweeper.sweep();
      expect(await ticket()).toBe('DELAY_NOT_OVER');
      node.clock.time += 1;
      expect(await ticket()).toBe('ok');
      expect(await rowOf(built)).toMatchObject({ status: 'released', expires_at: node.clock.now() + 90 * DAY });
    });

    it('releases no more and voids a stored undated override once a guardian retracts its approval', async () => {
      await node.votes.vote(built.claim.id, APPROVE, OPERATOR);
      for (const index of node.fewer) await heirs.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      const { id: claimId } = built.claim;
      const [{ backupId }, ownerKey] = [second.manifest.body.header, textOf(keyOf('bo'))];
      const seen = [
        { kind: 'death' as const, digest: null },
        { kind: 'identity' as const, digest: null },
      ];
      const ticked = (await heirs.matchAs(node.fewer[0]!, built, [first, second])).id;
      const text = await node.statementRows.findText(node.db, ticked);
      const { backups } = parseEnvelopeOf(text!, 'match').body;
      await node.matches.match(claimId, { seen, backups }, OPERATOR);
      for (const index of node.fewer.slice(1)) await heirs.matchAs(index, built, [first, second]);
      await node.sayAs('bo', 'veto', { claimId, backupId });
      const about = { claimId, backupId, ownerKey, since: Date.parse('2030-11-03') };
      for (const index of [...node.fewer, OWN_INDEX]) await node.takeAs(index, 'override', about);
      expect(await node.count('owner_key_overrides')).toBe(1);
      await release();
      expect(await codeOf(() => node.votes.vote(claimId, APPROVE, OPERATOR))).toBe('ok');
      expect(await codeOf(() => node.votes.vote(claimId, { decision: 'reject', documents: [] }, OPERATOR))).toBe('ok');
      expect(await node.count('owner_key_overrides')).toBe(0);
      node.clock.time += 365 * DAY;
      expect(await ticket()).not.toBe('ok');
      expect(await rowOf(built)).toMatchObject({ status: 'released' });
    });

    it('denies the other backup to the lost device once the heir continues from a new one', async () => {
      await heirs.certify(built, first, second);
      await release();
      const again = await heirs.claim(HEIR, { continues: built.claim.id });
      await heirs.certify(again, second);
      node.clock.time += 337 * DAY;
      expect([await ticket(built), await ticket(again)]).toEqual(['CLAIM_WITHDRAWN', 'ok']);
    });
  });
});
