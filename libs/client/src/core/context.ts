/** The dependencies of every operation: clock, randomness, transport, store and retry policy. */
import { systemRng, type Rng } from '@wardkeep/crypto/internal';
import type { ProgressEvent, ProgressListener, ProgressStep } from './progress.js';
import type { DeviceStore } from './state/store.js';
import { fetchTransport, type GuardianTransport } from './transport.js';

/** Source of time. Injected, so that tests can control it. */
export interface Clock {
  /** @returns milliseconds since 1970-01-01 UTC */
  now(): number;
  /** @param signal - ends the wait early; the promise still resolves */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** The device's clock. */
export const systemClock: Clock = Object.freeze({
  now: () => Date.now(),
  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted === true) {
        resolve();
        return;
      }
      const done = (): void => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', done);
        resolve();
      };
      const timer = setTimeout(done, ms);
      signal?.addEventListener('abort', done);
    });
  },
});

/** Timeouts, retries and hedging for requests to guardians. */
export interface RetryPolicy {
  /** Timeout of one request, in milliseconds. For a large payload, it limits the time without progress. */
  readonly timeoutMs: number;
  /** Number of retries for an unreachable guardian. One who has too many requests is retried for `4 × retries × timeoutMs`. */
  readonly retries: number;
  /** Delay before the first retry, in milliseconds. Doubles with each retry, with jitter. */
  readonly backoffMs: number;
  /** Milliseconds to wait for a slow guardian before also asking another. */
  readonly hedgeAfterMs: number;
  /**
   * Milliseconds that a whole operation waits for guardians whom it does not need, once enough others have responded. A
   * guardian who takes longer has the outcome `skipped`. Defaults to 1500.
   */
  readonly spareMs?: number;
}

const DEFAULT_RETRY_POLICY: RetryPolicy = Object.freeze({
  timeoutMs: 15_000,
  retries: 2,
  backoffMs: 250,
  hedgeAfterMs: 1500,
});

/** The first argument of every operation. Create it with {@link clientContext}. */
export interface ClientContext {
  readonly transport: GuardianTransport;
  readonly store: DeviceStore;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly patience: RetryPolicy;
  readonly onProgress?: ProgressListener | undefined;
  /** Aborts the operation. It can be resumed from the stored state. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Creates a context. Only the store is required.
 *
 * @example
 * ```ts
 * const context = clientContext({
 *   store: await fileStore('./device'),
 *   patience: { timeoutMs: 30_000 },
 *   onProgress: ({ step, state }) => console.log(step, state),
 * });
 * ```
 */
export function clientContext(
  options: Pick<ClientContext, 'store'> &
    Partial<Omit<ClientContext, 'store' | 'patience'>> & { readonly patience?: Partial<RetryPolicy> },
): ClientContext {
  return {
    store: options.store,
    transport: options.transport ?? fetchTransport(),
    clock: options.clock ?? systemClock,
    rng: options.rng ?? systemRng,
    patience: { ...DEFAULT_RETRY_POLICY, ...options.patience },
    onProgress: options.onProgress,
    signal: options.signal,
  };
}

/** Calls the progress listener and ignores its errors. */
export function reportProgress(context: Pick<ClientContext, 'onProgress'>, event: ProgressEvent): void {
  try {
    context.onProgress?.(event);
  } catch {
    // A listener that throws must not stop a recovery.
  }
}

/** Runs `work` between a `begun` and a `done` progress event. */
export async function withProgress<T>(context: ClientContext, step: ProgressStep, work: () => Promise<T>): Promise<T> {
  reportProgress(context, { step, state: 'begun' });
  const result = await work();
  reportProgress(context, { step, state: 'done' });
  return result;
}
