import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import {
  dueClaimNotifications,
  isFinalClaimStatus,
  type ClaimNotification,
  reminderSender,
  itemStatusOf,
  findRestart,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import type { Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { ClaimNotifier } from '../../claims/claim-notifier.js';
import { type ClaimSnapshot, type ItemSnapshot, itemsOf, isOnlyDisputed } from '../../claims/status/claim-snapshot.js';
import { findRefusal } from '../../claims/status/release-verdict.js';
import { DeathNotifier } from '../../inheritance/death-notices/death-question.service.js';
import { OwnerNotificationRepository } from '../../inheritance/owner-notification.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimantQueueService } from './claimant-queue.service.js';
import { NotificationRepository, type Notification } from './notification.repository.js';
import { NOTIFICATION_LIFETIME_MS } from './payloads.js';

/** The claim's latest override of one of an item's keys, while its delay runs. Undated overrides name no claim. */
export const findPendingOverride = ({ overrides }: ItemSnapshot, { claim }: ClaimSnapshot, now: number) =>
  overrides
    .filter(({ claimId, effectiveAt }) => (claimId ?? claim.claim_id) === claim.claim_id && effectiveAt > now)
    .sort((a, b) => a.signedAt - b.signedAt)
    .at(-1);

/** The notifications that currently apply to a claim. */
export function dueNotificationsOf(snapshot: ClaimSnapshot, now: number): readonly ClaimNotification[] {
  const { claim, facts, state } = snapshot;
  // Until the sealed identity is verified against the signed one, it could name anyone.
  if (claim.practice === 1 || claim.identity_status !== 'matches') return [];
  // The record of past notifications is erased, so they would be repeated.
  if (claim.erased_at !== null) return [];
  // A claim that another one continues has not ended for its reader.
  if (claim.status === 'withdrawn' && !facts.isWithdrawn && facts.overrides.length === 0) return [];
  const due = dueClaimNotifications({
    kind: claim.kind,
    status: isFinalClaimStatus(claim.status) ? claim.status : state.status,
    isHeard: facts.votes.some(({ vote }) => vote.decision === 'approve'),
    admittedAt: facts.admittedAt,
    approvedAt: state.approvedAt,
    backups: itemsOf(snapshot).map((item) => ({
      ...item,
      hasPendingOverride: findPendingOverride(item, snapshot, now) !== undefined,
      isDisputed: isOnlyDisputed(snapshot, item),
      hasEnded: itemStatusOf(snapshot, item, now) !== item.state.status,
    })),
    now,
  });
  // `ready` says that a backup can be opened now, which only this node's answer to a request can tell.
  const isRefused = (backupId: string | null): boolean => {
    const versions = snapshot.backups.filter((each) => each.backupId === backupId);
    const isWill = snapshot.wills.some((each) => each.backupId === backupId);
    return !isWill && versions.every((each) => findRefusal(snapshot, each, now) !== null);
  };
  return due.filter(({ event, backupId }) => event !== 'ready' || !isRefused(backupId));
}

/** Selects the due notifications that are new or must be repeated, and joins those that differ only in the backup. */
function groupUnsent(
  due: readonly ClaimNotification[],
  known: Awaited<ReturnType<NotificationRepository['listEvents']>>,
  snapshot: ClaimSnapshot,
  now: number,
): Iterable<Notification> {
  const items = new Map(itemsOf(snapshot).map((item) => [item.backupId, item]));
  const grouped = new Map<string, Notification>();
  const add = (backupId: string, fields: Omit<Notification, 'subjectId' | 'backupIds'>): void => {
    const key = [fields.event, fields.reminder?.number, fields.restartedAt].join('/');
    const backupIds = new Set([...(grouped.get(key)?.backupIds ?? []), backupId]);
    grouped.set(key, { subjectId: snapshot.claim.claim_id, backupIds: [...backupIds], ...fields });
  };
  const findRepeat = (event: ClaimNotification['event'], item: ItemSnapshot, sentAt: number): number | null => {
    if (event !== 'overruled') return findRestart(item.state, sentAt, now);
    // Another key, or an earlier date, is another override.
    const { signedAt = sentAt } = findPendingOverride(item, snapshot, now) ?? {};
    return sentAt < signedAt && signedAt <= now ? signedAt : null;
  };
  for (const { event, backupId: about, reminder } of due) {
    const backupId = about ?? '';
    const sentAt = known.find((row) => row.event === event && row.backup_id === backupId)?.created_at;
    const item = items.get(backupId);
    if (sentAt === undefined || sentAt < (reminder?.dueAt ?? 0)) add(backupId, { event, reminder });
    else if (item !== undefined && event !== 'ended') {
      const restartedAt = findRepeat(event, item, sentAt);
      if (restartedAt !== null) add(backupId, { event, reminder, restartedAt });
    }
  }
  return grouped.values();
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
    private readonly ownerNotices: OwnerNotificationRepository,
  ) {}

  /** Queues each event of a claim once per waiting period, however often the claim is evaluated. */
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
    for (const each of groupUnsent(due, known, snapshot, this.clock.now())) await this.notify(tx, each);
    for (const { backupId } of snapshot.wills)
      if (due.some((each) => each.event === 'certified' && each.backupId === backupId))
        await this.ownerNotices.insert(tx, subjectId, backupId, this.clock.now());
  }

  /** Records and queues a notification, unless it is already recorded. */
  async notify(tx: Tx, notification: Notification): Promise<void> {
    if (await this.notifications.insert(tx, notification, '', this.clock.now())) await this.enqueue(tx, notification);
  }

  /** Queues a notification for every recipient who has not had it. */
  async enqueue(tx: Tx, notification: Notification): Promise<void> {
    const now = this.clock.now();
    const key = [notification.subjectId, notification.event, ...notification.backupIds, notification.restartedAt ?? []]
      .flat()
      .join('/');
    const payload = utf8(JSON.stringify(notification));
    const message = { kind: 'news', destination: notification.subjectId, dedupeKey: `news/${key}`, payload };
    await this.outbox.enqueue(tx, { ...message, expiresAt: now + NOTIFICATION_LIFETIME_MS });
  }

  forget(tx: Tx, subjectId: string): Promise<void> {
    return this.notifications.drop(tx, subjectId);
  }
}
