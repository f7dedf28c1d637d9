/** Distinguishes guardians with other keys from unreachable ones. */
import { TooFewGuardiansError } from './errors.js';
import { summarizeOutcomes, type GuardianOutcome } from './rejections.js';

/** Whether no guardian gave a valid response, and some are ahead of this device or behind it. */
export const isInOtherEpoch = (guardians: readonly Pick<GuardianOutcome, 'outcome'>[]): boolean =>
  guardians.some(({ outcome }) => outcome === 'moved') && !guardians.some(({ outcome }) => outcome === 'ok');

/**
 * Whether guardians responded, but only with keys that this device does not accept. An operation has by then tried to
 * follow them. If that lasts, they were restored from files older than a reshare that the device has seen, or they are impostors.
 *
 * `FEDERATION_MOVED` rules that out: the federation is ahead of this device, which needs q guardians to confirm the later config.
 */
export const haveOtherKeys = (guardians: readonly GuardianOutcome[]): boolean =>
  isInOtherEpoch(guardians) && !guardians.some(({ code }) => code === 'FEDERATION_MOVED');

/** {@link haveOtherKeys} for an operation that failed. */
export const isOtherKeysError = (error: unknown): boolean =>
  error instanceof TooFewGuardiansError && haveOtherKeys(summarizeOutcomes(error.outcomes));
