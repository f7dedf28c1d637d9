// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { VoteRequest } from '@wardkeep/operator';
import type { BuiltClaim } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { codeOf, EPOCHS, IDENTITY, OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';

const MONTH = 30 * 86_400_000;
const APPROVE: VoteRequest = { decision: 'approve', identity: IDENTITY, method: 'in-person', documents: ['passport'] };

describeOnBothEngines('when claims are opened', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
    });
    afterEach(() => node.stop());
    const bodyOf = (built: BuiltClaim) => ({ claim: built.claim.text, parcels: [...built.parcels] });
    const statusOf = async (claimId: string) => (await node.standing.getClaim(claimId)).status;

    it('accepts a claim without a matching backup, and stores a repeated claim once', async () => {
      const built = await node.buildClaim();
      expect(await node.claims.open(bodyOf(built))).toBe(built.claim.id);
      expect(await node.claims.open(bodyOf(built))).toBe(built.claim.id);
      expect(await node.count('claims')).toBe(1);
    });

    it('checks in the background that the sealed identity matches the digest', async () => {
      const built = await node.openClaim();
      expect(await node.identityChecked(built.claim.id)).toBe('matches');
      const liar = await node.buildClaim({ ...IDENTITY, surname: 'Lowe' });
      const other = { ...liar, claim: liar.claim, parcels: liar.parcels };
      await node.claims.open(bodyOf(other));
      expect(await node.identityChecked(liar.claim.id)).toBe('matches');
      expect(await node.count('claims', "identity_status = 'matches' AND identity_sealed IS NOT NULL")).toBe(2);
    });

    it('resumes pending identity checks after a restart', async () => {
      const built = await node.buildClaim();
      await node.identityCheck.stop();
      await node.claims.open(bodyOf(built));
      expect(await node.count('claims', "identity_status = 'pending'")).toBe(1);
      const revived = node.reviveIdentityCheck();
      revived.onApplicationBootstrap();
      expect(await node.identityChecked(built.claim.id)).toBe('matches');
      await revived.stop();
    });

    it('rejects clock skew, missing parcels, a bad signature and claims over the rate limit', async () => {
      const built = await node.buildClaim();
      node.clock.time += 61_000;
      expect(await codeOf(() => node.claims.open(bodyOf(built)))).toBe('CLOCK_SKEW');
      node.clock.time -= 61_000;
      expect(await codeOf(() => node.claims.open({ ...bodyOf(built), parcels: built.parcels.slice(1) }))).toBe(
        'CLAIM_INVALID',
      );
      const altered = bodyOf(built).claim.replace(/("signature":")(.)/, (_, name: string, first: string) => {
        return `${name}${first === 'A' ? 'B' : 'A'}`;
      });
      const { code } = await node.admission.createCode(OPERATOR);
      for (let at = 0; at < 60; at++) await node.admission.admit(undefined);
      expect(await codeOf(() => node.claims.open(bodyOf(built)))).toBe('CLAIMS_FULL');
      expect(await codeOf(() => node.claims.open({ ...bodyOf(built), admissionCode: 'guessed' }))).toBe('CLAIMS_FULL');
      const spoilt = { ...bodyOf(built), claim: altered, admissionCode: code };
      expect(await codeOf(() => node.claims.open(spoilt))).toBe('SIGNATURE_INVALID');
      expect(await codeOf(() => node.claims.open({ ...bodyOf(built), admissionCode: code }))).toBe('ok');
      // A retry of the same claim succeeds; another claim cannot reuse the code.
      expect(await codeOf(() => node.claims.open({ ...bodyOf(built), admissionCode: code }))).toBe('ok');
      const someoneElse = await node.buildClaim({ ...IDENTITY, surname: 'Else' });
      const other = { ...bodyOf(someoneElse), admissionCode: code };
      expect(await codeOf(() => node.claims.open(other))).toBe('CLAIMS_FULL');
    });

    it('admits one of 50 concurrent claims with the same admission code', async () => {
      const { code } = await node.admission.createCode(OPERATOR);
      for (let at = 0; at < 60; at++) await node.admission.admit(undefined);
      const codes = await Promise.all(Array.from({ length: 50 }, () => codeOf(() => node.admission.admit(code))));
      expect(codes.filter((each) => each === 'ok')).toHaveLength(1);
    });

    it('expires a claim after 30 days', async () => {
      const { claim } = await node.openClaim();
      node.clock.time += MONTH;
      await node.sweeper.sweep();
      expect(await statusOf(claim.id)).toBe('open');
      node.clock.time += 1;
      await node.sweeper.sweep();
      expect(await statusOf(claim.id)).toBe('expired');
      expect(await codeOf(() => node.votes.vote(claim.id, APPROVE, OPERATOR))).toBe('CLAIM_CLOSED');
    });
  });
});
