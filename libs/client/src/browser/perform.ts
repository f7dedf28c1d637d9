/** Runs one operation in the worker. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { clientContext, type ClientContext } from '../core/index.js';
import { createRepeatGuard } from '../core/one-at-a-time.js';
import { OPERATIONS, type OperationName } from './operations.js';
import * as functions from './worker-functions.js';

export interface CallContext extends Pick<functions.WorkerContext, 'store' | 'signal' | 'onProgress' | 'onSecrets'> {
  /** Overrides the default `fetch` transport. */
  readonly transport?: ClientContext['transport'];
}

/** Milliseconds to wait for an exclusive operation of another tab, or for an aborted one that is still ending. */
const LOCK_WAIT_MS = 5000;

/** The lock would run a double tap's second call after the first, when the operation can no longer tell that it is a repeat. */
const BEGINNINGS: readonly OperationName[] = ['joinAndEnrol', 'enrol', 'resumeEnrolment', 'renew', 'openClaim'];
const unlessRepeated = createRepeatGuard();

/**
 * Runs an operation, under the cross-tab lock if it is exclusive.
 *
 * @throws InputError STATE_BUSY if the lock is not available in time; any error of the operation
 */
export async function perform(call: CallContext, operation: OperationName, args: readonly unknown[]): Promise<unknown> {
  await cryptoReady();
  const { store, onSecrets } = call;
  const withLock = <T>(work: () => Promise<T>): Promise<T> => store.alone(work, LOCK_WAIT_MS);
  const run = functions[operation] as (context: functions.WorkerContext, ...args: unknown[]) => Promise<unknown>;
  const work = (): Promise<unknown> => {
    call.signal?.throwIfAborted();
    return run({ ...clientContext(call), store, withLock, onSecrets }, ...args);
  };
  if (BEGINNINGS.includes(operation)) return unlessRepeated(call, [operation, ...args], () => withLock(work));
  return OPERATIONS[operation].isExclusive ? withLock(work) : work();
}
