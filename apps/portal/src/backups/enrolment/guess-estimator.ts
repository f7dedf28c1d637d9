/** Estimates guesses with zxcvbn-ts. The library and its lists are a separate chunk, loaded on first use. */
import type { Match, OptionsDictionary, OptionsGraph } from '@zxcvbn-ts/core';
import type { IdentityInput, MemorableAssessment } from '@wardkeep/protocol/internal';

type Warning = MemorableAssessment['warnings'][number];

/** Takes normalised memorable information, because case and spacing add nothing to its strength. */
export type GuessEstimator = (text: string, identity: IdentityInput) => Omit<MemorableAssessment, 'level'>;

/** Matching takes more than quadratic time. Ignoring the rest of a longer text can only lower its estimate. */
export const MAX_ESTIMATED_LENGTH = 64;
const MAX_SUBSTITUTIONS = 16;
/** A password or a repeat is worth a warning only if it makes up this share of the text. */
const NOTABLE_SHARE = 0.5;

const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '');

function namesOf({ surname, givenNames }: IdentityInput): string[] {
  const names = `${givenNames} ${surname}`.toLowerCase().match(/[\p{L}\p{M}]{3,}/gu) ?? [];
  return [...new Set([...names, ...names.map(plain)])];
}

function datesOf({ dateOfBirth }: IdentityInput): string[] {
  const [year = '', month = '', day = ''] = dateOfBirth.split('-');
  const orders = [year, year.slice(2)].flatMap((y) => [
    [day, month, y],
    [month, day, y],
    [y, month, day],
  ]);
  return [year, ...orders.flatMap((parts) => ['', '-', '/', '.'].map((separator) => parts.join(separator)))];
}

function warningsOf(match: Match, length: number): Warning[] {
  const { pattern, token, dictionaryName, matchedWord = token } = match;
  // Adjacent user inputs are reported as one sequence of words.
  if (dictionaryName === 'userInputs') {
    const own = String(matchedWord);
    const name: Warning[] = /\p{L}/u.test(own) ? ['CONTAINS_NAME'] : [];
    return /\d/.test(own) ? [...name, 'CONTAINS_BIRTH_DATE'] : name;
  }
  if (pattern === 'date' || pattern === 'regex') return ['DATE'];
  if (token.length < length * NOTABLE_SHARE) return [];
  if (dictionaryName === 'passwords') return ['COMMON_CHOICE'];
  if (pattern === 'repeat') return ['REPEATED'];
  return ['sequence', 'spatial', 'wordSequence'].includes(pattern) ? ['SEQUENCE'] : [];
}

const listOf = async <T = string[]>(module: Promise<{ default: unknown }>): Promise<T> => (await module).default as T;

/**
 * Loads both languages, because people choose words in either whatever language the portal is shown in. The Wikipedia
 * and English surname lists are left out: they would double the download, and every offline copy holds it.
 */
export async function loadGuessEstimator(): Promise<GuessEstimator> {
  const [{ ZxcvbnFactory }, graphs, sequencesEn, sequencesEs, passwords, wordsEn, wordsEs, ...names] =
    await Promise.all([
      import('@zxcvbn-ts/core'),
      listOf<OptionsGraph>(import('@zxcvbn-ts/language-common/dist/adjacencyGraphs.json.mjs')),
      listOf<OptionsDictionary>(import('@zxcvbn-ts/language-en/dist/wordSequences.json.mjs')),
      listOf<OptionsDictionary>(import('@zxcvbn-ts/language-es-es/dist/wordSequences.json.mjs')),
      listOf(import('@zxcvbn-ts/language-common/dist/passwords.json.mjs')),
      listOf(import('@zxcvbn-ts/language-en/dist/commonWords.json.mjs')),
      listOf(import('@zxcvbn-ts/language-es-es/dist/commonWords.json.mjs')),
      listOf(import('@zxcvbn-ts/language-en/dist/firstnames.json.mjs')),
      listOf(import('@zxcvbn-ts/language-es-es/dist/firstnames.json.mjs')),
      listOf(import('@zxcvbn-ts/language-es-es/dist/lastnames.json.mjs')),
    ]);
  const nameLists = Object.fromEntries(names.map((list, at) => [`names-${String(at)}`, list]));
  const zxcvbn = new ZxcvbnFactory({
    graphs,
    dictionary: { passwords, wordsEn, wordsEs, ...nameLists, ...sequencesEn, ...sequencesEs },
    maxLength: MAX_ESTIMATED_LENGTH,
    l33tMaxSubstitutions: MAX_SUBSTITUTIONS,
  });
  return (text, identity) => {
    const { guesses, sequence, password } = zxcvbn.check(text, [...namesOf(identity), ...datesOf(identity)]);
    return { bits: Math.log2(guesses), warnings: sequence.flatMap((match) => warningsOf(match, password.length)) };
  };
}
