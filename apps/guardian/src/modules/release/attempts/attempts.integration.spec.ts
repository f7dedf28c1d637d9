// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { blind, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import { verifyTicket, type BuiltClaim, type SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { codeOf, DELAY, EPOCHS, OPERATOR } from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { guessesOf, otherAlpha } from './guesses.fixture.js';

const MONTH = 30 * 86_400_000;

describeOnBothEngines('when guesses are counted', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    let guess: Blinded;
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
      guess = blind(utf8('x'), systemRng);
    });
    afterEach(() => node.stop());

    const { attempt, ask, lastCounted } = guessesOf(() => ({ node, sealed, built, guess }));

    it('issues no ticket before the certificate and the delay, or after the claim expires', async () => {
      expect(await codeOf(() => ask(attempt(1)))).toBe('NOT_APPROVED');
      for (const index of node.fewer) await node.voteAs(index, built.claim.id);
      expect(await codeOf(() => ask(attempt(1)))).toBe('NOT_APPROVED');
      await node.voteAs(node.fewer[0]!, built.claim.id, 'approve', 'video');
      expect(await codeOf(() => ask(attempt(1)))).toBe('NOT_APPROVED');
      await node.voteAs(node.others[0]!, built.claim.id);
      node.clock.time += DELAY - 1;
      expect(await codeOf(() => ask(attempt(1)))).toBe('DELAY_NOT_OVER');
      node.clock.time += 1;
      expect(await codeOf(() => ask(attempt(1)))).toBe('ok');
      expect(await codeOf(() => ask(attempt(2, undefined, { manifestId: built.claim.id })))).toBe('BACKUP_NOT_FOUND');
      node.clock.time += MONTH + 1;
      expect(await codeOf(() => ask(attempt(2)))).toBe('CLAIM_EXPIRED');
      expect(await lastCounted()).toBe(1);
    });

    it('expires 30 days after the backup’s own delay, despite another backup’s longer delay', async () => {
      await node.enrol('planted by others', { delaySeconds: 3600 * 86_400 });
      await node.approve(built.claim.id);
      node.clock.time += MONTH;
      expect(await codeOf(() => ask(attempt(1)))).toBe('ok');
      node.clock.time += 1;
      expect(await codeOf(() => ask(attempt(2)))).toBe('CLAIM_EXPIRED');
    });

    it('throws PARTS_NOT_HELD instead of a ticket if the node lacks its shares', async () => {
      await node.approve(built.claim.id);
      await node.db.write(async (tx) => {
        await tx.execute('DELETE FROM backup_parts');
      });
      expect(await codeOf(() => ask(attempt(1)))).toBe('PARTS_NOT_HELD');
      expect(await lastCounted()).toBe(0);
    });

    it('issues no ticket for a rejected claim', async () => {
      await node.approve(built.claim.id);
      for (const index of node.closing) await node.voteAs(index, built.claim.id, 'reject');
      expect(await codeOf(() => ask(attempt(1)))).toBe('CLAIM_REJECTED');
    });

    it('issues no ticket before the node is ready, or for a wrong signer, config or path', async () => {
      await node.approve(built.claim.id);
      node.gate.isOpen = false;
      expect(await codeOf(() => ask(attempt(1)))).toBe('NOT_ACTING');
      node.gate.isOpen = true;
      node.clock.time += 1;
      const thief = await node.openClaim();
      const stolen = node.signAsClaimant(thief, 'attempt-request', attempt(1));
      expect(await codeOf(() => node.tickets.issue(stolen))).toBe('WRONG_SIGNER');
      const foreign = attempt(1, undefined, { configId: built.claim.id });
      expect(await codeOf(() => ask(foreign))).toBe('WRONG_CONFIG');
      expect(await codeOf(() => ask(attempt(1, undefined, { path: 'inheritance' })))).toBe('ALPHA_MISMATCH');
    });

    it('issues exactly one ticket for 50 parallel attempts with different α on one number', async () => {
      await node.approve(built.claim.id);
      const alphas = Array.from({ length: 50 }, otherAlpha);
      const codes = await Promise.all(alphas.map((alpha) => codeOf(() => ask(attempt(1, alpha)))));
      expect(codes.filter((code) => code === 'ok')).toHaveLength(1);
      expect(codes.filter((code) => code === 'ATTEMPT_TAKEN')).toHaveLength(49);
      expect(await node.count('statements', "type = 'ticket'")).toBe(1);
      // The ticket is replicated, so that peers count it too.
      expect(await node.count('statements', "type = 'ticket' AND shared = 1")).toBe(1);
    });

    it('returns the same ticket for a repeated request, and its last ticket with ATTEMPT_TAKEN', async () => {
      await node.approve(built.claim.id);
      const texts = await Promise.all(Array.from({ length: 20 }, () => ask(attempt(2))));
      expect(new Set(texts).size).toBe(1);
      const refusal = (await ask(attempt(2, otherAlpha())).catch((error: unknown) => error)) as {
        extras: { ticket: string };
      };
      expect(verifyTicket(refusal.extras.ticket, node.membership, 1).attempt.attempt).toBe(2);
      expect(await codeOf(() => ask(attempt(1)))).toBe('ATTEMPT_TAKEN');
    });

    it('locks the path at the limit, over several claims', async () => {
      await node.approve(built.claim.id);
      for (let number = 1; number <= 10; number++) await ask(attempt(number, otherAlpha()));
      const locked = (await ask(attempt(11)).catch((error: unknown) => error)) as { code: string; extras: object };
      expect(locked).toMatchObject({ code: 'PATH_LOCKED', extras: { limit: 10, guessesLeft: 0 } });
      node.clock.time += 1;
      built = await node.openClaim();
      await node.approve(built.claim.id);
      expect(await codeOf(() => ask(attempt(11)))).toBe('PATH_LOCKED');
      expect(await codeOf(() => ask(attempt(3)))).toBe('ATTEMPT_TAKEN');
      expect(await lastCounted()).toBe(10);
    });

    it('raises the limit to what q guardians’ unlocks agree on, and shows it to operators', async () => {
      await node.approve(built.claim.id);
      const { id } = sealed.manifest;
      await ask(attempt(10));
      const unlock = (index: number, limit: number) =>
        node.statements.accept(
          { text: node.signAs(index, 'unlock', { manifestId: id, path: 'recovery', limit }).text },
          'client',
        );
      for (const [at, index] of node.fewer.entries()) await unlock(index, 15 + at);
      expect(await codeOf(() => ask(attempt(11)))).toBe('PATH_LOCKED');
      const wanted = { manifestId: id, path: 'recovery', limit: 12 } as const;
      node.gate.isOpen = false;
      expect(await codeOf(() => node.unlocks.unlock(built.claim.id, wanted, OPERATOR))).toBe('NOT_ACTING');
      node.gate.isOpen = true;
      expect(await node.unlocks.unlock(built.claim.id, wanted, OPERATOR)).toMatchObject({ limit: 12 });
      expect(await codeOf(() => ask(attempt(13)))).toBe('PATH_LOCKED');
      expect(await codeOf(() => ask(attempt(12)))).toBe('ok');
      expect(await codeOf(() => node.unlocks.unlock(built.claim.id, wanted, OPERATOR))).toBe('UNLOCK_INVALID');
      const view = await node.cases.get(built.claim.id);
      expect(view.backups[0]?.guesses).toEqual({ spent: 12, limit: 12, left: 0 });
    });

    it('keeps the guesses that guardians add for one claim from every other', async () => {
      await node.approve(built.claim.id);
      await ask(attempt(10));
      const unlockFor = async (claimId: string) => {
        const fields = { manifestId: sealed.manifest.id, path: 'recovery', limit: 15, claimId };
        for (const index of node.others) await node.takeAs(index, 'unlock', fields);
      };
      await unlockFor(sealed.policy.id);
      expect(await codeOf(() => ask(attempt(11)))).toBe('PATH_LOCKED');
      expect((await node.cases.get(built.claim.id)).unlocks).toEqual([]);
      await unlockFor(built.claim.id);
      expect(await codeOf(() => ask(attempt(11)))).toBe('ok');
      expect((await node.counters.read(node.db, sealed.manifest.id, 'recovery', 10)).limit).toBe(10);
    });

    it('rejects an unlock of an unknown backup, and never uses a limit below the header’s', async () => {
      const { id } = sealed.manifest;
      const unlock = (manifestId: string, path = 'recovery') =>
        node.statements.accept(
          { text: node.signAs(node.others[0]!, 'unlock', { manifestId, path, limit: 20 }).text },
          'client',
        );
      expect(await codeOf(() => unlock(built.claim.id))).toBe('BACKUP_NOT_FOUND');
      expect(await codeOf(() => unlock(id, 'inheritance'))).toBe('BACKUP_NOT_FOUND');
      expect(await node.count('attempts')).toBe(0);
      expect(await codeOf(() => unlock(id))).toBe('ok');
      const limitAt = async (guessLimit: number) =>
        (await node.counters.read(node.db, id, 'recovery', guessLimit)).limit;
      await node.db.write((tx) => tx.execute('UPDATE attempts SET guess_limit = 0'));
      expect(await limitAt(10)).toBe(10);
      await node.db.write((tx) => tx.execute('UPDATE attempts SET guess_limit = 15'));
      expect(await limitAt(10)).toBe(15);
    });
  });
});
