/** Words in a name field that the machine-readable zone omits, and that normalisation therefore ignores. */
import { foldSpellings } from './spellings.js';

export type IgnoredReason = 'other-name' | 'placeholder' | 'title';

/**
 * Titles, degrees and suffixes. Doc 9303-3 §4.6 omits them from the machine-readable zone unless the state treats them
 * as part of the name, as the Dominican Republic does with JR. They are therefore always ignored; a father and son
 * differ by date of birth.
 */
export const TITLES: ReadonlySet<string> = new Set(
  `DR DRA DDR DRS PROF DIPL ING MAG MGR MUDR MVDR MDDR JUDR PAEDDR PHDR RNDR RSDR THDR CSC DRSC PHD MSC BSC MBA LLM HC
  SIR MR MRS MS SRA SRTA ESQ JR JNR SR SNR II III IV VII VIII`
    .split(/\s+/)
    .map(foldSpellings),
);

/** Abbreviations that are also names, and count as titles only with a full stop. */
export const DOTTED_TITLE =
  /^(?:ARCH|BC|DENT|HABIL|HON|IR|IUR|JUR|KFM|MED|MULT|NAT|OEC|PHIL|POL|RER|REV|TECHN|THEOL|UNIV|VET)\.+$/;

/** Placeholders that visas and passports print for a missing surname or given name. */
export const PLACEHOLDERS: ReadonlySet<string> = new Set(['FNU', 'LNU', 'NFN', 'NLN', 'XXX']);

/**
 * Returns the reason to ignore a word, or null for a name. The folded spelling decides: Mäg is printed as MAEG or MAG,
 * and must not be a name in one passport and a title in another.
 *
 * @param component - as typed, in capitals, with any full stop
 * @param letters - its transliteration to A–Z
 */
export function findIgnoredReason(component: string, letters: string): IgnoredReason | null {
  const word = foldSpellings(letters);
  if (PLACEHOLDERS.has(word)) return 'placeholder';
  return TITLES.has(word) || DOTTED_TITLE.test(component) ? 'title' : null;
}

const BRACKETED = /\([^)]*(?:\)|$)|\[[^\]]*(?:\]|$)|（[^）]*(?:）|$)/gu;

// Markers of a birth or spouse's name. Those that could be names or initials themselves are in AMBIGUOUS.
export const MARKS = [
  'NÉE?',
  'GEB\\.?',
  'GEBORENE?R?',
  'ÉPOUSE',
  'EPOUSE',
  'ÉPSE\\.?',
  'EPSE\\.?',
  'ÉP\\.?',
  'EP\\.',
  'E/V',
  'ECHTGENO(?:TE|OT) VAN',
  'VEUVE',
  'VVE\\.?',
  'VERH\\.',
  'VERW\\.',
  'GESCH\\.',
  'ROZENÁ',
  'ROZ\\.',
  'Z DOMU',
  'Z D\\.',
  'FOSTĂ',
  'CONIUGATA',
  'ROĐ\\.',
  'ROĐENA',
  'FÖDD',
  'FØDT',
  'FØDD',
  'FORMERLY',
  'A/K/A',
];
export const AMBIGUOUS = ['NEE', 'BORN', 'EP', 'USAGE', 'E\\.\\s?V\\.', 'O\\.\\s?S\\.', 'A\\.\\s?K\\.\\s?A\\.?'];

const markOf = (before: string, marks: readonly string[]): RegExp =>
  new RegExp(`(${before}[\\s,;])(?:${marks.join('|')})(?=[\\s:]).*$`, 'su');
const OTHER_NAME = markOf('^|', MARKS);
const OTHER_NAME_OF_SURNAME = markOf('\\p{L}\\P{L}*?', AMBIGUOUS);

/**
 * Removes a birth or spouse's name that is in brackets or follows a marker such as née, geb., épouse or e/v. Some
 * passports print it in the visual zone, but never in the machine-readable zone.
 *
 * @param capitals - the field in NFC and capitals
 * @param isSurnameAlone - whether the field holds only a surname. Ambiguous markers (NEE, BORN, E. V.) apply only
 *   there, and only after a name
 */
export function withoutOtherNames(capitals: string, isSurnameAlone: boolean): string {
  const names = capitals.replace(BRACKETED, ' ').replace(OTHER_NAME, '$1 ');
  return isSurnameAlone ? names.replace(OTHER_NAME_OF_SURNAME, '$1 ') : names;
}
