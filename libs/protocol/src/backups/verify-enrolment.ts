/** The checks that a guardian makes before it stores a backup version (docs/protocol/backups.md). */
import { encodeBase64url, sha256, verifyPart, type SealingKeyPair } from '@wardkeep/crypto/internal';
import type { ClaimParcel } from '../encryption/attached-parcels.js';
import { identityDigest } from '../encryption/identity/lookup-id.js';
import { requirePayload } from '../encryption/open-backup.js';
import { openParcel, type HeldParts, type Parcel, matchesReleaseCommitments } from '../encryption/parcel.js';
import { ProtocolError } from '../errors.js';
import { getGuardian } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import type { ParsedStatement } from '../statements/envelope.js';
import type { Path } from '../statements/fields.js';
import { hasClassicalPlan } from './plan.js';
import { verifyEpochPart, type PathCommitments, type VerifiedEpochPart } from './verify-epoch-part.js';
import { verifyManifest, type VerifiedManifest } from './verify-manifest.js';
import { verifyPolicy, type VerifiedPolicy } from './verify-policy.js';

/** The data that an owner's device sends to one guardian. */
export interface EnrolmentRequest {
  readonly manifest: string | ParsedStatement<'manifest'>;
  readonly epochPart: string;
  readonly policy: string;
  /** The plan's content key, sealed to each guardian. */
  readonly policyParcels: readonly ClaimParcel[];
  /** Sealed to this guardian, base64url. */
  readonly parcel: string;
  /** The ciphertext C. */
  readonly payload: Uint8Array;
}

export interface EnrollingGuardian {
  readonly membership: Membership;
  readonly index: number;
  readonly sealingKey: SealingKeyPair;
  /** Its X-Wing key pair, without which it accepts no suite 2 backup. */
  readonly kemKey?: SealingKeyPair | undefined;
}

declare const verified: unique symbol;
/** An enrolment that passed every check. Only {@link verifyEnrolment} creates one. */
export interface VerifiedEnrolment {
  readonly [verified]: true;
  readonly manifest: VerifiedManifest;
  readonly epochPart: VerifiedEpochPart;
  readonly policy: VerifiedPolicy;
  readonly parcel: Parcel;
  readonly payload: Uint8Array;
}

/**
 * Verifies an untrusted enrolment, cheapest checks first: size, manifest, epoch part, policy, payload, and this
 * guardian's shares.
 *
 * @param ownerKey - the owner key in force; omit it for a backup that this guardian does not know
 * @throws ProtocolError as `verifyManifest`, `verifyEpochPart`, `verifyPolicy`, and PAYLOAD_TOO_LARGE,
 *   PAYLOAD_DIGEST_MISMATCH, PARCEL_UNREADABLE, PARTS_INVALID, IDENTITY_MISMATCH, SHARD_DIGEST_MISMATCH,
 *   COMMITMENT_MISMATCH
 * @throws CryptoError POINT_INVALID, POINT_IDENTITY
 */
export async function verifyEnrolment(
  request: EnrolmentRequest,
  guardian: EnrollingGuardian,
  ownerKey?: string,
): Promise<VerifiedEnrolment> {
  const { membership } = guardian;
  const { current: config, policies } = membership;
  const { federationId, epoch } = config;
  const { payload } = request;
  if (payload.length > policies.payloadBytes) {
    throw new ProtocolError(
      'PAYLOAD_TOO_LARGE',
      `payload must be at most ${policies.payloadBytes} bytes, got ${payload.length}`,
    );
  }
  const manifest = verifyManifest(request.manifest, {
    federationId,
    epoch,
    ...(ownerKey === undefined ? {} : { ownerKey }),
  });
  const { header } = manifest.body;
  const epochPart = verifyEpochPart(request.epochPart, manifest, membership);
  membership.requireCurrent(epochPart.configId);
  const policy = verifyPolicy(request.policy, request.policyParcels, membership, header);
  if (header.suite === 'wardkeep-2' && hasClassicalPlan(request.policyParcels))
    throw new ProtocolError('POLICY_INVALID', 'the plan of a suite 2 backup must be sealed with X-Wing');
  requirePayload(payload, manifest.body.payload);
  const context = {
    federationId,
    epoch,
    sender: header.ownerKey,
    recipient: getGuardian(config, guardian.index).sealingKey,
    subject: manifest.id,
  };
  const keys = header.suite === 'wardkeep-2' ? [guardian.kemKey ?? []].flat() : guardian.sealingKey;
  const parcel = await openParcel(context, keys, request.parcel);
  requireParcel(parcel, manifest, epochPart.paths, guardian.index);
  return { manifest, epochPart, policy, parcel, payload } as unknown as VerifiedEnrolment;
}

/**
 * Verifies a parcel's identity against the manifest, and its shares against the commitments.
 *
 * @throws ProtocolError IDENTITY_MISMATCH, PARTS_INVALID, and as {@link requireParts}
 */
export function requireParcel(
  parcel: Parcel,
  manifest: VerifiedManifest,
  paths: ReadonlyMap<Path, PathCommitments>,
  index: number,
): void {
  const digest = encodeBase64url(identityDigest(parcel.lookupId, parcel.nonce));
  if (digest !== manifest.body.header.identityDigest) {
    throw new ProtocolError('IDENTITY_MISMATCH', 'parcel is for another identity than the manifest');
  }
  if (parcel.paths.size !== paths.size) {
    throw new ProtocolError('PARTS_INVALID', 'parcel and manifest must name the same paths');
  }
  for (const [path, commitments] of paths) {
    const held = parcel.paths.get(path);
    if (held === undefined) throw new ProtocolError('PARTS_INVALID', `parcel lacks path ${path}`);
    requireParts(path, held, commitments, index);
  }
}

/**
 * Verifies a guardian's shares of one path: the shard against its digest, and kᵢ and sᵢ against the commitments.
 *
 * @throws ProtocolError SHARD_DIGEST_MISMATCH, COMMITMENT_MISMATCH
 */
export function requireParts(path: Path, held: HeldParts, commitments: PathCommitments, index: number): void {
  if (encodeBase64url(sha256(held.shard.reveal())) !== commitments.shardDigests.get(index)) {
    throw new ProtocolError(
      'SHARD_DIGEST_MISMATCH',
      `shard of path ${path} does not match its digest in the epoch part`,
    );
  }
  if (
    !verifyPart(held.oprfPart, index, commitments.oprf) ||
    !matchesReleaseCommitments(held, index, commitments.release, commitments.isBlinded)
  ) {
    throw new ProtocolError('COMMITMENT_MISMATCH', `shares of path ${path} do not match the commitments`);
  }
}
