/**
 * When a federation may take its first owners (promise 11).
 *
 * Guardians who have never made a copy would lose every backup in a fire, so t of them must have had one. That is needed
 * only once: a copy that lapses later raises an alert, and closes the federation to nobody.
 */
import type { CopiesByGuardian, EpochOfCopies } from './survival.js';

/** What a node remembers of the guardians' copies. */
export interface HadCopies {
  /** The guardians who have had a counted copy, or have said that enough had one. */
  readonly guardians: readonly number[];
  readonly isEnough: boolean;
}

export interface CopyNews {
  readonly counted: CopiesByGuardian;
  /** The guardians whose reports say `hasHadCopy`. A newcomer learns from them what happened before it joined. */
  readonly vouching: readonly number[];
}

/** Adds the current reports to what a node remembers. Fewer than t guardians can neither open a federation nor keep it shut. */
export function withCopyNews(known: HadCopies, epochs: readonly EpochOfCopies[], news: CopyNews): HadCopies {
  const holders = [...news.counted].flatMap(([index, copies]) => (copies.length > 0 ? index : []));
  const had = new Set([...known.guardians, ...holders, ...news.vouching]);
  const hasEnough = ({ guardians, size }: EpochOfCopies): boolean =>
    guardians.filter(({ index }) => had.has(index)).length >= size.recoverThreshold;
  return { guardians: [...had].sort((a, b) => a - b), isEnough: known.isEnough || epochs.some(hasEnough) };
}
