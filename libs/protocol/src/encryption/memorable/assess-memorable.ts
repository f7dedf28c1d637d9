/** Strength assessment of memorable information. */
import { plainDate } from '../../input/digits.js';
import type { IdentityInput } from '../identity/normalize-identity.js';
import { estimateBits, type EstimateRemark } from './estimate-bits.js';
import { normalizeMemorableText } from './normalize-memorable.js';
import { foldFurtherMarks } from './further-marks.js';

/** Strength levels. `name` means that the text has only the owner's own name or date of birth. */
type MemorableLevel = 'name' | 'weak' | 'fair' | 'strong';

type MemorableWarning = EstimateRemark | 'CONTAINS_BIRTH_DATE' | 'CONTAINS_NAME' | 'ONLY_OWNERS_DATA' | 'SHORT';

/** An advisory assessment. It never causes a rejection. */
export interface MemorableAssessment {
  /** Estimated log₂ of the guesses needed; intended to be conservative. */
  readonly bits: number;
  readonly level: MemorableLevel;
  readonly warnings: readonly MemorableWarning[];
}

/** Minimum bits for the upper levels. */
export const MEMORABLE_LEVEL_BITS = Object.freeze({ fair: 30, strong: 50 });

const SHORT_CHARACTERS = 6;
// An attacker who knows the owner tries the few orders and formats of the name and date first.
const OWN_WORD_BITS = 1;
const OWN_DATE_BITS = 2;

/**
 * Assesses memorable information without word lists. The portal also consults zxcvbn.
 *
 * The threshold OPRF limits even a weak choice to ten guesses, each visible to the guardians. Fewer than t corrupt
 * guardians can multiply that number (`FederationSize.maxGuesses`): one doubles it in 2-of-3 and 3-of-5. The level
 * describes the protection that remains against t guardians, or t share files of one epoch. They allow an offline
 * search, limited only by Argon2id (64 MiB, three passes) to about ten guesses per second per core. 30 bits take about
 * three core-years, which anyone can rent; 50 bits take about three million. At level `name` they, or a thief of their
 * data, can decrypt the backup at once.
 *
 * @param identity - the owner's identity, to detect its use in the text
 * @throws ProtocolError as `normalizeMemorable`
 */
export function assessMemorable(text: string, identity?: IdentityInput): MemorableAssessment {
  const normalized = foldFurtherMarks(normalizeMemorableText(text));
  const warnings = new Set<MemorableWarning>();
  const { rest, ownBits } = removeOwnersData(normalized, identity, warnings);
  const estimate = rest === '' ? { bits: 0, remarks: [] } : estimateBits(rest);
  for (const remark of estimate.remarks) warnings.add(remark);
  const bits = Math.round((ownBits + estimate.bits) * 10) / 10;
  if (rest === '') warnings.add('ONLY_OWNERS_DATA');
  if ([...normalized].length < SHORT_CHARACTERS) warnings.add('SHORT');
  return { bits, level: rest === '' ? 'name' : memorableLevel(bits), warnings: [...warnings] };
}

/** The level for an estimate of log₂ guesses. */
export function memorableLevel(bits: number): MemorableLevel {
  if (bits < MEMORABLE_LEVEL_BITS.fair) return 'weak';
  return bits < MEMORABLE_LEVEL_BITS.strong ? 'fair' : 'strong';
}

/** Removes the owner's names and common formats of the date of birth. */
function removeOwnersData(
  text: string,
  identity: IdentityInput | undefined,
  warnings: Set<MemorableWarning>,
): { readonly rest: string; readonly ownBits: number } {
  if (identity === undefined) return { rest: text, ownBits: 0 };
  const names = new Set([...wordsOf(identity.surname), ...wordsOf(identity.givenNames)]);
  const dates = new Set(datesOf(plainDate(identity.dateOfBirth)));
  const rest: string[] = [];
  let ownBits = 0;
  for (const word of text.split(' ')) {
    const bare = bareWord(word);
    if (bare !== '' && dates.has(bare)) {
      warnings.add('CONTAINS_BIRTH_DATE');
      ownBits += OWN_DATE_BITS;
    } else if (bare !== '' && (names.has(bare) || isJoinOf(bare, names))) {
      warnings.add('CONTAINS_NAME');
      ownBits += OWN_WORD_BITS;
    } else {
      rest.push(word);
    }
  }
  return { rest: rest.join(' '), ownBits };
}

/** Without accents and punctuation, so that `müller,` is recognised as Muller's name. */
function bareWord(word: string): string {
  return word.normalize('NFD').replace(/[^\p{L}\p{Nd}]+/gu, '');
}

function wordsOf(name: string): string[] {
  if (!/[\p{L}\p{N}]/u.test(name)) return [];
  return foldFurtherMarks(normalizeMemorableText(name))
    .split(/[\s<-]+/)
    .map(bareWord)
    .filter((word) => word !== '');
}

/** Whether a word is a concatenation of names, as in `annaeriksson`. */
function isJoinOf(word: string, names: ReadonlySet<string>): boolean {
  const reachable = new Set([0]);
  for (let at = 0; at < word.length; at += 1) {
    if (!reachable.has(at)) continue;
    for (const name of names) if (word.startsWith(name, at)) reachable.add(at + name.length);
  }
  return reachable.has(word.length);
}

function datesOf(dateOfBirth: string): string[] {
  const [year = '', month = '', day = ''] = dateOfBirth.replace(/xx/gi, '').split('-');
  const short = year.slice(2);
  const [m, d] = [month.replace(/^0/, ''), day.replace(/^0/, '')];
  const orders = [year, short].flatMap((y) => [
    ...[`${y}${month}${day}`, `${day}${month}${y}`, `${month}${day}${y}`],
    ...[`${y}${m}${d}`, `${d}${m}${y}`, `${m}${d}${y}`],
  ]);
  return [year, ...orders];
}
