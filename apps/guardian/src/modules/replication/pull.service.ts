import { Inject, Injectable } from '@nestjs/common';
import { pullResponse, responseKeysOf } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { DOWNLOAD } from '../peers/node.client.js';
import { PeerClient } from '../peers/peer.client.js';
import { PeerRepository } from '../peers/peer.repository.js';
import { PeerUnverifiedError } from '../peers/transport.js';
import { BackupCountService } from './backup-count.service.js';
import { CopyReportService } from './copy-report.service.js';
import { PeerNotReadyError } from './push.service.js';
import { RejectionPolicy } from './rejections.js';
import { StatementIntakeService } from './statement-intake.service.js';
import { ReplicationHorizonService } from './replication-horizon.service.js';

const PULLED_AT_ONCE = 256;
/** Bounds one pull from a peer with an endless log. The next pull continues. */
const MAX_PAGES = 10_000;

type Page = z.infer<typeof pullResponse> & { readonly unverified: PeerUnverifiedError | null };

/** Pulls a peer's log from a stored cursor, so that a node catches up after downtime or a rollback. */
@Injectable()
export class PullService {
  readonly #rejections = new RejectionPolicy();
  /** One queue per peer. Concurrent pulls would process every statement twice. */
  readonly #queues = new Map<number, SerialQueue>();
  readonly #logSizes = new Map<number, number>();

  constructor(
    private readonly known: PeerRepository,
    private readonly peers: PeerClient,
    private readonly intake: StatementIntakeService,
    private readonly readiness: ReadinessGuardService,
    private readonly backupCounts: BackupCountService,
    private readonly copyReports: CopyReportService,
    private readonly horizon: ReplicationHorizonService,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
    private readonly federation: FederationService,
  ) {}

  /**
   * Pulls to the end of the peer's log.
   *
   * @throws PeerNotReadyError if this node cannot accept a statement yet, PeerUnreachableError, PeerRejectedError.
   */
  pull(peer: number, signal?: AbortSignal): Promise<void> {
    const queue = this.#queues.get(peer) ?? new SerialQueue();
    this.#queues.set(peer, queue);
    return queue
      .run(() => this.#pull(peer, signal))
      .catch((error: unknown) => {
        this.#logSizes.delete(peer);
        throw error;
      });
  }

  /** The size of a peer's log, unshared statements included; null unless the last pull reached its end. */
  findLogSize(peer: number): number | null {
    return this.#logSizes.get(peer) ?? null;
  }

  async #pull(peer: number, signal?: AbortSignal): Promise<void> {
    const since = this.readiness.mark();
    const startedAt = this.clock.now();
    for (let page = 0; page < MAX_PAGES; page += 1) {
      const { pulled: after } = await this.known.cursors(peer);
      const response = await this.#fetch(peer, after, signal);
      if (response.unverified !== null) {
        if (await this.#learnKeys(peer, response, signal)) continue;
        throw response.unverified;
      }
      for (const [at, wire] of response.statements.entries()) {
        const { accepted, code = 'INTERNAL' } = await this.intake.take(wire, peer);
        if (accepted) continue;
        if (this.#rejections.mustRetry(`${peer}/${after}/${at}`, code)) {
          throw new PeerNotReadyError(code);
        }
        this.log.info({ peer, after, code }, 'pulled statement was permanently rejected');
      }
      if (response.next < after)
        this.log.warn({ peer, after, next: response.next }, 'log of a peer has become shorter');
      await this.known.moveCursor(peer, 'pulled', after, response.next);
      if (response.end) {
        this.#logSizes.set(peer, response.next);
        this.horizon.notePull(peer, startedAt);
        await this.readiness.caughtUpWith(peer, since);
        if (response.backups !== undefined) await this.backupCounts.notePeerCount(peer, response.backups);
        await this.copyReports.note(peer, response.copies);
        return;
      }
      if (response.next <= after) throw new Error(`log of peer ${peer} does not advance after ${after}`);
    }
    throw new Error(`log of peer ${peer} exceeds the page limit of one pull`);
  }

  async #fetch(peer: number, after: number, signal?: AbortSignal): Promise<Page> {
    const request = { after, limit: PULLED_AT_ONCE };
    try {
      const response = await this.peers.call(peer, 'pull', request, { signal, ...DOWNLOAD });
      return { ...response, unverified: null };
    } catch (error) {
      if (!(error instanceof PeerUnverifiedError)) throw error;
      const page = pullResponse.safeParse(error.body);
      if (!page.success) throw error;
      return { ...page.data, unverified: error };
    }
  }

  /**
   * A node that missed a reshare or a restore can learn the peer's new key only from pages that it cannot verify. It
   * takes just the statements about the federation, which verify themselves, and keeps its cursor.
   *
   * @returns Whether the peer's keys have changed.
   */
  async #learnKeys(peer: number, first: Page, signal?: AbortSignal): Promise<boolean> {
    const keys = async () => responseKeysOf(await this.federation.current(), peer).join();
    const known = await keys();
    let [page, after] = [first, -1];
    for (let count = 0; count < MAX_PAGES; count += 1) {
      for (const wire of page.statements) {
        if (!this.intake.isAboutFederation(wire)) continue;
        await this.intake.take(wire, peer);
        if ((await keys()) !== known) return true;
      }
      if (page.end || page.next <= after) break;
      after = page.next;
      page = await this.#fetch(peer, after, signal);
    }
    return false;
  }
}
