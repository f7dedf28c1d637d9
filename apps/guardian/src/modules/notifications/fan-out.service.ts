import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import { parseClaimContact } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { type Delivery, OutboxService } from '../../platform/outbox/outbox.service.js';
import type { BackupRow } from '../backups/storage/backup.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { PushSubscriptionRepository } from './push/push-subscription.repository.js';
import { type NotificationEvent, NotificationRepository, type Notification } from './queue/notification.repository.js';
import { NOTIFICATION_LIFETIME_MS, parseNotification, PUSH_PREFIX } from './queue/payloads.js';
import { RecipientsService, type PlanPosition, type Recipient } from './queue/recipients.service.js';
import { SAME_STEP_MS, type Topic, wasCopiedAfter } from './queue/topic.js';
import { TopicService } from './queue/topic.service.js';
import { WebhookSettingsRepository } from './webhooks/webhook-settings.repository.js';

/** Daily limit per recipient on `opened`, which one guardian can trigger. Events that need several have no limit. */
const MAX_OPENED_PER_DAY = 8;

/** A release or an end that this node learns of later than this is history. */
const NEWS_MS = 7 * 86_400_000;

const WEBHOOK = 'webhook';

type Addressed = Notification & { readonly recipient: string; readonly at?: number };

/** Expands a notification into one outbox message per recipient and channel. Each recipient gets an event once. */
@Injectable()
export class FanOutService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly topics: TopicService,
    private readonly notifications: NotificationRepository,
    private readonly people: RecipientsService,
    private readonly subscriptions: PushSubscriptionRepository,
    private readonly webhook: WebhookSettingsRepository,
    private readonly nonces: NonceRepository,
    private readonly identities: ClaimIdentityService,
  ) {
    this.outbox.register('news', (delivery) => this.fanOut(delivery));
  }

  private async fanOut({ payload }: Delivery): Promise<void> {
    const notification = parseNotification(payload);
    const { subjectId, event, reminder } = notification;
    const topic = await this.topics.find(notification);
    if (topic === null) return;
    const { kind, since } = topic;
    const backups = topic.backups.filter((row) => isNews(topic, row, this.clock.now()));
    const notified = await this.notifications.listRecipients(this.database, subjectId);
    const isClaim = kind === 'recovery' || kind === 'inheritance';
    const asked = { kind: isClaim ? kind : 'inheritance', opened_at: since } as const;
    const listed = (await this.people.list(asked, backups, topic.derived)).filter(({ place, recipient }) =>
      mayReceive(kind, event, place.role, notified.has(recipient)),
    );
    const concerned = await this.withoutClaimant(listed, topic);
    const browsers = mayReceive(kind, event, 'owner', false) ? await this.listBrowsers(backups) : [];
    // Only claim events go to the webhook: operators must not learn whether a person reported dead has a backup.
    const hasWebhook = isClaim && reminder === null && (await this.webhook.find()) !== null;
    const reached = event === 'opened' ? await this.withinDailyLimit(concerned) : concerned;
    if (reached.length === 0 && browsers.length === 0 && !hasWebhook) return;
    await this.database.write(async (tx) => {
      const recently = this.clock.now() - SAME_STEP_MS;
      const told = event === 'released' ? await this.notifications.listRecent(tx, notification, recently) : [];
      const isUntold = ({ recipient }: { readonly recipient: string }) => !told.includes(recipient);
      for (const { executors: _, ...person } of reached.filter(isUntold))
        await this.enqueue(tx, 'notice', { ...notification, ...person });
      for (const browser of browsers.filter(isUntold)) await this.enqueue(tx, 'push', { ...notification, ...browser });
      if (hasWebhook) await this.enqueue(tx, 'webhook', { ...notification, recipient: WEBHOOK, at: this.clock.now() });
    });
  }

  /**
   * An executor who claims is mailed each step once, and needs no warning of his own claim. Anyone can give an
   * executor's address, so guardians must also have identified the claimant as that executor.
   */
  private async withoutClaimant(people: readonly Recipient[], { claim, derived = [] }: Topic) {
    if (claim?.kind !== 'inheritance' || people.every(({ executors }) => executors.length === 0)) return people;
    const { mail } = parseClaimContact((await this.identities.findDetails(claim))?.contact ?? '');
    if (mail === null) return people;
    const own = [this.people.recipientOf('executors', mail), this.people.recipientOf('informed', mail)];
    const identified = people
      .flatMap(({ recipient, executors }) => (own.includes(recipient) ? executors : []))
      .filter(({ backupId, digest }) =>
        derived.some((each) => each.backupId === backupId && each.state.heirs?.heir === digest),
      )
      .map(({ backupId }) => backupId);
    return people.filter(
      ({ recipient, backupIds }) => !own.includes(recipient) || backupIds.some((id) => !identified.includes(id)),
    );
  }

  private async withinDailyLimit<Person extends { readonly recipient: string }>(people: readonly Person[]) {
    const allowed: Person[] = [];
    for (const person of people)
      if (await this.nonces.takeDailySlot(`opened/${person.recipient}`, MAX_OPENED_PER_DAY)) allowed.push(person);
    return allowed;
  }

  private async listBrowsers(backups: readonly BackupRow[]) {
    const owners = [...new Set(backups.map((row) => row.owner_key))];
    const found = owners.map(async (ownerKey) => {
      const backupIds = backups.filter((row) => row.owner_key === ownerKey).map((row) => row.backup_id);
      const known = await this.subscriptions.list(this.database, ownerKey);
      return known.map(({ digest }) => ({ recipient: `${PUSH_PREFIX}${digest}`, ownerKey, backupIds }));
    });
    const all = (await Promise.all(found)).flat();
    // One browser can hold several keys.
    return [...new Map(all.map((each) => [each.recipient, each])).values()].map((browser) => ({
      ...browser,
      backupIds: all.filter(({ recipient }) => recipient === browser.recipient).flatMap(({ backupIds }) => backupIds),
    }));
  }

  /** Skips a recipient who was already notified, because fan-out can repeat after a crash. */
  private async enqueue(tx: Tx, kind: 'notice' | 'push' | 'webhook', message: Addressed): Promise<void> {
    const { subjectId, event, backupIds, recipient } = message;
    const now = this.clock.now();
    if (!(await this.notifications.insert(tx, message, recipient, now))) return;
    await this.outbox.enqueue(tx, {
      kind,
      destination: recipient,
      // A reminder has the same key, so it is not queued while the first message is undelivered.
      dedupeKey: [kind, subjectId, event, recipient, ...backupIds, message.restartedAt ?? []].flat().join('/'),
      payload: utf8(JSON.stringify(message)),
      expiresAt: now + NOTIFICATION_LIFETIME_MS,
    });
  }
}

/** A guardian that joins or returns still warns of running waits, but does not announce what is over. */
const isNews = ({ finishedAt }: Topic, row: BackupRow, now: number): boolean =>
  finishedAt === undefined || (now - finishedAt <= NEWS_MS && !wasCopiedAfter(row, finishedAt));

const TO_OWNERS: readonly NotificationEvent[] = [
  'opened',
  'overruled',
  'asked',
  'closing',
  'afresh',
  'older',
  'left-behind',
  'lost',
];
const TO_OTHERS: readonly NotificationEvent[] = ['silent', 'answered', 'unheard'];
const FOLLOW_UPS: readonly NotificationEvent[] = ['ended', 'answered'];

/** Informed people and executors hear of an inheritance claim once it is certified, and of an owner's silence. */
function mayReceive(
  kind: Topic['kind'],
  event: NotificationEvent,
  role: PlanPosition['role'],
  wasNotified: boolean,
): boolean {
  if (role === 'owner') return !TO_OTHERS.includes(event);
  if (kind === 'recovery' || TO_OWNERS.includes(event)) return false;
  return wasNotified || !FOLLOW_UPS.includes(event);
}
