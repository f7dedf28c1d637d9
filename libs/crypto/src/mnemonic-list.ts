/** The BIP-39 word lists, with tolerant matching of typed words. */
import { validateMnemonic } from '@scure/bip39';
import { wordlist as english } from '@scure/bip39/wordlists/english.js';

const PREFIX_LENGTH = 4;
/** Latin accents only: marks on kana and hangul distinguish words. */
const ACCENTS = /[\u0300-\u036f]/g;

const fold = (word: string): string => word.toLowerCase().normalize('NFKD').replace(ACCENTS, '');

export class MnemonicList {
  readonly #words: readonly string[];
  readonly #byTyped = new Map<string, string>();
  readonly #byBeginning = new Map<string, string>();

  /** @param words - 2048 of them, as published */
  constructor(words: readonly string[]) {
    this.#words = words;
  }

  /** Runs at the first search, to keep it out of a program's start. */
  #index(): void {
    const words = this.#words;
    for (const word of words) {
      const typed = fold(word);
      this.#byTyped.set(typed, word.normalize('NFC'));
      if (typed.length >= PREFIX_LENGTH) {
        this.#byBeginning.set(typed.slice(0, PREFIX_LENGTH), word.normalize('NFC'));
      }
    }
    // Four-letter prefixes are ambiguous in Korean, so completion is disabled there.
    const longer = words.filter((word) => fold(word).length >= PREFIX_LENGTH);
    if (this.#byBeginning.size < longer.length) this.#byBeginning.clear();
  }

  /** The 2048 words, in their published order. */
  get words(): readonly string[] {
    return this.#words;
  }

  /** Finds a word typed without accents, or abbreviated to at least four letters; null if none matches. */
  find(typed: string): string | null {
    if (this.#byTyped.size === 0) this.#index();
    const folded = fold(typed);
    const whole = this.#byTyped.get(folded);
    if (whole !== undefined) return whole;
    const begun = this.#byBeginning.get(folded.slice(0, PREFIX_LENGTH));
    return folded.length >= PREFIX_LENGTH && begun !== undefined && fold(begun).startsWith(folded) ? begun : null;
  }

  /** Whether words of this list are a mnemonic: 12, 15, 18, 21 or 24 with the right checksum. */
  isMnemonic(words: readonly string[]): boolean {
    return validateMnemonic(words.join(' '), [...this.#words]);
  }
}

/** The list that most wallets use. */
export const ENGLISH_MNEMONICS = new MnemonicList(english);

/** The lists of all other languages of BIP-39. Bundlers load them only when they are asked for. */
export async function otherMnemonicLists(): Promise<readonly MnemonicList[]> {
  const lists = await Promise.all([
    import('@scure/bip39/wordlists/spanish.js'),
    import('@scure/bip39/wordlists/french.js'),
    import('@scure/bip39/wordlists/italian.js'),
    import('@scure/bip39/wordlists/portuguese.js'),
    import('@scure/bip39/wordlists/czech.js'),
    import('@scure/bip39/wordlists/japanese.js'),
    import('@scure/bip39/wordlists/korean.js'),
    import('@scure/bip39/wordlists/simplified-chinese.js'),
    import('@scure/bip39/wordlists/traditional-chinese.js'),
  ]);
  return lists.map(({ wordlist }) => new MnemonicList(wordlist));
}
