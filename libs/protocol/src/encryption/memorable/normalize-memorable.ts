/** Normalises memorable information, so that it hashes the same however it was typed (docs/protocol/opening.md). */
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import { canNormalize, TOO_NEW } from '../../input/engine-unicode.js';
import { foldCompatibilityCase } from './case-folding.js';
import { dropGuillemetSpaces, dropTypedExtras, foldTypedMarks } from './keyboard-variants.js';
import { foldMemorable } from './further-marks.js';

/** Maximum size of normalised memorable information, in UTF-8 bytes. */
export const MEMORABLE_MAXIMUM_BYTES = 1024;

/** White_Space of PropList.txt, fixed here so that no runtime's Unicode version matters. */
const WHITE_SPACE = /[\u0009-\u000D\u0020\u0085\u00A0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000]+/gu;

/**
 * Normalises memorable information, version 2: NFKC, case folding, keyboard variants folded, white space trimmed and
 * collapsed.
 *
 * The owner retypes the text years later on another device, and a mismatch costs one of few guesses. The result
 * therefore ignores case, width, composition, invisible characters, line ends, repeated spaces, the shape of quotes and
 * dashes, the script of digits, and a full stop after a word. Accents and other punctuation matter. Characters
 * unassigned in this runtime's Unicode version are rejected, because a later version might fold them.
 *
 * @returns the normalised text; the function is idempotent. The text is a secret, so prefer {@link normalizeMemorable}
 * @throws ProtocolError MEMORABLE_EMPTY if only spaces and full stops remain
 * @throws ProtocolError MEMORABLE_TOO_LONG above 1024 bytes of UTF-8
 * @throws ProtocolError MEMORABLE_CONTROL_CHARACTER for a control character other than white space
 * @throws ProtocolError MEMORABLE_MALFORMED for a lone surrogate or a code point that this engine does not know
 */
export function normalizeMemorableText(text: string): string {
  // Bound the input before doing any work. No valid text has more code units than this.
  if (text.length > MEMORABLE_MAXIMUM_BYTES * 8) throw tooLong();
  const spaced = dropGuillemetSpaces(text).replace(WHITE_SPACE, ' ');
  if (/\p{Cc}/u.test(spaced)) {
    throw new ProtocolError('MEMORABLE_CONTROL_CHARACTER', 'memorable information must have no control characters');
  }
  if (/[\p{Cs}\p{Cn}]/u.test(spaced)) {
    throw new ProtocolError('MEMORABLE_MALFORMED', 'memorable information contains an unknown Unicode character');
  }
  if (!canNormalize(spaced)) throw new ProtocolError('MEMORABLE_MALFORMED', `memorable information ${TOO_NEW}`);
  // Fold marks before NFKC, which splits U+00B4 into a space and an accent, and after it, since it makes new marks.
  const folded = foldTypedMarks(foldCompatibilityCase(foldTypedMarks(spaced.normalize('NFC'))));
  const normalized = dropTypedExtras(folded.replace(WHITE_SPACE, ' ').trim()).trim().normalize('NFKC');
  if (normalized === '') throw new ProtocolError('MEMORABLE_EMPTY', 'memorable information must not be empty');
  if (utf8(normalized).length > MEMORABLE_MAXIMUM_BYTES) throw tooLong();
  return normalized;
}

/**
 * Normalises memorable information and encodes it as the bytes that Argon2id hashes.
 *
 * @returns the UTF-8 bytes of {@link normalizeMemorableText}; wipe them when done
 * @throws ProtocolError with the codes of {@link normalizeMemorableText}
 */
export function normalizeMemorable(text: string): SecretBytes {
  const bytes = utf8(normalizeMemorableText(text));
  const secret = SecretBytes.from(bytes);
  bytes.fill(0);
  return secret;
}

/**
 * Rejects equal memorable information on two paths of one backup, because a guess at one would also test the other.
 *
 * @throws ProtocolError MEMORABLE_REUSED when two are equal
 */
export function requireDistinctMemorables(memorables: readonly SecretBytes[]): void {
  const forms = memorables.map(foldMemorable);
  const isReused = forms.some((form, at) => forms.slice(at + 1).some((other) => form.equals(other)));
  for (const form of forms) form.wipe();
  if (isReused)
    throw new ProtocolError('MEMORABLE_REUSED', 'memorable information must differ between the paths of a backup');
}

function tooLong(): ProtocolError {
  return new ProtocolError(
    'MEMORABLE_TOO_LONG',
    `memorable information must be at most ${MEMORABLE_MAXIMUM_BYTES} bytes of UTF-8`,
  );
}
