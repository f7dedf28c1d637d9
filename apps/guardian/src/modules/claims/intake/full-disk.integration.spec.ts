import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildEvidenceList, sealEvidence, type BuiltClaim } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { heldPayload } from '../../../testing/held-payload.js';
import { codeOf, IDENTITY } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';

describeOnBothEngines('when the disk of a node is full', (databases) => {
  let node: RecoveryNode;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    built = await node.openClaim();
  });
  afterEach(() => node.stop());

  it('throws DISK_FULL for claims, evidence lists and files, and accepts them once there is space', async () => {
    const { claim, session } = built;
    const other = await node.buildClaim({ ...IDENTITY, surname: 'Other' });
    const piece = sealEvidence({ mediaType: 'application/pdf', bytes: new Uint8Array(2000) }, systemRng);
    const about = { config: node.config, claimId: claim.id, sessionKey: session.signing, now: node.clock.now() };
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents: [piece] });
    const open = () => node.claims.open({ claim: other.claim.text, parcels: [...other.parcels] });
    const name = () => node.intakeOfEvidence.name({ evidence: evidence.text, parcels: [...parcels] });
    const add = () => node.intakeOfEvidence.add(claim.id, piece.item.digest, heldPayload(piece.ciphertext));
    // A retry of a stored claim needs no disk space.
    node.disk.isFull = true;
    expect(await codeOf(() => node.claims.open({ claim: claim.text, parcels: [...built.parcels] }))).toBe('ok');
    // Evidence is accepted until the claim ends, so also after its approval.
    await node.approve(claim.id);
    for (const act of [open, name, add]) {
      node.disk.isFull = true;
      expect(await codeOf(act)).toBe('DISK_FULL');
      node.disk.isFull = false;
      expect(await codeOf(act)).toBe('ok');
    }
  });
});
