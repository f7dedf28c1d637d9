/** Detects that the device's clock caused a rejection. */
import { LIMITS } from '@wardkeep/protocol/internal';
import { median } from './agree.js';
import { collect } from './collect.js';
import type { ClientContext } from './context.js';
import type { GuardianApi } from './guardian-api.js';
import { RefusedError } from './guardian-errors.js';
import type { Outcome } from './outcome.js';

/** True if a guardian refused a request for its date. */
export const isClockRefusal = (error: unknown): boolean =>
  error instanceof RefusedError && ['CLOCK_SKEW', 'CHECK_UP_EXPIRED'].includes(error.code);

/**
 * If any guardian rejected a timestamp, compares the device's clock with the guardians' clocks. Uses the median, so
 * that a minority cannot skew the result. The times are unsigned, so the result only serves to explain a failure.
 *
 * @param outcomes - outcomes of a request that was just signed
 * @returns milliseconds by which the device is ahead (negative if behind); null if its clock is not the cause
 */
export async function findClockSkew(
  context: ClientContext,
  guardians: readonly GuardianApi[],
  outcomes: readonly Outcome<unknown>[],
): Promise<number | null> {
  if (!outcomes.some((outcome) => outcome.kind === 'refused' && isClockRefusal(outcome.error))) return null;
  const { ok } = await collect(
    context,
    guardians,
    async (guardian, options) => context.clock.now() - (await guardian.federation(options)).node.time,
    { step: 'check-up', retries: 0, need: Math.floor(guardians.length / 2) + 1, hearsOthers: true },
  );
  const ahead = median(ok.map(({ value }) => value));
  return Math.abs(ahead) <= LIMITS.clockSkewSeconds * 1000 ? null : ahead;
}
