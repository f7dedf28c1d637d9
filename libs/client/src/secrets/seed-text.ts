/** Reads a seed with any Fedimint invites beside it, for the portal's seed field and the command line's wallet file. */
import { unquote, visibleLines } from '@wardkeep/protocol/internal';
import type { EpochFingerprint } from '../federation/fingerprints.js';
import { MAX_TEXT_LENGTH } from './check-text.js';
import { type InvitesInText, splitInvites } from './invites.js';
import { checkBareSeed, checkSeedPhrase, isSeed, MIN_WORDS, type SeedPhraseCheck, wordsOf } from './seed-phrase.js';
import { ENGLISH, type WordList } from './word-lists.js';

/** Two lines are a sentence that was wrapped, and no card. */
const MIN_ROWS = 3;

/** Returns the last `count` words column by column, or null unless they form a table without numbers. */
function readDownColumns(text: string, count: number): string[] | null {
  const lines = visibleLines(text).filter((line) => wordsOf(line).length > 0);
  const rows: string[][] = [];
  // Reading from the end leaves out a heading.
  for (let missing = count; missing > 0 && lines.length > 0; missing -= rows[0]?.length ?? 0) {
    const line = lines.pop() ?? '';
    if (rows.length === 0 && /\p{Nd}/u.test(line)) return null;
    rows.unshift(wordsOf(line).slice(-missing));
  }
  const [first = []] = rows;
  const isTable = rows.every((row, at) => row.length <= (rows[at - 1] ?? row).length && row.length >= first.length - 1);
  return isTable && rows.length >= MIN_ROWS ? first.flatMap((_, at) => rows.flatMap((row) => row[at] ?? [])) : null;
}

/** One in 16 cards of twelve words passes its checksum in the wrong order too, so the checksum cannot choose the order. */
function isOrderUnclear(text: string, check: SeedPhraseCheck, lists: readonly WordList[]): boolean {
  if (!isSeed(check) && check.status !== 'wrong-checksum') return false;
  const words = readDownColumns(text, check.words.length);
  if (words === null) return false;
  const other = checkBareSeed(words.join(' '), lists);
  return isSeed(other) && other.words.join() !== check.words.join();
}

/**
 * Sets a mail's quote marks and the invites aside, and checks the rest as one seed. If a table without numbers holds a
 * seed down its columns, the status is `unclear-order`.
 *
 * @param lists - word lists of other languages, once loaded
 */
export function readSeedText(
  text: string,
  lists: readonly WordList[] = [],
): InvitesInText & { readonly seed: SeedPhraseCheck } {
  const split = splitInvites(unquote(text));
  const seed = checkSeedPhrase(split.rest, lists);
  return { ...split, seed: isOrderUnclear(split.rest, seed, lists) ? { status: 'unclear-order', words: [] } : seed };
}

interface Fingerprints {
  readonly fingerprint: readonly string[];
  readonly earlierFingerprints?: readonly EpochFingerprint[];
}

/**
 * Whether the text has a present or earlier fingerprint of one of these federations, in any form that a seed may have.
 * A fingerprint is public, and a valid BIP-39 seed.
 */
export function holdsFingerprint(text: string, federations: readonly Fingerprints[]): boolean {
  if (text.length > MAX_TEXT_LENGTH) return false;
  const typed = wordsOf(text).map((word) => ENGLISH.find(word) ?? word);
  const readings = [typed, readSeedText(text).seed.words, readDownColumns(text, MIN_WORDS) ?? []];
  const fingerprints = federations.flatMap(({ fingerprint, earlierFingerprints = [] }) => [
    fingerprint,
    ...earlierFingerprints.map(({ words }) => words),
  ]);
  return fingerprints.some((words) => readings.some((each) => ` ${each.join(' ')} `.includes(` ${words.join(' ')} `)));
}
