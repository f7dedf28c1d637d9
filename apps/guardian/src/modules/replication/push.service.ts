import { Inject, Injectable } from '@nestjs/common';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { LogService } from '../log/log.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { PeerRepository } from '../peers/peer.repository.js';
import { PeerHoldingsService } from './peer-holdings.service.js';
import { RejectionPolicy } from './rejections.js';
import { type SharedEntry, SharedStatementService } from './shared-statement.service.js';

const OFFERED_AT_ONCE = 1000;
const PUSHED_AT_ONCE = 256;
/** A peer lacks this node's own statements, so a short run with one of them needs a push anyway, and skips the offer. */
const MAX_WITHOUT_OFFER = 12;
/** Bytes of others' statements in such a run, which the peer may have already: half a second on a slow line. */
const MAX_UNASKED_BYTES = 8192;
const PUSH_TIMEOUT_MS = 60_000;

/** A statement cannot be accepted yet. Later statements wait too, to preserve log order. */
export class PeerNotReadyError extends Error {
  override readonly name = 'PeerNotReadyError';

  constructor(readonly code: string) {
    super(`statements cannot be accepted yet: ${code}`);
  }
}

/** Whether asking the peer first can save a request or much data. */
function needsOffer(entries: readonly SharedEntry[]): boolean {
  if (entries.length > MAX_WITHOUT_OFFER) return true;
  const others = entries.filter(({ isOwn }) => !isOwn);
  if (others.length === 0) return false;
  return others.length === entries.length || others.reduce((sum, { bytes }) => sum + bytes, 0) > MAX_UNASKED_BYTES;
}

/** Pushes this node's log to peers: offers ids in log order, then sends the statements that the peer lacks. */
@Injectable()
export class PushService {
  readonly #rejections = new RejectionPolicy();

  constructor(
    private readonly logService: LogService,
    private readonly shared: SharedStatementService,
    private readonly known: PeerRepository,
    private readonly peers: PeerClient,
    private readonly status: PeerStatusService,
    private readonly holdings: PeerHoldingsService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Pushes from the stored cursor to the end of the log.
   *
   * @throws PeerNotReadyError, PeerUnreachableError or PeerRejectedError. Retry later.
   */
  async push(peer: number, signal: AbortSignal): Promise<void> {
    for (;;) {
      const size = await this.logService.size();
      const { pushed } = await this.known.cursors(peer);
      if (pushed >= size) return;
      // Probes first, so that the log is not read repeatedly for a peer that stays down.
      if (this.status.isUnreachable(peer)) await this.peers.safeCall(peer, 'offer', { ids: [] }, { signal });
      const entries = await this.shared.listEntries(pushed, size, peer, OFFERED_AT_ONCE);
      const isAll = entries.length < OFFERED_AT_ONCE;
      const unheard = entries.filter(({ id }) => !this.holdings.holds(peer, id));
      const wanted = needsOffer(unheard) ? await this.#offer(peer, unheard, signal) : unheard;
      await this.#send(peer, wanted, signal, (at) => this.known.moveCursor(peer, 'pushed', pushed, at));
      const last = entries.at(-1);
      await this.known.moveCursor(peer, 'pushed', pushed, isAll || last === undefined ? size : last.logIndex + 1);
    }
  }

  /** @returns The entries that the peer lacks. */
  async #offer(peer: number, entries: readonly SharedEntry[], signal: AbortSignal): Promise<readonly SharedEntry[]> {
    const ids = entries.map(({ id }) => id);
    const response = await this.peers.call(peer, 'offer', { ids }, { signal });
    const wanted = new Set<string>(response.wanted);
    return entries.filter(({ id }) => wanted.has(id));
  }

  async #send(
    peer: number,
    entries: readonly SharedEntry[],
    signal: AbortSignal,
    stopAt: (logIndex: number) => Promise<void>,
  ): Promise<void> {
    for (let sent = 0; sent < entries.length;) {
      const batch = await this.shared.load(entries.slice(sent, sent + PUSHED_AT_ONCE));
      if (batch.length === 0) throw new Error('statements of the log are missing');
      const statements = batch.map(({ wire }) => wire);
      const options = { signal, timeoutMs: PUSH_TIMEOUT_MS };
      const { results } = await this.peers.call(peer, 'push', { statements }, options);
      for (const [at, { logIndex }] of batch.entries()) {
        const result = results[at];
        if (result?.accepted === true) continue;
        const code = result?.code ?? 'INTERNAL';
        const id = `${peer}/${logIndex}`;
        if (this.#rejections.mustRetry(id, code)) {
          await stopAt(logIndex);
          throw new PeerNotReadyError(code);
        }
        this.log.info({ peer, logIndex, code }, 'peer permanently rejected a statement');
      }
      sent += batch.length;
    }
  }
}
