/** Distinguishes guardians with other keys from unreachable ones. */
import { TooFewGuardiansError } from './errors.js';
import { summarizeOutcomes, type GuardianOutcome } from './rejections.js';

/**
 * Whether guardians responded, but only with keys that this device does not accept. An operation has by then tried to
 * follow them. If that lasts, they were restored from files older than a reshare that the device has seen, or they are impostors.
 */
export const haveOtherKeys = (guardians: readonly Pick<GuardianOutcome, 'outcome'>[]): boolean =>
  guardians.some(({ outcome }) => outcome === 'moved') && !guardians.some(({ outcome }) => outcome === 'ok');

/** {@link haveOtherKeys} for an operation that failed. */
export const isOtherKeysError = (error: unknown): boolean =>
  error instanceof TooFewGuardiansError && haveOtherKeys(summarizeOutcomes(error.outcomes));
