import { Injectable, type OnModuleInit } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import type { Tx } from '../../platform/database/index.js';
import { OutboxService, type Sender } from '../../platform/outbox/outbox.service.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerStatusService } from './peer-status.service.js';
import { PeerClient } from './peer.client.js';
import { isPeerFailure } from './transport.js';

const TIMEOUT_MS = 5000;

/**
 * The time for whatever cannot be undone: this node's clock, if it has not jumped since q − 1 peers accepted the
 * timestamp of a request (docs/protocol/replication.md). Times are milliseconds since 1970.
 */
@Injectable()
export class AgreedClockService implements OnModuleInit {
  readonly #stopping = new AbortController();
  #asking: Promise<void> | null = null;

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
    private readonly peers: PeerClient,
    private readonly outbox: OutboxService,
    taskRegistry: TaskRegistry,
  ) {
    taskRegistry.onShutdown('interrupt', () => this.#stopping.abort());
  }

  onModuleInit(): void {
    this.outbox.expireAsOf(() => this.find());
  }

  /** Returns the current time, or null unless a quorum has agreed with it. Sends nothing, so a transaction may call it. */
  async find(): Promise<number | null> {
    const membership = await this.federation.find();
    const now = this.clock.now();
    // A node that is no guardian has nobody to ask, and no claim depends on it.
    if (membership === null || membership.configsInUse.every((each) => this.federation.findSelf(each) === null))
      return now;
    const { guardians, size } = membership.current;
    const agreeing = guardians.filter(({ index }) => this.status.agreesWith(index, now));
    return agreeing.length >= size.startupPeers ? now : null;
  }

  /** As {@link find}, but asks the peers if the clock has jumped or the node has just started. */
  async confirm(): Promise<number | null> {
    const now = await this.find();
    if (now !== null) return now;
    await (this.#asking ??= this.#ask().finally(() => (this.#asking = null)));
    return this.find();
  }

  /** As {@link confirm}, for a sender of the outbox: it throws, so that the message is retried. */
  async require(): Promise<void> {
    if ((await this.confirm()) === null) throw new Error('too few guardians have confirmed the clock of this node');
  }

  /** Registers a sender of the outbox that runs only while the time is agreed. */
  register(kind: string, send: Sender, options?: Parameters<OutboxService['register']>[2]): void {
    const sendOnceAgreed: Sender = async (delivery) => {
      await this.require();
      await send(delivery);
    };
    this.outbox.register(kind, sendOnceAgreed, options);
  }

  /** Durably queues one call of a sender from {@link register}. */
  defer(tx: Tx, kind: string, destination: string): Promise<void> {
    return this.outbox.enqueue(tx, {
      kind,
      destination,
      dedupeKey: `${kind}/${destination}`,
      payload: new Uint8Array(),
    });
  }

  /** An empty offer is the cheapest signed request that every release serves. */
  async #ask(): Promise<void> {
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    const agreed = new AbortController();
    const requests = membership.current.guardians.map(async ({ index }) => {
      if (index === own) return;
      const signal = AbortSignal.any([agreed.signal, this.#stopping.signal]);
      try {
        await this.peers.safeCall(index, 'offer', { ids: [] }, { signal, timeoutMs: TIMEOUT_MS });
      } catch (error) {
        if (!isPeerFailure(error) && !signal.aborted) throw error;
      }
      if ((await this.find()) !== null) agreed.abort();
    });
    await Promise.all(requests);
  }
}
