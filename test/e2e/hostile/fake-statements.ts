import { encodeBase64url, generateSealingKeyPair, generateSigningKeyPair, systemRng } from '@wardkeep/crypto/internal';
import {
  sealedDigest,
  signStatement,
  type Body,
  type PeerStatement,
  type SealedConfig,
  type StatementId,
} from '@wardkeep/protocol/internal';
import type { CorruptGuardian } from '../../faults/corrupt-guardian.js';

const SEALED_BYTES = 1100;

/** An id of nothing. */
export const fakeId = (): StatementId => encodeBase64url(systemRng.bytes(32)) as StatementId;

/** A claim with a good signature that no guardian can open: it costs its maker next to nothing. */
export function fakeClaim(config: SealedConfig): Required<Pick<PeerStatement, 'text' | 'parcels'>> {
  const signing = generateSigningKeyPair(systemRng);
  const parcels = config.guardians.map(({ index }) => ({
    index,
    sealed: encodeBase64url(systemRng.bytes(SEALED_BYTES)),
  }));
  const body = {
    type: 'claim',
    version: 1,
    federationId: config.federationId,
    epoch: config.epoch,
    signer: { role: 'claimant', key: encodeBase64url(signing.publicKey) },
    issuedAt: Date.now(),
    kind: 'recovery',
    path: 'recovery',
    configId: config.id,
    sealingKey: encodeBase64url(generateSealingKeyPair(systemRng).publicKey),
    identityDigest: fakeId(),
    claimantDigest: null,
    parcelDigests: parcels.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) })),
  };
  return { text: signStatement(body as unknown as Body<'claim'>, signing).text, parcels };
}

/** A vote of a corrupt guardian on a claim, real or not. */
export function voteOf(
  guardian: CorruptGuardian,
  config: SealedConfig,
  claimId: StatementId,
  issuedAt = Date.now(),
): PeerStatement {
  const method = 'in-person';
  const vote = { claimId, configId: config.id, decision: 'approve', method, documents: ['passport'], issuedAt };
  return { text: guardian.sign(config, 'vote', vote as never) };
}
