/** Checks lookups that the compiler cannot prove to succeed. */
import { CryptoError } from './errors.js';

/** @throws CryptoError INDEX_INVALID when a list or map had no entry for an index */
export function requireEntry<T>(entry: T | undefined): T {
  if (entry === undefined) throw new CryptoError('INDEX_INVALID', 'index has no entry');
  return entry;
}
