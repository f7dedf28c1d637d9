import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { DeliveryResultService } from '../queue/delivery-result.service.js';
import { NotificationRepository, type NotificationEvent } from '../queue/notification.repository.js';
import { NOTIFICATION_LIFETIME_MS, parseMailMessage, type MailMessage } from '../queue/payloads.js';
import { RecipientsService } from '../queue/recipients.service.js';
import { SAME_STEP_MS, type Topic } from '../queue/topic.js';
import { TopicService } from '../queue/topic.service.js';
import { MailContextService } from './mail-context.service.js';
import { MailQueueService } from './mail-queue.service.js';
import { type SingleMail, SingleMailService } from './single/single-mail.service.js';
import { type MailContext, renderNotification } from './templates.js';

/** As much of a backup's id as the admin app shows. */
const SHOWN_ID_LENGTH = 8;
/** The steps of a recovery that only follow up on a warning. */
const LATER_STEPS: readonly NotificationEvent[] = ['certified', 'soon', 'released'];

/** Delivers notifications by mail. Drops those that became obsolete while they were queued, or that the reader has had. */
@Injectable()
export class NotificationMailService {
  /** The last delivery of each event to each recipient that is under way. */
  readonly #running = new Map<string, Promise<void>>();

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly queues: MailQueueService,
    private readonly topics: TopicService,
    private readonly contexts: MailContextService,
    private readonly people: RecipientsService,
    private readonly notifications: NotificationRepository,
    private readonly single: SingleMailService,
    private readonly results: DeliveryResultService,
  ) {
    this.outbox.register('notice', (delivery) => this.#deliverInOrder(delivery), { lane: 'mail' });
  }

  /** One mail can make the next needless, so messages that differ only in their items do not overlap. */
  async #deliverInOrder(delivery: Delivery): Promise<void> {
    const message = parseMailMessage(delivery.payload);
    const key = [message.subjectId, message.event, message.recipient].join('/');
    const deliver = () => this.#deliver(message, delivery);
    const done = this.#running.get(key)?.then(deliver, deliver) ?? deliver();
    this.#running.set(key, done);
    try {
      await done;
    } finally {
      if (this.#running.get(key) === done) this.#running.delete(key);
    }
  }

  async #deliver(message: MailMessage, delivery: Delivery): Promise<void> {
    // Without a server the message only waits, and its retries need not trouble the peers.
    const topic = await ((await this.queues.hasServer()) ? this.topics.findToSend(message) : this.topics.find(message));
    const address = topic === null ? null : await this.people.findAddress(message.place);
    if (topic === null || address === null) return;
    const context = await this.contexts.find(message, topic, address.language);
    if (context === null || (await this.#repeatsWarning(message, topic, context))) return;
    const single = findSingleMail(message, context, address.mail);
    const isShared = single !== null && !(await this.#owesWarning(message, topic));
    if (isShared && !(await this.#takeTurn(message, single, delivery.signal))) return;
    const rejection = await this.#send(message, context, address.mail, delivery);
    if (rejection !== null) return this.results.recordRejected(message, rejection);
    if (single !== null) await this.database.write((tx) => this.single.saveSent(tx, single, this.clock.now()));
    // A contact text may name a relative's address, so mail to it must not shorten the heirs' wait.
    const isOwner = message.place.role === 'owner' && !address.isFromContact;
    await this.results.recordSent(message, topic, isOwner ? 'owner' : 'others');
  }

  /** One honest guardian must suffice, so each warns an address itself before it leaves an item's later steps to a peer. */
  async #owesWarning(message: MailMessage, { kind, backups }: Topic): Promise<boolean> {
    if (kind !== 'recovery' || !LATER_STEPS.includes(message.event)) return false;
    const sent = await this.notifications.listSent(this.database, message, ['opened', 'certified']);
    return backups.some((row) => !sent.has(row.backup_id));
  }

  /** Guardians match wills and sign overrides item by item. The warning that has just gone out for one is true of the rest. */
  async #repeatsWarning(message: MailMessage, topic: Topic, { kind }: MailContext): Promise<boolean> {
    const isOfWills = kind === 'will' && message.event === 'certified' && !isRepeat(message);
    if (!isOfWills && message.event !== 'overruled') return false;
    const sent = await this.notifications.listSent(this.database, message, [message.event]);
    const times = (topic.items?.earlier ?? []).flatMap((backupId) => sent.get(backupId) ?? []);
    const sentAt = times.find((at) => at > this.clock.now() - SAME_STEP_MS);
    if (sentAt === undefined) return false;
    await this.results.recordSent(message, topic, 'owner', sentAt);
    return true;
  }

  /** Whether to send now. If it is a peer's turn, the message is queued again for this guardian's. */
  async #takeTurn(message: MailMessage, single: SingleMail, signal: AbortSignal): Promise<boolean> {
    const { sentAt, waitMs } = await this.single.collect(single, signal);
    if (sentAt !== null) return false;
    if (waitMs === 0 || message.hasWaited === true) return true;
    const notBefore = this.clock.now() + waitMs;
    const payload = utf8(JSON.stringify({ ...message, hasWaited: true }));
    const again = { kind: 'notice', destination: message.recipient, payload, notBefore };
    await this.database.write((tx) =>
      this.outbox.enqueue(tx, { ...again, expiresAt: notBefore + NOTIFICATION_LIFETIME_MS }),
    );
    return false;
  }

  #send({ backupIds }: MailMessage, context: MailContext, to: string, { payload, signal }: Delivery) {
    // Deterministic, so that a server can detect a duplicate sent after a crash.
    const messageId = `<${encodeBase64url(sha256(payload))}@wardkeep.invalid>`;
    // A bounce quotes the headers, and the text names nobody, so operators need this to find the backup.
    const backups = backupIds.map((id) => id.slice(0, SHOWN_ID_LENGTH)).join(', ');
    const headers = context.role === 'owner' && context.kind === 'inheritance' ? { 'Wardkeep-Backup': backups } : {};
    const hidden = { [to]: '[recipient]', ...(context.pauseLink !== undefined && { [context.pauseLink]: '[link]' }) };
    return this.queues.send('notices', { to, messageId, headers, ...renderNotification(context), hidden }, signal);
  }
}

const isRepeat = ({ reminder, restartedAt }: MailMessage): boolean => reminder !== null || restartedAt !== undefined;

/** @returns Null for a mail that every guardian sends, and for a reminder, which only one has queued. */
function findSingleMail(message: MailMessage, { kind, role, rest }: MailContext, to: string): SingleMail | null {
  const { subjectId, event, backupIds } = message;
  const asksNothing =
    event === 'ended' ? rest === undefined : role !== 'owner' && ['released', 'answered'].includes(event);
  const followsUp = (kind === 'recovery' || kind === 'will') && LATER_STEPS.includes(event);
  if (isRepeat(message) || !(asksNothing || followsUp)) return null;
  return { subjectId, to, topics: backupIds.map((id) => [role, event, id].join('/')) };
}
