/**
 * Folds the punctuation that version 2 of the normaliser keeps, such as the Amharic full stop.
 *
 * Older backups were locked with those marks, and trying both forms would cost a guess. A path's salt therefore says which
 * form locks it. Every new salt has the prefix, whatever the text, so it tells nothing about the text (promise 9).
 */
import { concatBytes, fromUtf8, SecretBytes, utf8, type Rng } from '@wardkeep/crypto/internal';
import { dropTypedExtras } from './keyboard-variants.js';

const SALT_VERSION = 3;
const SALT_PREFIX = Array.from(`wkm${String(SALT_VERSION)}`, (letter) => letter.charCodeAt(0));

/** Each entry is a replacement and the characters that it replaces. */
export const FURTHER_MARKS: readonly (readonly [written: string, typed: string])[] = [
  // Full stops, which these scripts often write without a space, and the Ethiopic word space.
  [
    ' ',
    '\u0701\u0702\u0965\u09F7\u0F0D\u0F0E\u104B\u1361\u1362\u166E\u17D4\u17D5\u1803\u1B5F\u1C7E\u1C7F\uA4FF\uA60E\uA6F3\uA9C9\uABEB\u{11141}',
  ],
  [',', '\u055D\u07F8\u104A\u1363\u1365\u1802\u3001\uA4FE\uA60D'],
  [';', '\u1364'],
  [':', '\u1366'],
  ['?', '\u1367\uA60F'],
  ['!', '\u07F9'],
  // The Urdu keyboard's heh.
  ['\u0647', '\u06C1'],
  // Ethiopic has no zero, so its digits are not among the decimal ones.
  ...Array.from('123456789', (digit, at) => [digit, String.fromCharCode(0x1369 + at)] as const),
];

/** @param normalized - from `normalizeMemorableText`; it is returned unchanged if it has none of the marks, or nothing else */
export function foldFurtherMarks(normalized: string): string {
  // Keyboards without the Ethiopic or Indic full stop imitate it with `::` or `|`.
  const plain = normalized.replace(/([\u1200-\u135A][0-9 ]*)::|([\u0900-\u0B7F][0-9 ]*)\|+/g, '$1$2 ');
  const folded = Array.from(plain, (mark) => FURTHER_MARKS.find(([, typed]) => typed.includes(mark))?.[0] ?? mark).join(
    '',
  );
  if (folded === normalized) return normalized;
  return dropTypedExtras(folded.replace(/ +/g, ' ')).trim() || normalized;
}

/** {@link foldFurtherMarks} on normalised bytes. The caller wipes the result. */
export function foldMemorable(memorable: SecretBytes): SecretBytes {
  const bytes = utf8(foldFurtherMarks(fromUtf8(memorable.reveal())));
  const secret = SecretBytes.from(bytes);
  bytes.fill(0);
  return secret;
}

/** The form of normalised memorable information that locks the path with this salt. The caller wipes the result. */
export function formForSalt(memorable: SecretBytes, salt: Uint8Array): SecretBytes {
  const isFolding = SALT_PREFIX.every((byte, at) => salt[at] === byte);
  return isFolding ? foldMemorable(memorable) : SecretBytes.from(memorable.reveal());
}

/** A source of salts, or of their first bytes, that select the folded form. */
export const foldingSalts = (rng: Rng): Rng => ({
  bytes: (length) => concatBytes(Uint8Array.from(SALT_PREFIX), rng.bytes(length).subarray(SALT_PREFIX.length)),
});
