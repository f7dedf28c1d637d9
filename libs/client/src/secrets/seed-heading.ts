/** Finds the label or heading before a seed. Its words, such as "seed" and "phrase", can be seed words too. */

/** The start of a line up to its first colon or equals sign, unless that only follows a number. */
export const LABEL = /^[^:：=\p{L}]*\p{L}[^:：=\r\n]*[:：=]/u;

/** What people call a seed, in the languages of the apps. */
const USUAL_WORD =
  'my|the|main|wallet|bitcoin|btc|seed|phrase|seedphrase|recovery|backup|secret|key|mnemonic|words?|bip|' +
  'mi|de|la|semilla|frase|recuperaci[oó]n|palabras|monedero';
const USUAL = new RegExp(`^(?:[\\s\\p{P}\\p{Cf}]*(?:(?:12|24|39)[ -])?(?:${USUAL_WORD})(?!\\p{L}))+`, 'iu');
/** The rest of a heading's line: punctuation, and at most a small number, as in `Wallet 2:`. */
const TAIL = /^[\s\p{P}]*(?:\d{1,2}[\s\p{P}]*)?=?$/u;
/** One or two words and nothing else, such as `Ledger:`. */
const SHORT_LABEL = /^[\s\p{Cf}]*[\p{L}\p{M}]+(?:[ -][\p{L}\p{M}]+)?\s*[:：=]$/u;
const PASSPHRASE = /pass|\b(?:pw|pin)\b|contraseña|clave/iu;
const MAX_HEADING_WORDS = 8;

interface Heading {
  /** The start of the text, exactly. */
  readonly text: string;
  /** Whether a colon or the layout separates it from the words after it. */
  readonly standsApart: boolean;
  /** Whether it only names the seed. Any other heading may hold a passphrase, so only the owner may remove it. */
  readonly isName: boolean;
}

const countWords = (text: string): number => (text.match(/\p{Script=Han}|[\p{L}\p{M}]+/gu) ?? []).length;
const isNumbered = (line: string): boolean => /^\P{L}*\p{Nd}/u.test(line);
const isUsual = (text: string): boolean => USUAL.test(text) && TAIL.test(text.replace(USUAL, ''));

function findLabel(text: string): string | null {
  const [label] = LABEL.exec(text) ?? [];
  if (label === undefined || countWords(label) > MAX_HEADING_WORDS) return null;
  // In `legal:winner:thank` and `1 legal 2: winner`, colons separate the seed's own words.
  const isSeparator = /^ ?\p{L}+(?: \d+)? ?[:：=] ?\p{L}/u.test(text.slice(label.length));
  return isSeparator ? null : label;
}

/** A seed's own first row is as long as the second, or one word shorter by mistake, and is numbered like it. */
function findTitle(text: string): string | null {
  const [, first = '', second = ''] = /^(\P{L}*\p{L}.*)[\r\n](\P{L}*\p{L}.*)/u.exec(text) ?? [];
  const words = countWords(first);
  if (words === 0 || words > MAX_HEADING_WORDS) return null;
  const below = countWords(second);
  if (words > 1 && (below === 1 || isUsual(first))) return first;
  return words + 1 < below || (isNumbered(second) && !isNumbered(first)) ? first : null;
}

/** Finds what may be a heading. The caller compares how the text reads with and without it. */
export function findHeading(text: string): Heading | null {
  const apart = findLabel(text) ?? findTitle(text);
  if (apart !== null) {
    const isName = isUsual(apart) || (SHORT_LABEL.test(apart) && !PASSPHRASE.test(apart));
    return { text: apart, standsApart: true, isName };
  }
  const [usual] = USUAL.exec(/^\s*.*/.exec(text)?.[0] ?? '') ?? [];
  return usual === undefined ? null : { text: usual, standsApart: false, isName: true };
}
