import { Inject, Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { PullService } from '../../replication/pull.service.js';

/** How long a node that has just started holds messages back while it has not caught up. */
export const HOLD_MS = 10 * 60_000;
/** How long one message waits for peers. Below the outbox's limit for a push. */
const PULL_MS = 20_000;

/**
 * Fetches peers' news before a message leaves. A guardian that returns gets the approvals before the release or veto that
 * followed them, and would otherwise warn of a claim that is over (docs/adr/notifications.md).
 */
@Injectable()
export class CatchUpService {
  readonly #startedAt: number;
  readonly #stopping = new AbortController();
  /** By peer. Messages that are due together share one pull. */
  readonly #pulling = new Map<number, Promise<boolean>>();

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly pulls: PullService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#startedAt = clock.now();
    taskRegistry.onShutdown('interrupt', () => this.#stopping.abort());
    taskRegistry.onShutdown('drain', async () => {
      await Promise.all(this.#pulling.values());
    });
  }

  /**
   * Returns even if too few peers respond: the wait runs meanwhile, and this may be the only guardian that can warn (promise 2).
   *
   * @throws Error, so that the message is retried, if the node has only just started or is stopping.
   */
  async run(): Promise<void> {
    if (await this.#pullFromQuorum()) return;
    this.#stopping.signal.throwIfAborted();
    if (!this.readiness.isReady && Math.abs(this.clock.now() - this.#startedAt) < HOLD_MS)
      throw new Error('this node has not caught up with the other guardians');
  }

  /** Whether q − 1 peers have delivered all that they know. Slower pulls go on in the background. */
  async #pullFromQuorum(): Promise<boolean> {
    const membership = await this.federation.find();
    const self = membership === null ? null : this.federation.findSelf(membership.current);
    if (membership === null || self === null) return true;
    const { guardians, size } = membership.current;
    let pulled = 0;
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      timer = setTimeout(resolve, PULL_MS);
      const pulls = guardians.map(async ({ index }) => {
        if (index !== self.index && (await this.#pull(index))) pulled += 1;
        if (pulled >= size.startupPeers) resolve();
      });
      void Promise.all(pulls).then(() => resolve());
    });
    clearTimeout(timer);
    return pulled >= size.startupPeers;
  }

  #pull(peer: number): Promise<boolean> {
    const running = this.#pulling.get(peer) ?? this.#pullOnce(peer).finally(() => this.#pulling.delete(peer));
    this.#pulling.set(peer, running);
    return running;
  }

  async #pullOnce(peer: number): Promise<boolean> {
    try {
      await this.pulls.pull(peer, this.#stopping.signal);
      return true;
    } catch (error) {
      this.log.info({ err: error, peer }, 'cannot catch up with a peer before a notification');
      return false;
    }
  }
}
