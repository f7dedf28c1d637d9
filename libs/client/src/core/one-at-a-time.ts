/** Keeps the calls that make a key or begin something from overlapping on one store (docs/adr/devices.md). */
import { equalBytes, SecretBytes } from '@wardkeep/crypto/internal';
import type { ClientContext } from './context.js';
import { createStoreQueue } from './state/store-queue.js';

type Caller = Pick<ClientContext, 'store' | 'signal'>;

interface RunningCall {
  readonly call: readonly unknown[];
  readonly signal: AbortSignal | undefined;
  readonly result: Promise<unknown>;
}

/** Wraps an operation. `call` is its name, followed by its arguments. */
type Guard = <T>(caller: Caller, call: readonly unknown[], work: () => Promise<T>) => Promise<T>;

/** Creates a guard by which a double tap has the outcome of the first tap. After an abort of that, the second runs itself. */
export function createRepeatGuard(): Guard {
  const byStore = new WeakMap<object, Set<RunningCall>>();
  const guard: Guard = async <T>(caller: Caller, call: readonly unknown[], work: () => Promise<T>) => {
    const running = byStore.get(caller.store) ?? new Set();
    byStore.set(caller.store, running);
    const first = [...running].find((each) => each.signal?.aborted !== true && isSame(each.call, call));
    if (first !== undefined) {
      await unlessAborted(first.result, caller.signal);
      return first.signal?.aborted === true ? guard(caller, call, work) : (first.result as Promise<T>);
    }
    const own = { call, signal: caller.signal, result: work() };
    running.add(own);
    return own.result.finally(() => running.delete(own));
  };
  return guard;
}

/** Creates a function that runs work one call at a time for each store. An abort ends the wait for earlier calls. */
export function createCallQueue(): <T>(caller: Caller, work: () => Promise<T>) => Promise<T> {
  const queue = createStoreQueue();
  return async ({ store, signal }, work) => {
    const earlier = queue(store, () => Promise.resolve());
    const result = queue(store, () => {
      signal?.throwIfAborted();
      return work();
    });
    // After an abort, the caller gets the same reason from the wait.
    result.catch(() => undefined);
    await unlessAborted(earlier, signal);
    return result;
  };
}

function createGuard(): Guard {
  const [guard, queue] = [createRepeatGuard(), createCallQueue()];
  return (caller, call, work) => guard(caller, call, () => queue(caller, work));
}

/** For the operations that stage, commit or drop a version. They must not call each other. */
export const oneSavingAtATime = createGuard();

/** For the operations that open or join a claim. */
export const oneClaimAtATime = createGuard();

function unlessAborted(waiting: Promise<unknown>, signal: AbortSignal | undefined): Promise<void> {
  return new Promise<void>((resolve) => {
    const done = (): void => {
      signal?.removeEventListener('abort', done);
      resolve();
    };
    signal?.addEventListener('abort', done);
    if (signal?.aborted === true) done();
    waiting.then(done, done);
  }).then(() => signal?.throwIfAborted());
}

/** Compares plain data, bytes and secrets by value, and anything else by identity. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a instanceof SecretBytes && b instanceof SecretBytes) return a.equals(b);
  if (a instanceof Uint8Array && b instanceof Uint8Array) return equalBytes(a, b);
  if (!isPlain(a) || !isPlain(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  return Object.keys({ ...a, ...b }).every((key) => isSame(a[key], b[key]));
}

const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype);
