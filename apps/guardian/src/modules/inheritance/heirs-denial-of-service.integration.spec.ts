// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { claimQueryResponse, MAX_JOINS, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { RecipientsService } from '../notifications/queue/recipients.service.js';
import { codeOf, EPOCHS } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';

describeOnBothEngines('when an attacker obstructs heirs or the owner', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let corrupt: number;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
      corrupt = node.others.at(-1)!;
      built = await heirs.claim();
    });
    afterEach(() => node.stop());

    const enrol = (): Promise<SealedBackup> => node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });

    it('returns a valid query response with the maximum of joins from every origin', async () => {
      for (const origin of ['relay/3', 'peer/3', 'client'] as const)
        for (let at = 0; at < MAX_JOINS; at += 1) await node.statements.accept(heirs.signJoin(built).carried, origin);
      const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
      const { heirs: told } = claimQueryResponse.parse(await node.queries.query(query));
      expect(told?.joins).toHaveLength(3 * MAX_JOINS);
    });

    it('limits one guardian’s holds to two weeks in total', async () => {
      const sealed = await enrol();
      await heirs.certify(built, sealed);
      const hold = (reason: string) => node.takeAs(corrupt, 'hold', { claimId: built.claim.id, reason });
      node.clock.time += 20 * DAY;
      await hold('closed');
      node.clock.time += 13 * DAY;
      await hold('still closed');
      expect(await heirs.ticket(built, sealed)).toBe('HELD');
      node.clock.time += DAY;
      expect(await heirs.ticket(built, sealed)).toBe('ok');
    });

    it('bounds one guardian’s statements about unknown backups', async () => {
      const fields = { claimId: built.claim.id, votes: [built.claim.id], at: 1 };
      const fieldsFor = (name: string) => ({ ...fields, backupId: `${name}${'A'.repeat(21)}` });
      const { text } = node.signAs(corrupt, 'certified', fieldsFor('a'));
      await node.statements.accept({ text }, `peer/${corrupt}`);
      await node.fillUp(text, 255);
      expect(await codeOf(() => node.takeAs(corrupt, 'certified', fieldsFor('b')))).toBe('ok');
      expect(await codeOf(() => node.takeAs(corrupt, 'certified', fieldsFor('c')))).toBe('STATEMENTS_TOO_MANY');
    });

    it('warns an owner without an inheritance path of heirs who claim the recovery path', async () => {
      await node.enrol('ada', undefined, { plan: { owner: { contact: '', mail: 'ada@example.org', language: 'en' } } });
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      expect(await node.claimsShownTo('ada')).toMatchObject([{ claimId: built.claim.id }]);
      const people = node.get(RecipientsService);
      const snapshot = await node.standing.get(node.db, built.claim.id);
      const rows = (await node.standing.listNamed(snapshot)).map(({ row }) => row);
      expect(await people.list(snapshot.claim, rows)).toMatchObject([{ place: { role: 'owner' } }]);
    });

    it('does not withdraw an heir’s claim for a continuation that the owner has vetoed', async () => {
      const sealed = await enrol();
      await heirs.certify(built, sealed);
      const again = await heirs.claim(HEIR, { continues: built.claim.id });
      await heirs.admitAs(corrupt, again);
      await node.identityChecked(again.claim.id);
      await node.sayAs('ada', 'veto', { claimId: again.claim.id, backupId: sealed.manifest.body.header.backupId });
      await heirs.certify(again, sealed);
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('approved');
    });

    it('erases a rejected claim’s identity although an unadmitted claim continues it', async () => {
      await heirs.admitAs(node.others[0]!, built);
      await node.identityChecked(built.claim.id);
      for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
      node.clock.time += 85 * DAY;
      await heirs.claim(HEIR, { continues: built.claim.id });
      node.clock.time += 6 * DAY;
      await node.sweeper.sweep();
      expect((await node.standing.getClaim(built.claim.id)).identity_sealed).toBeNull();
    });
  });
});
