import {
  checkText,
  findBrokenText,
  holdsFingerprint,
  isSeed,
  loadWordLists,
  mayBeForeign,
  needsWordLists,
  readSeedText,
  type SecretWarning,
  type SeedPhraseCheck,
  splitInvites,
  type WordList,
} from '@wardkeep/client/internal';
import { hasFedimintWalletTitle } from '@wardkeep/protocol/internal';
import { useMemo } from 'react';
import { useOverview } from '../../device/use-overview.js';
import { useOptionalChunk } from './use-optional-chunk.js';

/** The warnings that suggest a typing mistake. The others are advice about a correct secret. */
const MISTAKES: readonly SecretWarning[] = [
  'wrong-word',
  'wrong-character',
  'extra-text',
  'public-key',
  'address-only',
  'unrecognised',
  'broken-invite',
];

const NO_SEED = { seed: { status: 'empty', words: [] }, invites: [], isValidKey: false, validSeeds: 0 } as const;

interface TypedTextCheck {
  /** Empty unless the seed field holds words. */
  readonly seed: SeedPhraseCheck;
  /** The Fedimint invites beside the seed, each with its label. */
  readonly invites: readonly string[];
  readonly warnings: readonly SecretWarning[];
  readonly isValidKey: boolean;
  /** The number of valid seeds in a text that is saved as typed: a note, or a seed with another seed or key. */
  readonly validSeeds: number;
  /** Whether the seed field holds the public words of a federation that this device knows. */
  readonly isFingerprint: boolean;
  /** Whether the seed field holds something that may not restore a wallet. */
  readonly isDoubtful: boolean;
  /** Whether the seed field holds something that provably restores none. */
  readonly isBroken: boolean;
  /** Set if the library would refuse the seed until its word lists arrive. They are `unasked` while a word is half typed. */
  readonly lacksLists: 'unasked' | 'loading' | 'failed' | null;
  /** Whether a seed's verdict still waits for word lists, or for the device's federations. */
  readonly isLoading: boolean;
}

function checkTyped(
  text: string,
  kind: 'seed' | 'note',
  lists: readonly WordList[] | undefined,
): Omit<TypedTextCheck, 'isFingerprint' | 'isBroken' | 'lacksLists' | 'isLoading'> {
  const { keys, warnings, validSeeds } = checkText(text, kind, lists);
  const isMistake = warnings.some((warning) => MISTAKES.includes(warning));
  const isSeveral = keys !== 'none' || (validSeeds > 1 && !isMistake);
  if (kind === 'note' || isSeveral || hasFedimintWalletTitle(new TextEncoder().encode(text))) {
    return {
      ...NO_SEED,
      warnings,
      isValidKey: keys === 'only' && !isMistake,
      validSeeds: warnings.length === 0 ? validSeeds : 0,
      isDoubtful: kind === 'seed' && isMistake,
    };
  }
  const { seed, brokenLine, ...found } = readSeedText(text, lists);
  // The seed's own verdict would take a broken invite for a passphrase.
  if (brokenLine !== null) return { ...NO_SEED, warnings: ['broken-invite'], isDoubtful: true };
  const invites = found.invites.map(({ label, code }) => `${label} ${code}`.trim());
  const advice = seed.status === 'recognised' ? seed.warnings : [];
  return { ...NO_SEED, seed, invites, warnings: advice, isDoubtful: text.trim() !== '' && !isSeed(seed) };
}

/** A word that is too short to look up, at the end of the text. */
const HALF_TYPED = /(^|[^a-z])[a-z]{1,3}$/i;

/** Whether the English list alone neither proves a seed valid nor broken, so that `findBreakage` asks for the others. */
function isUndecided(text: string): boolean {
  if (!needsWordLists(text) || hasFedimintWalletTitle(new TextEncoder().encode(text))) return false;
  if (hasValidWords(checkTyped(text, 'seed', undefined).seed)) return false;
  return mayBeForeign(splitInvites(text).rest) || findBrokenText(text, 'seed') === null;
}

/** Whether only the words are saved, and not the text as it was typed. */
export const hasValidWords = ({ status }: SeedPhraseCheck): boolean =>
  ['valid', 'ambiguous', 'recognised'].includes(status);

/**
 * Checks a seed or a note while it is typed.
 *
 * @param isFinished - until then a half-typed word fetches no lists, or every English seed would
 */
export function useTextCheck(text: string, kind: 'seed' | 'note', isFinished: boolean): TypedTextCheck {
  const needsLists = useMemo(() => kind === 'seed' && isUndecided(text), [text, kind]);
  const isSettled = isFinished || needsWordLists(text.replace(HALF_TYPED, '$1'));
  const enabled =
    kind === 'seed' ? mayBeForeign(splitInvites(text).rest) || (needsLists && isSettled) : needsWordLists(text);
  const { data: lists, isLoading } = useOptionalChunk('word-lists', loadWordLists, enabled);
  const { data: overview, isPending } = useOverview();
  const check = useMemo(() => {
    const isFingerprint = kind === 'seed' && holdsFingerprint(text, overview?.federations ?? []);
    return {
      ...(isFingerprint ? { ...NO_SEED, warnings: [], isDoubtful: false } : checkTyped(text, kind, lists)),
      isFingerprint,
      isBroken: kind === 'seed' && (lists !== undefined || !enabled) && findBrokenText(text, kind, lists) !== null,
    };
  }, [text, kind, lists, enabled, overview]);
  const waiting = isLoading ? 'loading' : 'failed';
  const lacksLists = needsLists && lists === undefined ? (enabled ? waiting : 'unasked') : null;
  return { ...check, lacksLists, isLoading: (isLoading && check.isDoubtful) || (isPending && kind === 'seed') };
}
