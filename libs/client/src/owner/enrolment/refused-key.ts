/** Recognises that guardians refuse a version because its owner key is reported stolen or has been replaced. */
import type { FederationSize } from '@wardkeep/protocol/internal';
import { RefusedError, rejectionsWith, TooFewGuardiansError, type Outcome } from '../../core/index.js';

const REPORTED = 'OWNER_KEY_OVERRIDDEN';
const REPLACED = 'OWNER_KEY_REPLACED';

export const isKeyReported = (error: unknown): boolean => error instanceof RefusedError && error.code === REPORTED;

/**
 * The error of a failed step. A refusal of the key may make the owner give it up, so it needs t guardians, even where
 * one refusal is enough to fail the step.
 *
 * @param usual - the error by the step's own rule
 */
export function weighKeyRefusals(
  usual: Error,
  { step, need, got }: { readonly step: string; readonly need: number; readonly got: number },
  outcomes: readonly Outcome<unknown>[],
  size: FederationSize,
): Error {
  const byCode = [REPORTED, REPLACED].map((code) => rejectionsWith(outcomes, code));
  const [agreed] = byCode.find((refusals) => refusals.length >= size.recoverThreshold) ?? [];
  if (agreed !== undefined) return agreed;
  const isAboutKey = byCode.flat().some((refusal) => refusal === usual);
  return isAboutKey ? new TooFewGuardiansError(step, need, got, outcomes) : usual;
}

/**
 * A guardian that lacks the recovered version cannot verify the take-over. It refuses the new key until it has fetched the
 * others' record, which it does about once a minute.
 */
export const mayLackTakeOver = (outcome: Outcome<unknown>): boolean =>
  outcome.kind === 'refused' && outcome.error.code === REPLACED;
