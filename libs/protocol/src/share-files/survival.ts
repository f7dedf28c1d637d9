/**
 * What the guardians' copies would open after the loss of every node (promise 11).
 *
 * A copy covers a date if it holds every version that was in force then. Shares combine only within an epoch, so a date
 * survives if t copies of one epoch cover it. Four valid copies from different days can therefore open nothing new.
 */
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import type { VersionReports } from '../repair/replication-tally.js';

/** Promise 11 applies to a backup of this age. */
export const SURVIVES_AFTER_MS = 86_400_000;
/** A copy stops counting this long after a change that it lacks. */
export const COPY_LAPSES_AFTER_MS = 120 * 86_400_000;

/** A copy that was read back from a guardian's storage, or a download that she has shown again. Times are in milliseconds since 1970. */
export interface ReportedCopy {
  readonly epoch: number;
  /** When it was made. */
  readonly at: number;
  /** The first date that it covers, because it lacks a version that was replaced then. Null if it lacks none. */
  readonly from: number | null;
  /** The last date that it covers. Null if it is not known to cover any. */
  readonly upTo: number | null;
  /** No node can look at a download again, so none deletes anything by itself because of one. */
  readonly isDownload?: boolean;
}

export interface EpochOfCopies {
  readonly epoch: number;
  readonly size: FederationSize;
  readonly guardians: readonly { readonly index: number }[];
}

/** By guardian index. A guardian without a recent report has no entry. */
export type CopiesByGuardian = ReadonlyMap<number, readonly ReportedCopy[]>;

export interface Survival {
  /** Everything saved before this time opens, at least with the emergency tools. */
  readonly before: number;
  /** The epoch of the copies that open it. */
  readonly epoch: number;
  /** The same time for q copies, from which the federation can run again. Null if no q copies combine. */
  readonly restorableBefore: number | null;
}

export const coversDate = ({ from, upTo }: ReportedCopy, date: number): boolean =>
  upTo !== null && date <= upTo && (from === null || from <= date);

/**
 * Whether a copy counts. One that lacks nothing counts at any age, and one that covers no date never does.
 *
 * @param firstLacked - When the first version after the copy's last date was committed; null if none was.
 */
export const isCopyCounted = ({ upTo }: ReportedCopy, firstLacked: number | null, now: number): boolean =>
  upTo !== null && (firstLacked === null || now - firstLacked < COPY_LAPSES_AFTER_MS);

/** The last date, up to `now`, that the copies of `needed` guardians of an epoch all cover. */
export function findCommonDate(
  { epoch, guardians }: EpochOfCopies,
  reported: CopiesByGuardian,
  needed: number,
  now: number,
): number | null {
  const held = guardians.map(({ index }) => (reported.get(index) ?? []).filter((copy) => copy.epoch === epoch));
  const dates = held.flat().flatMap(({ upTo }) => (upTo === null ? [] : Math.min(upTo, now)));
  const isCommon = (date: number): boolean =>
    held.filter((copies) => copies.some((copy) => coversDate(copy, date))).length >= needed;
  return dates.sort((a, b) => b - a).find(isCommon) ?? null;
}

/** @returns Null if no t reported copies combine. */
export function findSurvival(
  epochs: readonly EpochOfCopies[],
  reported: CopiesByGuardian,
  now: number,
): Survival | null {
  const findLatest = (threshold: 'recoverThreshold' | 'approvalThreshold') =>
    epochs
      .flatMap((each) => {
        const before = findCommonDate(each, reported, each.size[threshold], now);
        return before === null ? [] : { before, epoch: each.epoch };
      })
      .sort((a, b) => b.before - a.before || b.epoch - a.epoch)[0];
  const opens = findLatest('recoverThreshold');
  return opens === undefined ? null : { ...opens, restorableBefore: findLatest('approvalThreshold')?.before ?? null };
}

/** A guardian's copies, newest first, without those that cover no more than a newer one of their epoch. */
export function withoutRedundantCopies(copies: readonly ReportedCopy[]): ReportedCopy[] {
  const replaces = (newer: ReportedCopy, { epoch, from, upTo }: ReportedCopy): boolean =>
    newer.epoch === epoch && (upTo === null || (coversDate(newer, upTo) && coversDate(newer, from ?? 0)));
  const sorted = [...copies].sort((a, b) => b.at - a.at);
  return sorted.filter((copy, at) => !sorted.slice(0, at).some((newer) => replaces(newer, copy)));
}

/**
 * Whether a version keeps a guardian from saying that it holds everything. One holder is enough, unlike for a repair:
 * the others may be offline or restored, and a lie can only make the answer more cautious.
 */
export function isMissingAt(
  self: GuardianIndex,
  size: FederationSize,
  { isLiveHere, holders, retiredBy }: VersionReports,
): boolean {
  if (holders.includes(self) || retiredBy.includes(self) || size.hasClosingRejections(retiredBy)) return false;
  return isLiveHere || holders.length > 0;
}
