/** Checks every seed and key in a text. */
import { utf8 } from '@wardkeep/crypto/internal';
import {
  FEDIMINT_WALLET_KIND,
  findFedimintWallet,
  hasFedimintWalletTitle,
  withoutQuoteMarks,
} from '@wardkeep/protocol/internal';
import { splitAddresses } from './addresses.js';
import { splitInvites } from './invites.js';
import { findKeys, findOnlyKey, TOKEN } from './keys.js';
import type { SecretWarning } from './secret-warning.js';
import { LABEL } from './seed-heading.js';
import {
  checkSeedPhrase,
  isSeed,
  isUnchecked,
  MIN_WORDS,
  type SeedPhraseCheck,
  unknownIn,
  wordsOf,
  checkBareSeed,
} from './seed-phrase.js';
import { ENGLISH, loadWordLists, type WordList } from './word-lists.js';

export interface Finding {
  /** Null if a mistake or an ambiguity leaves it open. */
  readonly format: string | null;
  readonly warnings: readonly SecretWarning[];
  /** The words, if they are nearly a seed. */
  readonly nearSeed?: SeedPhraseCheck;
}

export interface TextCheck {
  readonly warnings: SecretWarning[];
  /** Keys, descriptors and addresses. `only` means a key or descriptor without a seed beside it. */
  readonly keys: 'none' | 'some' | 'only';
  /** The number of seeds and shares whose checksum is right. */
  readonly validSeeds: number;
}

/** Longer texts are documents, which are not searched. */
export const MAX_TEXT_LENGTH = 20_000;

/** The kinds of secret that name a format. `seed` admits every format. */
export const FORMATS = [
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
const MAX_LABEL_WORDS = 4;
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
  if (isUnchecked(check)) return [{ format: null, warnings: ['unrecognised'] }];
  if (status === 'extra' || status === 'stray') return [{ format: null, warnings: ['extra-text'] }];
  const isNearlySeed = words.length >= NEARLY_SEED && unknownIn(check) <= words.length * MAX_UNKNOWN_SHARE;
  return isNearlySeed ? [{ format: null, warnings: ['wrong-word'], nearSeed: check }] : [];
}

const isLongEnough = (passage: string): boolean => wordsOf(passage).length >= NEARLY_SEED;

/** Divides a run of lines that holds several seeds: at its blank lines, or else at its line ends. */
function splitRun(run: string, lists: readonly WordList[]): string[] {
  const isWhole = (part: string): boolean => isSeed(checkSeedPhrase(part, lists));
  if (isWhole(run)) return [run];
  const paragraphs = run.split(/\n\n+/).filter(isLongEnough);
  if (paragraphs.length > 1) return paragraphs.flatMap((paragraph) => splitRun(paragraph, lists));
  const lines = run.split(/\n+/);
  return wordsOf(run).length > SEVERAL_SEEDS || lines.every(isWhole) ? lines.filter(isLongEnough) : [run];
}

/** The runs of lines that consist of seed words, without their labels. A line without words is left blank. */
function findRuns(text: string, list: WordList): string[] {
  const runs: string[][] = [[]];
  for (const labelled of text.split(/\r\n?|\n/)) {
    const line = labelled.replace(LABEL, '');
    const words = wordsOf(line);
    const unknown = words.filter((word) => list.find(word) === null).length;
    const isNumberedWord = words.length === 1 && /^\s*\d/.test(line);
    const isOfSeed = isNumberedWord || unknown <= words.length / 4;
    if (!isOfSeed || line !== labelled) runs.push([]);
    if (isOfSeed) runs.at(-1)?.push(words.length > 0 ? line : '');
  }
  return runs.map((lines) => lines.join('\n').trim()).filter(isLongEnough);
}

function findSeeds(
  text: string,
  lists: readonly WordList[],
): { readonly seeds: Finding[]; readonly isAmongText: boolean } {
  const whole = checkSeedPhrase(text, lists);
  const asWhole = { seeds: findingOf(whole, text), isAmongText: whole.heading !== undefined };
  if (isSeed(whole) || whole.status === 'maybe-monero') return asWhole;
  // Lists share words, so the one that explains most of the text decides where its seeds are.
  const [runs = []] = [ENGLISH, ...lists]
    .map((list) => findRuns(text, list))
    .toSorted((a, b) => b.join('').length - a.join('').length);
  const passages = runs.flatMap((run) => splitRun(run, lists));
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

/** Whether nothing beside the addresses could be a secret of a kind that is not known here. */
const isOnlyAddresses = ({ count, rest }: ReturnType<typeof splitAddresses>): boolean =>
  rest.match(TOKEN) === null && wordsOf(rest).length < count * NEARLY_SEED;

/** Finds the invites, keys, addresses and seeds in a text. `isAlone` means that it has at most a label besides them. */
export function findInText(text: string, lists: readonly WordList[]) {
  const searched = text.length > MAX_TEXT_LENGTH ? '' : withoutQuoteMarks(text.replaceAll('\0', ''));
  // Each reader gets what the one before has left, so that the letters of a key are not read as seed words.
  const invites = splitInvites(searched);
  const { keys, rest } = findKeys(invites.rest);
  const addresses = splitAddresses(rest);
  const { seeds, isAmongText } = findSeeds(addresses.rest, lists);
  const seedWords = seeds.reduce((sum, { nearSeed }) => sum + (nearSeed?.words.length ?? 0), 0);
  // A key that is the whole text may have been read from its groups, which then remain in the rest.
  const isOneKey = keys.length === 1 && searched.replace(/[\s-]/g, '').length === keys[0]?.text.length;
  const isAlone = isOneKey || wordsOf(addresses.rest).length - seedWords <= MAX_LABEL_WORDS;
  return { invites, keys, addresses, seeds, isAmongText, isAlone };
}

/** @param lists - the result of `loadWordLists`, if `needsWordLists` */
export function checkText(text: string, kind: string, lists: readonly WordList[] = []): TextCheck {
  const ofWallet = checkFedimintWallet(utf8(text), kind);
  if (ofWallet !== null) return { warnings: ofWallet, keys: 'none', validSeeds: 0 };
  const { invites, keys, addresses, seeds, isAmongText } = findInText(text, lists);
  const findings = [...seeds, ...keys];
  const warnings = new Set(findings.flatMap((each) => each.warnings));
  if (findings.some((each) => !each.warnings.includes('public-key'))) warnings.delete('public-key');
  if (findings.length === 0) {
    if (isOnlyAddresses(addresses)) warnings.add('address-only');
    else if (kind === 'seed' || FORMATS.includes(kind)) warnings.add('unrecognised');
  } else if (FORMATS.includes(kind)) {
    const fits = ({ format }: Finding): boolean => format === null || format === kind || BROADER_KIND[format] === kind;
    if (!findings.some(fits)) warnings.add('other-format');
    if (isAmongText || (seeds.length > 0 && addresses.rest !== text)) warnings.add('extra-text');
  } else if (seeds.some(({ format }) => format === 'electrum') && !/electrum/i.test(text)) {
    warnings.add('maybe-electrum');
  }
  if (invites.brokenLine !== null) warnings.add('broken-invite');
  return {
    warnings: [...warnings],
    keys: keys.length > 0 && seeds.length === 0 ? 'only' : keys.length + addresses.count > 0 ? 'some' : 'none',
    validSeeds: seeds.filter(({ format, warnings }) => format !== null && !warnings.includes('weak-checksum')).length,
  };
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
  // Stored contents have no check value for a WIF key, so a renewal must derive none to compare with them.
  if (key !== null)
    return key.warnings.includes('public-key') || ['descriptor', 'wif'].includes(key.format) ? null : key.text;
  const check = checkBareSeed(text, lists);
  // One in 16 Chinese sentences of twelve characters is a valid seed, and a sentence can be guessed.
  return isSeed(check) && !CHINESE_PROSE.test(text) ? check.words.join(' ') : null;
}
