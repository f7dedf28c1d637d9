import { Injectable } from '@nestjs/common';
import {
  type ChangeNotificationsStatus,
  FOUNDING_EPOCH,
  hasGuardian,
  type Membership,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { type GuardianChange, GuardianChangeRepository } from '../queue/guardian-change.repository.js';

/** How long a guardian waits for each guardian with a lower index. */
const TURN_MS = 3_600_000;

/**
 * Elects the guardian that mails about a change of guardians, so that each person gets one copy. Guardians take turns
 * in index order, and skip their turn if a peer has finished or an earlier one is still sending.
 */
@Injectable()
export class MailTurnService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly peers: PeerClient,
    private readonly records: GuardianChangeRepository,
    private readonly epochParts: EpochPartRepository,
  ) {}

  /** The status for peers: `idle` while the mail server has accepted nothing, so that the next node takes over. */
  async statusOf(epoch: number): Promise<ChangeNotificationsStatus> {
    const change = (await this.records.find())?.change ?? null;
    if (change === null || change.epoch < epoch) return 'idle';
    if (change.isSentByPeer) return 'done';
    if (change.mail.after === null) return 'idle';
    if (!change.hasSent && (await this.outbox.describe('change-mail')).waiting > 0) return 'idle';
    return change.mail.isQueued ? 'done' : 'sending';
  }

  /** Whether this node should queue more mail now. Records it if a peer has finished. */
  async isOwn(change: GuardianChange, signal?: AbortSignal): Promise<boolean> {
    const { epoch } = change;
    const membership = await this.federation.current();
    const own = this.federation.findSelf(membership.current)?.index;
    if (own === undefined || !this.readiness.isReady || (await this.statusOf(epoch)) === 'done') return false;
    if (this.clock.now() < Math.max(startOf(change, membership, own), change.mail.nextAt)) return false;
    if (await this.#awaitsQuarantine(change, membership)) return false;
    const others = membership.current.guardians.filter(({ index }) => index !== own);
    const statuses = await Promise.all(
      others.map(async ({ index }) => ({ index, status: await this.#request(index, epoch, signal) })),
    );
    if (statuses.some(({ status }) => status === 'done')) {
      await this.database.write((tx) => this.records.update(tx, epoch, () => ({ isSentByPeer: true })));
      return false;
    }
    // If two have started, the lower index continues.
    return !statuses.some(({ index, status }) => status === 'sending' && (index < own || !change.hasSent));
  }

  /**
   * A backup that was left behind stays committed until this node activates the epoch, and its owner must not read that
   * her kit still works. The wait ends after one turn, so that one damaged row cannot hold back everyone's mail.
   */
  async #awaitsQuarantine({ since, mail }: GuardianChange, { current }: Membership): Promise<boolean> {
    if (mail.after !== null || this.clock.now() >= since + TURN_MS) return false;
    return (await this.epochParts.listWithout(this.database, current.epoch)).length > 0;
  }

  /** A peer that is down counts as idle. */
  async #request(index: number, epoch: number, signal?: AbortSignal): Promise<ChangeNotificationsStatus> {
    try {
      const response = await this.peers.safeCall(index, 'changeMail', { epoch }, { signal });
      return response.data?.status ?? 'idle';
    } catch (error) {
      if (isPeerFailure(error) && signal?.aborted !== true) return 'idle';
      throw error;
    }
  }
}

/** A guardian that has just joined waits one extra turn for the owners' plans to arrive. */
function startOf({ epoch, since }: GuardianChange, { current, chain }: Membership, own: number): number {
  const isNew = epoch > FOUNDING_EPOCH && !chain.some(({ config }) => config.epoch < epoch && hasGuardian(config, own));
  return since + (current.guardians.filter(({ index }) => index < own).length + Number(isNew)) * TURN_MS;
}
