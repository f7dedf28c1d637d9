import {
  checkText,
  isSeed,
  loadWordLists,
  mayBeForeign,
  needsWordLists,
  readSeedText,
  type SecretWarning,
  type SeedPhraseCheck,
  splitInvites,
} from '@wardkeep/client/internal';
import { hasFedimintWalletTitle } from '@wardkeep/protocol/internal';
import { useMemo } from 'react';
import { useOptionalChunk } from './use-optional-chunk.js';

/** The warnings that suggest a typing mistake. The others are advice about a correct secret. */
const MISTAKES: readonly SecretWarning[] = ['wrong-word', 'wrong-character', 'extra-text', 'public-key'];

const NO_SEED = { seed: { status: 'empty', words: [] }, invites: [] } as const;

interface TypedTextCheck {
  /** Empty unless the seed field holds words. */
  readonly seed: SeedPhraseCheck;
  /** The Fedimint invites beside the seed, each with its label. */
  readonly invites: readonly string[];
  readonly warnings: readonly SecretWarning[];
  readonly isValidKey: boolean;
  /** Whether the seed field holds something that may not restore a wallet. */
  readonly isDoubtful: boolean;
  /** Whether a seed's verdict still waits for word lists. */
  readonly isLoading: boolean;
}

/** Checks a seed or a note while it is typed. */
export function useTextCheck(text: string, kind: 'seed' | 'note'): TypedTextCheck {
  const enabled = kind === 'seed' ? mayBeForeign(splitInvites(text).rest) : needsWordLists(text);
  const { data: lists, isLoading } = useOptionalChunk('word-lists', loadWordLists, enabled);
  const check = useMemo(() => {
    const { keys, warnings } = checkText(text, kind, lists);
    if (kind === 'seed' && keys === 'none' && !hasFedimintWalletTitle(new TextEncoder().encode(text))) {
      const { seed, brokenLine, ...found } = readSeedText(text, lists);
      // The seed's own verdict would take a broken invite for a passphrase.
      if (brokenLine !== null)
        return { ...NO_SEED, warnings: ['broken-invite'] as const, isValidKey: false, isDoubtful: true };
      const invites = found.invites.map(({ label, code }) => `${label} ${code}`.trim());
      const advice = seed.status === 'recognised' ? seed.warnings : [];
      return { seed, invites, warnings: advice, isValidKey: false, isDoubtful: text.trim() !== '' && !isSeed(seed) };
    }
    const isMistake = warnings.some((warning) => MISTAKES.includes(warning));
    return {
      ...NO_SEED,
      warnings,
      isValidKey: keys === 'only' && !isMistake,
      isDoubtful: kind === 'seed' && isMistake,
    };
  }, [text, kind, lists]);
  return { ...check, isLoading: isLoading && check.isDoubtful };
}
