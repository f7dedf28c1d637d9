/**
 * JSON Canonicalization Scheme (RFC 8785). Deviation: only safe integers other than −0 are accepted as numbers, so that
 * implementations cannot disagree on their formatting. Strings must be well-formed Unicode, as the RFC requires.
 */
import serialize from 'canonicalize';
import { CryptoError } from './errors.js';

const LONE_SURROGATE = /\p{Surrogate}/u;
const MAX_DEPTH = 64;
const MAX_INTEGER = Number.MAX_SAFE_INTEGER;

/**
 * The canonical form of a value: plain objects, arrays, strings, integers, booleans and null.
 * @returns canonical JSON; its UTF-8 bytes are what is hashed and signed
 * @throws CryptoError JSON_UNSUPPORTED for anything else, an undefined member, a lone surrogate, or nesting beyond 64
 */
export function canonicalize(value: unknown): string {
  requireSupported(value, 0);
  return String(serialize(value));
}

/**
 * Parses text that must already be canonical: no spaces, keys sorted and unique, one spelling of everything.
 *
 * @returns the value, still to be validated
 * @throws CryptoError JSON_NOT_CANONICAL when not JSON or not canonical; JSON_UNSUPPORTED for values outside the
 *   profile
 */
export function parseCanonical(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new CryptoError('JSON_NOT_CANONICAL', 'text is not json');
  }
  requireSupported(value, 0);
  // With its keys in order, the built-in serialiser gives the canonical form several times faster (RFC 8785 §3.2.2).
  const canonical = hasSortedKeys(value) ? JSON.stringify(value) : serialize(value);
  if (canonical !== text) throw new CryptoError('JSON_NOT_CANONICAL', 'json text is not in canonical form');
  return value;
}

/** False also for some canonical texts, because JavaScript lists integer-like keys first. */
function hasSortedKeys(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  const keys = Array.isArray(value) ? [] : Object.keys(value);
  return keys.every((key, at) => at === 0 || (keys[at - 1] ?? '') < key) && Object.values(value).every(hasSortedKeys);
}

function requireSupported(value: unknown, depth: number): void {
  if (depth > MAX_DEPTH) throw new CryptoError('JSON_UNSUPPORTED', 'json must nest at most 64 deep');
  if (value === null || typeof value === 'boolean') return;
  if (typeof value === 'string') {
    requireWellFormed(value);
  } else if (typeof value === 'number') {
    if (!Number.isInteger(value) || Math.abs(value) > MAX_INTEGER || Object.is(value, -0)) {
      throw new CryptoError('JSON_UNSUPPORTED', 'json number must be an integer below 2^53 and not -0');
    }
  } else if (Array.isArray(value)) {
    // Not `forEach`, which would skip holes instead of rejecting them.
    for (const item of value as unknown[]) requireSupported(item, depth + 1);
  } else if (isPlainObject(value)) {
    for (const [key, member] of Object.entries(value)) {
      requireWellFormed(key);
      requireSupported(member, depth + 1);
    }
  } else {
    throw new CryptoError('JSON_UNSUPPORTED', `json cannot carry a value of type ${typeof value}`);
  }
}

function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Object.getOwnPropertySymbols(value).length > 0) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** `isWellFormed` needs ES2024. A Unicode-aware pattern matches only lone surrogates. */
function requireWellFormed(text: string): void {
  if (LONE_SURROGATE.test(text)) throw new CryptoError('JSON_UNSUPPORTED', 'json text must not hold a lone surrogate');
}
