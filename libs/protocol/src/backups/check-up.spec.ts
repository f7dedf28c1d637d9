import { beforeAll, describe, expect, it } from '@jest/globals';
import { addScalars, cryptoReady, scalarFromNumber, SecretBytes } from '@wardkeep/crypto/internal';
import { EPOCHS } from '../membership/members.fixture.js';
import { isHeld, proveHeld, type HeldPath, type ProofContext } from './check-up.js';
import { backupOf, requestOf, seatOf, seededRng } from './enrolment.fixture.js';
import { sealBackup } from './seal-backup.js';
import { verifyEnrolment, type VerifiedEnrolment } from './verify-enrolment.js';

const NONCE = 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA';

describe.each(EPOCHS)('when an owner checks up on a guardian in epoch $epoch', (federation) => {
  const [other = 0, index = 0, another = 0] = federation.seats.keys();
  let enrolment: VerifiedEnrolment;
  let context: ProofContext;
  let proof: HeldPath;
  const held = () => enrolment.parcel.paths.get('recovery')!;
  beforeAll(async () => {
    await cryptoReady();
    const sealed = await sealBackup(backupOf(federation), seededRng('a'));
    enrolment = await verifyEnrolment(requestOf(sealed, index), seatOf(federation, index));
    const { federationId } = federation.config;
    context = { federationId, nonce: NONCE, manifestId: sealed.manifest.id, path: 'recovery', index };
    proof = proveHeld(context, held(), enrolment.epochPart, seededRng('b'));
  });

  it('accepts the proof of a guardian that holds its shares', () => {
    expect(isHeld(context, proof, enrolment.epochPart)).toBe(true);
  });
  it('rejects a proof for another nonce, guardian, manifest, path or federation', () => {
    const changed = NONCE.replace('A', 'B') as never;
    for (const changes of [
      { nonce: changed },
      { index: other },
      { index: another },
      { manifestId: changed },
      { path: 'inheritance' },
      { federationId: changed },
    ] as const) {
      expect(isHeld({ ...context, ...changes }, proof, enrolment.epochPart)).toBe(false);
    }
  });
  it('rejects an altered or swapped proof, and a wrong shard digest', () => {
    const { oprfProof, releaseProof } = proof;
    const changed = (text: string) => (text.startsWith('A') ? `E${text.slice(1)}` : `A${text.slice(1)}`);
    for (const changes of [
      { oprfProof: changed(oprfProof) },
      { releaseProof: changed(releaseProof) },
      { oprfProof: releaseProof },
      { shardDigest: NONCE },
    ]) {
      expect(isHeld(context, { ...proof, ...changes }, enrolment.epochPart)).toBe(false);
    }
  });
  it('rejects a proof made with a wrong share or shard', () => {
    const one = scalarFromNumber(1);
    const { oprfPart, releasePart } = held();
    for (const changes of [
      { oprfPart: addScalars(oprfPart, one) },
      { releasePart: addScalars(releasePart, one) },
      { shard: SecretBytes.from(new Uint8Array(73)) },
    ]) {
      const lie = proveHeld(context, { ...held(), ...changes }, enrolment.epochPart, seededRng('c'));
      expect(isHeld(context, lie, enrolment.epochPart)).toBe(false);
    }
  });
});
