/** The tables of docs/protocol/opening.md, as the code defines them. */
import { ENGLISH_MNEMONICS } from '@wardkeep/crypto/internal';
import { KDF_CEILING, KDF_FLOOR } from '../limits.js';
import { AMBIGUOUS, DOTTED_TITLE, MARKS, PLACEHOLDERS, TITLES } from './identity/ignored-words.js';
import { ISSUING_STATES } from './identity/mrz-name.js';
import { ARABIC } from './identity/transliteration/arabic.js';
import { CYRILLIC_LANGUAGES, transliterateCyrillic } from './identity/transliteration/cyrillic.js';
import { LATIN } from './identity/transliteration/latin.js';
import { IGNORABLE_RANGES } from './memorable/case-folding.js';
import { SAME, ZEROS } from './memorable/keyboard-variants.js';
import { HABITS, STYLES } from './identity/other-spellings.js';
import { OWN_LETTERS, OWN_REWRITES, OWN_SHIFTS, type Rewrite } from './identity/own-script-tables.js';
import { FURTHER_MARKS } from './memorable/further-marks.js';

const hex = (point: number): string => point.toString(16).toUpperCase().padStart(4, '0');
const pointOf = (character: string): string => hex(character.codePointAt(0)!);
const letters = (table: ReadonlyMap<string, string>): string[] =>
  [...table].map(([from, to]) => `${pointOf(from)}=${to}`);
const members = (values: object): string[] => Object.entries(values).map((entry) => entry.join('='));
const patterns = (list: readonly string[]): string[] => list.map((pattern) => pattern.replaceAll(' ', '_'));
const marks = (list: typeof SAME): string[] =>
  list.flatMap(([written, typed]) => Array.from(typed, (each) => `${pointOf(each)}=${pointOf(written)}`));
const rewrites = (rules: readonly Rewrite[]): string[] =>
  patterns(rules.map((rule) => rule.join('>').replace(/[^ -~]/gu, (each) => `{${pointOf(each)}}`)));

function cyrillic(language: Parameters<typeof transliterateCyrillic>[1], isInitial = false): string[] {
  return Array.from({ length: 0x130 }, (_, at) => 0x400 + at).flatMap((point) => {
    const output = transliterateCyrillic(String.fromCodePoint(point), language, isInitial);
    return output === null ? [] : [`${hex(point)}=${output}`];
  });
}

const without = (all: string[], general: string[]): string[] => all.filter((entry) => !general.includes(entry));

/** The entries of each table that does not depend on the runtime's Unicode version. */
export const OPENING_TABLES: Readonly<Record<string, readonly string[]>> = {
  kdfFloor: members(KDF_FLOOR),
  kdfCeiling: members(KDF_CEILING),
  ignorable: IGNORABLE_RANGES.map((range) => [...new Set(range)].map(hex).join('-')),
  marks: marks(SAME),
  zeros: ZEROS.map(hex),
  otherName: patterns(MARKS),
  otherSurname: patterns(AMBIGUOUS),
  placeholders: [...PLACEHOLDERS],
  titles: [...TITLES],
  dottedTitles: [...DOTTED_TITLE.source.match(/[A-Z]+/g)!],
  latin: letters(LATIN),
  cyrillic: cyrillic(null),
  ...Object.fromEntries(
    CYRILLIC_LANGUAGES.map((each) => [`cyrillic-${each}`, without(cyrillic(each), cyrillic(null))]),
  ),
  ukrainianInitials: without(cyrillic('uk', true), cyrillic('uk')),
  arabic: letters(ARABIC),
  ownLetters: Object.entries(OWN_LETTERS).map(([script, ranges]) => `${script}=${ranges.replaceAll(' ', ',')}`),
  ownShifts: OWN_SHIFTS.map(([from, length, to]) => `${hex(from)}-${hex(from + length - 1)}=${hex(to)}`),
  ownRewrites: rewrites(OWN_REWRITES),
  ...Object.fromEntries(Object.entries(HABITS).map(([habit, rules]) => [`habit-${habit}`, rewrites(rules)])),
  styles: STYLES.map((style) => style.join()),
  furtherMarks: marks(FURTHER_MARKS),
  states: [...ISSUING_STATES],
  bip39: ENGLISH_MNEMONICS.words,
};
