/** Byte strings and their encodings: base64url, hex and UTF-8. */
import { base32nopad, base64urlnopad, hex } from '@scure/base';
import { CryptoError } from './errors.js';

/** Not backed by a `SharedArrayBuffer`, as WebCrypto requires. Functions return these and accept any `Uint8Array`. */
export type Bytes = Uint8Array<ArrayBuffer>;

const encoder = new TextEncoder();
const strictDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Encodes bytes as base64url without padding (RFC 4648 §5). Not constant time. */
export function encodeBase64url(bytes: Uint8Array): string {
  return base64urlnopad.encode(bytes);
}

/**
 * Decodes base64url strictly (no padding, other characters or non-zero trailing bits), so each byte string has one
 * encoding.
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function decodeBase64url(text: string): Bytes {
  try {
    return base64urlnopad.decode(text);
  } catch {
    // The library's error quotes the text, which may be a secret.
    throw new CryptoError('BYTES_MALFORMED', 'base64url text has a wrong character, length or ending');
  }
}

/** Encodes bytes as base32 in capitals, without padding (RFC 4648 §6). Not constant time. */
export function encodeBase32(bytes: Uint8Array): string {
  return base32nopad.encode(bytes);
}

/**
 * Decodes what {@link encodeBase32} writes, and nothing else.
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function decodeBase32(text: string): Bytes {
  try {
    return base32nopad.decode(text);
  } catch {
    throw new CryptoError('BYTES_MALFORMED', 'base32 text has a wrong character, length or ending');
  }
}

/** Encodes bytes as lower-case hexadecimal. */
export function encodeHex(bytes: Uint8Array): string {
  return hex.encode(bytes);
}

/**
 * Decodes hexadecimal strictly: lower case only.
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function decodeHex(text: string): Bytes {
  if (text.length % 2 !== 0 || !/^[0-9a-f]*$/.test(text)) {
    throw new CryptoError('BYTES_MALFORMED', 'hex text must be an even number of characters 0-9 and a-f');
  }
  return hex.decode(text);
}

export function concatBytes(...parts: readonly Uint8Array[]): Bytes {
  let length = 0;
  for (const part of parts) length += part.length;
  const out = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}

/** Compares two byte strings in time that depends on their lengths only. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  let difference = 0;
  for (let i = 0; i < a.length; i++) difference |= (a[i] ?? 0) ^ (b[i] ?? 0);
  return difference === 0;
}

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD, so validate untrusted text first. */
export function utf8(text: string): Bytes {
  return encoder.encode(text);
}

/**
 * Decodes UTF-8 and refuses malformed sequences; a byte order mark is kept, so that encoding again gives the same bytes.
 * @throws CryptoError BYTES_MALFORMED
 */
export function fromUtf8(bytes: Uint8Array): string {
  try {
    return strictDecoder.decode(bytes);
  } catch {
    throw new CryptoError('BYTES_MALFORMED', 'bytes are not valid utf-8');
  }
}

/** @throws CryptoError BYTES_MALFORMED */
export function requireLength(bytes: Uint8Array, length: number, name: string): void {
  if (bytes.length !== length) {
    throw new CryptoError('BYTES_MALFORMED', `${name} must be ${length} bytes, got ${bytes.length}`);
  }
}
