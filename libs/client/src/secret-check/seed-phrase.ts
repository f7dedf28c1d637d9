import {
  ENGLISH_MNEMONICS,
  findSlip39Share,
  hasMoneroCheckWord,
  isAezeed,
  isElectrumSeed,
  isPolyseed,
  MnemonicList,
  otherMnemonicLists,
} from '@wardkeep/crypto/internal';

/** `words` are the words recognised so far, in order. */
export type SeedPhraseCheck = { readonly words: readonly string[] } & (
  | { readonly status: 'empty' | 'too-long' | 'wrong-count' | 'valid' | 'electrum' | 'monero' | 'wrong-share' }
  /** Valid in BIP-39 and in another format, which opens another wallet. */
  | { readonly status: 'ambiguous' }
  | { readonly status: 'recognised'; readonly format: 'slip39' | 'aezeed' | 'polyseed'; readonly needsOthers: boolean }
  /** All words are on the list, but one is wrong, two are swapped, or the seed is of another kind. */
  | { readonly status: 'wrong-checksum' }
  /** `place` counts from 1. */
  | { readonly status: 'unknown-words'; readonly unknown: readonly { readonly place: number; readonly word: string }[] }
  /** A complete seed is followed by `extra`, probably its passphrase. `seed` is the text before it. */
  | { readonly status: 'extra'; readonly seed: string; readonly extra: string; readonly passphrase: string | null }
  /** The text has digits or symbols that are neither numbering nor separators. */
  | { readonly status: 'stray'; readonly stray: string }
);

const COUNTS: readonly number[] = [12, 15, 18, 21, 24];
const SLIP39_COUNTS: readonly number[] = [20, 23, 27, 30, 33];
const SLIP39_LIST_LENGTH = 1024;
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
  const check = verdictOf(list, words);
  // Numbers are out of order until the second column is complete.
  return stray === undefined || check.status === 'wrong-count' ? check : { status: 'stray', words, stray };
}

function verdictOf(list: MnemonicList, words: readonly string[]): SeedPhraseCheck {
  const indices = words.map((word) => list.words.indexOf(word.normalize('NFKD')));
  if (list.words.length === SLIP39_LIST_LENGTH) {
    if (!SLIP39_COUNTS.includes(words.length)) return { status: 'wrong-count', words };
    const share = findSlip39Share(indices);
    return share === null
      ? { status: 'wrong-share', words }
      : { status: 'recognised', format: 'slip39', words, ...share };
  }
  const isCount = COUNTS.includes(words.length);
  const isElectrum = ELECTRUM_COUNTS.includes(words.length) && isElectrumSeed(words);
  const format = isAezeed(indices) ? 'aezeed' : isPolyseed(indices) ? 'polyseed' : null;
  if (isCount && list.isMnemonic(words))
    return { status: isElectrum || format !== null ? 'ambiguous' : 'valid', words };
  if (format !== null) return { status: 'recognised', format, needsOthers: false, words };
  return { status: isElectrum ? 'electrum' : isCount ? 'wrong-checksum' : 'wrong-count', words };
}

const isSeed = ({ status }: SeedPhraseCheck): boolean =>
  ['valid', 'electrum', 'ambiguous', 'recognised'].includes(status);

const HEADING =
  /^(?:(?:seed |bip-?39 )?pass ?(?:phrase|word)|\d\dth word|contraseña(?: de la semilla)?|palabra \d\d)\s*[:=\n]\s*/iu;
const MAY_HAVE_HEADING = /[:=\t\r\n]|\s\p{Pd}\s|^[#([]?\d\d(?:th)?[\s.)\]-]|^[-*•]\s|passphrase|password|contraseña/iu;

/** The text after a seed without its number and heading. Null if it is unclear where it starts: the owner must type it. */
function findPassphrase(extra: string, seed: string, count: number): string | null {
  const number = new RegExp(`^${String(count + 1)}[.):]\\s+`);
  const rest = (seed.includes(String(count)) ? extra.replace(number, '') : extra).replace(HEADING, '');
  return rest === '' || MAY_HAVE_HEADING.test(rest) ? null : rest;
}

/** Loads the word lists that an English BIP-39 seed does not need. */
export async function loadWordLists(): Promise<readonly MnemonicList[]> {
  const [others, { SLIP39_WORDS }] = await Promise.all([otherMnemonicLists(), import('./slip39-words.js')]);
  return [...others, new MnemonicList(SLIP39_WORDS)];
}

/** Looks for the longest seed at the start of the text, so that nothing after it is overlooked. */
function checkWith(list: MnemonicList, text: string, typed: readonly TypedWord[]): SeedPhraseCheck {
  for (let count = Math.min(typed.length, Math.max(...SLIP39_COUNTS)); count >= Math.min(...COUNTS); count -= 1) {
    if (typed.slice(count).filter(({ word }) => list.find(word) !== null).length >= LONGER_SEED) break;
    const check = checkWords(list, typed.slice(0, count));
    if (!isSeed(check)) continue;
    const end = typed[count - 1]?.end;
    const extra = text.slice(end).replace(CLOSING, '').trim();
    if (plain(extra).trim() === '') return check;
    const seed = text.slice(0, end);
    return { status: 'extra', words: check.words, seed, extra, passphrase: findPassphrase(extra, seed, count) };
  }
  return checkWords(list, typed);
}

const unknownIn = (check: SeedPhraseCheck): number => (check.status === 'unknown-words' ? check.unknown.length : 0);

/** Whether the word lists of other languages are worth loading. */
export function mayBeForeign(text: string): boolean {
  const check = checkSeedPhrase(text);
  return check.status === 'monero' || unknownIn(check) >= FOREIGN;
}

/**
 * Checks a seed against the best-fitting word list and returns the first problem. Ignores numbering, separators,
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
  const { words } = readNumbering(typed);
  if (unknownIn(best) >= FOREIGN && hasMoneroCheckWord(words)) return { status: 'monero', words };
  return checks.find(({ status }) => status === 'valid' || status === 'ambiguous') ?? best;
}
