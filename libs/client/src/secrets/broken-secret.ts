/** Finds what is provably broken as its kind, and so is refused. Every doubt is only a warning of `checkSecret`. */
import { isElectrumSeed, isTonSeed } from '@wardkeep/crypto/internal';
import { FEDIMINT_WALLET_KIND, findFedimintWallet } from '@wardkeep/protocol/internal';
import { InputError } from '../core/errors.js';
import { isBlank, isShortcut } from './check-file.js';
import { readableText, skimSecret, WALLET_APP_KIND, type SecretToCheck } from './check-secret.js';
import { findInText, FORMATS, loadListsFor } from './check-text.js';
import type { SecretWarning } from './secret-warning.js';
import { checkBareSeed, isSeed, type SeedPhraseCheck } from './seed-phrase.js';
import { readSeedText } from './seed-text.js';
import type { WordList } from './word-lists.js';

export type Breakage = Extract<SecretWarning, 'wrong-word' | 'wrong-character' | 'blank-file' | 'link-file'>;

/** The kinds that may hold any text. */
export const FREE_KINDS: readonly string[] = ['note', 'message', 'bip39-passphrase', WALLET_APP_KIND];
/** The kinds that hold a seed or key. */
export const SEED_KINDS: readonly string[] = ['seed', FEDIMINT_WALLET_KIND, ...FORMATS];
/** A seed or share of a common length that lacks a word. No scheme that we know has these lengths. */
const ONE_WORD_SHORT: readonly number[] = [11, 19, 23, 32];
/** Cardano writes extended keys in bech32. Those of Bitcoin never have a 1 in this place. */
const CARDANO_KEY = /^x(?:prv|pub)1/;

/** Whether the words are a valid seed after all, once a label before them or the unknown words are left out. */
function hidesSeed(check: SeedPhraseCheck, lists: readonly WordList[]): boolean {
  const places = check.status === 'unknown-words' ? check.unknown.map(({ place }) => place) : [1];
  return isSeed(checkBareSeed(check.words.filter((_, at) => !places.includes(at + 1)).join(' '), lists));
}

/** @param check - of words that are nearly a seed */
function isBrokenSeed(check: SeedPhraseCheck, kind: string, lists: readonly WordList[]): boolean {
  const { words } = check;
  if (hidesSeed(check, lists)) return false;
  if (kind === 'bip39') return true;
  // Electrum's check works for any number of words, from any list.
  if (isElectrumSeed(words) || isTonSeed(words)) return false;
  if (check.status === 'wrong-count') return ONE_WORD_SHORT.includes(words.length);
  // Other lists, such as that of Electrum 1, share many words with ours, but hardly all of a seed's except one.
  return check.status !== 'unknown-words' || (check.unknown.length === 1 && kind !== 'electrum');
}

/**
 * The mistake in a text that is meant to be a seed, key, share or descriptor.
 *
 * @param lists - the result of `loadWordLists`, if `needsWordLists`
 */
export function findBrokenText(text: string, kind: string, lists: readonly WordList[] = []): Breakage | null {
  const { seeds, keys } = findInText(text, lists);
  if (keys.some((key) => key.warnings.includes('wrong-character') && !CARDANO_KEY.test(key.text)))
    return 'wrong-character';
  const isBroken = seeds.some(({ nearSeed }) => nearSeed !== undefined && isBrokenSeed(nearSeed, kind, lists));
  // A card that was copied row by row still holds its seed, down the columns.
  return isBroken && readSeedText(text, lists).seed.status !== 'unclear-order' ? 'wrong-word' : null;
}

/**
 * Why a secret could never serve as its kind; null if it might.
 *
 * @throws InputError SECRET_UNCHECKED if a page cannot fetch the word lists that the secret needs
 */
export async function findBreakage(secret: SecretToCheck, loadLists = loadListsFor): Promise<Breakage | null> {
  const { kind, bytes } = secret;
  if (FREE_KINDS.includes(kind)) return null;
  const skimmed = skimSecret(bytes);
  if (isBlank(bytes)) return 'blank-file';
  if (isShortcut(secret, skimmed)) return 'link-file';
  if (!SEED_KINDS.includes(kind) || findFedimintWallet(bytes) !== null) return null;
  const text = readableText(skimmed);
  const lists = await loadLists(text.replaceAll('\0', '')).catch((cause: unknown) => {
    throw new InputError('SECRET_UNCHECKED', 'the word lists that check this seed could not be loaded', { cause });
  });
  return findBrokenText(text, kind, lists);
}

/** Whether a file holds a broken seed or key and nothing else, so that it is no document that merely quotes one. */
export async function isOnlyBrokenSeed(bytes: Uint8Array): Promise<boolean> {
  const text = readableText(skimSecret(bytes));
  const lists = await loadListsFor(text);
  return findBrokenText(text, 'seed', lists) !== null && findInText(text, lists).isAlone;
}
