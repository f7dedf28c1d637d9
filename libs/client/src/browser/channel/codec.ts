/** Encodes values for `postMessage` between page and worker, preserving their classes. */
import { consumeBytes, SecretBytes } from '@wardkeep/crypto/internal';
import { deserializeError, serializeError, type SerializedError } from './errors.js';

/*
 * Structured cloning copies maps, byte arrays and dates but strips classes, so secrets and errors are sent as marked
 * objects. Values include data from guardians, so a plain object that happens to contain the mark is escaped.
 */

const MARK = '$wardkeep';

type Marked =
  | { readonly [MARK]: 'secret'; readonly bytes: Uint8Array<ArrayBuffer> }
  | { readonly [MARK]: 'error'; readonly parts: SerializedError }
  | { readonly [MARK]: 'object'; readonly entries: readonly (readonly [string, unknown])[] };

/** A value ready to post, with the buffers to transfer instead of copy. */
interface Encoded {
  readonly value: unknown;
  readonly transfer: ArrayBuffer[];
}

/**
 * Encodes a value for posting. Each secret is copied and the copy is transferred, so no extra copy stays on this side.
 *
 * @param value - plain data, maps, byte arrays, secrets or errors; a function makes `postMessage` fail
 */
export function encodeValue(value: unknown): Encoded {
  const transfer: ArrayBuffer[] = [];
  const encode = (each: unknown): unknown => {
    if (typeof each !== 'object' || each === null) return each;
    if (each instanceof SecretBytes) {
      const bytes = new Uint8Array(each.reveal());
      transfer.push(bytes.buffer);
      return { [MARK]: 'secret', bytes } satisfies Marked;
    }
    if (isDomException(each)) return each;
    if (each instanceof Error) {
      const parts = serializeError(each);
      return {
        [MARK]: 'error',
        parts: { ...parts, fields: encode(parts.fields) as SerializedError['fields'] },
      } satisfies Marked;
    }
    if (Array.isArray(each)) return each.map(encode);
    if (each instanceof Map) return new Map([...each].map(([key, inner]) => [key, encode(inner)]));
    if (!isPlain(each)) return each;
    const entries = Object.entries(each).map(([key, inner]) => [key, encode(inner)] as const);
    return MARK in each ? ({ [MARK]: 'object', entries } satisfies Marked) : Object.fromEntries(entries);
  };
  return { value: encode(value), transfer };
}

/** Reverses {@link encodeValue}. `onSecret` receives every decoded secret, so that the caller can wipe it later. */
export function decodeValue(value: unknown, onSecret?: (secret: SecretBytes) => void): unknown {
  const decode = (each: unknown): unknown => {
    if (Array.isArray(each)) return each.map(decode);
    if (each instanceof Map) return new Map([...each].map(([key, inner]) => [key, decode(inner)]));
    if (!isPlain(each)) return each;
    if (MARK in each) return decodeMarked(each as unknown as Marked);
    return Object.fromEntries(Object.entries(each).map(([key, inner]) => [key, decode(inner)]));
  };
  const decodeMarked = (marked: Marked): unknown => {
    if (marked[MARK] === 'object')
      return Object.fromEntries(marked.entries.map(([key, inner]) => [key, decode(inner)]));
    if (marked[MARK] === 'error') {
      return deserializeError({ ...marked.parts, fields: decode(marked.parts.fields) as SerializedError['fields'] });
    }
    const secret = consumeBytes(marked.bytes, (bytes) => SecretBytes.from(bytes));
    onSecret?.(secret);
    return secret;
  };
  return decode(value);
}

/** Structured cloning preserves DOMException, but the global is missing in some runtimes. */
const isDomException = (value: unknown): boolean =>
  typeof DOMException !== 'undefined' && value instanceof DOMException;

function isPlain(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || prototype === Object.prototype || Object.getPrototypeOf(prototype) === null;
}
