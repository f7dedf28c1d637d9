/** Recognises that guardians refuse a version because its owner key is reported stolen. */
import type { FederationSize } from '@wardkeep/protocol/internal';
import { RefusedError, rejectionsWith, TooFewGuardiansError, type Outcome } from '../../core/index.js';

const CODE = 'OWNER_KEY_OVERRIDDEN';

export const isKeyReported = (error: unknown): boolean => error instanceof RefusedError && error.code === CODE;

/**
 * The error of a step that failed with such a refusal; null without one. The refusal ends the enrolment, and may make the owner
 * give up her key, so it needs t guardians.
 */
export function findReportedKeyError(
  { step, need, got }: { readonly step: string; readonly need: number; readonly got: number },
  outcomes: readonly Outcome<unknown>[],
  size: FederationSize,
): Error | null {
  const refusals = rejectionsWith(outcomes, CODE);
  const [first] = refusals;
  if (first === undefined) return null;
  return refusals.length >= size.recoverThreshold ? first : new TooFewGuardiansError(step, need, got, outcomes);
}
