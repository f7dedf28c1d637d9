/**
 * Other ways to type one name, each with its own lookup id (docs/adr/claims.md). They are only suggestions: a claim covers
 * a spelling once q guardians have approved that very spelling.
 */
import { isProtocolError } from '../../errors.js';
import { normalizeIdentity, type IdentityInput } from './normalize-identity.js';
import { rewrite, type Rewrite } from './own-script-tables.js';

/** The rules of each typing habit. They apply to a field in NFC, with single spaces. */
export const HABITS = {
  // Each keyboard has its own kaf, yeh and heh, which look alike within a word.
  persian: [
    ['\u0643', '\u06A9'],
    ['[\u0649\u064A]', '\u06CC'],
    ['[\u0629\u06C1\u06C3]', '\u0647'],
    ['[\u0623\u0625]', '\u0627'],
  ],
  arabic: [
    ['\u06A9', '\u0643'],
    ['[\u0649\u06CC]', '\u064A'],
    ['[\u06BE\u06C1]', '\u0647'],
    ['\u06C3', '\u0629'],
  ],
  urdu: [['\u0647', '\u06C1']],
  // Careful Arabic has a teh marbuta at the end, except in Allah, and a hamza at the start, except in the article.
  careful: [
    ['([^\u0644]\u0644?)\u0647( |$)', '$1\u0629$2'],
    ['(^| )\u0627(?=\u0628\u0631\u0627|\u0633\u0645\u0627\u0639|\u064A\u0645\u0627)', '$1\u0625'],
    ['(^| )\u0627(?!\u0644)', '$1\u0623'],
  ],
  // Egypt and Sudan write a final yeh without dots.
  dotless: [['\u064A( |$)', '\u0649$1']],
  // A full stop or a Persian half space is dropped, and joins two words. Abd is written both ways.
  apart: [
    ['[.] ?', '. '],
    ['\u200C', ' '],
    ['(\u0639\u0628\u062F)(?=\u0627\u0644)', '$1 '],
  ],
  joined: [
    ['(^| )([Mm][Dd]|[Mm][Ss][Tt]|[Mm][Oo][Hh][Dd]|[Ss][Kk]) ', '$1$2.'],
    ['([.]|\u0639\u0628\u062F) ', '$1'],
  ],
  initials: [['[.] (?=.[.])', '.']],
} as const satisfies Record<string, readonly Rewrite[]>;

type Style = readonly (keyof typeof HABITS)[];

/** The habits that make each spelling, the likeliest first. */
export const STYLES: readonly Style[] = [
  ['arabic'],
  ['persian'],
  ['apart'],
  ['joined'],
  ['apart', 'initials'],
  ['arabic', 'careful'],
  ['persian', 'arabic'],
  ['persian', 'urdu'],
  ['arabic', 'dotless'],
  ['arabic', 'apart'],
  ['arabic', 'joined'],
  ['persian', 'apart'],
  ['persian', 'joined'],
];

function typedIn(style: Style, identity: IdentityInput): IdentityInput {
  const rules = style.flatMap<Rewrite>((habit) => HABITS[habit]);
  const retype = (field: string): string => rewrite(field.normalize('NFC').replace(/\s+/g, ' '), rules).trim();
  return { ...identity, surname: retype(identity.surname), givenNames: retype(identity.givenNames) };
}

/** @returns null for an invalid identity */
export function findCanonical(identity: IdentityInput, now: number): string | null {
  try {
    return normalizeIdentity(identity, now).canonical;
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return null;
  }
}

/**
 * Lists other ways in which the owner may have typed her name: on another Arabic-script keyboard, or with other spaces
 * around a full stop. Each needs its own recovery claim, or a place among an heir's `otherNames`.
 *
 * @param now - milliseconds since 1970
 * @returns identities with distinct lookup ids, the likeliest first; none for most names, and for an invalid identity
 */
export function otherSpellings(identity: IdentityInput, now: number): IdentityInput[] {
  const own = findCanonical(identity, now);
  if (own === null) return [];
  const seen = new Set([own, null]);
  return STYLES.map((style) => typedIn(style, identity)).filter((spelling) => {
    const canonical = findCanonical(spelling, now);
    const isNew = !seen.has(canonical);
    seen.add(canonical);
    return isNew;
  });
}

const SPACINGS: readonly Style[] = [[], ['apart'], ['joined'], ['apart', 'initials']];

/**
 * Whether `claimed` has another lookup id than `typed`, but may be the same name. Only `typed` is respaced, so a claimant
 * cannot bring a name closer by adding full stops.
 */
export function isOtherSpelling(claimed: IdentityInput, typed: IdentityInput, now: number): boolean {
  if (findCanonical(claimed, now) === findCanonical(typed, now)) return false;
  const keyOf = (identity: IdentityInput, spacing: Style) =>
    findCanonical(typedIn(['arabic', 'persian', ...spacing], identity), now);
  const key = keyOf(claimed, []);
  return key !== null && SPACINGS.some((spacing) => keyOf(typed, spacing) === key);
}

/** Fills the places that an heir's `otherNames` leave free with other spellings of all the names. */
export function withOtherSpellings(
  identity: IdentityInput,
  otherNames: readonly IdentityInput[],
  now: number,
): IdentityInput[] {
  const names = [identity, ...otherNames];
  for (const spelling of names.flatMap((name) => otherSpellings(name, now))) {
    const isNew = names.every((name) => findCanonical(name, now) !== findCanonical(spelling, now));
    if (isNew && names.length <= MAX_OTHER_SPELLINGS) names.push(spelling);
  }
  return names.slice(1);
}

/** Further names in an heir's claim, and further recoveries that a device opens. */
export const MAX_OTHER_SPELLINGS = 2;

/** Whether two claimed names may be one. That one person opened both claims is shown only by their verification words. */
export const mayShareMeeting = (one: IdentityInput, other: IdentityInput, now: number): boolean =>
  isOtherSpelling(one, other, now) || isOtherSpelling(other, one, now);
