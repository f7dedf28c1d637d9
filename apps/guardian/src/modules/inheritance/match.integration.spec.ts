// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { MatchRequest } from '@wardkeep/operator';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { codeOf, EPOCHS, OPERATOR } from '../../testing/claimants.fixture.js';
import { APPROVE, INHERITANCE_POLICY, DAY, HEIR, heirsOn, NOTARY } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const reached = { contact: '+41 44', mail: null, language: 'de' };
/** Ada's plan for her inheritance. */
const PLAN = {
  facts: 'born in Bergen',
  instruction: 'call my sister first',
  informed: [{ name: 'Ines', ...reached }],
  executors: [{ digest: NOTARY, nonce: NOTARY, identity: HEIR, ...reached }],
};

describeOnBothEngines('when an operator signs a match', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY, plan: PLAN });
      built = await heirs.claim();
    });
    afterEach(() => node.stop());

    const backupId = () => sealed.manifest.body.header.backupId;
    const matchRequestOf = (changes: object = {}): MatchRequest => ({
      seen: [
        { kind: 'death', digest: null },
        { kind: 'identity', digest: null },
      ],
      backups: [{ backupId: backupId(), persons: [{ personId: built.claim.id, executorDigest: NOTARY }], ...changes }],
    });
    const match = (changes?: object, claimId = built.claim.id) =>
      codeOf(() => node.matches.match(claimId, matchRequestOf(changes), OPERATOR));
    const hold = (claimId = built.claim.id) =>
      codeOf(() => node.matches.hold(claimId, { reason: 'the register is closed' }, OPERATOR));
    const approveHere = () => node.votes.vote(built.claim.id, APPROVE, OPERATOR);
    /** Casts q - 1 approvals, including this guardian's. */
    const approveBelowQuorum = async () => {
      await approveHere();
      for (const index of node.fewer.slice(1)) await heirs.approveAs(index, built);
    };
    const approveByQuorum = async () => {
      await approveBelowQuorum();
      await heirs.approveAs(node.quorum[0]!, built);
      await node.identityChecked(built.claim.id);
    };

    it('rejects a match until this guardian and a quorum have approved', async () => {
      for (const index of node.quorum) await heirs.approveAs(index, built);
      expect(await match()).toBe('NOT_APPROVED_HERE');
      built = await heirs.claim({ ...HEIR, givenNames: 'Clara' });
      await node.votes.vote(built.claim.id, { ...APPROVE, identity: { ...HEIR, givenNames: 'Clara' } }, OPERATOR);
      for (const index of node.fewer.slice(1)) await heirs.approveAs(index, built);
      expect(await match()).toBe('NOT_APPROVED');
      expect(await node.count('statements', "type = 'match'")).toBe(0);
    });

    it('accepts only claimed backups and the claim’s persons, and counts only the newest match', async () => {
      await approveByQuorum();
      expect(await match({ backupId: built.claim.id.slice(0, 22) })).toBe('BACKUP_NOT_CLAIMED');
      expect(await match({ persons: [{ personId: sealed.manifest.id, executorDigest: NOTARY }] })).toBe(
        'PERSON_NOT_FOUND',
      );
      expect(await match({ persons: [{ personId: built.claim.id, executorDigest: null }] })).toBe('ok');
      const join = heirs.signJoin(built);
      await node.statements.accept(join.carried, 'client');
      expect(await match({ persons: [{ personId: join.id, executorDigest: NOTARY }] })).toBe('ok');
      const shown = (await node.cases.get(built.claim.id)).heirs;
      expect(shown?.matches.map(({ counts }) => counts)).toEqual([false, true]);
      expect(shown?.matches[1]?.backups[0]?.persons).toEqual([{ personId: join.id, executorDigest: NOTARY }]);
      expect(shown?.joins).toMatchObject([{ joinId: join.id, identity: null }]);
      expect(await node.count('audit_entries', "action = 'case.match'")).toBe(2);
    });

    it('signs one two-week hold for repeated requests', async () => {
      expect([await hold(), await hold()]).toEqual(['ok', 'ok']);
      const until = node.clock.now() + 14 * DAY;
      expect((await node.cases.get(built.claim.id)).heirs?.holds).toMatchObject([{ until }]);
      expect(await node.count('statements', "type = 'hold'")).toBe(1);
      expect(await node.count('audit_entries', "action = 'case.hold'")).toBe(1);
    });

    it('rejects a match or a hold on a recovery claim or a closed claim', async () => {
      const { claim } = await node.openClaim();
      expect([await match({}, claim.id), await hold(claim.id)]).toEqual(['CLAIM_NOT_JOINED', 'CLAIM_NOT_JOINED']);
      const withdrawal = node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id });
      await node.statements.accept({ text: withdrawal }, 'client');
      expect([await match(), await hold()]).toEqual(['CLAIM_CLOSED', 'CLAIM_CLOSED']);
    });

    it('shows a recovery by the deceased from its approval on, also after it has ended', async () => {
      await approveBelowQuorum();
      await node.identityChecked(built.claim.id);
      const recovery = await node.openClaim();
      const about = { claimId: recovery.claim.id, kind: 'recovery' };
      const shown = async () => (await node.cases.get(built.claim.id)).heirs;
      expect(await shown()).toMatchObject({ rivals: [about], recoveries: [] });
      await node.approve(recovery.claim.id);
      expect(await shown()).toMatchObject({ recoveries: [{ ...about, status: 'approved' }] });
      await node.markReleased(recovery, sealed);
      expect(await shown()).toMatchObject({ rivals: [], recoveries: [{ ...about, status: 'released' }] });
    });

    it('shows the owner’s plan only after a quorum has approved', async () => {
      const other = await heirs.claim({ ...HEIR, givenNames: 'Clara' });
      await heirs.admitAs(node.others[0]!, other);
      await approveBelowQuorum();
      await node.identityChecked(built.claim.id);
      await node.identityChecked(other.claim.id);
      const before = await node.cases.get(built.claim.id);
      expect(before).toMatchObject({ backups: [], holdsBackup: false, heirs: { mayMatch: false } });
      expect(JSON.stringify(before)).not.toMatch(/Bergen|my sister|harbour|Ines/);
      expect(before.heirs?.rivals).toMatchObject([{ claimId: other.claim.id, status: 'open' }]);
      await heirs.approveAs(node.quorum[0]!, built);
      const { backups, heirs: shown } = await node.cases.get(built.claim.id);
      expect(shown).toMatchObject({ mayMatch: true, claimant: { givenNames: 'Bruno', contact: '+41 44' } });
      expect(backups).toHaveLength(1);
      expect(backups[0]).toMatchObject({ contact: 'ada at the harbour', status: 'waiting' });
      expect(backups[0]?.heirs).toMatchObject({
        missing: 'NOT_MATCHED',
        facts: 'born in Bergen',
        instruction: 'call my sister first',
        informed: [{ name: 'Ines', contact: '+41 44' }],
        named: [{ digest: NOTARY, identity: { givenNames: 'Bruno' }, sameAs: built.claim.id }],
      });
    });
  });
});
