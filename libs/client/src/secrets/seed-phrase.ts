/** Reads one seed as people write it down: labelled, numbered, abbreviated, or followed by its passphrase. */
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { findHeading } from './seed-heading.js';
import { ENGLISH, mayBeMonero, type Verdict, type WordList } from './word-lists.js';

/** `words` are the words recognised so far, in order. `heading` is a label before them that was left out. */
export type SeedPhraseCheck = { readonly words: readonly string[]; readonly heading?: string } & (
  | Verdict
  | { readonly status: 'empty' | 'too-long' }
  /** The words are on no list that we have, but end in Monero's check word. */
  | { readonly status: 'maybe-monero' }
  /** `place` counts from 1. */
  | { readonly status: 'unknown-words'; readonly unknown: readonly { readonly place: number; readonly word: string }[] }
  /** A complete seed is followed by `extra`, probably its passphrase. `seed` is the text before it. */
  | { readonly status: 'extra'; readonly seed: string; readonly extra: string; readonly passphrase: string | null }
  /** `start` may be a heading, a passphrase or part of the seed. A guess could store another wallet. */
  | { readonly status: 'unclear-start'; readonly start: string }
  /** The words form a table without numbers, and may run down its columns. Only `readSeedText` looks for this. */
  | { readonly status: 'unclear-order' }
  /** The text has digits or symbols that are neither numbering nor separators. */
  | { readonly status: 'stray'; readonly stray: string }
);

export const MIN_WORDS = 12;
/** Algorand's seeds have this many words of the English list. Their checksum is not verified. */
const UNCHECKED_WORDS = 25;
/** A SLIP-39 share of 512 bits. */
const MAX_WORDS = 59;
/** This many unknown words suggest another language. A single one is usually a typo. */
const FOREIGN = 2;
/** This many list words after a seed suggest a longer seed, whose beginning passes the checksum by chance. */
const LONGER_SEED = 2;
/** Several times the longest seed of any wallet. */
const MAX_LENGTH = 2000;
/** A title, and a label below it. */
const MAX_HEADINGS = 2;
/** Chinese words are one character each, often without spaces. */
const WORD = /\p{Script=Han}|\p{L}[\p{L}\p{M}\p{Cf}]*/gu;
const SEPARATOR = /[,;:.·•*#/|()[\]"'“”„‘’«»、。،؛\p{Pd}]/gu;
const MAX_SEPARATORS = 5;
/** Punctuation that may close a list of words: a quote, a bracket or a full stop directly after the last one. */
const CLOSING = /^["'”’»]?[\].,;。]?["'”’»]?(?=[\s\p{Cf}]|$)/u;

interface TypedWord {
  readonly word: string;
  /** The text between the previous word and this one. */
  readonly before: string;
  readonly end: number;
}

const plain = (text: string): string => toAsciiDigits(text.normalize('NFKC')).replace(/\p{Cf}/gu, '');

function splitWords(text: string): readonly TypedWord[] {
  let end = 0;
  return [...text.matchAll(WORD)].map(({ 0: word, index }) => {
    const before = plain(text.slice(end, index));
    end = index + word.length;
    return { word: plain(word), before, end };
  });
}

export const wordsOf = (text: string): string[] => splitWords(text).map(({ word }) => word.toLowerCase());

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

function checkWords(list: WordList, typed: readonly TypedWord[]): SeedPhraseCheck {
  const { words: written, stray } = readNumbering(typed);
  const ordered = written.map((word) => word.toLowerCase());
  const words = ordered.map((word) => list.find(word) ?? word);
  const unknown = ordered.flatMap((word, at) => (list.find(word) === null ? [{ place: at + 1, word }] : []));
  if (unknown.length > 0) return { status: 'unknown-words', words, unknown };
  const check = { ...list.check(words), words };
  // Numbers are out of order until the second column is complete.
  return stray === undefined || check.status === 'wrong-count' ? check : { status: 'stray', words, stray };
}

/** Whether the text is one valid seed or share, and nothing else. */
export const isSeed = ({ status }: SeedPhraseCheck): boolean =>
  ['valid', 'electrum', 'ambiguous', 'recognised'].includes(status);

const HEADING =
  /^(?:(?:seed |bip-?39 )?pass ?(?:phrase|word)|\d\dth word|contraseña(?: de la semilla)?|palabra \d\d)\s*[:=\n]\s*/iu;
/** Signs of an unknown heading, a number, a bullet or quotes, any of which may also belong to the passphrase. */
const MAY_HAVE_HEADING =
  /[:：=→\t\r\n]|\s(?:\p{Pd}|->)\s|^[#([]?\d\d(?:th)?[\s.,;|)\]-]|^[\p{Pd}*•+,;|]\s|^[,;]|^["'“‘«([].*["'”’»)\]]$|\bpass ?(?:phrase|word)|contraseña|^(?:pass|pw|word|palabra|clave)\s/iu;

/** The text after a seed without its number and heading. Null if it is unclear where it starts: the owner must type it. */
function findPassphrase(extra: string, seed: string, count: number): string | null {
  const next = String(count + 1);
  const isNumbered = plain(seed).includes(String(count));
  const unnumbered = isNumbered ? extra.replace(new RegExp(`^${next}[.):]\\s+`), '') : extra;
  if (isNumbered && unnumbered === extra && plain(extra).startsWith(next)) return null;
  const rest = unnumbered.replace(HEADING, '');
  return rest === '' || MAY_HAVE_HEADING.test(toAsciiDigits(rest)) ? null : rest;
}

/** Looks for the longest seed at the start of the text, so that nothing after it is overlooked. */
function checkWith(list: WordList, text: string, typed: readonly TypedWord[]): SeedPhraseCheck {
  for (let count = Math.min(typed.length, MAX_WORDS); count >= MIN_WORDS; count -= 1) {
    if (typed.slice(count).filter(({ word }) => list.find(word.toLowerCase()) !== null).length >= LONGER_SEED) break;
    const check = checkWords(list, typed.slice(0, count));
    if (!isSeed(check)) continue;
    const end = typed[count - 1]?.end;
    const extra = text.slice(end).replace(CLOSING, '').trim();
    if (plain(extra).trim() === '') return check;
    const seed = text.slice(0, end);
    return { status: 'extra', words: check.words, seed, extra, passphrase: findPassphrase(extra, seed, count) };
  }
  return typed.length > MAX_WORDS ? { status: 'too-long', words: [] } : checkWords(list, typed);
}

export const unknownIn = (check: SeedPhraseCheck): number =>
  check.status === 'unknown-words' ? check.unknown.length : 0;

/** Whether the word lists of other languages are worth loading. */
export function mayBeForeign(text: string): boolean {
  const check = checkSeedPhrase(text);
  return check.status === 'maybe-monero' || unknownIn(check) >= FOREIGN;
}

/**
 * Checks a seed without a heading against the best-fitting word list. Ignores numbering, separators,
 * case and missing accents, and accepts four-letter prefixes. Anything else in the text is reported.
 *
 * @param others - word lists of other languages, once loaded
 */
export function checkBareSeed(text: string, others: readonly WordList[]): SeedPhraseCheck {
  if (text.length > MAX_LENGTH) return { status: 'too-long', words: [] };
  const typed = splitWords(text);
  const empty = { status: 'empty', words: [] } as const;
  if (typed.length === 0) return empty;
  const lists = [ENGLISH, ...others];
  const checks = lists.map((list) => checkWith(list, text, typed));
  const [best = empty] = checks.toSorted((a, b) => unknownIn(a) - unknownIn(b));
  const seed = checks.find(isSeed);
  if (seed !== undefined) return seed;
  const { words } = readNumbering(typed);
  // Monero's other lists share words with those of BIP-39: nearly all, in Spanish. Only English words rule them out.
  const isEnglish = checks.some((check, at) => lists[at]?.isForeign !== true && unknownIn(check) <= words.length / 4);
  return !isEnglish && mayBeMonero(words) ? { status: 'maybe-monero', words } : best;
}

const holdsSeed = (check: SeedPhraseCheck): boolean => isSeed(check) || check.status === 'extra';
const unclear = (start: string): SeedPhraseCheck => ({ status: 'unclear-start', words: [], start: start.trim() });

/** One in 16 seeds also passes its checksum with a word before it, which makes its last word look like a passphrase. */
function checkWithoutShift(text: string, others: readonly WordList[]): SeedPhraseCheck {
  const check = checkBareSeed(text, others);
  if (check.status !== 'extra') return check;
  const end = splitWords(text)[0]?.end;
  return holdsSeed(checkBareSeed(text.slice(end), others)) ? unclear(text.slice(0, end)) : check;
}

/** @param headings - how many may still be left out */
function checkUnderHeadings(text: string, others: readonly WordList[], headings: number): SeedPhraseCheck {
  const whole = checkWithoutShift(text, others);
  const heading = headings === 0 || text.length > MAX_LENGTH ? null : findHeading(text);
  if (heading === null) return whole;
  const rest = checkUnderHeadings(text.slice(heading.text.length), others, headings - 1);
  const named = { ...rest, heading: `${heading.text} ${rest.heading ?? ''}`.trim() };
  if (heading.standsApart) {
    if (heading.isName) return isSeed(whole) ? unclear(heading.text) : named;
    return holdsSeed(rest) ? unclear(heading.text) : whole;
  }
  if (holdsSeed(whole) && wordsOf(heading.text).length > 1) return unclear(heading.text);
  if (!holdsSeed(rest) || whole.status === 'unclear-start') return whole;
  return holdsSeed(whole) ? unclear(heading.text) : named;
}

/** One in 256 seeds of 25 words begins with a valid one of 24. Its last word must not pass for a passphrase. */
function keepTogether(check: SeedPhraseCheck): SeedPhraseCheck {
  if (check.status !== 'extra' || check.words.length !== UNCHECKED_WORDS - 1) return check;
  const [, typed = ''] = /^\P{L}*(\p{L}+)[\s\p{P}]*$/u.exec(check.extra) ?? [];
  const last = ENGLISH.find(typed.toLowerCase());
  if (last === null) return check;
  const { heading, words } = check;
  return { status: 'wrong-count', words: [...words, last], ...(heading !== undefined && { heading }) };
}

/** Whether the words may be a whole seed of a kind that cannot be checked. */
export const isUnchecked = ({ status, words }: SeedPhraseCheck): boolean =>
  status === 'wrong-count' && words.length === UNCHECKED_WORDS;

/**
 * Reads a seed for every field and file, and returns the first problem. A label such as `Seed:` is left out. Where two
 * readings give different wallets, it chooses neither.
 *
 * @param others - word lists of other languages, once loaded
 */
export function checkSeedPhrase(text: string, others: readonly WordList[] = []): SeedPhraseCheck {
  return keepTogether(checkUnderHeadings(text, others, MAX_HEADINGS));
}
