import { concatBytes, CryptoError } from '@wardkeep/crypto/internal';
import {
  encodeHeldParts,
  type HeldParts,
  type LookupId,
  parseLookupId,
  partsContext,
  type Path,
  type Parcel,
  readHeldParts,
  wipeParts,
} from '@wardkeep/protocol/internal';
import type { Keystore } from '../../../platform/keystore/keystore.js';
import type { LookupRow } from './backup-rows.js';

/*
 * Encryption at rest of shares and lookup ids. A lookup is lookupId (32) ‖ nonce (32). The associated data names table,
 * column and row, so a value copied to another row does not decrypt.
 */

const LOOKUP_BYTES = 32;

const lookupContext = (manifestId: string): string => `backups/lookup_sealed/${manifestId}`;

/** Encrypts one path's shares under the storage key of their epoch. */
export function encryptParts(
  keystore: Keystore,
  epoch: number,
  manifestId: string,
  path: Path,
  held: HeldParts,
): Uint8Array {
  const plain = encodeHeldParts(held);
  try {
    return keystore.encryptAtRest(epoch, partsContext(manifestId, path, held.blindingPart !== undefined), plain);
  } finally {
    plain.fill(0);
  }
}

/** Encrypts the shares of every path, and wipes the plaintext. */
export function encryptAndWipe(keystore: Keystore, epoch: number, manifestId: string, { paths }: Parcel) {
  return [...paths].map(([path, held]) => {
    const sealed = encryptParts(keystore, epoch, manifestId, path, held);
    wipeParts(held);
    return [path, sealed] as const;
  });
}

/** Inverse of {@link encryptParts}. The caller wipes the result. */
export function decryptParts(
  keystore: Keystore,
  epoch: number,
  manifestId: string,
  path: Path,
  sealed: Uint8Array,
): HeldParts {
  return readHeldParts(manifestId, path, (context) => keystore.decryptAtRest(epoch, context, sealed).reveal());
}

/** Encrypts the owner's lookup id and its nonce under an epoch's storage key. */
export function encryptLookup(
  keystore: Keystore,
  epoch: number,
  manifestId: string,
  lookup: { readonly lookupId: LookupId; readonly nonce: Uint8Array },
): Uint8Array {
  const plain = concatBytes(lookup.lookupId, lookup.nonce);
  try {
    return keystore.encryptAtRest(epoch, lookupContext(manifestId), plain);
  } finally {
    plain.fill(0);
  }
}

export function decryptLookup(
  keystore: Keystore,
  epoch: number,
  manifestId: string,
  sealed: Uint8Array,
): { readonly lookupId: LookupId; readonly nonce: Uint8Array } {
  const plain = keystore.decryptAtRest(epoch, lookupContext(manifestId), sealed).reveal();
  return { lookupId: parseLookupId(plain.slice(0, LOOKUP_BYTES)), nonce: plain.slice(LOOKUP_BYTES) };
}

/** Like {@link decryptLookup}, but returns null for a damaged row. */
export function findLookup(keystore: Keystore, row: LookupRow): ReturnType<typeof decryptLookup> | null {
  if (!keystore.opensEpoch(row.lookup_epoch)) return null;
  try {
    return decryptLookup(keystore, row.lookup_epoch, row.manifest_id, row.lookup_sealed);
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}
