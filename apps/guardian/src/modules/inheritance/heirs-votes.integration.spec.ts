// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { VoteRequest } from '@wardkeep/operator';
import { type BuiltClaim, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { APPROVE, DEATH, HEIR, heirsOn } from '../../testing/heirs.fixture.js';

const MAIDEN = { ...IDENTITY, surname: 'Sørensen' };

describeOnBothEngines('when an operator votes on an inheritance claim', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      built = await heirsOn(node).claim(HEIR, { otherNames: [MAIDEN] });
    });
    afterEach(() => node.stop());

    const vote = (changes: Partial<VoteRequest> | object = {}) =>
      node.votes.vote(built.claim.id, { ...APPROVE, ...changes } as VoteRequest, OPERATOR);
    const signed = async (id: string) =>
      parseEnvelopeOf((await node.statementRows.findText(node.db, id)) ?? '', 'vote').body;

    it('throws DEATH_NOT_STATED for an approval without a death check', async () => {
      expect(await codeOf(() => vote({ death: undefined }))).toBe('DEATH_NOT_STATED');
      expect(await node.count('statements', "type = 'vote'")).toBe(0);
    });

    it('throws IDENTITY_MISMATCH if the heir or a name of the deceased differs from the documents', async () => {
      const ofOthers = [
        { identity: IDENTITY },
        { identity: { ...HEIR, givenNames: 'Bruna' } },
        { death: { ...DEATH, names: [HEIR] } },
        { death: { ...DEATH, names: [IDENTITY, { ...IDENTITY, dateOfBirth: '1984-03-01' }] } },
      ];
      for (const changes of ofOthers) expect(await codeOf(() => vote(changes))).toBe('IDENTITY_MISMATCH');
      expect(await node.count('statements', "type = 'vote'")).toBe(0);
    });

    it('signs the claim’s digests of the documented names, and admits the claim', async () => {
      const id = await vote({ death: { ...DEATH, names: [MAIDEN, MAIDEN] } });
      const { names, ...said } = DEATH;
      expect(names).toHaveLength(1);
      expect((await signed(id)).death).toEqual({ ...said, names: built.claim.body.otherDigests });
      expect(await node.standing.getClaim(built.claim.id)).toMatchObject({ admitted_at: node.clock.time });
      expect(await vote()).toBe(id);
    });

    it('throws SINCE_INVALID for an override dated before the death or in the future', async () => {
      const { backupId } = (await node.enrol('ada')).manifest.body.header;
      await vote();
      for (const index of node.fewer) await heirsOn(node).approveAs(index, built);
      const { identity, method, documents, death } = APPROVE;
      const about = { backupId, identity, method, documents };
      for (const since of [Date.parse(death?.date ?? '') - 14 * 3_600_000 - 1, node.clock.now() + 1])
        expect(await codeOf(() => node.overrides.override(built.claim.id, { ...about, since }, OPERATOR))).toBe(
          'SINCE_INVALID',
        );
    });

    it('accepts a rejection without documents or a death check', async () => {
      const reject: VoteRequest = { decision: 'reject', documents: [] };
      const id = await node.votes.vote(built.claim.id, reject, OPERATOR);
      expect((await signed(id)).death).toBeUndefined();
      expect(await codeOf(() => vote())).toBe('VOTE_AFTER_REJECT');
    });
  });
});
