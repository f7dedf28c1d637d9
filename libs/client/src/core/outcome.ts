/** The outcome of a request to one guardian. */
import { CryptoError } from '@wardkeep/crypto/internal';
import { ProtocolError } from '@wardkeep/protocol/internal';
import { InvalidAnswerError, MovedError, RefusedError, UnreachableError } from './guardian-errors.js';
import { PASSING_CODES } from './passing-codes.js';

/** A valid response. */
export interface OkOutcome<T> {
  readonly index: number;
  readonly kind: 'ok';
  readonly value: T;
}

export type Outcome<T> =
  | OkOutcome<T>
  | { readonly index: number; readonly kind: 'refused'; readonly error: RefusedError }
  /** The guardian is silent, or has said "not now" with the error's `problemCode`. */
  | { readonly index: number; readonly kind: 'unreachable'; readonly error: UnreachableError }
  | { readonly index: number; readonly kind: 'invalid'; readonly error: InvalidAnswerError }
  /** The guardian is in a different epoch. Counts as neither valid nor invalid. */
  | { readonly index: number; readonly kind: 'moved'; readonly error: MovedError }
  /** The response was no longer needed. The guardian was not asked, or is slower than the others; he may well be up. */
  | { readonly index: number; readonly kind: 'skipped' };

export type OutcomeKind = Outcome<unknown>['kind'];

/**
 * Classifies an error from a request to one guardian. A failed verification is attributed to that guardian.
 *
 * @returns null if the guardian did not cause the error, which the caller must rethrow
 */
export function outcomeOfError(
  index: number,
  error: unknown,
): Exclude<Outcome<never>, { kind: 'ok' | 'skipped' }> | null {
  const moved = movedError(index, error);
  if (moved !== null) return { index, kind: 'moved', error: moved };
  if (error instanceof RefusedError) return outcomeOfRejection(index, error);
  if (error instanceof UnreachableError) return { index, kind: 'unreachable', error };
  if (error instanceof InvalidAnswerError) return { index, kind: 'invalid', error };
  if (error instanceof ProtocolError || error instanceof CryptoError) {
    const invalid = new InvalidAnswerError(index, error.code, error.message, { cause: error });
    return { index, kind: 'invalid', error: invalid };
  }
  return null;
}

/** A statement's own result can say "not now" in a successful response. That is no more final than a status of 429 or 503. */
function outcomeOfRejection(index: number, error: RefusedError) {
  if (!PASSING_CODES.has(error.code)) return { index, kind: 'refused', error } as const;
  const { retryAfter } = error.extras;
  const retryAfterMs = typeof retryAfter === 'number' ? retryAfter * 1000 : undefined;
  const busy = new UnreachableError(index, 'GUARDIAN_BUSY', { problemCode: error.code, retryAfterMs, cause: error });
  return { index, kind: 'unreachable', error: busy } as const;
}

/** Rejections from a node whose epoch has ended or that is no longer a guardian. */
const EPOCH_REJECTION_CODES: ReadonlySet<string> = new Set([
  'EPOCH_OVER',
  'FEDERATION_MOVED',
  'INSTANCE_SUPERSEDED',
  'WRONG_EPOCH',
]);
/** Verification failures for a statement from an unknown or ended epoch or generation. */
const EPOCH_MISMATCH_CODES: ReadonlySet<string> = new Set([
  'WRONG_EPOCH',
  'EPOCH_OVER',
  'GENERATION_UNKNOWN',
  'GENERATION_SUPERSEDED',
]);

function movedError(index: number, error: unknown): MovedError | null {
  if (error instanceof MovedError) return error;
  const isMoved =
    (error instanceof RefusedError && EPOCH_REJECTION_CODES.has(error.code)) ||
    (error instanceof ProtocolError && EPOCH_MISMATCH_CODES.has(error.code));
  return isMoved ? new MovedError(index, error.code, { cause: error }) : null;
}

/** True if any guardian is in a different epoch from this device. */
export function hasEpochMismatch(outcomes: readonly Outcome<unknown>[]): boolean {
  return outcomes.some(({ kind }) => kind === 'moved');
}

/** Lists the guardians whose responses were invalid, with the reason. */
export function culpritsOf(
  outcomes: readonly Outcome<unknown>[],
): readonly { readonly index: number; readonly reason: string }[] {
  return outcomes.flatMap((outcome) =>
    outcome.kind === 'invalid' ? [{ index: outcome.index, reason: outcome.error.reason }] : [],
  );
}
