/** Checks a guardian's stored copy of a backup version against what its owner signed (docs/protocol/repair.md). */
import { CryptoError } from '@wardkeep/crypto/internal';
import { requirePayload } from '../encryption/open-backup.js';
import type { Parcel } from '../encryption/parcel.js';
import { isProtocolError } from '../errors.js';
import type { Membership } from '../membership/membership.js';
import { requireParcel } from './verify-enrolment.js';
import { verifyEpochPart, type VerifiedEpochPart } from './verify-epoch-part.js';
import { verifyManifest, type VerifiedManifest } from './verify-manifest.js';

/** The damaged or missing piece. An `earlier-part` is needed only by guardians that join later. */
export type VersionDamage = 'manifest' | 'epoch-part' | 'earlier-part' | 'shares' | 'payload';

/** Input to {@link inspectVersion}. Nothing in it is trusted but the id. */
export interface StoredVersion {
  readonly manifestId: string;
  readonly manifest: string;
  /** Texts by epoch. */
  readonly epochParts: ReadonlyMap<number, string>;
  /** Null when it does not decrypt. */
  readonly parcel: Parcel | null;
  /** Null when it is missing; left out to skip the check. */
  readonly payload?: Uint8Array | null;
}

export interface Inspection {
  /** Empty for an intact version. A piece that depends on a damaged one cannot be checked, and is not listed. */
  readonly damage: readonly VersionDamage[];
  readonly manifest: VerifiedManifest | null;
  /** The current epoch's part. */
  readonly epochPart: VerifiedEpochPart | null;
}

/**
 * Verifies the manifest, the epoch parts, the shares against their commitments and the payload against its digest.
 *
 * @param index - of the guardian that stores it; null to skip the commitments, where the caller proves the shares instead
 */
export function inspectVersion(stored: StoredVersion, membership: Membership, index: number | null): Inspection {
  const manifest = findManifest(stored.manifest, stored.manifestId, membership);
  if (manifest === null) return { damage: ['manifest'], manifest, epochPart: null };
  const { epoch } = membership.current;
  const { parcel, payload } = stored;
  const damage: VersionDamage[] = [];
  const epochPart = findEpochPart(stored.epochParts.get(epoch) ?? '', manifest, epoch, membership);
  if (epochPart === null) damage.push('epoch-part');
  const earlier = [...stored.epochParts].filter(([each]) => each < epoch && membership.findEpoch(each) !== null);
  if (earlier.some(([each, text]) => findEpochPart(text, manifest, each, membership) === null))
    damage.push('earlier-part');
  if (parcel === null || (epochPart !== null && !fitsParcel(parcel, manifest, epochPart, index))) damage.push('shares');
  if (payload === null || (payload !== undefined && !passes(() => requirePayload(payload, manifest.body.payload))))
    damage.push('payload');
  return { damage, manifest, epochPart };
}

/** @returns the manifest, or null when the text is not the one with this id */
export function findManifest(text: string, manifestId: string, { federationId }: Membership): VerifiedManifest | null {
  const manifest = orNull(() => verifyManifest(text, { federationId }));
  return manifest?.id === manifestId ? manifest : null;
}

/** @returns the epoch part, or null when the text is not a valid one for this manifest and epoch */
export function findEpochPart(
  text: string,
  manifest: VerifiedManifest,
  epoch: number,
  membership: Membership,
): VerifiedEpochPart | null {
  const part = orNull(() => verifyEpochPart(text, manifest, membership));
  return part?.epoch === epoch ? part : null;
}

function fitsParcel(
  parcel: Parcel,
  manifest: VerifiedManifest,
  { paths }: VerifiedEpochPart,
  index: number | null,
): boolean {
  if (index !== null) return passes(() => requireParcel(parcel, manifest, paths, index));
  return parcel.paths.size === paths.size && [...paths.keys()].every((path) => parcel.paths.has(path));
}

const passes = (check: () => void): boolean => orNull(check) !== null;

/** A failed verification is the result here. Any other error is thrown. */
function orNull<T>(verify: () => T): T | null {
  try {
    return verify();
  } catch (error) {
    if (isProtocolError(error) || error instanceof CryptoError) return null;
    throw error;
  }
}
