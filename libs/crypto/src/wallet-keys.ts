/** Verifies the encodings of other wallets' keys, to detect typing mistakes. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bech32, createBase58check } from '@scure/base';

/** Whether the text is bech32 with a payload of this size. */
export const isBech32Of = (text: string, bytes: number): boolean =>
  bech32.decodeUnsafe(text, false)?.words.length === Math.ceil((bytes * 8) / 5);

/** Whether the text is Base58Check with a payload that fits. The payload is wiped. */
function isBase58Of(text: string, fits: (payload: Uint8Array) => boolean): boolean {
  let payload: Uint8Array;
  try {
    payload = createBase58check(sha256).decode(text);
  } catch {
    // The decoder's error would quote the key.
    return false;
  }
  const isFit = fits(payload);
  payload.fill(0);
  return isFit;
}

const EXTENDED_KEY_CHARACTERS = 111;
const KEY_DATA_OFFSET = 45;

/** BIP-32, "Serialization format". Whether the key lies on the curve is not checked. */
export function isExtendedKey(text: string): boolean {
  if (text.length !== EXTENDED_KEY_CHARACTERS) return false;
  return isBase58Of(text, ({ [KEY_DATA_OFFSET]: type }) =>
    text.startsWith('prv', 1) ? type === 0 : type === 2 || type === 3,
  );
}

/** Wallet import format, of any network: a version byte, 32 bytes, and a 1 if the public key is compressed. */
export const isWifKey = (text: string): boolean =>
  isBase58Of(text, (payload) => payload.length === 33 || (payload.length === 34 && payload[33] === 1));

/** An address of Bitcoin's original kind, which other networks copied: a version byte and a hash of 20 bytes. */
export const isBase58Address = (text: string): boolean => isBase58Of(text, (payload) => payload.length === 21);
