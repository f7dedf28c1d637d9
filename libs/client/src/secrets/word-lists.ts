/** The word lists of seeds, each with the formats that use it. */
import { ENGLISH_MNEMONICS, isElectrumSeed, MnemonicList, otherMnemonicLists } from '@wardkeep/crypto/internal';
import { findPolyseed, findSlip39Share, hasMoneroCheckWord, isAezeed, isSlip39Length } from './checksums.js';
import type { SecretWarning } from './secret-warning.js';

type OtherFormat = 'slip39' | 'aezeed' | 'polyseed' | 'monero';

export type Verdict =
  /** `valid` means BIP-39. An `ambiguous` seed is also valid in another format, which opens another wallet. */
  | { readonly status: 'valid' | 'electrum' | 'ambiguous' }
  | { readonly status: 'recognised'; readonly format: OtherFormat; readonly warnings: readonly SecretWarning[] }
  /** `wrong-share` is a wrong checksum in SLIP-39. */
  | { readonly status: 'wrong-count' | 'wrong-checksum' | 'wrong-share' };

export interface WordList {
  /** Set if its language is not English. */
  readonly isForeign?: boolean;
  /** Completes a word that was typed in lower case. Null if it is not on the list. */
  find(typed: string): string | null;
  /** Takes words that `find` returned. */
  check(words: readonly string[]): Verdict;
}

const BIP39_COUNTS: readonly number[] = [12, 15, 18, 21, 24];
const ELECTRUM_COUNTS: readonly number[] = [12, 13];
/** MyMonero's seeds have 13 words. */
const MONERO_COUNTS: readonly number[] = [13, 25];
const POLYSEED_COUNT = 16;
const MONERO_ENGLISH_PREFIX = 3;
const MONERO_PREFIXES: readonly number[] = [3, 4];

const recognised = (format: OtherFormat, warnings: SecretWarning[] = []): Verdict => ({
  status: 'recognised',
  format,
  warnings,
});
const indicesIn = (list: MnemonicList, words: readonly string[]): number[] =>
  words.map((word) => list.words.indexOf(word.normalize('NFKD')));
const withoutAccents = (word: string): string => word.normalize('NFKD').replace(/[\u0300-\u036f]/g, '');

/** Polyseed uses the words of BIP-39, but sorts all lists except the Chinese ones, ignoring accents. */
function checkPolyseed(list: MnemonicList, words: readonly string[]): Verdict {
  const order = list.words.map(withoutAccents);
  if (!/\p{Script=Han}/u.test(words.join(''))) order.sort();
  const seed = findPolyseed(words.map((word) => order.indexOf(withoutAccents(word))));
  if (seed === null) return { status: 'wrong-checksum' };
  return recognised('polyseed', seed.isEncrypted ? ['needs-password'] : []);
}

const bip39List = (list: MnemonicList): WordList => ({
  isForeign: list !== ENGLISH_MNEMONICS,
  find: (typed) => list.find(typed),
  check(words) {
    if (words.length === POLYSEED_COUNT) return checkPolyseed(list, words);
    const isCount = BIP39_COUNTS.includes(words.length);
    const isElectrum = ELECTRUM_COUNTS.includes(words.length) && isElectrumSeed(words);
    const isLnd = isAezeed(indicesIn(list, words));
    if (isCount && list.isMnemonic(words)) return { status: isElectrum || isLnd ? 'ambiguous' : 'valid' };
    if (isLnd) return recognised('aezeed');
    return { status: isElectrum ? 'electrum' : isCount ? 'wrong-checksum' : 'wrong-count' };
  },
});

const slip39List = (list: MnemonicList): WordList => ({
  find: (typed) => list.find(typed),
  check(words) {
    if (!isSlip39Length(words.length)) return { status: 'wrong-count' };
    const share = findSlip39Share(indicesIn(list, words));
    return share === null
      ? { status: 'wrong-share' }
      : recognised('slip39', share.needsOthers ? ['one-of-several'] : []);
  },
});

function moneroList(all: readonly string[]): WordList {
  const byPrefix = new Map(all.map((word) => [word.slice(0, MONERO_ENGLISH_PREFIX), word]));
  return {
    find(typed) {
      const word = byPrefix.get(typed.slice(0, MONERO_ENGLISH_PREFIX));
      return word?.startsWith(typed) === true ? word : null;
    },
    check(words) {
      if (!MONERO_COUNTS.includes(words.length)) return { status: 'wrong-count' };
      return hasMoneroCheckWord(words, MONERO_ENGLISH_PREFIX) ? recognised('monero') : { status: 'wrong-checksum' };
    },
  };
}

/** Tests only the check word, for the languages of Monero whose lists we lack. Capitals count, as in its German list. */
export const mayBeMonero = (words: readonly string[]): boolean =>
  MONERO_COUNTS.includes(words.length) && MONERO_PREFIXES.some((length) => hasMoneroCheckWord(words, length));

export const ENGLISH = bip39List(ENGLISH_MNEMONICS);

/** Indexing takes longer than any check, so it is done once. */
let indexed: readonly WordList[] | undefined;

/** Loads all other lists together, so that the server does not learn which one is needed. */
export async function loadWordLists(): Promise<readonly WordList[]> {
  const [languages, { SLIP39_WORDS }, { MONERO_WORDS }] = await Promise.all([
    otherMnemonicLists(),
    import('./slip39-words.js'),
    import('./monero-words.js'),
  ]);
  indexed ??= [...languages.map(bip39List), slip39List(new MnemonicList(SLIP39_WORDS)), moneroList(MONERO_WORDS)];
  return indexed;
}
