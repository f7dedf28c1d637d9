/** The canonical form of an identity, which is the input to the lookup id. */
import { utf8, type Bytes } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import { parseDateOfBirth } from './date-of-birth.js';
import { foldSpellings } from './spellings.js';
import { findOwnWords } from './own-script.js';

declare const canonicalIdentityBrand: unique symbol;

/**
 * An identity as hashed: `v2|WORD WORD…|YYYY-MM-DD`, with the words of the surname and given names folded and sorted.
 *
 * It is personal data: never log it, and store or send it only encrypted.
 */
export type CanonicalIdentity = string & { readonly [canonicalIdentityBrand]: true };

interface CanonicalIdentityParts {
  /** Words in byte order. Repeated words are kept. */
  readonly words: readonly string[];
  /** `YYYY-MM-DD`; day and month may be `XX` */
  readonly dateOfBirth: string;
}

/** Maximum size of a canonical identity in bytes, so that it fits in `LIMITS.identityPaddedBytes`. */
export const CANONICAL_IDENTITY_MAXIMUM = 900;

export function readCanonicalIdentity(identity: CanonicalIdentity): CanonicalIdentityParts {
  const [, words = '', dateOfBirth = ''] = identity.split('|');
  return { words: words.split(' '), dateOfBirth };
}

/** Encodes a canonical identity as UTF-8 for hashing. */
export function encodeCanonicalIdentity(identity: CanonicalIdentity): Bytes {
  return utf8(identity);
}

/** Folds the spellings of A–Z words and sorts them in byte order, independent of locale. */
export function canonicalWords(words: readonly string[]): string {
  return words
    .map(foldSpellings)
    .toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0))
    .join(' ');
}

const isWord = (word: string): boolean => findOwnWords(word)?.words[0] === word;

const FORM = /^v2\|([^ |]+(?: [^ |]+)*)\|(\d{4}-\d{2}-\d{2})$/;

/**
 * Parses a canonical identity of version 2, accepting only what `normalizeIdentity` can produce.
 *
 * @throws ProtocolError IDENTITY_MALFORMED when it is not in canonical form
 * @throws ProtocolError IDENTITY_DATE_INVALID when its date does not exist
 */
export function parseCanonicalIdentity(value: unknown): CanonicalIdentity {
  const match = typeof value === 'string' && value.length <= CANONICAL_IDENTITY_MAXIMUM ? FORM.exec(value) : null;
  if (match?.[1] === undefined || match[2] === undefined || !match[1].split(' ').every(isWord)) {
    throw new ProtocolError('IDENTITY_MALFORMED', 'identity must be in canonical form, version 2');
  }
  parseDateOfBirth(match[2], null);
  if (canonicalWords(match[1].split(' ')) !== match[1]) {
    throw new ProtocolError('IDENTITY_MALFORMED', 'identity must have its words folded and in byte order');
  }
  return value as CanonicalIdentity;
}
