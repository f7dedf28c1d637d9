/**
 * RFC 8785 for HTTP bodies. Unlike a statement, a body may hold fractions, and strings that were cut within a surrogate
 * pair. The RFC forbids such a lone surrogate; here it is written as a lower-case `\u` escape, as `JSON.stringify` does.
 */
import serialize from 'canonicalize';
import { CryptoError } from './errors.js';

/** Far deeper than any body, and shallow enough for the stack. */
const MAX_DEPTH = 64;

/**
 * The canonical form of the JSON that `JSON.stringify` writes for a value. Undefined members are left out, and a number
 * that is not finite becomes null.
 *
 * @throws CryptoError JSON_UNSUPPORTED for nesting beyond 64
 */
export function canonicalizeSent(value: object): string {
  return canonicalizeWith(value, (number) => (Number.isFinite(number) ? number : null));
}

/**
 * The canonical form of a result of `JSON.parse`. Different values never have the same form.
 *
 * @throws CryptoError JSON_UNSUPPORTED for nesting beyond 64, and for `1e999` and `-0`, which would pass for null and 0
 */
export function canonicalizeReceived(value: object): string {
  return canonicalizeWith(value, (number) => {
    if (Number.isFinite(number) && !Object.is(number, -0)) return number;
    throw new CryptoError('JSON_UNSUPPORTED', 'json number must be finite and not -0');
  });
}

function canonicalizeWith(root: object, readNumber: (number: number) => number | null): string {
  const prepare = (given: unknown, depth: number): unknown => {
    const value = hasToJson(given) ? given.toJSON() : given;
    if (typeof value === 'number') return readNumber(value);
    if (typeof value === 'string') return maskSurrogates(value);
    if (typeof value !== 'object' || value === null) return value;
    if (depth === MAX_DEPTH) throw new CryptoError('JSON_UNSUPPORTED', 'json must nest at most 64 deep');
    if (Array.isArray(value)) return Array.from(value, (item) => prepare(item, depth + 1));
    return Object.fromEntries(
      Object.entries(value).map(([name, member]) => [maskSurrogates(name), prepare(member, depth + 1)]),
    );
  };
  return unmaskSurrogates(String(serialize(prepare(root, 0))));
}

const hasToJson = (value: unknown): value is { toJSON(): unknown } =>
  typeof value === 'object' && value !== null && 'toJSON' in value && typeof value.toJSON === 'function';

/**
 * The library rejects lone surrogates, so every surrogate passes through it as U+D7FF and four hex digits, and so does
 * U+D7FF itself. That character comes just before the surrogates, so masked names sort as the real ones do.
 */
const maskSurrogates = (text: string): string =>
  text.replace(/[\ud7ff-\udfff]/g, (unit) => `\ud7ff${unit.charCodeAt(0).toString(16)}`);

/** Restores a pair as its character, and a lone surrogate as an escape. */
const unmaskSurrogates = (json: string): string =>
  json.replace(/\ud7ffd[89ab]..\ud7ffd[c-f]..|\ud7ff.{4}/g, (masked) => {
    const [, ...units] = masked.split('\ud7ff');
    return JSON.stringify(String.fromCharCode(...units.map((hex) => Number.parseInt(hex, 16)))).slice(1, -1);
  });
