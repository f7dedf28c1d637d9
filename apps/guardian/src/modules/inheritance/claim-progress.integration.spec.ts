// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { EPOCHS } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when an owner’s check-up lists inheritance claims', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
    });
    afterEach(() => node.stop());

    it('shows a claim from its admission on, so that the owner can veto it at once', async () => {
      const heirs = heirsOn(node);
      const sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      await node.enrol('planter', { heirs: false });
      const { backupId } = sealed.manifest.body.header;
      const built = await heirs.claim();
      const shown = async () => {
        const { claims } = await node.checkUpOf('ada');
        return claims.map(({ status, approvals }) => [status, approvals]);
      };
      expect(await shown()).toEqual([]);
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      expect(await shown()).toEqual([['waiting', 0]]);
      // An owner whose policy excludes heirs does not see the claim.
      expect(await node.claimsShownTo('planter')).toEqual([]);
      await heirs.certify(built, sealed);
      expect(await shown()).toEqual([['waiting', node.quorum.length]]);
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId });
      expect(await shown()).toEqual([['vetoed', node.quorum.length]]);
    });

    it('shows a claim that the owner vetoed before any vote', async () => {
      const heirs = heirsOn(node);
      const { manifest } = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      const built = await heirs.claim();
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      await node.sayAs('ada', 'veto', { claimId: built.claim.id, backupId: manifest.body.header.backupId });
      expect((await node.checkUpOf('ada')).claims).toMatchObject([{ status: 'vetoed' }]);
    });
  });
});
