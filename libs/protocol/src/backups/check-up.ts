/** Check-up: a guardian proves to the owner that it still holds its shares (docs/protocol/backups.md). */
import {
  canonicalize,
  commitmentAt,
  decodeBase64url,
  encodeBase64url,
  proveScalar,
  sha256,
  utf8,
  verifyScalarProof,
  type Rng,
} from '@wardkeep/crypto/internal';
import type { HeldParts } from '../encryption/parcel.js';
import type { FederationId, Path, StatementId } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import type { VerifiedEpochPart } from './verify-epoch-part.js';

/** One path of one backup in a `health` statement. */
export type HeldPath = Body<'health'>['backups'][number]['paths'][number];

/** The context that binds a proof of possession to one request by one owner. */
export interface ProofContext {
  readonly federationId: FederationId;
  /** The owner's nonce from the check-up request. */
  readonly nonce: string;
  readonly manifestId: StatementId;
  readonly path: Path;
  /** The guardian's index. */
  readonly index: number;
}

/** Proves possession of kᵢ and sᵢ (and bᵢ, in suite 2) against the commitments, and reports the shard's digest. */
export function proveHeld(context: ProofContext, held: HeldParts, epochPart: VerifiedEpochPart, rng: Rng): HeldPath {
  const { path, index } = context;
  const commitments = epochPart.paths.get(path);
  if (commitments === undefined) throw new Error(`epoch part has no path ${path}`);
  const bound = bytesOf(context);
  return {
    path,
    shardDigest: encodeBase64url(sha256(held.shard.reveal())),
    oprfProof: encodeBase64url(proveScalar(held.oprfPart, commitmentAt(commitments.oprf, index), bound, rng)),
    releaseProof: encodeBase64url(
      proveScalar(held.releasePart, commitmentAt(commitments.release, index), bound, rng, held.blindingPart),
    ),
  };
}

/**
 * Verifies the output of {@link proveHeld}. The shard digest could be copied from the epoch part, but the proofs cannot
 * be forged.
 *
 * @param claimed - from the guardian's `health` statement
 * @param epochPart - the owner's own verified copy
 */
export function isHeld(context: ProofContext, claimed: HeldPath, epochPart: VerifiedEpochPart): boolean {
  const { path, index } = context;
  const commitments = epochPart.paths.get(path);
  if (commitments === undefined || claimed.path !== path) return false;
  if (claimed.shardDigest !== commitments.shardDigests.get(index)) return false;
  const bound = bytesOf(context);
  return (
    verifyScalarProof(commitmentAt(commitments.oprf, index), bound, decodeBase64url(claimed.oprfProof)) &&
    verifyScalarProof(
      commitmentAt(commitments.release, index),
      bound,
      decodeBase64url(claimed.releaseProof),
      commitments.isBlinded,
    )
  );
}

function bytesOf({ federationId, nonce, manifestId, path, index }: ProofContext): Uint8Array {
  return utf8(canonicalize({ federationId, nonce, manifestId, path, index }));
}
