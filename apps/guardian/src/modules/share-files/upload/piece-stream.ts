import { EventEmitter, once } from 'node:events';
import { RESTORE_IDLE_MS } from '@wardkeep/operator';
import { problem } from '../../../platform/problem/index.js';
import { uploadProblem } from './upload-problems.js';

/** Joins the pieces of an upload into one stream. It buffers a single piece, so the reader sets the sender's pace. */
export class PieceStream implements AsyncIterable<Uint8Array> {
  readonly #events = new EventEmitter().setMaxListeners(0);
  readonly #ended = new AbortController();
  #received = 0;
  #unread: Uint8Array | null = null;

  /** @param size - Bytes of the whole file. */
  constructor(
    private readonly size: number,
    private readonly idleMs = RESTORE_IDLE_MS,
  ) {}

  /** Aborted by {@link end}. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /**
   * Waits until the buffer is free, and stores the piece. A piece that arrived before is ignored, so that a sender can
   * repeat a request whose response was lost.
   *
   * @throws ProblemError BODY_INVALID if the piece is not the next one.
   */
  async put(offset: number, piece: Uint8Array): Promise<void> {
    const end = offset + piece.length;
    while (!this.signal.aborted && end > this.#received) {
      if (offset !== this.#received) throw problem('BODY_INVALID', `offset must be ${this.#received}`);
      if (end > this.size) throw problem('BODY_INVALID', `piece ends after the file's ${this.size} bytes`);
      if (this.#unread === null) {
        [this.#unread, this.#received] = [piece, end];
        this.#events.emit('change');
      } else {
        await once(this.#events, 'change');
      }
    }
  }

  /** Makes the reader throw `reason`, and discards further pieces. Only the first call counts. */
  end(reason?: Error): void {
    this.#ended.abort(reason);
    this.#unread = null;
    this.#events.emit('change');
  }

  /** @throws ProblemError RESTORE_STALLED, or the reason given to {@link end}. */
  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    for (let read = 0; read < this.size;) {
      const piece = await this.#take();
      read += piece.length;
      yield piece;
    }
  }

  async #take(): Promise<Uint8Array> {
    const stall = (): void => this.end(uploadProblem('RESTORE_STALLED', 'upload made no progress: start it again'));
    const timer = setTimeout(stall, this.idleMs);
    while (this.#unread === null && !this.signal.aborted) await once(this.#events, 'change');
    clearTimeout(timer);
    const piece = this.#unread;
    if (piece === null) throw this.signal.reason;
    this.#unread = null;
    this.#events.emit('change');
    return piece;
  }
}
