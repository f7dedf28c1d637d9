/** Frees a large ciphertext as soon as it has been stored, sent or decrypted, unless a wallet's own code may still have it. */
import { discardBytes } from '@wardkeep/crypto/internal';

const copying = new WeakSet<object>();

/** Marks a transport or attachment store that keeps neither the bytes that it is given nor those that it returns. */
export function markCopying<Carrier extends object>(carrier: Carrier): Carrier {
  copying.add(carrier);
  return carrier;
}

/** @param carriers - every transport and attachment store through which the bytes have passed */
export function releaseBytes(bytes: Uint8Array, ...carriers: readonly (object | undefined)[]): void {
  if (carriers.every((carrier) => carrier === undefined || copying.has(carrier))) discardBytes(bytes);
}
