/** Checks every seed and key in a text. */
import { utf8 } from '@wardkeep/crypto/internal';
import { FEDIMINT_WALLET_KIND, findFedimintWallet, hasFedimintWalletTitle } from '@wardkeep/protocol/internal';
import { splitInvites } from './invites.js';
import { findKeys, findOnlyKey } from './keys.js';
import type { SecretWarning } from './secret-warning.js';
import { LABEL } from './seed-heading.js';
import {
  checkSeedPhrase,
  isSeed,
  MIN_WORDS,
  type SeedPhraseCheck,
  unknownIn,
  wordsOf,
  checkBareSeed,
} from './seed-phrase.js';
import { ENGLISH, loadWordLists, type WordList } from './word-lists.js';

interface Finding {
  /** Null if a mistake or an ambiguity leaves it open. */
  readonly format: string | null;
  readonly warnings: readonly SecretWarning[];
}

export interface TextCheck {
  readonly warnings: SecretWarning[];
  /** `only` means one valid key or descriptor, with nothing beside it. */
  readonly keys: 'none' | 'some' | 'only';
}

/** Longer texts are documents, which are not searched. */
export const MAX_TEXT_LENGTH = 20_000;

/** The kinds of secret that name a format. `seed` admits every format. */
const FORMATS = [
  'bip39',
  'electrum',
  'slip39',
  'codex32',
  'aezeed',
  'monero',
  'polyseed',
  'nsec',
  'ncryptsec',
  'xprv',
  'descriptor',
];
const BROADER_KIND: Readonly<Record<string, string>> = {
  polyseed: 'monero',
  ncryptsec: 'nsec',
  npub: 'nsec',
  xpub: 'xprv',
};
/** A seed with one word missing. */
const NEARLY_SEED = MIN_WORDS - 1;
/** More words than this in a row are rather several seeds than one. */
const SEVERAL_SEEDS = 34;
/** Every list lacks far more of the words of prose. */
const MAX_UNKNOWN_SHARE = 1 / 6;
const CHINESE_PROSE = /\p{Script=Han}{2}/u;

function findingOf(check: SeedPhraseCheck, text: string): Finding[] {
  const { status, words } = check;
  if (status === 'valid') return [{ format: 'bip39', warnings: [] }];
  if (status === 'electrum') return [{ format: status, warnings: [] }];
  if (status === 'recognised') return [check];
  if (status === 'ambiguous') return [{ format: null, warnings: ['two-formats'] }];
  if (status === 'unclear-start') return CHINESE_PROSE.test(text) ? [] : [{ format: null, warnings: ['extra-text'] }];
  // The Chinese lists hold the commonest characters, so only the spaces tell a mistyped seed from prose.
  if (CHINESE_PROSE.test(text) && words.filter((word) => word.length > 1).length < NEARLY_SEED) return [];
  if (status === 'maybe-monero') return [{ format: 'monero', warnings: ['weak-checksum'] }];
  if (status === 'extra' || status === 'stray') return [{ format: null, warnings: ['extra-text'] }];
  const isNearlySeed = words.length >= NEARLY_SEED && unknownIn(check) <= words.length * MAX_UNKNOWN_SHARE;
  return isNearlySeed ? [{ format: null, warnings: ['wrong-word'] }] : [];
}

/** The runs of lines that consist of seed words, without their labels. */
function findPassages(text: string, list: WordList): string[] {
  const runs: string[][] = [[]];
  for (const labelled of text.split(/[\r\n]+/)) {
    const line = labelled.replace(LABEL, '');
    const words = wordsOf(line);
    const unknown = words.filter((word) => list.find(word) === null).length;
    const isNumberedWord = words.length === 1 && /^\s*\d/.test(line);
    const isOfSeed = isNumberedWord || unknown <= words.length / 4;
    if (!isOfSeed || line !== labelled) runs.push([]);
    if (isOfSeed && words.length > 0) runs.at(-1)?.push(line);
  }
  return runs
    .flatMap((lines) => (wordsOf(lines.join('\n')).length > SEVERAL_SEEDS ? lines : [lines.join('\n')]))
    .filter((passage) => wordsOf(passage).length >= NEARLY_SEED);
}

function findSeeds(
  text: string,
  lists: readonly WordList[],
): { readonly seeds: Finding[]; readonly isAmongText: boolean } {
  const whole = checkSeedPhrase(text, lists);
  const asWhole = { seeds: findingOf(whole, text), isAmongText: whole.heading !== undefined };
  if (isSeed(whole) || whole.status === 'maybe-monero') return asWhole;
  // Lists share words, so the one that explains most of the text decides where its seeds are.
  const [passages = []] = [ENGLISH, ...lists]
    .map((list) => findPassages(text, list))
    .toSorted((a, b) => b.join('').length - a.join('').length);
  const leftOut = wordsOf(text).length - wordsOf(passages.join('\n')).length;
  const headingWords = wordsOf(whole.heading ?? '').length;
  // Half of a long seed with a misspelt word can pass a checksum by chance.
  const isCut =
    asWhole.seeds.length > 0 && whole.status === 'unknown-words' && leftOut - headingWords > 2 * unknownIn(whole) + 1;
  const seeds = isCut ? [] : passages.flatMap((passage) => findingOf(checkSeedPhrase(passage, lists), passage));
  return seeds.length === 0
    ? asWhole
    : { seeds, isAmongText: leftOut > 0 || seeds.length > 1 || whole.status === 'extra' };
}

/** Null unless the kind or the first line names a Fedimint wallet. */
export function checkFedimintWallet(bytes: Uint8Array, kind: string): SecretWarning[] | null {
  if (kind !== FEDIMINT_WALLET_KIND && !hasFedimintWalletTitle(bytes)) return null;
  if (findFedimintWallet(bytes) === null) return ['unrecognised'];
  return FORMATS.includes(kind) ? ['other-format'] : [];
}

/** @param lists - the result of `loadWordLists`, if `needsWordLists` */
export function checkText(text: string, kind: string, lists: readonly WordList[] = []): TextCheck {
  const ofWallet = checkFedimintWallet(utf8(text), kind);
  if (ofWallet !== null) return { warnings: ofWallet, keys: 'none' };
  const searched = text.length > MAX_TEXT_LENGTH ? '' : text;
  const keys = findKeys(searched);
  const { seeds, isAmongText } = findSeeds(searched, lists);
  const findings = [...seeds, ...keys];
  const warnings = new Set(findings.flatMap((each) => each.warnings));
  if (findings.some((each) => !each.warnings.includes('public-key'))) warnings.delete('public-key');
  if (findings.length === 0) {
    if (kind === 'seed' || FORMATS.includes(kind)) warnings.add('unrecognised');
  } else if (FORMATS.includes(kind)) {
    const fits = ({ format }: Finding): boolean => format === null || format === kind || BROADER_KIND[format] === kind;
    if (!findings.some(fits)) warnings.add('other-format');
    if (isAmongText) warnings.add('extra-text');
  }
  if (splitInvites(searched).brokenLine !== null) warnings.add('broken-invite');
  return { warnings: [...warnings], keys: keys.length === 0 ? 'none' : findOnlyKey(text) === null ? 'some' : 'only' };
}

/** Whether the text could hold a seed that the English list of BIP-39 does not explain. */
export function needsWordLists(text: string): boolean {
  const words = text.length > MAX_TEXT_LENGTH ? [] : wordsOf(text);
  return words.length >= NEARLY_SEED && words.some((word) => ENGLISH.find(word) === null) && findOnlyKey(text) === null;
}

export const loadListsFor = async (text: string): Promise<readonly WordList[]> =>
  needsWordLists(text) ? loadWordLists() : [];

/** Devices store check values of the result, so it must never change for a text that has one. */
export function findCanonicalText(text: string, lists: readonly WordList[]): string | null {
  const key = text.length > MAX_TEXT_LENGTH ? null : findOnlyKey(text);
  if (key !== null) return key.warnings.includes('public-key') || key.format === 'descriptor' ? null : key.text;
  const check = checkBareSeed(text, lists);
  // One in 16 Chinese sentences of twelve characters is a valid seed, and a sentence can be guessed.
  return isSeed(check) && !CHINESE_PROSE.test(text) ? check.words.join(' ') : null;
}
