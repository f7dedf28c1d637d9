// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { EPOCHS } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const CLARA = { ...HEIR, givenNames: 'Clara' };
const ANYBODY = { ...INHERITANCE_POLICY, executors: [] };

describeOnBothEngines('when an heir continues a claim from another device', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let sealed: SealedBackup;
    let first: BuiltClaim;
    let second: BuiltClaim;
    /** Opens a second claim after the first has waited 10 of its 14 days, with the owner notified. */
    const begin = async (asked = INHERITANCE_POLICY, heir = HEIR) => {
      sealed = await node.enrol('ada', undefined, { heirs: asked });
      first = await heirs.claim();
      await heirs.certify(first, sealed);
      const { backupId } = sealed.manifest.body.header;
      await node.db.write((tx) => node.ownerNotices.insert(tx, first.claim.id, backupId, node.clock.now()));
      node.clock.time += 10 * DAY;
      second = await heirs.claim(heir, { continues: first.claim.id });
    };
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
    });
    afterEach(() => node.stop());

    const statusOf = async ({ claim }: BuiltClaim) => (await node.standing.getClaim(claim.id)).status;
    const ticket = (built: BuiltClaim) => heirs.ticket(built, sealed);
    /** Days from now until the second claim gets the backup. */
    const daysLeft = async () => {
      const { backups } = await node.standing.get(node.db, second.claim.id);
      return ((backups[0]?.state.releasableAt ?? Infinity) - node.clock.now()) / DAY;
    };

    it('withdraws the old claim once the new one is certified, and credits its waiting time', async () => {
      await begin();
      for (const index of node.quorum) await heirs.approveAs(index, second);
      await node.identityChecked(second.claim.id);
      for (const index of node.fewer) await heirs.matchAs(index, second, [sealed]);
      expect([await statusOf(first), await statusOf(second)]).toEqual(['approved', 'approved']);
      await heirs.matchAs(node.quorum[0]!, second, [sealed]);
      expect([await statusOf(first), await statusOf(second)]).toEqual(['withdrawn', 'approved']);
      expect((await node.cases.get(second.claim.id)).heirs?.continues).toBe(first.claim.id);
      node.clock.time += 7 * DAY - 1;
      expect([await ticket(first), await ticket(second)]).toEqual(['CLAIM_WITHDRAWN', 'DELAY_NOT_OVER']);
      node.clock.time += 1;
      expect([await ticket(first), await ticket(second)]).toEqual(['CLAIM_WITHDRAWN', 'ok']);
    });

    it('withdraws the old claim and certifies the new one atomically', async () => {
      await begin();
      const original = node.claimRows.move.bind(node.claimRows);
      const move = jest.spyOn(node.claimRows, 'move').mockImplementation((tx, claimId, ...rest) => {
        if (claimId === first.claim.id) throw new Error('killed');
        return original(tx, claimId, ...rest);
      });
      await expect(heirs.certify(second, sealed)).rejects.toThrow('killed');
      expect([await statusOf(first), await statusOf(second)]).toEqual(['approved', 'approved']);
      expect(await daysLeft()).toBe(Infinity);
      move.mockRestore();
      await heirs.matchAs(node.quorum.at(-1)!, second, [sealed]);
      expect([await statusOf(first), await daysLeft()]).toEqual(['withdrawn', 7]);
    });

    it('carries over a hold, and credits no waiting time from a vetoed claim', async () => {
      await begin();
      await node.takeAs(node.others[0]!, 'hold', { claimId: first.claim.id, reason: 'closed' });
      await heirs.certify(second, sealed);
      expect(await daysLeft()).toBe(14);
      const { backupId } = sealed.manifest.body.header;
      await node.sayAs('ada', 'veto', { claimId: first.claim.id, backupId });
      // The owner has not been notified of the second claim.
      expect(await daysLeft()).toBe(28);
    });

    it('credits no waiting time from a rejected claim', async () => {
      await begin();
      for (const index of node.closing) await node.voteAs(index, first.claim.id, 'reject');
      await heirs.certify(second, sealed);
      expect([await statusOf(first), await daysLeft()]).toEqual(['rejected', 28]);
    });

    it('continues a claim of the same identity when the policy names no executor', async () => {
      await begin(ANYBODY);
      await heirs.certify(second, sealed);
      expect([await statusOf(first), await daysLeft()]).toEqual(['withdrawn', 7]);
    });

    it('does not continue the claim of a different person', async () => {
      await begin(ANYBODY, CLARA);
      await heirs.certify(second, sealed);
      expect([await statusOf(first), await daysLeft()]).toEqual(['approved', 28]);
    });
  });
});
