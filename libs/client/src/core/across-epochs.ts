/** Repeats an operation when the federation changes epoch during it. */
import type { Membership } from '@wardkeep/protocol/internal';
import { refreshFederation } from './refresh-federation.js';
import type { ClientContext } from './context.js';
import { TooFewGuardiansError } from './errors.js';
import { MovedError, RefusedError } from './guardian-errors.js';
import type { JoinedFederation } from './federation.js';
import { hasEpochMismatch } from './outcome.js';
/** The limit applies per operation. */
export const MAX_EPOCH_TRANSITIONS = 2;

/**
 * Runs `work` with the current guardians. If one of them reports another epoch, refreshes the federation and runs
 * `work` again. An epoch mismatch neither costs a guess nor marks a guardian as faulty.
 *
 * @param work - must be safe to repeat
 * @param suggestsNewEpoch - checks a result, for work that can succeed despite an epoch transition
 * @param failedByNewEpoch - checks whether an epoch transition may have caused an error
 * @returns the result of the last run
 * @throws the error of the last run, and as {@link refreshFederation}
 */
export async function acrossEpochs<T>(
  context: ClientContext,
  federation: JoinedFederation,
  work: (federation: JoinedFederation) => Promise<T>,
  suggestsNewEpoch: (result: T) => boolean = () => false,
  failedByNewEpoch: (error: unknown) => boolean = isEpochMismatch,
): Promise<T> {
  let current = federation;
  for (let transitions = 0; ; transitions++) {
    const done = await attempt(current, work);
    const isMoved = 'error' in done ? failedByNewEpoch(done.error) : suggestsNewEpoch(done.result);
    const after =
      isMoved && transitions < MAX_EPOCH_TRANSITIONS ? await refreshIfChanged(context, current, done) : null;
    if (after !== null) current = after;
    else if ('error' in done) throw done.error;
    else return done.result;
  }
}
type Done<T> = { readonly result: T } | { readonly error: unknown };

async function attempt<T>(
  federation: JoinedFederation,
  work: (federation: JoinedFederation) => Promise<T>,
): Promise<Done<T>> {
  try {
    return { result: await work(federation) };
  } catch (error) {
    return { error };
  }
}

/** @returns the refreshed federation; null if no guardian proves a change */
async function refreshIfChanged(
  context: ClientContext,
  { membership }: JoinedFederation,
  done: Done<unknown>,
): Promise<JoinedFederation | null> {
  try {
    const after = await refreshFederation(context, membership.federationId);
    return hasChangedKeys(after.membership, membership) ? after : null;
  } catch (error) {
    // One guardian that claims another epoch must not fail work that has already succeeded.
    if ('result' in done && error instanceof TooFewGuardiansError) return null;
    throw error;
  }
}

/** True if an operation failed because guardians are in a different epoch from this device. */
export function isEpochMismatch(error: unknown): boolean {
  if (error instanceof TooFewGuardiansError) return hasEpochMismatch(error.outcomes);
  return error instanceof MovedError || (error instanceof RefusedError && error.code === 'EPOCH_OVER');
}

/** Whether a refresh has added or dropped a signing key, after a reshare or a restore. */
export function hasChangedKeys(after: Membership, before: Membership): boolean {
  return (
    after.current.id !== before.current.id ||
    [...before.instances, ...after.instances].some(({ key }) => before.hasKey(key) !== after.hasKey(key))
  );
}
