/** Verifies the encodings of other wallets' keys, to detect typing mistakes. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bech32, createBase58check } from '@scure/base';

/** Whether the text is bech32 with a payload of this size. */
export const isBech32Of = (text: string, bytes: number): boolean =>
  bech32.decodeUnsafe(text, false)?.words.length === Math.ceil((bytes * 8) / 5);

const EXTENDED_KEY_CHARACTERS = 111;
const KEY_DATA_OFFSET = 45;

/** BIP-32, "Serialization format". Whether the key lies on the curve is not checked. */
export function isExtendedKey(text: string): boolean {
  if (text.length !== EXTENDED_KEY_CHARACTERS) return false;
  try {
    const bytes = createBase58check(sha256).decode(text);
    const type = bytes[KEY_DATA_OFFSET];
    bytes.fill(0);
    return text.startsWith('prv', 1) ? type === 0 : type === 2 || type === 3;
  } catch {
    // The decoder's error would quote the key.
    return false;
  }
}
