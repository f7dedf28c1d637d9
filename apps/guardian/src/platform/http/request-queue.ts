import { problem, type ProblemError } from '../problem/index.js';

/** Requests in progress, and as many vetoes again. Enough to fill a group commit, and few enough for a veto to wait out. */
const MAX_RUNNING = 8;
/** Queue length at which a request is shed. Later steps have more room, so that work already done is not wasted. */
const MAX_WAITING = { first: 128, later: 256, veto: 128 } as const;
/** Waiting vetoes of one client. Anyone can label a request as a veto, so further ones get no priority. */
const MAX_VETOES_PER_CLIENT = 4;
/** Vetoes that start before another request gets a turn, so that a flood of forged ones cannot starve the rest. */
const MAX_VETOES_IN_A_ROW = 4;
/** After this time a request continues but no longer counts as in progress: it probably waits for a slow peer. */
const SLOT_MS = 250;
/** Turns in a row that go to accepting connections, so that a flood of them cannot stop all requests. */
const MAX_ACCEPTING_TURNS = 16;
const RETRY_AFTER_SECONDS = 1;

/** `first` starts an operation, such as an enrolment; `later` continues one. */
export type Priority = keyof typeof MAX_WAITING;

/** A request's permission to run. */
export interface Slot {
  /** Frees the slot while the request waits for its client, then takes the next free one. */
  suspend<T>(wait: () => Promise<T>): Promise<T>;
}

export interface QueueStats {
  readonly running: number;
  readonly waiting: number;
  /** Requests shed since the start. */
  readonly shed: number;
}

type Waiting = { readonly client: string; readonly start: (release: () => void) => void };
type Lane = { readonly waiting: Waiting[]; running: number };

/**
 * Orders the requests of unauthenticated clients, and sheds them when too many wait (docs/adr/access.md). Only the length of
 * the queue decides, so a slow machine with few requests sheds nothing.
 */
export class RequestQueue {
  readonly #ordinary: Lane = { waiting: [], running: 0 };
  readonly #vetoes: Lane = { waiting: [], running: 0 };
  #vetoesInARow = 0;
  #isScheduled = false;
  #hasAccepted = false;
  #acceptingTurns = 0;
  #shed = 0;

  /** @param onShed - Called for every request that is shed. */
  constructor(private readonly onShed: () => void = () => undefined) {}

  stats(): QueueStats {
    const [ordinary, vetoes] = [this.#ordinary, this.#vetoes];
    const waiting = ordinary.waiting.length + vetoes.waiting.length;
    return { running: ordinary.running + vetoes.running, waiting, shed: this.#shed };
  }

  /**
   * Records a new connection. Node.js accepts only one in each turn of the event loop, so the next turn starts no
   * request. Otherwise new clients, a veto among them, would wait in the kernel and never reach this queue.
   */
  noteConnection(): void {
    this.#hasAccepted = true;
  }

  /** Returns true, and counts the request as shed, if the queue has no room for it. */
  sheds(priority: Exclude<Priority, 'veto'>): boolean {
    if (this.#ordinary.waiting.length < MAX_WAITING[priority]) return false;
    this.#shed += 1;
    this.onShed();
    return true;
  }

  /**
   * Runs a request's work when its turn comes.
   *
   * @param client - Whose places for vetoes it takes: an address, or an owner there.
   * @throws ProblemError `OVERLOADED`, before any of the work has run.
   */
  async run<T>(priority: Priority, client: string, work: (slot: Slot) => Promise<T>): Promise<T> {
    const lane = priority === 'veto' && this.#hasRoomForVeto(client) ? this.#vetoes : this.#ordinary;
    if (lane === this.#ordinary && this.sheds(priority === 'first' ? 'first' : 'later')) throw overloaded();
    let release = await this.#enter(lane, client, 'push');
    const suspend: Slot['suspend'] = async (wait) => {
      release();
      const value = await wait();
      release = await this.#enter(lane, client, 'unshift');
      return value;
    };
    try {
      return await work({ suspend });
    } finally {
      release();
    }
  }

  #hasRoomForVeto(client: string): boolean {
    const { waiting } = this.#vetoes;
    if (waiting.length >= MAX_WAITING.veto) return false;
    return waiting.filter((each) => each.client === client).length < MAX_VETOES_PER_CLIENT;
  }

  #enter(lane: Lane, client: string, at: 'push' | 'unshift'): Promise<() => void> {
    return new Promise((start) => {
      lane.waiting[at]({ client, start });
      this.#schedule();
    });
  }

  /**
   * Starts one request in each turn of the event loop. The node reads its sockets in between, so a backlog builds up
   * here, where vetoes and peers overtake it, and not in the kernel.
   */
  #schedule(): void {
    if (this.#isScheduled || this.#findNext() === null) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      const isAccepting = this.#hasAccepted && this.#acceptingTurns < MAX_ACCEPTING_TURNS;
      this.#hasAccepted = false;
      this.#acceptingTurns = isAccepting ? this.#acceptingTurns + 1 : 0;
      const lane = isAccepting ? null : this.#findNext();
      if (lane !== null) this.#start(lane);
      this.#schedule();
    });
  }

  /** Other requests do not start while a veto runs, because its write would wait for theirs. */
  #findNext(): Lane | null {
    const canStart = ({ waiting, running }: Lane): boolean => waiting.length > 0 && running < MAX_RUNNING;
    const isOrdinaryDue = this.#vetoesInARow >= MAX_VETOES_IN_A_ROW;
    if (isOrdinaryDue && canStart(this.#ordinary)) return this.#ordinary;
    if (canStart(this.#vetoes)) return this.#vetoes;
    return this.#vetoes.running === 0 && canStart(this.#ordinary) ? this.#ordinary : null;
  }

  #start(lane: Lane): void {
    this.#vetoesInARow = lane === this.#vetoes ? this.#vetoesInARow + 1 : 0;
    lane.running += 1;
    let isHeld = true;
    const release = (): void => {
      if (!isHeld) return;
      isHeld = false;
      clearTimeout(expiry);
      lane.running -= 1;
      this.#schedule();
    };
    const expiry = setTimeout(release, SLOT_MS);
    lane.waiting.shift()?.start(release);
  }
}

export const overloaded = (): ProblemError =>
  problem('OVERLOADED', 'too many requests are waiting, try again shortly', { retryAfter: RETRY_AFTER_SECONDS });
