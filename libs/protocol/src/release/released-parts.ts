/** Seals guardians' shares to a claimant, and verifies and combines them on the claimant's device. */
import {
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  fromUtf8,
  parseScalar,
  sha256,
  utf8,
  type PointBytes,
  type ScalarBytes,
  type SealingKeyPair,
  commitScalar,
  inSteps,
} from '@wardkeep/crypto/internal';
import { openSealed, sealedDigest, sealTo, type SealContext } from '../encryption/hpke-seal.js';
import { combineReleaseParts, type HeldParts, matchesReleaseCommitments } from '../encryption/parcel.js';
import { ProtocolError } from '../errors.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { base64urlUpTo, scalarField, type Path } from '../statements/fields.js';
import * as z from 'zod';

const partsSchema = z.strictObject({ shard: base64urlUpTo(256), s: scalarField, b: scalarField.optional() });

/** The context that released shares are bound to. */
interface ReleaseContext {
  readonly federationId: string;
  readonly epoch: number;
  /** Signing key of the guardian, base64url. */
  readonly guardianKey: string;
  /** The request's X-Wing key, or else the claim's X25519 session key, base64url. */
  readonly recipient: string;
  /** Id of the release request. */
  readonly requestId: string;
}

/** Seals a guardian's shard and share of s to a claim's session key, in base64url. kᵢ is never released. */
export async function sealReleasedParts(context: ReleaseContext, parts: Omit<HeldParts, 'oprfPart'>): Promise<string> {
  const content = {
    shard: encodeBase64url(parts.shard.reveal()),
    s: encodeBase64url(parts.releasePart),
    ...(parts.blindingPart && { b: encodeBase64url(parts.blindingPart) }),
  };
  const plaintext = utf8(JSON.stringify(content));
  try {
    return await sealTo(sealContext(context), plaintext);
  } finally {
    plaintext.fill(0);
  }
}

export interface ExpectedRelease {
  readonly membership: Membership;
  readonly index: number;
  readonly claimId: string;
  readonly manifestId: string;
  readonly path: Path;
  readonly requestId: string;
  /** Digest of this guardian's shard, from the epoch part, base64url. */
  readonly shardDigest: string;
  /** The commitments to s for this path and epoch. */
  readonly commitments: readonly PointBytes[];
  /** Set in suite 2, where they are Pedersen commitments. */
  readonly isBlinded?: boolean | undefined;
}

/** One guardian's verified shard and share of s. Only {@link openReleasedParts} creates them. */
export interface ReleasedParts {
  readonly guardian: GuardianIndex;
  readonly shard: Uint8Array;
  readonly releasePart: ScalarBytes;
  /** Only in suite 2. */
  readonly blindingPart?: ScalarBytes;
  readonly statement: GuardianStatement<'release'>;
}

/**
 * Verifies a `release` statement, decrypts the attached shares and checks them against the epoch part. The statement
 * signs the ciphertext's digest, so wrong shares are attributable to the guardian.
 *
 * @throws ProtocolError as `verifyGuardianStatement`, RELEASE_INVALID, SHARD_DIGEST_MISMATCH, COMMITMENT_MISMATCH
 */
export async function openReleasedParts(
  response: { readonly release: string; readonly sealed: string },
  expected: ExpectedRelease,
  keyPair: SealingKeyPair,
): Promise<ReleasedParts> {
  const { membership, index, requestId } = expected;
  const { federationId, epoch, id: configId } = membership.current;
  const statement = await inSteps(() =>
    verifyGuardianStatement(response.release, 'release', membership, { index, configId }),
  );
  const { body } = statement;
  const isExpected = (['claimId', 'manifestId', 'path', 'requestId'] as const).every(
    (field) => body[field] === expected[field],
  );
  if (!isExpected) throw new ProtocolError('RELEASE_INVALID', `release of guardian ${index} is for another request`);
  if (body.sealedDigest !== sealedDigest(response.sealed)) {
    throw new ProtocolError('RELEASE_INVALID', `release of guardian ${index} does not match the attached shares`);
  }
  const recipient = encodeBase64url(keyPair.publicKey);
  const context = { federationId, epoch, guardianKey: body.signer.key, recipient, requestId };
  const parts = await openParts(context, keyPair, response.sealed, index);
  if (encodeBase64url(sha256(parts.shard)) !== expected.shardDigest) {
    throw new ProtocolError('SHARD_DIGEST_MISMATCH', `shard of guardian ${index} does not match its digest`);
  }
  if (!matchesReleaseCommitments(parts, index, expected.commitments, expected.isBlinded)) {
    throw new ProtocolError('COMMITMENT_MISMATCH', `share of guardian ${index} does not match the commitments`);
  }
  return { guardian: statement.by.index, ...parts, statement };
}

/**
 * Combines t guardians' shares into the release secret s, and checks it against its public key.
 *
 * @param parts - duplicates are ignored
 * @param releaseKey - S₀, from the manifest header
 * @returns s, and the shards of the same t guardians
 * @throws ProtocolError RELEASE_INVALID if fewer than t distinct guardians released, or the result does not match S₀
 */
export function combineReleasedParts(
  parts: readonly ReleasedParts[],
  releaseKey: PointBytes,
  size: FederationSize,
): { readonly releaseSecret: ScalarBytes; readonly shards: readonly Uint8Array[] } {
  const distinct = new Map(parts.map((each) => [each.guardian, each]));
  if (!size.hasRecoverQuorum(distinct.keys())) {
    throw new ProtocolError('RELEASE_INVALID', `${size.recoverThreshold} distinct guardians must release their shares`);
  }
  const used = [...distinct.values()].slice(0, size.recoverThreshold);
  const { releasePart: releaseSecret, blindingPart: blinding } = combineReleaseParts(
    used.map((each) => ({ ...each, index: each.guardian })),
  );
  const commitment = commitScalar(releaseSecret, blinding);
  blinding?.fill(0);
  if (!equalBytes(commitment, releaseKey)) {
    throw new ProtocolError('RELEASE_INVALID', 'shares do not combine to the release key of the manifest');
  }
  return { releaseSecret, shards: used.map(({ shard }) => shard) };
}

async function openParts(context: ReleaseContext, keyPair: SealingKeyPair, sealed: string, index: number) {
  let plaintext: Uint8Array | undefined;
  try {
    plaintext = await openSealed(sealContext(context), keyPair, sealed);
    const { shard, s, b } = partsSchema.parse(JSON.parse(fromUtf8(plaintext)));
    return {
      shard: decodeBase64url(shard),
      releasePart: parseScalar(decodeBase64url(s)),
      ...(b !== undefined && { blindingPart: parseScalar(decodeBase64url(b)) }),
    };
  } catch (error) {
    const isForeign = error instanceof CryptoError || error instanceof z.ZodError || error instanceof SyntaxError;
    if (!isForeign) throw error;
    // Omit the cause: a JSON syntax error quotes the plaintext.
    throw new ProtocolError('RELEASE_INVALID', `shares of guardian ${index} cannot be decrypted or are malformed`);
  } finally {
    plaintext?.fill(0);
  }
}

function sealContext(context: ReleaseContext): SealContext {
  const { federationId, epoch, guardianKey, recipient, requestId } = context;
  return { type: 'release', federationId, epoch, sender: guardianKey, recipient, subject: requestId };
}
