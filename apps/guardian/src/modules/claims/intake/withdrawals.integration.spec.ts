// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { blind, systemRng, utf8 } from '@wardkeep/crypto/internal';
import type { VoteRequest } from '@wardkeep/operator';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { guessesOf } from '../../release/attempts/guesses.fixture.js';

const MONTH = 30 * 86_400_000;
const APPROVE: VoteRequest = { decision: 'approve', identity: IDENTITY, method: 'video', documents: ['passport'] };

describeOnBothEngines('when a claimant withdraws a claim', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    const guess = blind(utf8('x'), systemRng);
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
    });
    afterEach(() => node.stop());

    const { attempt, ask, evaluate, ticketsOf, lastCounted } = guessesOf(() => ({ node, sealed, built, guess }));
    const withdrawal = (by = built, claimId = built.claim.id) => node.signAsClaimant(by, 'withdraw', { claimId });
    const take = (text: string, origin: 'client' | 'peer/2' = 'client') =>
      codeOf(() => node.statements.accept({ text }, origin));

    it('closes the claim permanently, reports it as withdrawn, and counts no guess', async () => {
      await node.approve(built.claim.id);
      expect(await take(withdrawal())).toBe('ok');
      expect(await codeOf(() => ask(attempt(1)))).toBe('CLAIM_WITHDRAWN');
      expect(await lastCounted()).toBe(0);
      const { claim } = built;
      const query = node.signAsClaimant(built, 'claim-query', { claimId: claim.id, nonce: claim.id });
      expect(await node.queries.query(query)).toMatchObject({ status: 'withdrawn', backups: [] });
      const { status, closed_at: closedAt } = await node.standing.getClaim(claim.id);
      expect({ status, closedAt }).toEqual({ status: 'withdrawn', closedAt: node.clock.time });
      expect(await codeOf(() => node.votes.vote(claim.id, APPROVE, OPERATOR))).toBe('CLAIM_CLOSED');
      expect((await node.cases.list({ status: 'closed', limit: 9 })).cases).toMatchObject([{ claimId: claim.id }]);
    });

    it('stops an evaluation that is under way', async () => {
      await node.approve(built.claim.id);
      node.meanwhile(() => take(withdrawal()));
      const fields = attempt(1);
      expect(await codeOf(() => evaluate(fields, ticketsOf(fields)))).toBe('CLAIM_WITHDRAWN');
      expect(await lastCounted()).toBe(0);
    });

    it('accepts a withdrawal only from the claim’s session key', async () => {
      const stranger = await node.openClaim({ ...IDENTITY, surname: 'Stranger' });
      expect(await take(withdrawal(stranger))).toBe('WRONG_SIGNER');
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('open');
      expect(await take(withdrawal(built, node.config.id as never))).toBe('CLAIM_NOT_FOUND');
    });

    it('keeps the status of an already rejected claim', async () => {
      for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
      expect(await take(withdrawal())).toBe('ok');
      expect((await node.standing.getClaim(built.claim.id)).status).toBe('rejected');
    });

    it('counts the claim against the quota until it would have expired', async () => {
      const share = async () => (await node.claimRows.shareOf(node.db, 'client', node.clock.time)).others;
      const before = await share();
      expect(await take(withdrawal())).toBe('ok');
      expect(await share()).toBe(before);
      node.clock.time += MONTH + 1;
      expect(await share()).toBe(before - 1);
    });
  });
});
