/** Checks Fedimint's two forms of invite code (docs/protocol/fedimint-wallet.md). */
import { CryptoError, decodeBech32m } from '@wardkeep/crypto/internal';
import { findParts } from './invite-parts.js';

const BASE32_INVITE = /^fedimint([0-9a-v]{1,8184})$/;

/** Fedimint uses the base32hex alphabet of RFC 4648, but puts the least significant bits first. */
function decodeBase32(digits: string): Uint8Array {
  const digitAt = (at: number): number => Number.parseInt(digits[at] ?? '0', 32);
  return Uint8Array.from({ length: Math.floor((digits.length * 5) / 8) }, (_, index) => {
    const at = Math.floor((index * 8) / 5);
    return ((digitAt(at) | (digitAt(at + 1) << 5) | (digitAt(at + 2) << 10)) >> ((index * 8) % 5)) & 0xff;
  });
}

/**
 * Only the `fed1…` form has a checksum. In the `fedimint…` form this finds truncation, but few wrong characters.
 *
 * @param code - in lower case
 */
export function findFedimintInviteBytes(code: string): Uint8Array | null {
  const digits = BASE32_INVITE.exec(code)?.[1];
  if (digits !== undefined) {
    const bytes = decodeBase32(digits);
    return findParts(bytes) === null ? null : bytes;
  }
  try {
    return /^[a-z0-9]+$/.test(code) ? decodeBech32m('fed1', code) : null;
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}

/** Whether a wallet may store this lower-case code. A stricter check would refuse backups that exist. */
export const isFedimintInvite = (code: string): boolean => (findFedimintInviteBytes(code)?.length ?? 0) > 0;

/**
 * Whether a word is meant as an invite, valid or not. Hexadecimal text can begin with `fed1` too, and other codes with
 * `fedimint`, but only an invite has a guardian's address near its start.
 *
 * @param word - in lower case
 */
export function beginsAsFedimintInvite(word: string): boolean {
  const digits = /^fedimint([0-9a-v]{1,96})/.exec(word)?.[1];
  if (digits !== undefined) return String.fromCharCode(...decodeBase32(digits)).includes('://');
  return /^fed[1l]{2}[a-z\d]{8}/.test(word) && /[g-z]/.test(word);
}
