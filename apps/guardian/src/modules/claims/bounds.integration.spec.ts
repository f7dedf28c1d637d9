// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { blind, systemRng, utf8 } from '@wardkeep/crypto/internal';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import type { GuardianType } from '@wardkeep/testing';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { guessesOf, otherAlpha } from '../release/attempts/guesses.fixture.js';
import { codeOf, EPOCHS } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when one guardian floods a node with statements', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    let flooder: number;
    const guess = blind(utf8('x'), systemRng);
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
      flooder = node.others[0]!;
    });
    afterEach(() => node.stop());

    const { attempt } = guessesOf(() => ({ node, sealed, built, guess }));
    const codesOf = async (type: GuardianType, many: number, fields: (at: number) => object): Promise<string[]> => {
      const codes: string[] = [];
      for (let at = 0; at < many; at++) {
        node.clock.time += 1;
        codes.push(await codeOf(() => node.takeAs(flooder, type, fields(at))));
      }
      return codes;
    };
    const countAccepted = (codes: readonly string[]): number => codes.filter((code) => code === 'ok').length;
    /** Fills the store to one statement below the bound. */
    const fillToOneBelow = async (type: GuardianType, most: number, fields: object): Promise<void> => {
      const { text } = node.signAs(flooder, type, fields);
      await node.statements.accept({ text }, `peer/${flooder}`);
      await node.fillUp(text, most - 1);
    };

    it('keeps two conflicting votes as proof of equivocation, and rejects further ones', async () => {
      const { config } = node;
      const vote = { claimId: built.claim.id, configId: config.id, method: 'video', documents: ['passport'] };
      const approvals = await codesOf('vote', 5, () => ({ ...vote, decision: 'approve' }));
      expect(approvals).toEqual(['ok', 'ok', ...Array<string>(3).fill('STATEMENTS_CONFLICT')]);
      // The guardian may still retract its approval with a rejection.
      const rejections = await codesOf('vote', 3, () => ({ ...vote, decision: 'reject' }));
      expect(rejections).toEqual(['ok', 'ok', 'STATEMENTS_CONFLICT']);
      expect(await node.count('statements', "type = 'vote'")).toBe(4);
      expect(await node.count('equivocations')).toBe(2);
      expect(await node.cases.get(built.claim.id)).toMatchObject({ approvals: 0, rejections: 1 });
    });

    it('keeps two tickets for one attempt number, and none for an unknown claim or backup', async () => {
      const tickets = await codesOf('ticket', 4, () => attempt(1, otherAlpha()));
      expect(tickets).toEqual(['ok', 'ok', 'STATEMENTS_CONFLICT', 'STATEMENTS_CONFLICT']);
      const nothing = sealed.policy.id;
      const elsewhere = (change: object) => codesOf('ticket', 1, () => attempt(2, otherAlpha(), change));
      expect(await elsewhere({ claimId: nothing })).toEqual(['CLAIM_NOT_FOUND']);
      expect(await elsewhere({ manifestId: nothing })).toEqual(['BACKUP_NOT_FOUND']);
      expect(await elsewhere({ path: 'inheritance' })).toEqual(['BACKUP_NOT_FOUND']);
      expect(await node.count('equivocations')).toBe(1);
    });

    it('rejects a release for an unknown claim or backup', async () => {
      const release = { claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' };
      const fields = { ...release, requestId: sealed.policy.id, certificate: [sealed.policy.id] };
      const rest = { ...fields, sealedDigest: attempt(1).alphaDigest };
      expect(await codesOf('release', 1, () => rest)).toEqual(['ok']);
      expect(await codesOf('release', 1, () => ({ ...rest, claimId: sealed.policy.id }))).toEqual(['CLAIM_NOT_FOUND']);
      expect(await codesOf('release', 1, () => ({ ...rest, manifestId: sealed.policy.id }))).toEqual([
        'BACKUP_NOT_FOUND',
      ]);
    });

    it.each<[GuardianType, number, (at: number) => object]>([
      ['ticket', 256, (at) => attempt(at + 1, guess.alpha)],
      ['unlock', 64, (at) => ({ manifestId: sealed.manifest.id, path: 'recovery', limit: 11 + (at % 20) })],
      [
        'override',
        64,
        () => ({
          claimId: built.claim.id,
          backupId: sealed.manifest.body.header.backupId,
          ownerKey: node.config.guardians[0]!.signingKey,
        }),
      ],
      [
        'release',
        256,
        (at) => ({
          claimId: built.claim.id,
          manifestId: sealed.manifest.id,
          path: 'recovery',
          requestId: sealed.policy.id,
          certificate: [sealed.policy.id],
          sealedDigest: attempt(at + 1).alphaDigest,
        }),
      ],
    ])('limits %s statements to %i per subject', async (type, most, fields) => {
      await fillToOneBelow(type, most, fields(0));
      const codes = await codesOf(type, 3, (at) => fields(at + 1));
      expect(codes).toEqual(['ok', 'STATEMENTS_TOO_MANY', 'STATEMENTS_TOO_MANY']);
      expect(await node.count('statements', `type = '${type}'`)).toBe(most);
    });

    it.each<[GuardianType, number]>([
      ['override', 64],
      ['release', 256],
    ])('limits %s statements to %i per backup, across claims', async (type, most) => {
      const { backupId } = sealed.manifest.body.header;
      const fields = (claimId: string) => ({
        claimId,
        ...(type === 'override'
          ? { backupId, ownerKey: node.config.guardians[0]!.signingKey }
          : {
              manifestId: sealed.manifest.id,
              path: 'recovery',
              requestId: sealed.policy.id,
              certificate: [sealed.policy.id],
              sealedDigest: attempt(1).alphaDigest,
            }),
      });
      await fillToOneBelow(type, most, fields(built.claim.id));
      const other = await node.openClaim();
      expect(await codesOf(type, 2, () => fields(other.claim.id))).toEqual(['ok', 'STATEMENTS_TOO_MANY']);
    });

    it('enforces the limit on concurrent statements', async () => {
      const limits = Array.from({ length: 80 }, (_each, at) => at);
      const codes = await Promise.all(
        limits.map((at) => {
          const fields = {
            manifestId: sealed.manifest.id,
            path: 'recovery',
            limit: 12,
            issuedAt: node.clock.now() + at,
          };
          return codeOf(() => node.takeAs(flooder, 'unlock', fields));
        }),
      );
      expect(countAccepted(codes)).toBe(64);
      expect(new Set(codes)).toEqual(new Set(['ok', 'STATEMENTS_TOO_MANY']));
    });
  });
});
