import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { Membership } from '@wardkeep/protocol/internal';
import { ReadinessService } from '../../platform/health/readiness.service.js';
import { defineProblems } from '../../platform/problem/index.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { FederationService } from '../membership/federation.service.js';

const reject = defineProblems({ NOT_ACTING: 503 });
type PullListener = (index: number) => void;
const RETRY_AFTER_SECONDS = 3;

/**
 * Decides whether this node is ready to vote, issue tickets and release (docs/protocol/replication.md). It is not
 * ready:
 * - after a start, until it has pulled everything from q − 1 peers;
 * - after a restore or rollback, until it is acknowledged as a new instance;
 * - after missing a reshare, until it has its parts;
 * - once another machine has replaced it.
 */
@Injectable()
export class ReadinessGuardService implements OnModuleInit {
  /** By peer index: the {@link mark} at which the last complete pull began. */
  readonly #pulled = new Map<number, number>();
  readonly #listeners: PullListener[] = [];
  #catchUpRecords: (signal?: AbortSignal) => Promise<boolean> = () => Promise.resolve(true);
  #marks = 0;
  #isOpen = false;

  constructor(
    private readonly federation: FederationService,
    private readonly readiness: ReadinessService,
    private readonly rollback: RollbackService,
  ) {}

  onModuleInit(): void {
    // A rollback also loses whatever was pulled earlier.
    this.rollback.onRollback(() => {
      for (const index of this.#pulled.keys()) this.requestPull(index);
      this.#pulled.clear();
    });
    // A node without a federation has nothing to catch up with, and must be reachable for the ceremony.
    this.readiness.add('acting', async () => (await this.federation.find()) === null || this.isReady);
  }

  get isReady(): boolean {
    return this.isInformed && !this.federation.lacksParts;
  }

  /** Whether this node knows all that it has signed. That is enough to join a reshare, which supplies missing parts. */
  get isInformed(): boolean {
    return this.#isOpen && !this.rollback.isRolledBack && !this.federation.isSuperseded;
  }

  /**
   * Throws unless this node is ready. Call it before signing anything on which the node must not equivocate.
   *
   * @throws ProblemError NOT_ACTING, DATABASE_PUT_BACK, INSTANCE_SUPERSEDED, FEDERATION_MOVED, NOT_SEALED.
   */
  async ensure(): Promise<void> {
    await this.ensureInformed();
    if (!this.federation.lacksParts) return;
    const detail = 'this guardian missed the last reshare and is still fetching its parts from the others';
    throw reject('NOT_ACTING', detail, { retryAfter: RETRY_AFTER_SECONDS });
  }

  /** Like {@link ensure}, but passes for a guardian that lacks its parts. */
  async ensureInformed(): Promise<void> {
    const membership = await this.federation.current();
    this.federation.self(membership);
    await this.rollback.ensure();
    this.federation.requireInstance();
    if (this.#isOpen) return;
    const needed = String(membership.size.startupPeers);
    const detail = `node has caught up with ${this.#pulled.size} peers since it started and needs ${needed}`;
    throw reject('NOT_ACTING', detail, { retryAfter: RETRY_AFTER_SECONDS });
  }

  /** @returns A logical timestamp, higher than any before. */
  mark(): number {
    return ++this.#marks;
  }

  /** Records that a pull, begun at the {@link mark} `since`, reached the end of a peer's log. */
  async caughtUpWith(index: number, since: number): Promise<void> {
    const membership = await this.federation.current();
    this.#pulled.set(index, since);
    this.#isOpen ||= this.hasCaughtUp(membership);
  }

  /** Whether this node has pulled from enough peers since its start or rollback. */
  hasCaughtUp(membership: Membership): boolean {
    const known = membership.current.guardians.length - 1 - this.missing(membership).length;
    return known >= membership.size.startupPeers;
  }

  /** Whether a pull that began after the given {@link mark} has completed. */
  hasPulledSince(index: number, mark: number): boolean {
    return (this.#pulled.get(index) ?? 0) > mark;
  }

  /** @param catchUp - Fetches the records that replication cannot bring, and says whether they are complete. */
  beforeNewInstanceReady(catchUp: (signal?: AbortSignal) => Promise<boolean>): void {
    this.#catchUpRecords = catchUp;
  }

  /** @returns Whether a restored node has the records of a quorum. */
  catchUpRecords(signal?: AbortSignal): Promise<boolean> {
    return this.#catchUpRecords(signal);
  }

  /** Requests an immediate pull from a peer. */
  requestPull(index: number): void {
    for (const listener of this.#listeners) listener(index);
  }

  onPullRequested(listener: PullListener): void {
    this.#listeners.push(listener);
  }

  /** Current guardians that this node has not caught up with since its start or rollback. */
  missing(membership: Membership): readonly number[] {
    const { index: own } = this.federation.ownPosition(membership);
    const others = membership.current.guardians.map(({ index }) => index).filter((index) => index !== own);
    return others.filter((index) => !this.#pulled.has(index));
  }
}
