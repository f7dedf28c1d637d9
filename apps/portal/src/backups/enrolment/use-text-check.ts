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
  /** Whether a seed's verdict still waits for word lists, or for the device's federations. */
  readonly isLoading: boolean;
}

function checkTyped(
  text: string,
  kind: 'seed' | 'note',
  lists: readonly WordList[] | undefined,
): Omit<TypedTextCheck, 'isFingerprint' | 'isBroken' | 'isLoading'> {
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

/** Checks a seed or a note while it is typed. */
export function useTextCheck(text: string, kind: 'seed' | 'note'): TypedTextCheck {
  const enabled = kind === 'seed' ? mayBeForeign(splitInvites(text).rest) : needsWordLists(text);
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
  return { ...check, isLoading: (isLoading && check.isDoubtful) || (isPending && kind === 'seed') };
}
