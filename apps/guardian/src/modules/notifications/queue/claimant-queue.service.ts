import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import { findClaimantStep } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import type { ClaimSnapshot } from '../../claims/status/claim-snapshot.js';
import { claimantFactsOf } from './claimant-facts.js';
import { NotificationRepository } from './notification.repository.js';
import type { ClaimantMessage } from './payloads.js';

/** Longer than any mail outage. An obsolete message is dropped earlier, at delivery. */
const LIFETIME_MS = 60 * 86_400_000;

/**
 * Queues the mail to claimants. A `claim-check` decides whether this guardian sends the current step, and a `claim-mail`
 * sends it. Only the latter counts as waiting mail.
 */
@Injectable()
export class ClaimantQueueService {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly notifications: NotificationRepository,
  ) {}

  /** Queues one check for each step of a claim, however often the claim is evaluated. */
  async notifyDue(tx: Tx, snapshot: ClaimSnapshot): Promise<void> {
    const { claim_id: claimId } = snapshot.claim;
    const now = this.clock.now();
    const step = findClaimantStep(claimantFactsOf(snapshot, now), now);
    if (step === null || !(await this.notifications.insertStep(tx, claimId, step.key, now))) return;
    await this.queueCheck(tx, { claimId, since: now }, step.key, now);
  }

  /** @param key - The step that the check is for. */
  queueCheck(tx: Tx, message: Omit<ClaimantMessage, 'key'>, key: string, at: number): Promise<void> {
    return this.#enqueue(tx, 'claim-check', message, `${key}/${String(at)}`, at);
  }

  queueMail(tx: Tx, message: Omit<ClaimantMessage, 'key'>, key: string): Promise<void> {
    return this.#enqueue(tx, 'claim-mail', { ...message, key }, key, this.clock.now());
  }

  #enqueue(tx: Tx, kind: string, message: ClaimantMessage, name: string, notBefore: number): Promise<void> {
    return this.outbox.enqueue(tx, {
      kind,
      destination: `claimant/${message.claimId}`,
      dedupeKey: `${kind}/${message.claimId}/${name}`,
      payload: utf8(JSON.stringify(message)),
      notBefore,
      expiresAt: notBefore + LIFETIME_MS,
    });
  }
}
