/** The text forms of age's post-quantum keys. Reading them does not load the age library, which keeps it out of a page's first load. */
import { bech32 } from '@scure/base';
import { SecretBytes } from './secret-bytes.js';

/** An identity is this many random bytes. */
export const AGE_IDENTITY_BYTES = 32;
const IDENTITY_PREFIX = 'age-secret-key-pq-';
const RECIPIENT_PREFIX = 'age1pq';
/** An ML-KEM-768 key and an X25519 key. */
const RECIPIENT_BYTES = 1216;
const RECIPIENT_CHARACTERS = 1959;

/** An identity as age writes it: `AGE-SECRET-KEY-PQ-1` and 58 characters. */
export function encodeAgeIdentity(identity: SecretBytes): string {
  return bech32.encodeFromBytes(IDENTITY_PREFIX, identity.reveal()).toUpperCase();
}

/** @returns null unless the text is an identity with a correct checksum */
export function findAgeIdentity(text: string): SecretBytes | null {
  const bytes = findBytes(IDENTITY_PREFIX, text);
  return bytes?.length === AGE_IDENTITY_BYTES ? SecretBytes.from(bytes) : null;
}

/** Whether the text has the form and checksum of a post-quantum recipient. age's other recipient types do not count. */
export function isAgeRecipient(text: string): boolean {
  return text.startsWith(RECIPIENT_PREFIX) && findBytes(RECIPIENT_PREFIX, text)?.length === RECIPIENT_BYTES;
}

/** Avoids the library's throwing decoders, whose messages quote the text. */
function findBytes(prefix: string, text: string): Uint8Array | null {
  const decoded = bech32.decodeUnsafe(text, RECIPIENT_CHARACTERS);
  if (decoded === undefined || decoded.prefix !== prefix) return null;
  return bech32.fromWordsUnsafe(decoded.words) ?? null;
}
