// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type BuiltClaim, EMPTY_PLAN, type SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, IDENTITY, keyOf, OPERATOR, textOf } from '../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY, INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { idOf, type OwnerNode, RENEWAL, startOwnerNode } from '../claims/status/owner-node.fixture.js';
import { OverrideService } from '../claims/voting/override.service.js';
import { VoteService } from '../claims/voting/vote.service.js';
import { ClaimQueryService } from '../release/claim-query.service.js';

const PAPERS = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };

describeOnBothEngines('when an owner key has renamed', (databases) => {
  describe.each([
    ['a backup', {}],
    ['a will', { isWill: true, heirs: INHERITANCE_POLICY }],
  ])('%s', (_, kind) => {
    let { node, mail, ada, first } = {} as OwnerNode;
    let item: SealedBackup, renamed: SealedBackup, built: BuiltClaim;
    let renamedAt: number;
    beforeEach(async () => {
      ({ node, mail, ada, first } = await startOwnerNode(await databases.open()));
      item = await ada.addItem('ada', {}, kind);
      renamedAt = node.clock.time += DAY;
      const plan = { owner: { ...EMPTY_PLAN.owner, mail: 'holder@example.org' } };
      renamed = await ada.addItem('ada', {}, { ...kind, ...RENEWAL, plan, lookup: 'another name' });
      node.clock.time += 100 * DAY;
      built = await node.openClaim();
    });
    afterEach(() => mail.stop());

    const query = () =>
      node
        .get(ClaimQueryService)
        .query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: NOTARY }));

    it('tells the claimant after approval, without the new version', async () => {
      expect(await query()).not.toHaveProperty('unavailable');
      await node.approve(built.claim.id);
      node.clock.time += DAY;
      const response = await query();
      expect(response).toMatchObject({ wills: [], unavailable: [{ backupId: idOf(item), reason: 'renamed' }] });
      expect(response.backups).toHaveLength(1);
    });

    it('signs an override for it only with a date before the renaming', async () => {
      await node.get(VoteService).vote(built.claim.id, { decision: 'approve', ...PAPERS } as never, OPERATOR);
      const override = (chosen: SealedBackup, since: number) =>
        codeOf(() =>
          node.get(OverrideService).override(built.claim.id, { ...PAPERS, backupId: idOf(chosen), since }, OPERATOR),
        );
      const signed = () => node.count('statements', `type = 'dated-override' AND backup_id = '${idOf(item)}'`);
      await ada.veto(built);
      expect(await override(item, renamedAt)).toBe('SINCE_AFTER_RENAMING');
      expect([await override(first, renamedAt), await signed()]).toEqual(['ok', 0]);
      expect([await override(first, renamedAt - 1), await signed()]).toEqual(['ok', 1]);
    });

    it('warns its holder of an override, and then offers only the version with the claimed name', async () => {
      await mail.start();
      const about = { claimId: built.claim.id, backupId: idOf(item), ownerKey: textOf(keyOf('ada')) };
      await node.approve(built.claim.id);
      await mail.read();
      for (const index of node.quorum) await node.takeAs(index, 'dated-override', { ...about, since: renamedAt - 1 });
      expect(await mail.read()).toContainEqual(expect.stringMatching(/^holder@/));
      expect(await node.claimsShownTo('ada')).toContainEqual(expect.objectContaining({ backupId: idOf(item) }));
      node.clock.time += 7 * DAY;
      const { backups, wills = [], unavailable } = await query();
      expect([backups.length + wills.length, unavailable]).toEqual([2, undefined]);
      expect(backups.map(({ manifest }) => manifest)).not.toContain(renamed.manifest.text);
      expect(wills.map(({ manifestId }) => manifestId)).not.toContain(renamed.manifest.id);
    });
  });
});
