import { randomUUID } from 'node:crypto';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import { Clock, ClockWatch } from '../clock/clock.js';
import { RNG } from '../clock/rng.js';
import type { Tx } from '../database/index.js';
import { LOG, type Log } from '../logging/logger.js';
import { DeadlineError } from '../tasks/deadline.js';
import { backoff, RepeatingTask } from '../tasks/repeating-task.js';
import { TaskRegistry } from '../tasks/task-registry.js';
import { type Busy, type LeasedMessage, type OutboxMessage, OutboxRepository, STOPPED } from './outbox.repository.js';

/** One delivery attempt of a message. */
export type Delivery = {
  readonly destination: string;
  readonly payload: Uint8Array;
  /** Number of failed attempts so far. */
  readonly attempts: number;
  /** Aborted when the node stops or the lane's time limit is reached. */
  readonly signal: AbortSignal;
};

/** Delivers one message. Resolves if it was delivered or is obsolete; throws to be retried. */
export type Sender = (delivery: Delivery) => Promise<void>;

/** Thrown by a sender to delay the retry beyond the usual backoff. */
export class RetryLaterError extends Error {
  /** @param notBefore - In Unix milliseconds. */
  constructor(
    message: string,
    readonly notBefore: number,
  ) {
    super(message);
  }
}

/** Thrown by a sender to keep a message, without retries, until {@link OutboxService.retryFailed} or its expiry. */
export class DeliveryStoppedError extends RetryLaterError {
  constructor(message: string) {
    super(message, STOPPED);
  }
}

/** Each lane has its own slots, so that slow deliveries in one never hold up a warning in another. */
const LANES = {
  prompt: { slots: 16, limitMs: 55_000, isOnePerDestination: false },
  mail: { slots: 16, limitMs: 30 * 60_000, isOnePerDestination: false },
  'bulk-mail': { slots: 4, limitMs: 30 * 60_000, isOnePerDestination: false },
  // Four uploads on a 1 Mbit/s line each get nearly twice the minimum rate. That rate limits them, not this time.
  transfers: { slots: 4, limitMs: 2 * 3_600_000, isOnePerDestination: true },
} as const;
type Lane = keyof typeof LANES;
type Sending = { readonly lane: Lane; readonly message: LeasedMessage; readonly done: Promise<void> };

/** A running delivery renews its lease, so this is only how long a message waits after a crash. */
const LEASE_MS = 60_000;
const POLL_MS = 5000;
const MIN_PAUSE_MS = 20;

/**
 * A transactional outbox. Enqueue a message in the same transaction as the change that it reports, so that both are
 * durable or neither is. Delivery is at least once, so receivers must be idempotent.
 */
@Injectable()
export class OutboxService implements OnApplicationBootstrap {
  readonly #owner = randomUUID();
  readonly #senders = new Map<string, { readonly send: Sender; readonly lane: Lane }>();
  readonly #sending = new Map<number, Sending>();
  readonly #watch = new ClockWatch();
  readonly #task: RepeatingTask;
  #findTime = (): Promise<number | null> => Promise.resolve(this.clock.now());

  constructor(
    private readonly messages: OutboxRepository,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
    private readonly taskRegistry: TaskRegistry,
  ) {
    this.#task = this.taskRegistry.create({
      work: (signal) => this.#take(signal),
      everyMs: POLL_MS,
      retryMs: POLL_MS,
      onFailure: (error) => this.log.error({ err: error }, 'outbox cannot be read'),
    });
    taskRegistry.onShutdown('drain', () => this.stop());
  }

  /** Registers the sender for a kind of message. A lease ensures that only one process sends a message at a time. */
  register(kind: string, send: Sender, { lane = 'prompt' }: { readonly lane?: Lane } = {}): void {
    if (this.#senders.has(kind)) throw new Error(`outbox kind ${kind} already has a sender`);
    this.#senders.set(kind, { send, lane });
  }

  /** Registers the time as of which expired messages are removed. While it is null, all are kept. */
  expireAsOf(findTime: () => Promise<number | null>): void {
    this.#findTime = findTime;
  }

  /** Enqueues a message, to be sent once the transaction commits. */
  async enqueue(tx: Tx, message: OutboxMessage): Promise<void> {
    await this.messages.insert(tx, message, this.clock.now());
    tx.afterCommit(() => this.wake());
  }

  /** Retries all messages for a destination immediately, for example when it is reachable again. */
  async retryNow(destination: string): Promise<void> {
    await this.messages.hurry(destination, this.clock.now());
    this.wake();
  }

  /** Retries the failed messages of some kinds once the transaction commits, and restarts their backoff. */
  async retryFailed(tx: Tx, kinds: readonly string[]): Promise<void> {
    await this.messages.resetFailed(tx, kinds, this.clock.now());
    tx.afterCommit(() => this.wake());
  }

  /** @returns The number of queued messages of a kind, and the latest delivery error. */
  describe(kind: string): Promise<{ readonly waiting: number; readonly lastError: string | null }> {
    return this.messages.describe(kind);
  }

  /** See {@link OutboxRepository.countFailing}. */
  countFailing(queuedBefore: number, exceptPrefix: string): Promise<ReadonlyMap<string, number>> {
    return this.messages.countFailing(queuedBefore, exceptPrefix);
  }

  /** @returns The number of messages that a {@link DeliveryStoppedError} has stopped. */
  countStopped(kinds: readonly string[]): Promise<number> {
    return this.messages.countStopped(kinds);
  }

  /** Records that an endpoint wants no request before a time. Senders check it with {@link requireUnpaused}. */
  pause(endpoint: string, until: number, reason: string): Promise<void> {
    return this.messages.insertPause(endpoint, until, reason, this.clock.now());
  }

  /** @throws RetryLaterError while the endpoint is paused. */
  async requireUnpaused(endpoint: string): Promise<void> {
    const pause = await this.messages.findPause(endpoint, this.clock.now());
    if (pause !== null) throw new RetryLaterError(pause.reason, pause.until);
  }

  unpause(tx: Tx, endpoint: string): Promise<void> {
    return this.messages.removePause(tx, endpoint);
  }

  /** Checks for due messages now. */
  wake(): void {
    this.#task.poke();
  }

  onApplicationBootstrap(): void {
    this.wake();
  }

  /** Interrupts the deliveries, and waits until their outcomes are stored. */
  async stop(): Promise<void> {
    await this.#task.stop();
    await Promise.all([...this.#sending.values()].map(({ done }) => done));
  }

  /** Leases due messages, starts sending them, and schedules the next run. */
  async #take(signal: AbortSignal): Promise<void> {
    const now = this.clock.now();
    if (this.#watch.wasSetBack(now)) await this.messages.hurryAll(now);
    if (await this.messages.isEmpty()) return;
    const agreed = await this.#findTime();
    if (agreed !== null) await this.messages.removeExpired(agreed);
    for (const lane of Object.keys(LANES) as Lane[]) await this.#fill(lane, now, signal);
  }

  async #fill(lane: Lane, now: number, signal: AbortSignal): Promise<void> {
    const { slots, isOnePerDestination } = LANES[lane];
    const kinds = [...this.#senders].flatMap(([kind, each]) => (each.lane === lane ? kind : []));
    const busy = this.#busyIn(lane);
    const free = slots - busy.ids.length;
    const count = isOnePerDestination ? Math.min(free, 1) : free;
    const leased = await this.messages.lease(this.#owner, kinds, now, now + LEASE_MS, count, busy);
    for (const message of leased) this.#start(lane, message, signal);
    // At capacity. Each delivery wakes the worker when it ends.
    if (leased.length === free) return;
    const due = await this.messages.findNextDue(kinds, now, this.#busyIn(lane));
    const dueInMs = (due ?? Infinity) - this.clock.now();
    // Polling finds later messages, whose delay could overflow a timer.
    if (dueInMs < 2 * POLL_MS) this.#task.poke(Math.max(MIN_PAUSE_MS, dueInMs));
  }

  /** What this process is sending. Leases cannot tell, because a jump of the clock ends them. */
  #busyIn(lane: Lane): Busy {
    const running = [...this.#sending.values()].flatMap((each) => (each.lane === lane ? each.message : []));
    return {
      ids: running.map(({ id }) => id),
      destinations: LANES[lane].isOnePerDestination ? running.map(({ destination }) => destination) : [],
    };
  }

  #start(lane: Lane, message: LeasedMessage, stopping: AbortSignal): void {
    const onFailure = (error: unknown): void =>
      this.log.error({ err: error, kind: message.kind }, 'outbox cannot be written');
    const renewal = this.taskRegistry.create({
      work: () => this.messages.renew(this.#owner, message.id, this.clock.now() + LEASE_MS),
      everyMs: LEASE_MS / 3,
      onFailure,
    });
    renewal.poke(LEASE_MS / 3);
    const late = new AbortController();
    const limit = setTimeout(() => late.abort(new DeadlineError(LANES[lane].limitMs)), LANES[lane].limitMs);
    const done = this.#deliver(message, AbortSignal.any([stopping, late.signal]))
      .catch(onFailure)
      .finally(async () => {
        clearTimeout(limit);
        await renewal.stop();
        this.#sending.delete(message.id);
        this.wake();
      });
    this.#sending.set(message.id, { lane, message, done });
  }

  async #deliver({ id, kind, destination, payload, attempts }: LeasedMessage, signal: AbortSignal): Promise<void> {
    const send = this.#senders.get(kind)?.send;
    if (send === undefined || signal.aborted) {
      await this.messages.release(this.#owner, [id]);
      return;
    }
    try {
      await send({ destination, payload, attempts, signal });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const [random = 0] = this.rng.bytes(1);
      const notBefore = error instanceof RetryLaterError ? error.notBefore : 0;
      const dueAt = Math.max(notBefore, this.clock.now() + backoff(attempts + 1, random / 256));
      this.log.debug({ kind, destination, attempts: attempts + 1, reason }, 'outbox delivery failed');
      await this.messages.postpone(this.#owner, { id, attempts }, dueAt, reason.slice(0, 400));
      return;
    }
    await this.messages.remove(this.#owner, id);
  }
}
