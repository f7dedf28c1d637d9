import { Injectable } from '@nestjs/common';
import type { AdminEvent } from '@wardkeep/operator';
import type { Response } from 'express';
import type { OperatorCaller } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { LoginsService } from '../auth/logins.service.js';
import { ChangeFeedService } from './change-feed.service.js';

/** Per operator, so that none can use up another's. */
export const MAX_STREAMS = 16;
/** A client that has left more than this unread is disconnected. */
const MAX_UNSENT_BYTES = 256 * 1024;
/** Heartbeats keep proxies from closing an idle stream. Each one also checks that the login is still valid. */
const HEARTBEAT_MS = 20_000;

const reject = defineProblems({
  /** This operator has too many event streams open. */
  EVENTS_FULL: 503,
});

/** Server-sent events for the admin app. An event names the view to reload and carries no data. */
@Injectable()
export class EventStreamService {
  /** The function that ends each stream, and its operator. */
  readonly #open = new Map<() => void, string>();

  constructor(
    private readonly feed: ChangeFeedService,
    private readonly logins: LoginsService,
  ) {}

  /**
   * Streams events until the client disconnects, the login ends or the node stops.
   *
   * @throws ProblemError `EVENTS_FULL`.
   */
  open({ name, loginId }: OperatorCaller, response: Response): void {
    // The client left during its authentication, so no `close` event would free the stream.
    if (response.destroyed) return;
    if ([...this.#open.values()].filter((operator) => operator === name).length >= MAX_STREAMS) {
      throw reject('EVENTS_FULL', `an operator can have at most ${MAX_STREAMS} event streams open at once`, {
        retryAfter: 30,
      });
    }
    // Sent with the first event. The page then reloads its data, and misses no later change.
    response.set({ 'Content-Type': 'text/event-stream', 'X-Accel-Buffering': 'no' });
    const free = (): boolean => {
      if (!this.#open.delete(end)) return false;
      clearInterval(heartbeat);
      unsubscribe();
      return true;
    };
    // Frees the stream first: `close` can come much later, and a write after the end is an uncaught error.
    const end = (): void => {
      if (free()) response.end('event: end\ndata: {}\n\n');
    };
    const write = (text: string): void => {
      if (!this.#open.has(end)) return;
      if (response.writableLength > MAX_UNSENT_BYTES) response.req.socket.destroy();
      else response.write(text);
    };
    const send = (events: readonly AdminEvent[]): void => {
      write(events.map((event) => `data: ${JSON.stringify(event)}\n\n`).join(''));
      // An operator action may have revoked this login.
      if (events.some(({ kind }) => kind === 'operators')) check();
    };
    const check = (): void => {
      if (loginId === undefined) return;
      this.logins.isLive(loginId).then((isLive) => {
        if (!isLive) end();
      }, end);
    };
    const unsubscribe = this.feed.subscribe(send);
    const heartbeat = setInterval(() => {
      write(':\n\n');
      check();
    }, HEARTBEAT_MS);
    this.#open.set(end, name);
    response.once('close', free);
  }

  /** Ends all streams at shutdown. Browsers reconnect automatically. */
  close(): void {
    for (const end of [...this.#open.keys()]) end();
  }
}
