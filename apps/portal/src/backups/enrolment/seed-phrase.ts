import { ENGLISH_MNEMONICS, isElectrumSeed, type MnemonicList } from '@wardkeep/crypto/internal';

/** `words` are the words recognised so far, in order. */
export type SeedPhraseCheck = { readonly words: readonly string[] } & (
  | { readonly status: 'empty' | 'too-long' | 'wrong-count' | 'valid' | 'electrum' }
  /** All words are on the list, but one is wrong, two are swapped, or the seed is of another kind. */
  | { readonly status: 'wrong-checksum' }
  /** `place` counts from 1. */
  | { readonly status: 'unknown-words'; readonly unknown: readonly { readonly place: number; readonly word: string }[] }
  /** A complete seed is followed by `extra`, probably its passphrase. `seed` is the text before it. */
  | { readonly status: 'extra'; readonly seed: string; readonly extra: string }
  /** The text has digits or symbols that are neither numbering nor separators. */
  | { readonly status: 'stray'; readonly stray: string }
);

const COUNTS: readonly number[] = [12, 15, 18, 21, 24];
const ELECTRUM_COUNTS: readonly number[] = [12, 13];
/** This many unknown words suggest another language. A single one is usually a typo. */
const FOREIGN = 2;
/** This many list words after a seed suggest a longer seed, whose beginning passes the checksum by chance. */
const LONGER_SEED = 2;
/** Several times the longest seed of any wallet. */
const MAX_LENGTH = 2000;
/** Chinese words are one character each, often without spaces. */
const WORD = /\p{Script=Han}|\p{L}[\p{L}\p{M}\p{Cf}]*/gu;
const SEPARATOR = /[,;:.·•*#/|()[\]"'“”„‘’«»、。\p{Pd}]/gu;
const MAX_SEPARATORS = 5;
/** Punctuation that may close a list of words: a quote, a bracket or a full stop directly after the last one. */
const CLOSING = /^["'”’»]?[\].,;。]?["'”’»]?(?=[\s\p{Cf}]|$)/u;

interface TypedWord {
  readonly word: string;
  /** The text between the previous word and this one. */
  readonly before: string;
  readonly end: number;
}

const plain = (text: string): string => text.normalize('NFKC').replace(/\p{Cf}/gu, '');

function splitWords(text: string): readonly TypedWord[] {
  let end = 0;
  return [...text.matchAll(WORD)].map(({ 0: word, index }) => {
    const before = plain(text.slice(end, index));
    end = index + word.length;
    return { word: plain(word).toLowerCase(), before, end };
  });
}

/** Sorts the words by number if all are numbered, because two columns on paper get copied row by row. */
function readNumbering(typed: readonly TypedWord[]): { readonly words: string[]; readonly stray: string | undefined } {
  const found = typed.map(({ word, before }) => {
    const rest = before.replace(SEPARATOR, ' ').trim();
    const isSeparator = /^\d{0,2}$/.test(rest) && (before.match(SEPARATOR) ?? []).length <= MAX_SEPARATORS;
    return { word, before, isSeparator, number: rest === '' ? null : Number(rest) };
  });
  const sorted = found.toSorted((a, b) => (a.number ?? 0) - (b.number ?? 0));
  const ordered = sorted.every(({ number }, at) => number === at + 1) ? sorted : found;
  const stray = ordered.find(({ isSeparator, number }, at) => !isSeparator || (number ?? at + 1) !== at + 1);
  return { words: ordered.map(({ word }) => word), stray: stray?.before.trim() };
}

function checkWords(list: MnemonicList, typed: readonly TypedWord[]): SeedPhraseCheck {
  const { words: ordered, stray } = readNumbering(typed);
  const words = ordered.map((word) => list.find(word) ?? word);
  const unknown = ordered.flatMap((word, at) => (list.find(word) === null ? [{ place: at + 1, word }] : []));
  if (unknown.length > 0) return { status: 'unknown-words', words, unknown };
  const status = statusOf(list, words);
  // Numbers are out of order until the second column is complete.
  return stray === undefined || status === 'wrong-count' ? { status, words } : { status: 'stray', words, stray };
}

function statusOf(
  list: MnemonicList,
  words: readonly string[],
): 'valid' | 'electrum' | 'wrong-checksum' | 'wrong-count' {
  const isCount = COUNTS.includes(words.length);
  if (isCount && list.isMnemonic(words)) return 'valid';
  if (ELECTRUM_COUNTS.includes(words.length) && isElectrumSeed(words)) return 'electrum';
  return isCount ? 'wrong-checksum' : 'wrong-count';
}

const isSeed = ({ status }: SeedPhraseCheck): boolean => status === 'valid' || status === 'electrum';

/** Looks for the longest seed at the start of the text, so that nothing after it is overlooked. */
function checkWith(list: MnemonicList, text: string, typed: readonly TypedWord[]): SeedPhraseCheck {
  for (let count = Math.min(typed.length, Math.max(...COUNTS)); count >= Math.min(...COUNTS); count -= 1) {
    if (typed.slice(count).filter(({ word }) => list.find(word) !== null).length >= LONGER_SEED) break;
    const check = checkWords(list, typed.slice(0, count));
    if (!isSeed(check)) continue;
    const end = typed[count - 1]?.end;
    const extra = text.slice(end).replace(CLOSING, '').trim();
    if (plain(extra).trim() === '') return check;
    return { status: 'extra', words: check.words, seed: text.slice(0, end), extra };
  }
  return checkWords(list, typed);
}

const unknownIn = (check: SeedPhraseCheck): number => (check.status === 'unknown-words' ? check.unknown.length : 0);

/** Whether the word lists of other languages are worth loading. */
export function mayBeForeign(text: string): boolean {
  return unknownIn(checkSeedPhrase(text)) >= FOREIGN;
}

/**
 * Checks a seed against the best-fitting BIP-39 word list and returns the first problem. Ignores numbering, separators,
 * case and missing accents, and accepts four-letter prefixes. Anything else in the text is reported.
 *
 * @param others - word lists of other languages, once loaded
 */
export function checkSeedPhrase(text: string, others: readonly MnemonicList[] = []): SeedPhraseCheck {
  if (text.length > MAX_LENGTH) return { status: 'too-long', words: [] };
  const typed = splitWords(text);
  const empty = { status: 'empty', words: [] } as const;
  if (typed.length === 0) return empty;
  const checks = [ENGLISH_MNEMONICS, ...others].map((list) => checkWith(list, text, typed));
  const [best = empty] = checks.toSorted((a, b) => unknownIn(a) - unknownIn(b));
  return checks.find(({ status }) => status === 'valid') ?? best;
}
