/**
 * Handles byte strings of many megabytes. An engine collects dead buffers only after tens of megabytes have gathered, so a few
 * copies of one document would cost a phone more memory than Argon2id does.
 */
import { fromUtf8, type Bytes } from './bytes.js';
import { decodeBase64url, encodeBase64url } from './portable/codecs.js';

/** As `encodeBase64url`, but without an intermediate copy if the engine has base64 built in. */
export const encodeLargeBase64url: (bytes: Uint8Array) => string = encodeBase64url;

/** Smaller buffers are left to the garbage collector. Node.js also shares them between unrelated values. */
const FREED_FROM_BYTES = 256 * 1024;
const PIECE_CHARACTERS = 16 * 1024;
const PIECE_BYTES = (PIECE_CHARACTERS / 4) * 3;

/**
 * Wipes the bytes, and frees their whole buffer at once if it is large and the engine can. Every view of that buffer is then
 * empty, so pass only bytes that nobody else has or is still sending.
 */
export function discardBytes(bytes: Uint8Array): void {
  if (bytes.length > 0) bytes.fill(0);
  const buffer: ArrayBufferLike & { transfer?: (length: number) => unknown } = bytes.buffer;
  if (buffer.byteLength >= FREED_FROM_BYTES) buffer.transfer?.(0);
}

/** Passes the bytes to `use`, and discards them once it has returned or thrown. */
export function consumeBytes<Given extends Uint8Array, Result>(bytes: Given, use: (bytes: Given) => Result): Result {
  try {
    return use(bytes);
  } finally {
    discardBytes(bytes);
  }
}

/** The number of characters that base64url without padding needs for so many bytes. */
export const base64urlLength = (bytes: number): number => Math.ceil((bytes * 4) / 3);

/** Yields the base64url text of the bytes in short pieces. */
export function* base64urlPieces(bytes: Uint8Array): Generator<string> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield encodeBase64url(bytes.subarray(at, at + PIECE_BYTES));
}

/**
 * As `decodeBase64url`, but allocates little more than the result.
 *
 * @param text - a string, or its UTF-8
 * @throws CryptoError BYTES_MALFORMED
 */
export function decodeLargeBase64url(text: string | Uint8Array): Bytes {
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  for (let at = 0; at < text.length; at += PIECE_CHARACTERS) {
    const end = at + PIECE_CHARACTERS;
    const piece = decodeBase64url(typeof text === 'string' ? text.slice(at, end) : fromUtf8(text.subarray(at, end)));
    bytes.set(piece, (at / 4) * 3);
    piece.fill(0);
  }
  return bytes;
}

const DOUBLED_UP_TO_BYTES = 1024 * 1024;
/** Pages cost nothing until they are written. glibc returns a block above 32 MiB to the system, but may keep a smaller one. */
const RESERVED_BYTES = 33 * 1024 * 1024;

/** Collects chunks in one buffer. A list of them would outlive the young generation, and one-byte chunks would make it huge. */
export class GrowingBytes {
  #buffer: Bytes;
  #length = 0;

  constructor(capacity = 0) {
    this.#buffer = new Uint8Array(capacity);
  }

  get length(): number {
    return this.#length;
  }

  /** A view of the content, valid until the next {@link append}. */
  get bytes(): Bytes {
    return this.#buffer.subarray(0, this.#length);
  }

  append(chunk: Uint8Array): void {
    const needed = this.#length + chunk.length;
    if (needed > this.#buffer.length) {
      const least = needed > DOUBLED_UP_TO_BYTES ? RESERVED_BYTES : 0;
      const grown = new Uint8Array(Math.max(needed, 2 * this.#buffer.length, least));
      consumeBytes(this.bytes, (old) => grown.set(old));
      this.#buffer = grown;
    }
    this.#buffer.set(chunk, this.#length);
    this.#length = needed;
  }
}
