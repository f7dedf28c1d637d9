/** Finds the reason that guardians give for a failure, so that nobody blames the connection for it. */
import type { Outcome } from './outcome.js';
import { PASSING_CODES } from './passing-codes.js';

/** Why guardians that responded did not serve a request. */
export interface SharedReason {
  /** The guardians' error code, such as `RATE_LIMITED`. */
  readonly code: string;
  /** Milliseconds until enough of them expect to serve it; absent if they name no wait. */
  readonly retryAfterMs?: number;
}

/**
 * The most common passing reason, if the request would have succeeded but for such reasons. Otherwise too few guardians were
 * reached, and waiting for these would not help.
 *
 * @param lacking - how many more valid responses were needed
 */
export function findPassingReason(outcomes: readonly Outcome<unknown>[], lacking: number): SharedReason | null {
  const given = outcomes.flatMap((outcome) => {
    if (outcome.kind !== 'unreachable') return [];
    const { problemCode: code, retryAfterMs = 0 } = outcome.error;
    return code !== undefined && PASSING_CODES.has(code) ? [{ code, retryAfterMs }] : [];
  });
  // Only the guardians with the shortest waits are needed, so one guardian cannot lengthen the wait of the others.
  const last = given.toSorted((a, b) => a.retryAfterMs - b.retryAfterMs)[lacking - 1];
  const [commonest] = largestGroup(given);
  if (last === undefined || commonest === undefined) return null;
  return { code: commonest.code, ...(last.retryAfterMs > 0 && { retryAfterMs: last.retryAfterMs }) };
}

/** A final rejection by most of the guardians, or else a passing reason. One guardian alone cannot name a final one. */
export function findSharedReason(outcomes: readonly Outcome<unknown>[], lacking: number): SharedReason | null {
  const rejections = largestRejection(outcomes);
  const [first] = rejections;
  if (first !== undefined && 2 * rejections.length > outcomes.length) return { code: first.code };
  return findPassingReason(outcomes, lacking);
}

/** The final rejections with the most common code. */
export const largestRejection = (outcomes: readonly Outcome<unknown>[]) =>
  largestGroup(outcomes.flatMap((outcome) => (outcome.kind === 'refused' ? [outcome.error] : [])));

function largestGroup<T extends { readonly code: string }>(given: readonly T[]): readonly T[] {
  const groups = given.map(({ code }) => given.filter((each) => each.code === code));
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}
