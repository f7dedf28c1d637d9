import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256 } from '@wardkeep/crypto/internal';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { DeliveryResultService } from '../queue/delivery-result.service.js';
import { GuardianChangeService } from '../queue/guardian-change.service.js';
import { parseMailMessage, type MailMessage } from '../queue/payloads.js';
import { RecipientsService } from '../queue/recipients.service.js';
import { TopicService, type Topic } from '../queue/topic.service.js';
import { MailQueueService } from './mail-queue.service.js';
import { type MailContext, renderNotification } from './templates.js';

/** As much of a backup's id as the admin app shows. */
const SHOWN_ID_LENGTH = 8;

/** Delivers notifications by mail. Drops those that became obsolete while they were queued. */
@Injectable()
export class NotificationMailService {
  constructor(
    private readonly config: NodeConfig,
    private readonly outbox: OutboxService,
    private readonly changes: GuardianChangeService,
    private readonly queues: MailQueueService,
    private readonly topics: TopicService,
    private readonly people: RecipientsService,
    private readonly results: DeliveryResultService,
  ) {
    this.outbox.register('notice', (delivery) => this.send(delivery), { lane: 'mail' });
  }

  private async send({ payload, signal }: Delivery): Promise<void> {
    const message = parseMailMessage(payload);
    const topic = await this.topics.find(message);
    if (topic === null) return;
    const address = await this.people.findAddress(message.place);
    if (address === null) return;
    const { language, mail: to } = address;
    const written = renderNotification({ ...(await this.describe(message, topic)), language });
    // Deterministic, so that a server can detect a duplicate sent after a crash.
    const messageId = `<${encodeBase64url(sha256(payload))}@wardkeep.invalid>`;
    // A bounce quotes the headers, and the text names nobody, so operators need this to find the backup.
    const backups = message.backupIds.map((id) => id.slice(0, SHOWN_ID_LENGTH)).join(', ');
    const headers =
      message.place.role === 'owner' && topic.kind === 'inheritance' ? { 'Wardkeep-Backup': backups } : {};
    const mail = { to, messageId, headers, ...written, hidden: { [to]: '[recipient]' } };
    const rejection = await this.queues.send('notices', mail, signal);
    if (rejection !== null) {
      await this.results.recordRejected(message, rejection);
      return;
    }
    // A contact text may name a relative's address, so mail to it must not shorten the heirs' wait.
    const isOwner = message.place.role === 'owner' && !address.isFromContact;
    await this.results.recordSent(message, topic, isOwner ? 'owner' : 'others');
  }

  private async describe(
    { event, reminder, place: { role } }: MailMessage,
    { kind, date, membership, isAboutWills }: Topic,
  ): Promise<Omit<MailContext, 'language'>> {
    const guardians = await this.changes.listAddresses(membership);
    return {
      kind: isAboutWills === true ? 'will' : kind,
      event,
      isReminder: reminder !== null,
      role,
      federation: membership.name,
      date,
      portal: this.config.file.publicUrl,
      guardians,
    };
  }
}
