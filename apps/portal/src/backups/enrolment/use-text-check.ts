import {
  checkSeedPhrase,
  checkText,
  isSeed,
  loadWordLists,
  mayBeForeign,
  needsWordLists,
  type SecretWarning,
  type SeedPhraseCheck,
} from '@wardkeep/client/internal';
import { hasFedimintWalletTitle } from '@wardkeep/protocol/internal';
import { useMemo } from 'react';
import { useOptionalChunk } from './use-optional-chunk.js';

/** The warnings that suggest a typing mistake. The others are advice about a correct secret. */
const MISTAKES: readonly SecretWarning[] = ['wrong-word', 'wrong-character', 'extra-text', 'public-key'];

interface TypedTextCheck {
  /** Empty unless the seed field holds words. */
  readonly seed: SeedPhraseCheck;
  readonly warnings: readonly SecretWarning[];
  readonly isValidKey: boolean;
  /** Whether the seed field holds something that may not restore a wallet. */
  readonly isDoubtful: boolean;
  /** Whether a seed's verdict still waits for word lists. */
  readonly isLoading: boolean;
}

/** Checks a seed or a note while it is typed. */
export function useTextCheck(text: string, kind: 'seed' | 'note'): TypedTextCheck {
  const enabled = kind === 'seed' ? mayBeForeign(text) : needsWordLists(text);
  const { data: lists, isLoading } = useOptionalChunk('word-lists', loadWordLists, enabled);
  const check = useMemo(() => {
    const { keys, warnings } = checkText(text, kind, lists);
    if (kind === 'seed' && keys === 'none' && !hasFedimintWalletTitle(new TextEncoder().encode(text))) {
      const seed = checkSeedPhrase(text, lists);
      const advice = seed.status === 'recognised' ? seed.warnings : warnings.filter((each) => each === 'broken-invite');
      return { seed, warnings: advice, isValidKey: false, isDoubtful: text.trim() !== '' && !isSeed(seed) };
    }
    const isMistake = warnings.some((warning) => MISTAKES.includes(warning));
    const seed = { status: 'empty', words: [] } as const;
    return { seed, warnings, isValidKey: keys === 'only' && !isMistake, isDoubtful: kind === 'seed' && isMistake };
  }, [text, kind, lists]);
  return { ...check, isLoading: isLoading && check.isDoubtful };
}
