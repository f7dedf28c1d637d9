import { Inject, Injectable } from '@nestjs/common';
import { pullAnswer } from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { Turns } from '../../platform/tasks/turns.js';
import { ActingGate } from '../peers/acting-gate.js';
import { PeerClient } from '../peers/peer-client.js';
import { PeerRepository } from '../peers/peer.repository.js';
import { Holdings } from './holdings.js';
import { PeerNotReadyError } from './push.service.js';
import { RefusalPolicy } from './refusals.js';
import { StatementIntake } from './statement-intake.js';
import { SyncHorizon } from './sync-horizon.js';

const PULLED_AT_ONCE = 256;
/** A peer whose log has no end is left for the next time. */
const MOST_PAGES = 10_000;
const PULL_TIMEOUT_MS = 60_000;

/** Asks peers for everything they have after a cursor, so that a node that was down, or put back, catches up. */
@Injectable()
export class PullService {
  readonly #refusals = new RefusalPolicy();
  /** By peer. Two pulls at once would take in every statement twice. */
  readonly #turns = new Map<number, Turns>();

  constructor(
    private readonly known: PeerRepository,
    private readonly peers: PeerClient,
    private readonly intake: StatementIntake,
    private readonly gate: ActingGate,
    private readonly holdings: Holdings,
    private readonly horizon: SyncHorizon,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Pulls to the end of the peer's log.
   *
   * @param signal - Ends it.
   * @throws PeerNotReadyError when this node cannot take a statement at present, PeerUnreachableError, PeerRefusedError.
   */
  pull(peer: number, signal?: AbortSignal): Promise<void> {
    const turns = this.#turns.get(peer) ?? new Turns();
    this.#turns.set(peer, turns);
    return turns.take(() => this.#pull(peer, signal));
  }

  async #pull(peer: number, signal?: AbortSignal): Promise<void> {
    const since = this.gate.mark();
    const startedAt = this.clock.now();
    for (let page = 0; page < MOST_PAGES; page += 1) {
      const { pulled: after } = await this.known.cursors(peer);
      const request = { after, limit: PULLED_AT_ONCE };
      const options = { signal, timeoutMs: PULL_TIMEOUT_MS };
      const answer = pullAnswer.parse(await this.peers.post(peer, '/peer/v1/pull', request, options));
      for (const [at, carried] of answer.statements.entries()) {
        const { accepted, code = 'INTERNAL' } = await this.intake.take(carried, peer);
        if (accepted) continue;
        if (this.#refusals.mustRetry(`${String(peer)}/${String(after)}/${String(at)}`, code)) {
          throw new PeerNotReadyError(code);
        }
        this.log.info({ peer, after, code }, 'statement of a peer was refused for good');
      }
      if (answer.next < after) this.log.warn({ peer, after, next: answer.next }, 'log of a peer has become shorter');
      await this.known.moveCursor(peer, 'pulled', after, answer.next);
      if (answer.end) {
        this.horizon.notePull(peer, startedAt);
        await this.gate.caughtUpWith(peer, since);
        if (answer.backups !== undefined) await this.holdings.heard(peer, answer.backups);
        return;
      }
      if (answer.next <= after) throw new Error(`log of peer ${String(peer)} does not go on after ${String(after)}`);
    }
    throw new Error(`log of peer ${String(peer)} has no end`);
  }
}
