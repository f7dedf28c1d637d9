import { Inject, Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import type { PeerStatement } from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { defineProblems } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { type QuorumReadSubject, SharedStatementService } from './shared-statement.service.js';
import { type IntakeResult, StatementIntakeService } from './statement-intake.service.js';

const reject = defineProblems({
  /** Too few peers responded to a check that must come first. */
  PEERS_NOT_ASKED: 503,
});
const RETRY_AFTER_SECONDS = 3;

export const peersNotAsked = (detail: string): Error =>
  reject('PEERS_NOT_ASKED', detail, { retryAfter: RETRY_AFTER_SECONDS });

/** How long a quorum read stays valid, from its start. */
const FRESH_MS = 5000;
/** Time limit for reading all pages from one peer. */
const PEER_TIMEOUT_MS = 3000;
/** Time left to other peers once enough have responded, so that a stalled one cannot delay every step of a recovery. */
const GRACE_MS = 500;
/** At 256 statements a page, more than the bounds let a minority of guardians sign about one claim and one backup. */
const MAX_PAGES = 64;
const MAX_CACHED = 1000;
/** Lets the response to the claimant go out first. The prefetch then overlaps with the claimant's key derivation. */
const PREFETCH_DELAY_MS = 40;

/** The request to all peers. `taking` deduplicates intake by text, because most peers return the same statements. */
interface Query {
  readonly body: QuorumReadSubject & { readonly known: readonly string[] };
  readonly taking: Map<string, Promise<IntakeResult>>;
}

const keyOf = ({ claimId, manifestId }: Omit<QuorumReadSubject, 'backupId'>): string => `${claimId}/${manifestId}`;

interface QuorumRead {
  readonly startedAt: number;
  readonly done: Promise<void>;
}

/**
 * Fetches peers' statements about a claim before this node issues a ticket or releases (docs/protocol/release.md). This
 * node and any q − 1 peers share an honest guardian with every quorum, so the read finds a veto that a Byzantine peer
 * withheld or that this node rejected earlier.
 */
@Injectable()
export class QuorumReadService {
  readonly #reads = lruCache<string, QuorumRead>(MAX_CACHED);

  constructor(
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    private readonly status: PeerStatusService,
    private readonly shared: SharedStatementService,
    private readonly intake: StatementIntakeService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Fetches a claim's statements from every reachable peer, and from at least q − 1. A recent read is reused.
   *
   * @throws ProblemError PEERS_NOT_ASKED
   */
  async ensure(about: QuorumReadSubject): Promise<void> {
    const fresh = this.findFresh(about);
    if (fresh !== null) return fresh;
    const key = keyOf(about);
    const read = { startedAt: performance.now(), done: this.#read(about) };
    this.#reads.set(key, read);
    try {
      await read.done;
    } catch (error) {
      if (this.#reads.get(key) === read) this.#reads.delete(key);
      throw error;
    }
  }

  /** Returns a read that is still valid, possibly in progress; null if {@link ensure} would start a new one. */
  findFresh(about: Omit<QuorumReadSubject, 'backupId'>): Promise<void> | null {
    const known = this.#reads.get(keyOf(about));
    return known !== undefined && performance.now() - known.startedAt < FRESH_MS ? known.done : null;
  }

  /** Starts a read that {@link ensure} will need soon. A failure is only logged. */
  prefetch(about: QuorumReadSubject): void {
    const begin = (): void => {
      this.ensure(about).catch((error: unknown) => this.log.info({ err: error }, 'quorum read prefetch failed'));
    };
    setTimeout(begin, PREFETCH_DELAY_MS).unref();
  }

  async #read(about: QuorumReadSubject): Promise<void> {
    const membership = await this.federation.current();
    const self = this.federation.self(membership);
    const needed = membership.size.startupPeers;
    const others = membership.current.guardians.map(({ index }) => index).filter((index) => index !== self.index);
    const unreachable = others.filter((index) => this.status.isUnreachable(index));
    const present = others.filter((index) => !unreachable.includes(index));
    const query: Query = { body: { ...about, known: await this.shared.listKnownIds(about) }, taking: new Map() };
    let responded = await this.#readFromAll(present, query, needed);
    // Peers that were recently unreachable are tried only if too few others responded.
    if (responded < needed) responded += await this.#readFromAll(unreachable, query, needed - responded);
    if (responded >= needed) return;
    const detail = `${responded} other guardians reported their statements about the claim, needed ${needed}`;
    throw peersNotAsked(detail);
  }

  /** Waits for all peers, but only briefly once enough have responded. Late responses are still processed. */
  async #readFromAll(peers: readonly number[], query: Query, needed: number): Promise<number> {
    let responded = 0;
    const signal = AbortSignal.timeout(PEER_TIMEOUT_MS);
    await new Promise<void>((resolve) => {
      const reads = peers.map(async (peer) => {
        if (!(await this.#readFrom(peer, query, signal))) return;
        responded += 1;
        if (responded === needed) setTimeout(resolve, GRACE_MS).unref();
      });
      void Promise.all(reads).then(() => resolve());
    });
    return responded;
  }

  /** Fetches and accepts all statements that one peer has and this node lacks. Returns whether it reached the end. */
  async #readFrom(peer: number, { body, taking }: Query, signal: AbortSignal): Promise<boolean> {
    try {
      let after = 0;
      for (let page = 0; page < MAX_PAGES; page += 1) {
        const { statements, next, end } = await this.peers.call(peer, 'quorumRead', { ...body, after }, { signal });
        for (const wire of statements) {
          signal.throwIfAborted();
          await this.#take(wire, peer, taking);
        }
        if (end) return true;
        if (next <= after) break;
        after = next;
      }
      this.log.warn({ peer }, 'quorum read from a peer did not terminate');
      return false;
    } catch (error) {
      this.log.info({ err: error, peer }, 'quorum read from a peer failed');
      return false;
    }
  }

  /** Accepts each statement once. A rejected one is tried again for another peer, whose quota may have capacity. */
  async #take(wire: PeerStatement, peer: number, taking: Query['taking']): Promise<void> {
    const earlier = taking.get(wire.text);
    if (earlier !== undefined && (await earlier).accepted) return;
    // This node may have rejected it long ago, so the replication horizon is not a lower bound.
    const result = this.intake.take(wire, peer, 0);
    taking.set(wire.text, result);
    await result;
  }
}
