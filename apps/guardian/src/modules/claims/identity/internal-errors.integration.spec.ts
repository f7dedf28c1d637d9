// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildEvidenceList, sealEvidence } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { heldPayload } from '../../../testing/held-payload.js';
import { eventually } from '../../../testing/test-federation.js';
import { codeOf, OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';

/** Otherwise a transient out-of-memory error would lock a claimant out permanently. */
describeOnBothEngines('when a node fails internally on a claimant’s sealed data', (databases) => {
  let node: RecoveryNode;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
  });
  afterEach(() => node.stop());

  const fail = () => {
    throw new Error('out of memory');
  };

  it.each([
    ['opening', () => jest.spyOn(node.keystore, 'sealingKeyPair').mockImplementationOnce(fail)],
    ['comparing', () => jest.spyOn(node.identities, 'compare').mockImplementationOnce(fail)],
  ] as const)('checks a claim again after a failure in %s its identity', async (_, failOnce) => {
    const failing = failOnce();
    const { claim, parcels } = await node.buildClaim();
    await node.claims.open({ claim: claim.text, parcels: [...parcels] });
    await eventually(() => failing.mock.calls.length > 0);
    await node.identityCheck.stop();
    expect(await node.standing.getClaim(claim.id)).toMatchObject({ identity_status: 'pending' });
    const revived = node.reviveIdentityCheck();
    revived.wake();
    expect(await node.identityChecked(claim.id)).toBe('matches');
    await revived.stop();
  });

  it('does not report the failure as an unreadable evidence key', async () => {
    const { claim, session } = await node.openClaim();
    const piece = sealEvidence({ mediaType: 'application/pdf', bytes: new Uint8Array(2000) }, systemRng);
    const about = { config: node.config, claimId: claim.id, sessionKey: session.signing, now: node.clock.now() };
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents: [piece] });
    await node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] });
    await node.admissions.admit(claim.id, OPERATOR);
    jest.spyOn(node.keystore, 'sealingKeyPair').mockImplementationOnce(fail);
    const add = () => node.intakeOfEvidence.add(claim.id, piece.item.digest, heldPayload(piece.ciphertext));
    await expect(add()).rejects.toThrow('out of memory');
    expect(await codeOf(add)).toBe('ok');
  });
});
