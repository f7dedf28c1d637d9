import { Injectable } from '@nestjs/common';
import { LogService } from '../log/log.service.js';

/** Time without a new statement after which a node is idle. */
const IDLE_AFTER_MS = 2 * 60_000;
const PERIOD_MS = 30_000;
/** Alternating, so that the connection stays open and a veto needs no handshake. */
const PHASES = { pull: 0, probe: 0.5 } as const;
/** A timer can fire just before its time, which must not cause a second run. */
const MIN_PAUSE_MS = 1000;

/**
 * Times an idle node's requests. It contacts all peers at the same moment, because waking up costs more than a request.
 * It also pulls less often, but only from a peer whose requests arrive: that peer pushes a veto at once.
 */
@Injectable()
export class IdleRhythmService {
  readonly #pulledAt = new Map<number, number>();
  #appendedAt = performance.now();

  constructor(logService: LogService) {
    logService.onAppended(() => (this.#appendedAt = performance.now()));
  }

  notePullBy(peer: number): void {
    this.#pulledAt.set(peer, performance.now());
  }

  /** @returns The pause until a task's next run; null if its ordinary interval applies. */
  findPause(peer: number, task: keyof typeof PHASES, slowdown: number): number | null {
    const [now, period] = [performance.now(), PERIOD_MS * slowdown];
    const isHeard = now - (this.#pulledAt.get(peer) ?? -Infinity) < 1.2 * period;
    if (!isHeard || now - this.#appendedAt < IDLE_AFTER_MS) return null;
    return MIN_PAUSE_MS + period - ((now + MIN_PAUSE_MS + PHASES[task] * period) % period);
  }
}
