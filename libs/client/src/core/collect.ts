/** Sends one request to several guardians concurrently. */
import { pause } from '@wardkeep/crypto/internal';
import { type ClientContext, type RetryPolicy, reportProgress } from './context.js';
import { isLost, mayHaveNewAddress, withEpochChange } from './failures.js';
import type { GuardianApi, RequestOptions } from './guardian-api.js';
import { UnreachableError } from './guardian-errors.js';
import { outcomeOfError, type OkOutcome, type Outcome } from './outcome.js';
import type { ProgressStep } from './progress.js';
import { isBusyCode, isCrowdedCode } from './passing-codes.js';
import { RoundWait } from './spare-time.js';
import { transferTimeMs } from './stall-timer.js';
import type { Transfer } from './transfer.js';

/** Calls one guardian once. Throws like GuardianApi, or ProtocolError if the response fails verification. */
export type GuardianCall<T> = (
  api: GuardianApi,
  options: RequestOptions & { readonly timeoutMs: number; readonly signal: AbortSignal },
) => Promise<T>;

/** Options of {@link collect}. */
export interface CollectOptions<T> extends Partial<RetryPolicy> {
  /** The step named in progress events. */
  readonly step: ProgressStep;
  /** Number of valid responses after which to stop waiting. Defaults to all guardians. */
  readonly need?: number;
  /** Replaces `need` when a count is not enough, for example when responses must be equal. */
  readonly isEnough?: (ok: readonly OkOutcome<T>[]) => boolean;
  /** Number of guardians to ask at first; others are added when one is slow or fails. Defaults to all. */
  readonly firstWave?: number;
  /** Once there are enough responses, waits for the others as long as the operation can spare. */
  readonly hearsOthers?: boolean | ((ok: readonly OkOutcome<T>[]) => boolean);
  /** With both `need` and `isEnough`: milliseconds after `need` responses at which the round ends, enough or not. */
  readonly graceMs?: number;
  /** Set if the requests or responses carry a large payload. */
  readonly transfer?: Transfer | undefined;
  /** Called as each outcome becomes final. */
  readonly onOutcome?: (outcome: Outcome<T>) => void;
}

/** Result of {@link collect}: one outcome per guardian, in input order. */
export interface Collected<T> {
  readonly outcomes: readonly Outcome<T>[];
  readonly ok: readonly OkOutcome<T>[];
  readonly enough: boolean;
}

/**
 * Calls several guardians concurrently, with timeouts, retries with jittered backoff, hedging, and an early end once
 * there are enough valid responses. A Byzantine guardian affects only its own outcome. Errors that no guardian caused
 * are rethrown.
 *
 * @param guardians - in order of preference; a repeated index is called once
 * @param call - calls one guardian and verifies its response; may be called again after an UnreachableError
 * @throws the reason of `context.signal` on abort
 */
export function collect<T>(
  context: ClientContext,
  guardians: readonly GuardianApi[],
  call: GuardianCall<T>,
  options: CollectOptions<T>,
): Promise<Collected<T>> {
  return new FanOut(context, guardians, call, options).run();
}

class FanOut<T> {
  readonly #context: ClientContext;
  readonly #call: GuardianCall<T>;
  readonly #options: CollectOptions<T>;
  readonly #retryPolicy: RetryPolicy;
  readonly #guardians: readonly GuardianApi[];
  readonly #unasked: GuardianApi[];
  readonly #outcomes = new Map<number, Outcome<T>>();
  /** The last failures of guardians that are being tried again. Reported if the fan-out ends first. */
  readonly #failures = new Map<number, Outcome<T>>();
  readonly #wait: RoundWait;
  readonly #stop = new AbortController();
  readonly #signal: AbortSignal;
  #finish: () => void = () => undefined;
  #fail: (error: unknown) => void = () => undefined;

  constructor(
    context: ClientContext,
    guardians: readonly GuardianApi[],
    call: GuardianCall<T>,
    options: CollectOptions<T>,
  ) {
    this.#context = context;
    this.#call = call;
    this.#options = options;
    this.#retryPolicy = { ...context.patience, ...options };
    this.#guardians = [...new Map(guardians.map((guardian) => [guardian.index, guardian])).values()];
    this.#wait = new RoundWait(context);
    this.#unasked = this.#wait.slowLast(this.#guardians);
    this.#signal =
      context.signal === undefined ? this.#stop.signal : AbortSignal.any([this.#stop.signal, context.signal]);
  }

  async run(): Promise<Collected<T>> {
    this.#context.signal?.throwIfAborted();
    const onAbort = (): void => this.#fail(this.#context.signal?.reason);
    try {
      await new Promise<void>((resolve, reject) => {
        this.#finish = () => {
          this.#wait.note([]);
          this.#stop.abort();
          resolve();
        };
        this.#fail = reject;
        this.#context.signal?.addEventListener('abort', onAbort, { once: true });
        const wave = Math.min(this.#options.firstWave ?? this.#guardians.length, this.#guardians.length);
        for (let started = 0; started < wave; started++) this.#askNext();
        if (this.#unasked.length > 0) void this.#hedge();
        if (this.#guardians.length === 0) resolve();
      });
    } finally {
      this.#context.signal?.removeEventListener('abort', onAbort);
      this.#stop.abort();
    }
    for (const places of new Set(this.#guardians.map((guardian) => guardian.places))) await places?.save(this.#context);
    const enough = this.#isEnough();
    const outcomes = this.#guardians.map(({ index }): Outcome<T> => {
      const failure = this.#failures.get(index);
      // One who has asked the device to wait for its turn is merely slow, unless that explains why there are too few.
      const isLate = enough && failure?.kind === 'unreachable' && isCrowdedCode(failure.error.problemCode);
      return this.#outcomes.get(index) ?? (failure === undefined || isLate ? { index, kind: 'skipped' } : failure);
    });
    return { outcomes, ok: okOf(outcomes), enough };
  }

  /** Adds one guardian after every hedging interval. */
  async #hedge(): Promise<void> {
    while (this.#unasked.length > 0) {
      await this.#sleep(this.#retryPolicy.hedgeAfterMs);
      if (this.#signal.aborted) return;
      this.#askNext();
    }
  }

  #askNext(): void {
    const guardian = this.#unasked.shift();
    if (guardian === undefined) return;
    this.#ask(guardian).then(
      (outcome) => this.#settle(withEpochChange(guardian, outcome)),
      (error: unknown) => this.#fail(error),
    );
  }

  async #ask(guardian: GuardianApi): Promise<Outcome<T>> {
    await pause();
    const begun = this.#context.clock.now();
    for (let tried = 0, failed = 0; ; tried++) {
      const outcome = await this.#askFollowingAddress(guardian);
      if (outcome.kind !== 'unreachable' || outcome.error.problemCode !== undefined) this.#wait.hear(guardian);
      if (outcome.kind !== 'unreachable' || this.#signal.aborted) return outcome;
      const { problemCode } = outcome.error;
      if (!this.#mayRetry(outcome.error, failed, this.#context.clock.now() - begun)) return outcome;
      // Waiting for a turn leaves the retries for a later timeout, which a crowd makes likely.
      if (!isCrowdedCode(problemCode)) failed += 1;
      const [about, waitMs] = [
        { step: this.#options.step, index: outcome.index },
        this.#backoffMs(tried, outcome.error),
      ];
      if (problemCode === 'FEDERATION_FROZEN') reportProgress(this.#context, { ...about, state: 'renewing' });
      if (isCrowdedCode(problemCode)) reportProgress(this.#context, { ...about, state: 'waiting', waitMs });
      this.#askNext();
      await this.#sleep(waitMs);
    }
  }

  /**
   * A frozen guardian resumes in the next epoch, and a crowded one serves some requests, so both are retried for a
   * period. A guardian that names a longer wait than is left is not asked again, so that the user learns of the wait at once.
   */
  #mayRetry({ problemCode, retryAfterMs = 0 }: UnreachableError, failed: number, elapsedMs: number): boolean {
    const { retries, timeoutMs } = this.#retryPolicy;
    if (problemCode === 'FEDERATION_FROZEN') return elapsedMs < MAX_FREEZE_MS;
    if (isCrowdedCode(problemCode)) return elapsedMs + retryAfterMs < CROWDED_PATIENCE * retries * timeoutMs;
    return failed < retries && !(isBusyCode(problemCode) && retryAfterMs > retries * timeoutMs);
  }

  /** If the guardian fails at its known address, asks its peers for a newer signed announcement and retries there. */
  async #askFollowingAddress(guardian: GuardianApi): Promise<Outcome<T>> {
    for (;;) {
      const { urls, places } = guardian;
      const outcome = await this.#outcomeOf(guardian);
      if (places === null || !mayHaveNewAddress(outcome) || this.#signal.aborted) return outcome;
      this.#askNext();
      if (guardian.urls === urls && !(await places.findNewer(this.#context, guardian))) return outcome;
    }
  }

  async #outcomeOf(guardian: GuardianApi): Promise<Outcome<T>> {
    try {
      return { index: guardian.index, kind: 'ok', value: await this.#askOnce(guardian) };
    } catch (error) {
      const outcome = outcomeOfError(guardian.index, error);
      if (outcome === null) throw error;
      if (outcome.kind !== 'refused' && !this.#signal.aborted) this.#failures.set(guardian.index, outcome);
      return outcome;
    }
  }

  #askOnce(guardian: GuardianApi): Promise<T> {
    const { transfer } = this.#options;
    if (transfer === undefined) return this.#askInTime(guardian, {});
    const { bytes } = transfer;
    return transfer.run(guardian.index, (onBytes) => this.#askInTime(guardian, { payload: { bytes, onBytes } }));
  }

  /** Races against a timer, so that a transport that ignores its signal cannot block the fan-out. */
  async #askInTime(guardian: GuardianApi, options: Pick<RequestOptions, 'payload'>): Promise<T> {
    if (this.#signal.aborted) throw new UnreachableError(guardian.index, 'GUARDIAN_TIMEOUT');
    const { timeoutMs } = this.#retryPolicy;
    const over = new AbortController();
    const signal = AbortSignal.any([this.#signal, over.signal]);
    const limitMs = timeoutMs + guardian.urls.length * transferTimeMs(options.payload?.bytes ?? 0);
    const tooLate = this.#context.clock.sleep(limitMs, signal).then(() => {
      throw new UnreachableError(guardian.index, 'GUARDIAN_TIMEOUT');
    });
    try {
      return await Promise.race([this.#call(guardian, { ...options, timeoutMs, signal }), tooLate]);
    } finally {
      tooLate.catch(() => undefined);
      over.abort();
    }
  }

  /** Uses a derived signal, because dozens of listeners on one signal trigger Node's leak warning. */
  #sleep(ms: number): Promise<void> {
    return this.#context.clock.sleep(ms, AbortSignal.any([this.#signal]));
  }

  /** At least `Retry-After`, up to the timeout unless he is crowded. The random part comes on top, so that clients do not retry in step. */
  #backoffMs(tried: number, { retryAfterMs = 0, problemCode }: UnreachableError): number {
    const longest = this.#retryPolicy.backoffMs * 2 ** Math.min(tried, MAX_BACKOFF_DOUBLINGS);
    const jitter = (this.#context.rng.bytes(1)[0] ?? 0) / 255;
    const asked = isCrowdedCode(problemCode) ? retryAfterMs : Math.min(retryAfterMs, this.#retryPolicy.timeoutMs);
    return Math.round(Math.max(longest / 2, asked) + (longest / 2) * jitter);
  }

  #settle(outcome: Outcome<T>): void {
    if (this.#stop.signal.aborted) return;
    this.#outcomes.set(outcome.index, outcome);
    reportProgress(this.#context, {
      step: this.#options.step,
      state: 'answered',
      index: outcome.index,
      outcome: outcome.kind,
      ...(outcome.kind === 'unreachable' && isBusyCode(outcome.error.problemCode) && { isBusy: true }),
    });
    this.#options.onOutcome?.(outcome);
    if (outcome.kind !== 'ok') this.#askNext();
    if (this.#outcomes.size === this.#guardians.length) this.#finish();
    else this.#considerEnding(outcome);
  }

  #considerEnding({ kind }: Outcome<T>): void {
    const { hearsOthers = false, need, graceMs, firstWave } = this.#options;
    const outcomes = [...this.#outcomes.values()];
    const [ok, isEnough] = [okOf(outcomes), this.#isEnough()];
    if (isEnough && !(typeof hearsOthers === 'boolean' ? hearsOthers : hearsOthers(ok))) {
      this.#finish();
      return;
    }
    if (graceMs !== undefined && kind === 'ok' && ok.length === need) this.#finishAfter(graceMs);
    const couldEnd = isEnough || isLost(outcomes, this.#guardians);
    if (couldEnd) while (this.#unasked.length > 0) this.#askNext();
    const awaited = this.#guardians.filter((each) => !this.#outcomes.has(each.index) && !this.#unasked.includes(each));
    if (couldEnd) this.#finishAfter(this.#wait.spareFor(awaited));
    else if (firstWave !== undefined) this.#wait.note(awaited);
  }

  #finishAfter(ms: number): void {
    if (ms <= 0) this.#finish();
    else if (ms < Infinity) void this.#sleep(ms).then(() => this.#finish());
  }

  #isEnough(): boolean {
    const ok = okOf([...this.#outcomes.values()]);
    if (this.#options.isEnough !== undefined) return this.#options.isEnough(ok);
    return ok.length >= (this.#options.need ?? this.#guardians.length);
  }
}

function okOf<T>(outcomes: readonly Outcome<T>[]): readonly OkOutcome<T>[] {
  return outcomes.filter((outcome) => outcome.kind === 'ok');
}

const MAX_BACKOFF_DOUBLINGS = 5;
/** Times the patience for a silent guardian: two minutes by default, in which a small node serves a whole meeting. */
const CROWDED_PATIENCE = 4;
/** Upper bound for an epoch transition, in milliseconds. By then the guardians have committed or aborted it. */
const MAX_FREEZE_MS = 15 * 60_000;
