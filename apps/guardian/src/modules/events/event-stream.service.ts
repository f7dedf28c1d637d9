import { Injectable } from '@nestjs/common';
import type { AdminEvent } from '@wardkeep/protocol/internal';
import type { Response } from 'express';
import type { OperatorCaller } from '../../platform/http/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { LoginsService } from '../auth/logins.service.js';
import { ChangeFeedService } from './change-feed.service.js';

export const MAX_STREAMS = 64;
/** Heartbeats keep proxies from closing an idle stream. Each one also checks that the login is still valid. */
const HEARTBEAT_MS = 20_000;

const reject = defineProblems({
  /** Too many event streams are open. */
  EVENTS_FULL: 503,
});

/** Server-sent events for the admin app. An event names the view to reload and carries no data. */
@Injectable()
export class EventStreamService {
  readonly #open = new Set<() => void>();

  constructor(
    private readonly feed: ChangeFeedService,
    private readonly logins: LoginsService,
  ) {}

  /**
   * Streams events until the client disconnects, the login ends or the node stops.
   *
   * @throws ProblemError `EVENTS_FULL`.
   */
  open({ loginId }: OperatorCaller, response: Response): void {
    if (this.#open.size >= MAX_STREAMS) {
      throw reject('EVENTS_FULL', `at most ${MAX_STREAMS} event streams can be open at once`, {
        retryAfter: 30,
      });
    }
    response.set({ 'Content-Type': 'text/event-stream', 'X-Accel-Buffering': 'no' });
    response.flushHeaders();
    const send = (events: readonly AdminEvent[]): void => {
      response.write(events.map((event) => `data: ${JSON.stringify(event)}\n\n`).join(''));
      // An operator action may have revoked this login.
      if (events.some(({ kind }) => kind === 'operators')) check();
    };
    const unsubscribe = this.feed.subscribe(send);
    const end = (): void => {
      response.end('event: end\ndata: {}\n\n');
    };
    const check = (): void => {
      if (loginId === undefined) return;
      this.logins.isLive(loginId).then((isLive) => {
        if (!isLive) end();
      }, end);
    };
    const heartbeat = setInterval(() => {
      response.write(':\n\n');
      check();
    }, HEARTBEAT_MS);
    this.#open.add(end);
    response.on('close', () => {
      clearInterval(heartbeat);
      unsubscribe();
      this.#open.delete(end);
    });
    // Makes a page that reconnects reload its data.
    send([{ kind: 'cases' }]);
  }

  /** Ends all streams at shutdown. Browsers reconnect automatically. */
  close(): void {
    for (const end of [...this.#open]) end();
  }
}
