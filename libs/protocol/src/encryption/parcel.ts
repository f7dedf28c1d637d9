/** The enrolment parcel: one guardian's shares of a backup, sealed to that guardian. */
import {
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  parseScalar,
  SecretBytes,
  utf8,
  type ScalarBytes,
  combineParts,
  type ScalarSharing,
  verifyPart,
  type PointBytes,
  requireEntry,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import {
  base64urlOf,
  base64urlUpTo,
  nonceField,
  pathEntries,
  perPath,
  perPathOf,
  scalarField,
  type Path,
} from '../statements/fields.js';
import { openSealed, sealTo, type SealContext, type OpeningKeys } from './hpke-seal.js';
import { parseLookupId, type LookupId } from './identity/lookup-id.js';
import * as z from 'zod';

/** Upper bound on a shard's size, in bytes. E has 72 bytes, and a shard has one more. */
const SHARD_MAXIMUM = 256;

/**
 * One guardian's secret shares of one path. A "part" is a Shamir share of a scalar, verifiable with Feldman VSS; a
 * "shard" is a Shamir share of the encrypted key E.
 */
export interface HeldParts {
  readonly shard: SecretBytes;
  /** kᵢ, the share of the threshold OPRF key. */
  readonly oprfPart: ScalarBytes;
  /** sᵢ, the share of the release secret. */
  readonly releasePart: ScalarBytes;
  /** bᵢ, the share of the blinding in the commitments to s. Only suite 2 has it. */
  readonly blindingPart?: ScalarBytes;
}

export function wipeParts({ shard, oprfPart, releasePart, blindingPart }: HeldParts): void {
  shard.wipe();
  for (const part of [oprfPart, releasePart, blindingPart]) part?.fill(0);
}

/** One holder's part of a sharing of s, with its blinding if there is one. */
export function releasePartsAt(
  { parts, blindingParts }: ScalarSharing,
  index: number,
): Pick<HeldParts, 'releasePart' | 'blindingPart'> {
  const blindingPart = blindingParts?.get(index);
  return { releasePart: requireEntry(parts.get(index)), ...(blindingPart && { blindingPart }) };
}

/** Checks a part of s. Its blinding is required in suite 2, and forbidden in suite 1, whose clients would reject it. */
export function matchesReleaseCommitments(
  { releasePart, blindingPart }: Pick<HeldParts, 'releasePart' | 'blindingPart'>,
  index: number,
  commitments: readonly PointBytes[],
  isBlinded = false,
): boolean {
  return (blindingPart !== undefined) === isBlinded && verifyPart(releasePart, index, commitments, blindingPart);
}

/** Interpolates verified parts of s, and of the blinding if they have one. */
export function combineReleaseParts(
  held: readonly ({ readonly index: number } & Pick<HeldParts, 'releasePart' | 'blindingPart'>)[],
): Pick<HeldParts, 'releasePart' | 'blindingPart'> {
  const blindings = held.flatMap(({ index, blindingPart }) => (blindingPart ? [{ index, part: blindingPart }] : []));
  return {
    releasePart: combineParts(held.map(({ index, releasePart }) => ({ index, part: releasePart }))),
    ...(blindings.length > 0 && { blindingPart: combineParts(blindings) }),
  };
}

/** A "parcel" is a message encrypted to one guardian with HPKE. This is the plaintext of an enrolment parcel. */
export interface Parcel {
  readonly lookupId: LookupId;
  /** The 32-byte nonce of the header's identity digest. */
  readonly nonce: Uint8Array;
  readonly paths: ReadonlyMap<Path, HeldParts>;
}

/** The JSON form of a parcel's plaintext. */
export const parcelFields = z.strictObject({
  lookupId: base64urlOf(32),
  nonce: nonceField,
  paths: perPath(
    z.strictObject({ shard: base64urlUpTo(SHARD_MAXIMUM), k: scalarField, s: scalarField, b: scalarField.optional() }),
  ),
});

type ParcelFields = z.infer<typeof parcelFields>;

/** Converts a parcel to its JSON form. The result is secret. */
export function toParcelFields({ lookupId, nonce, paths }: Parcel): ParcelFields {
  const held = [...paths].map(([path, { shard, oprfPart, releasePart, blindingPart }]) => {
    const parts = {
      shard: encodeBase64url(shard.reveal()),
      k: encodeBase64url(oprfPart),
      s: encodeBase64url(releasePart),
      ...(blindingPart && { b: encodeBase64url(blindingPart) }),
    };
    return [path, parts] as const;
  });
  return { lookupId: encodeBase64url(lookupId), nonce: encodeBase64url(nonce), paths: perPathOf(held) };
}

/** @throws CryptoError SCALAR_INVALID */
export function fromParcelFields(fields: ParcelFields): Parcel {
  const paths = pathEntries(fields.paths).map(([path, { shard, k, s, b }]) => {
    const held: HeldParts = {
      shard: SecretBytes.from(decodeBase64url(shard)),
      oprfPart: parseScalar(decodeBase64url(k)),
      releasePart: parseScalar(decodeBase64url(s)),
      ...(b !== undefined && { blindingPart: parseScalar(decodeBase64url(b)) }),
    };
    return [path, held] as const;
  });
  return {
    lookupId: parseLookupId(decodeBase64url(fields.lookupId)),
    nonce: decodeBase64url(fields.nonce),
    paths: new Map(paths),
  };
}

/** A parcel's sender, recipient and manifest. */
type ParcelContext = Omit<SealContext, 'type'>;

/** Seals a parcel, in base64url. The context has the owner key, the guardian's sealing key and the manifest id. */
export async function sealParcel(context: ParcelContext, parcel: Parcel): Promise<string> {
  const plaintext = utf8(JSON.stringify(toParcelFields(parcel)));
  try {
    return await sealTo({ ...context, type: 'parcel' }, plaintext);
  } finally {
    plaintext.fill(0);
  }
}

/**
 * Decrypts and parses a parcel. Its shares are not yet verified; see `requireParcel`.
 *
 * @throws ProtocolError PARCEL_UNREADABLE if decryption fails; PARTS_INVALID if the plaintext is malformed
 */
export async function openParcel(context: ParcelContext, keyPair: OpeningKeys, sealed: string): Promise<Parcel> {
  let plaintext: Uint8Array;
  try {
    plaintext = await openSealed({ ...context, type: 'parcel' }, keyPair, sealed);
  } catch (cause) {
    throw new ProtocolError(
      'PARCEL_UNREADABLE',
      'parcel cannot be decrypted with the key and context of this guardian',
      {
        cause,
      },
    );
  }
  try {
    return fromParcelFields(parcelFields.parse(JSON.parse(fromUtf8(plaintext))));
  } catch {
    // Omit the cause: a JSON syntax error quotes the plaintext.
    throw new ProtocolError('PARTS_INVALID', 'parcel is malformed');
  } finally {
    plaintext.fill(0);
  }
}
