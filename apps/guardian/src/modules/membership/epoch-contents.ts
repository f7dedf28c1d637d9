// Hooks for modules that store data under an epoch's storage key, called before that key is erased.
import { DiscoveryService } from '@nestjs/core';
import { CryptoError } from '@wardkeep/crypto/internal';
import type { Tx } from '../../platform/database/index.js';
import type { Keystore } from '../../platform/keystore/keystore.js';

/** Implemented by classes marked with {@link HoldsEpochContents}, which `EpochTransitionService` discovers. */
export interface EpochContents {
  /** Re-encrypts up to `limit` rows under this epoch's key, and returns how many. Called until none is left. */
  reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number>;
  /**
   * Re-encrypts, under this epoch's key, data that others sealed to this node in earlier epochs. Each item takes
   * milliseconds, too long for a transaction, so this runs only just before the old keys are erased.
   */
  rescue?(toEpoch: number): Promise<void>;
  /** Deletes data that only an epoch's key opens: rows that a later epoch replaced, or all of a departed guardian. */
  drop(tx: Tx, epoch: number): Promise<void>;
  /** Erases what a departed guardian holds under no epoch's key, such as payloads and lookup tags. Idempotent. */
  depart?(tx: Tx): Promise<void>;
}

export const HoldsEpochContents = DiscoveryService.createDecorator();

/**
 * Re-encrypts a stored value for another epoch. A damaged value is returned unchanged, so that it does not keep the old
 * keys from being erased. It fails again when it is read.
 */
export function reseal(keystore: Keystore, context: string, sealed: Uint8Array, from: number, to: number): Uint8Array {
  let secret;
  try {
    secret = keystore.decryptAtRest(from, context, sealed);
  } catch (error) {
    if (error instanceof CryptoError) return sealed;
    throw error;
  }
  try {
    return keystore.encryptAtRest(to, context, secret.reveal());
  } finally {
    secret.wipe();
  }
}
