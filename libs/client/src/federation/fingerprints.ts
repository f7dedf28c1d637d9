/** Fingerprints of every config in a chain: each reshare makes a new one, and papers keep the one that they were printed with. */
import { fingerprintOf, type Membership } from '@wardkeep/protocol/internal';

/** The twelve words of one config. */
export interface EpochFingerprint {
  readonly epoch: number;
  readonly words: readonly string[];
}

/** @returns the fingerprints of the configs before the current one, newest first */
export function earlierFingerprints(membership: Membership): readonly EpochFingerprint[] {
  return fingerprintsOf(membership).slice(1);
}

/**
 * Compares twelve words from a paper or a guardian with every config of a verified chain. A match with an earlier config identifies
 * the federation as an invite of that epoch does, because a quorum of each config has signed the next one.
 *
 * @example
 * ```ts
 * const found = await findFederation(context, address);
 * if (findFingerprint(found.membership, wordsOnPaper) !== null) await join(context, found.invite);
 * ```
 *
 * @param typed - case, numbering and punctuation are ignored
 * @returns null if the words belong to no config of this federation
 */
export function findFingerprint(membership: Membership, typed: string): EpochFingerprint | null {
  const wanted = typedWords(typed);
  return fingerprintsOf(membership).find(({ words }) => words.join(' ') === wanted) ?? null;
}

/** The words of a fingerprint as typed or printed, with single spaces. A heading ends in a colon after a letter. */
export const typedWords = (typed: string): string =>
  (
    typed
      .toLowerCase()
      .replace(/^[^:]*[a-z]:\s/, '')
      .match(/[a-z]+/g) ?? []
  ).join(' ');

function fingerprintsOf({ chain }: Membership): readonly EpochFingerprint[] {
  return chain.map(({ config }) => ({ epoch: config.epoch, words: fingerprintOf(config.id) })).toReversed();
}
