import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import {
  dueClaimNotifications,
  isFinalClaimStatus,
  type ClaimNotification,
  reminderSender,
  itemsAtStake,
  itemStatusOf,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { ClaimNotifier } from '../../claims/claim-notifier.js';
import type { ClaimSnapshot } from '../../claims/status/claim-snapshot.js';
import { DeathNotifier } from '../../inheritance/death-notices/death-question.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimantQueueService } from './claimant-queue.service.js';
import { NotificationRepository, type Notification } from './notification.repository.js';

/** Longer than any mail outage. Obsolete notifications are dropped earlier, at delivery. */
const LIFETIME_MS = 60 * 86_400_000;

/** The notifications that currently apply to a claim. */
export function dueNotificationsOf(snapshot: ClaimSnapshot, now: number): readonly ClaimNotification[] {
  const { claim, facts, state, backups } = snapshot;
  // Until the sealed identity is verified against the signed one, it could name anyone.
  if (claim.practice === 1 || claim.identity_status !== 'matches') return [];
  // The record of past notifications is erased, so they would be repeated.
  if (claim.erased_at !== null) return [];
  return dueClaimNotifications({
    kind: claim.kind,
    status: isFinalClaimStatus(claim.status) ? claim.status : state.status,
    isHeard: facts.votes.some(({ vote }) => vote.decision === 'approve'),
    admittedAt: facts.admittedAt,
    approvedAt: state.approvedAt,
    backups: itemsAtStake(backups).map((item) => ({
      ...item,
      hasEnded: itemStatusOf(snapshot, item, now) !== item.state.status,
    })),
    now,
  });
}

/**
 * Queues notifications in the transaction that causes them. Recipients are resolved later, so that the response time
 * does not tell a claimant whether a backup exists.
 */
@Injectable()
export class NotificationQueueService implements ClaimNotifier, DeathNotifier {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly federation: FederationService,
    private readonly notifications: NotificationRepository,
    private readonly claimant: ClaimantQueueService,
  ) {}

  /** Queues each event of a claim once, however often the claim is evaluated. */
  async notifyDue(tx: Tx, snapshot: ClaimSnapshot): Promise<void> {
    await this.claimant.notifyDue(tx, snapshot);
    const { claim_id: subjectId } = snapshot.claim;
    const { current } = snapshot.membership;
    const own = this.federation.findSelf(current)?.index;
    const due = dueNotificationsOf(snapshot, this.clock.now()).filter(
      ({ reminder }) => reminder === null || reminderSender(subjectId, reminder, current) === own,
    );
    if (due.length === 0) return;
    const known = await this.notifications.listEvents(tx, subjectId);
    const grouped = new Map<string, Notification>();
    for (const { event, backupId: about, reminder } of due) {
      const backupId = about ?? '';
      const since = reminder?.dueAt ?? 0;
      if (known.some((row) => row.event === event && row.backup_id === backupId && row.created_at >= since)) continue;
      const key = `${event}/${String(reminder?.number)}`;
      const backupIds = new Set([...(grouped.get(key)?.backupIds ?? []), backupId]);
      grouped.set(key, { subjectId, event, backupIds: [...backupIds], reminder });
    }
    for (const each of grouped.values()) await this.notify(tx, each);
  }

  /** Records and queues a notification, unless it is already recorded. */
  async notify(tx: Tx, notification: Notification): Promise<void> {
    if (await this.notifications.insert(tx, notification, '', this.clock.now())) await this.enqueue(tx, notification);
  }

  /** Queues a notification for every recipient who has not had it. */
  async enqueue(tx: Tx, notification: Notification): Promise<void> {
    const now = this.clock.now();
    const key = [notification.subjectId, notification.event, ...notification.backupIds].join('/');
    const payload = utf8(JSON.stringify(notification));
    const message = { kind: 'news', destination: notification.subjectId, dedupeKey: `news/${key}`, payload };
    await this.outbox.enqueue(tx, { ...message, expiresAt: now + LIFETIME_MS });
  }

  forget(tx: Tx, subjectId: string): Promise<void> {
    return this.notifications.drop(tx, subjectId);
  }
}
