/** The page's side of the browser client: forwards every operation to a worker. */
import type { BackupSecret } from '@wardkeep/protocol/internal';
import { expose, wrap } from 'comlink';
import type { Recovered, RecoverInput } from '../claimant/recover.js';
import type { ProgressListener } from '../core/index.js';
import { decodeValue } from './channel/codec.js';
import { type ChannelEnd, type PageApi, type Settled, toEndpoint, toMessage, type WorkerApi } from './channel/rpc.js';
import { BrowserError } from './errors.js';
import { OPERATIONS, type OperationName, type Operations } from './operations.js';
import { onStateChange } from './store/changes.js';

/** Optional last argument of every operation. */
export interface CallOptions {
  /** Aborts the call. It rejects with the signal's reason at once, and the worker stops as soon as it can. */
  readonly signal?: AbortSignal;
  readonly onProgress?: ProgressListener;
}

type Remote = {
  readonly [Name in keyof Operations]: (
    ...args: [...Parameters<Operations[Name]>, options?: CallOptions]
  ) => ReturnType<Operations[Name]>;
};

/**
 * The client in a page. Operations run in a worker, so the page stays responsive. Secrets in arguments are copied, and each side
 * wipes its own copy. Secrets in results belong to the page.
 */
export interface BrowserClient extends Remote {
  /** Listens for state changes made by any tab of this origin. Returns a function that unsubscribes. */
  onStateChange(listener: () => void): () => void;
  /** Terminates the worker. Running calls reject with WORKER_ENDED and can be resumed from the stored state. */
  close(): void;
}

/** The part of `Worker` that the client uses. */
export interface WorkerEnd extends ChannelEnd {
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
  addEventListener(type: 'error' | 'messageerror', listener: () => void): void;
  terminate(): void;
}

interface PendingCall {
  readonly reject: (error: unknown) => void;
  readonly onProgress: ProgressListener | undefined;
  readonly onSecrets: RecoverInput['onSecrets'];
  secrets?: readonly BackupSecret[];
}

/**
 * Starts the client in its own worker.
 *
 * @example
 * ```ts
 * const client = startClient();
 * const federation = await client.join(invite, { signal, onProgress: ({ step }) => console.log(step) });
 * ```
 * @throws BrowserError WORKER_FAILED if the browser has no workers
 */
export function startClient(): BrowserClient {
  if (typeof Worker === 'undefined') throw new BrowserError('WORKER_FAILED', 'this browser has no workers');
  // Bundlers recognise exactly this expression and emit the worker's file.
  return connectClient(new Worker(new URL('./client.worker.js', import.meta.url), { type: 'module' }));
}

/**
 * Like {@link startClient}, for a worker that the caller has created.
 *
 * @param worker - runs `client.worker.js` and serves no other client
 */
export function connectClient(worker: WorkerEnd): BrowserClient {
  const remote = wrap<WorkerApi>(toEndpoint(worker));
  const pending = new Map<number, PendingCall>();
  let lastId = 0;
  let ended: BrowserError | null = null;
  expose(pageApi(pending), toEndpoint(worker));

  // Comlink does not settle the calls of a dead worker.
  const end = (error: BrowserError): void => {
    ended ??= error;
    for (const call of pending.values()) call.reject(error);
    worker.terminate();
  };
  for (const type of ['error', 'messageerror'] as const) {
    worker.addEventListener(type, (cause?: unknown) => {
      end(new BrowserError('WORKER_FAILED', 'worker could not be loaded or has stopped', { cause }));
    });
  }

  const invoke = async (operation: OperationName, given: readonly unknown[]): Promise<unknown> => {
    const { argumentCount } = OPERATIONS[operation];
    const { signal, onProgress } = (given[argumentCount] ?? {}) as CallOptions;
    if (ended !== null) throw ended;
    signal?.throwIfAborted();
    const id = ++lastId;
    const { args, onSecrets } = splitListener(operation, given.slice(0, argumentCount));
    const onAbort = (): void => {
      void remote.abort(id);
      pending.get(id)?.reject(signal?.reason);
    };
    signal?.addEventListener('abort', onAbort, { once: true });
    try {
      const { isError, value } = await new Promise<Settled>((resolve, reject) => {
        pending.set(id, { reject, onProgress, onSecrets });
        remote.run(id, operation, toMessage(args)).then(resolve, reject);
      });
      const result = decodeValue(value);
      if (isError) throw result;
      const secrets = pending.get(id)?.secrets;
      return secrets === undefined ? result : { ...(result as Recovered), secrets };
    } finally {
      signal?.removeEventListener('abort', onAbort);
      pending.delete(id);
    }
  };
  const operations = Object.fromEntries(
    (Object.keys(OPERATIONS) as OperationName[]).map((operation) => [
      operation,
      (...args: readonly unknown[]) => invoke(operation, args),
    ]),
  ) as unknown as Remote;
  return Object.freeze({
    ...operations,
    onStateChange,
    close() {
      end(new BrowserError('WORKER_ENDED', 'worker was closed'));
    },
  });
}

/** Listeners run in a microtask, so that their errors surface on the page instead of being sent to the worker. */
function pageApi(pending: ReadonlyMap<number, PendingCall>): PageApi {
  return {
    progress(id, event) {
      queueMicrotask(() => pending.get(id)?.onProgress?.(event));
    },
    secrets(id, { value }, doubt) {
      const call = pending.get(id);
      if (call === undefined) return;
      const secrets = (call.secrets = decodeValue(value) as readonly BackupSecret[]);
      queueMicrotask(() => void call.onSecrets?.(secrets, doubt));
    },
  };
}

/** Functions cannot be posted, so the `onSecrets` of `recover` stays on the page. */
function splitListener(operation: OperationName, args: readonly unknown[]) {
  if (operation !== 'recover') return { args, onSecrets: undefined };
  const [{ onSecrets, ...input }] = args as readonly [RecoverInput];
  return { args: [input], onSecrets };
}
