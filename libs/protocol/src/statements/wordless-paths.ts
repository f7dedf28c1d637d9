/** Paths for which nobody must know secret words, so that only the guardians protect them (docs/protocol/encryption.md). */
import type { ManifestHeader, PathHeader } from './backups.js';
import { MAX_ATTEMPTS } from './fields.js';

/** The public memorable information of a path with `unlock: 'quorum'`. That of `name` is the owner's canonical identity. */
export const QUORUM_PHRASE = 'wardkeep/1/quorum';

/** Whether a path opens without anything that its claimant must remember. */
export const isWordless = (unlock: PathHeader['unlock']): boolean => unlock === 'quorum' || unlock === 'name';

/** Whether a version has no sentence. All its paths then open only to a claim that guardians have matched to it. */
export const isLockedByName = ({ paths }: Pick<ManifestHeader, 'paths'>): boolean => paths.recovery?.unlock === 'name';

/** A path's initial guess limit. Without words there is nothing to guess, so only the attempt numbers limit it. */
export const guessLimitOf = ({ unlock, guessLimit }: Pick<PathHeader, 'unlock' | 'guessLimit'>): number =>
  isWordless(unlock) ? MAX_ATTEMPTS : guessLimit;
