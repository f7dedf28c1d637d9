/** Turns the outcomes of a fan-out into errors and summaries. */
import { TooFewGuardiansError } from './errors.js';
import type { RefusedError, UnreachableError } from './guardian-errors.js';
import type { Outcome } from './outcome.js';
import { isBusyCode } from './passing-codes.js';
import { findSharedReason, largestRejection } from './shared-reason.js';

/**
 * Builds the error for a fan-out that missed its threshold.
 *
 * @returns a RefusedError if so many guardians gave one final rejection that the rest cannot reach the threshold;
 *   otherwise TooFewGuardiansError, whose code is the guardians' reason if they share one
 */
export function quorumError(
  step: string,
  needed: number,
  outcomes: readonly Outcome<unknown>[],
): RefusedError | TooFewGuardiansError {
  const rejections = largestRejection(outcomes);
  const [first] = rejections;
  if (first !== undefined && rejections.length > outcomes.length - needed) return first;
  const got = outcomes.filter((outcome) => outcome.kind === 'ok').length;
  return new TooFewGuardiansError(step, needed, got, outcomes, findSharedReason(outcomes, needed - got));
}

/** The rejections with the given code. */
export function rejectionsWith(outcomes: readonly Outcome<unknown>[], code: string): readonly RefusedError[] {
  return outcomes.flatMap((outcome) =>
    outcome.kind === 'refused' && outcome.error.code === code ? [outcome.error] : [],
  );
}

/** One guardian's outcome, without its response. */
export interface GuardianOutcome {
  readonly index: number;
  readonly outcome: Outcome<unknown>['kind'];
  /** The guardian's error code, or the code of the failed check. */
  readonly code?: string;
}

/** Whether to show a guardian as offline. One that has asked to wait is not. */
export const isOffline = ({ outcome, code }: GuardianOutcome): boolean =>
  outcome === 'unreachable' && !isBusyCode(code);

/** Whether a guardian was asked in a round that hears all, and had not responded when enough others had. */
export const isSlow = ({ outcome }: GuardianOutcome): boolean => outcome === 'skipped';

/** Reduces outcomes to plain data for display. */
export function summarizeOutcomes(outcomes: readonly Outcome<unknown>[]): readonly GuardianOutcome[] {
  return outcomes.map((outcome) => {
    const { index, kind } = outcome;
    if (outcome.kind === 'refused') return { index, outcome: kind, code: outcome.error.code };
    if (outcome.kind === 'invalid' || outcome.kind === 'moved')
      return { index, outcome: kind, code: outcome.error.reason };
    if (outcome.kind === 'unreachable') return { index, outcome: kind, code: unreachableCode(outcome.error) };
    return { index, outcome: kind };
  });
}

const unreachableCode = (error: UnreachableError): string => error.problemCode ?? error.code;
