// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { EPOCHS, releaseRequestOf } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, heirsOn } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

describeOnBothEngines('when heirs’ guesses are counted', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let heirs: ReturnType<typeof heirsOn>;
    let sealed: SealedBackup;
    let built: BuiltClaim;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      heirs = heirsOn(node);
    });
    afterEach(() => node.stop());

    const ticket = (number: number, path: 'recovery' | 'inheritance') => heirs.ticket(built, sealed, number, path);

    it('allows five guesses on the recovery path, given a court order', async () => {
      sealed = await node.enrol();
      built = await heirs.claim();
      await heirs.certify(built, sealed);
      expect(await ticket(1, 'recovery')).toBe('EVIDENCE_MISSING');
      const seen = ['death', 'identity', 'court-order'].map((kind) => ({ kind, digest: null }));
      for (const index of node.quorum) await heirs.matchAs(index, built, [sealed], { number: 2, seen });
      // The test federation's waiting period is below the minimum, so the minimum applies, doubled.
      node.clock.time += 14 * DAY - 1;
      expect(await ticket(1, 'recovery')).toBe('DELAY_NOT_OVER');
      node.clock.time += 1;
      expect(await ticket(1, 'inheritance')).toBe('ALPHA_MISMATCH');
      for (const number of [1, 2, 3, 4, 5]) expect(await ticket(number, 'recovery')).toBe('ok');
      expect(await ticket(6, 'recovery')).toBe('PATH_LOCKED');
      const wanted = { claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' } as const;
      const keys = { session: built.session.signing, claimKey: await node.claimKeyOf(sealed) };
      const of = { ...wanted, attempt: 5, guardianIndex: 1 };
      const request = releaseRequestOf(of, node.config, keys, node.clock.now(), systemRng);
      await node.releases.release(request.text, false, request.kem);
      expect(await node.count('releases', "path = 'recovery'")).toBe(1);
    });

    it('throws BACKUP_NOT_FOUND if the policy bars heirs from the recovery path', async () => {
      sealed = await node.enrol('ada', { heirs: false });
      built = await heirs.claim();
      for (const index of node.quorum) await heirs.approveAs(index, built);
      await node.identityChecked(built.claim.id);
      expect(await ticket(1, 'recovery')).toBe('BACKUP_NOT_FOUND');
    });

    it('limits each claim to ten attempts on a quorum path, so that other heirs keep theirs', async () => {
      const month = { ...INHERITANCE_POLICY, waitingSeconds: 30 * 86_400 };
      sealed = await node.enrol('ada', undefined, { heirs: month, unlock: 'quorum' });
      built = await heirs.claim();
      const sibling = await heirs.claim({ surname: 'Löwe', givenNames: 'Carla', dateOfBirth: '1982-05-01' });
      for (const claim of [built, sibling]) await heirs.certify(claim, sealed);
      node.clock.time += 60 * DAY;
      expect(await ticket(1000, 'inheritance')).toBe('ATTEMPTS_TOO_MANY');
      for (let number = 1; number <= 10; number++) expect(await ticket(number, 'inheritance')).toBe('ok');
      expect(await ticket(11, 'inheritance')).toBe('ATTEMPTS_TOO_MANY');
      built = sibling;
      expect(await ticket(11, 'inheritance')).toBe('ok');
    });
  });
});
