/** Finds the twelve words that were printed beside a scanned code, however often the guardians have reshared since. */
import type { FederationView } from '@wardkeep/client/browser';
import { parseInvite } from '@wardkeep/protocol/internal';
import { findPaper } from './scanned-paper.js';

export interface PaperWords {
  /** `unknown`: a plain invite, as on the oldest kits and letters. */
  readonly kind: 'kit' | 'letter' | 'unknown';
  readonly words: readonly string[];
  /** Whether the guardians have other words today. */
  readonly isEarlier: boolean;
}

/**
 * The person must still compare the words: a forger's code leads to a valid federation too, his own.
 *
 * @param federation - joined with this code, which proves that the code's config is in its chain
 * @returns undefined if the code is an invite, which comes without words
 */
export function findPaperWords(
  code: string,
  federation: Pick<FederationView, 'fingerprint' | 'earlierFingerprints'>,
): PaperWords | undefined {
  const paper = findPaper(code);
  if (paper === null || paper.flow === 'protect') return undefined;
  const { epoch } = parseInvite(paper.invite);
  const earlier = federation.earlierFingerprints?.find((each) => each.epoch === epoch);
  if (paper.flow === null) return earlier && { kind: 'unknown', words: earlier.words, isEarlier: true };
  const kind = paper.flow === 'inherit' ? 'letter' : 'kit';
  return { kind, words: earlier?.words ?? federation.fingerprint, isEarlier: earlier !== undefined };
}
