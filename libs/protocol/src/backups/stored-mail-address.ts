/**
 * The form of an email address inside a plan. A plan is signed, and its schema admits only simple ASCII addresses,
 * so any other address is wrapped in one that is.
 */
import { CryptoError, decodeBase64url, encodeBase64url, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import * as z from 'zod';
import { parseMailAddress } from '../input/mail-address.js';

/** RFC 2606 reserves `.invalid`, so mail to a wrapped address reaches nobody. */
const WRAPPED = '@utf8.invalid';

export const storedMailField = z.email().max(254);

/** Returns text that is no address unchanged, for {@link storedMailField} to reject. */
export function toStoredMail(typed: string): string {
  const address = parseMailAddress(typed);
  if (address === null) return typed;
  return storedMailField.safeParse(address).success ? address : `${encodeBase64url(utf8(address))}${WRAPPED}`;
}

/** A plan's signer is untrusted, so a wrapper that holds no address is left as it is. */
export function fromStoredMail(stored: string): string {
  if (!stored.endsWith(WRAPPED)) return stored;
  try {
    return parseMailAddress(fromUtf8(decodeBase64url(stored.slice(0, -WRAPPED.length)))) ?? stored;
  } catch (error) {
    if (error instanceof CryptoError) return stored;
    throw error;
  }
}
