import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, fromUtf8, sha256, utf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import type { Tx } from '../../../../platform/database/index.js';
import { NonceRepository } from '../../../../platform/nonces/nonce.repository.js';
import { type Delivery, OutboxService } from '../../../../platform/outbox/outbox.service.js';
import { NOTIFICATION_LIFETIME_MS } from '../../queue/payloads.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { MailQueueService } from '../mail-queue.service.js';
import { MailSenderService } from '../mail-sender.service.js';
import { OWNER_CHANGES, type OwnerChange, renderAnnouncement } from '../owner-templates.js';

const DAY_MS = 86_400_000;

/** One change for one address, which is the owner's in the plan of `policyId`. */
export interface Announcement {
  readonly recipient: string;
  readonly policyId: string;
  readonly change: OwnerChange;
  /** Milliseconds since 1970. */
  readonly at: number;
}

const Message = z.object({
  recipient: z.string(),
  policyId: z.string(),
  /** The UTC day on which it is due, counted from 1970. */
  day: z.int(),
  isSummary: z.boolean(),
  changes: z.array(z.object({ change: z.enum(OWNER_CHANGES), at: z.number() })),
});
type Message = z.infer<typeof Message>;

/**
 * Mails changes to owners. Anybody can enrol with a stranger's address, so an address hears of each kind of change once a day.
 * Further ones share a mail on the next day. None is dropped, or a thief could use up the limit before he acts.
 */
@Injectable()
export class AnnouncementMailService {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly nonces: NonceRepository,
    private readonly sender: MailSenderService,
    private readonly people: RecipientsService,
    private readonly queues: MailQueueService,
  ) {
    outbox.register('announcement', (delivery) => this.#send(delivery), { lane: 'bulk-mail' });
  }

  async queue(tx: Tx, announcements: readonly Announcement[]): Promise<void> {
    if (!(await this.queues.hasServer(tx))) return;
    const today = Math.floor(this.clock.now() / DAY_MS);
    const firsts = new Map(announcements.toReversed().map((each) => [`${each.recipient}/${each.change}`, each]));
    const messages = new Map<string, Message>();
    for (const { recipient, policyId, change, at } of firsts.values()) {
      const day = await this.#takeDay(tx, recipient, change, today);
      if (day === null) continue;
      const key = `${recipient}/${String(day)}`;
      const changes = [...(messages.get(key)?.changes ?? []), { change, at }];
      messages.set(key, { recipient, policyId, day, changes, isSummary: day > today });
    }
    for (const message of messages.values()) {
      const [payload, notBefore] = [utf8(JSON.stringify(message)), message.day * DAY_MS];
      const expiresAt = notBefore + NOTIFICATION_LIFETIME_MS;
      await this.outbox.enqueue(tx, {
        kind: 'announcement',
        destination: message.recipient,
        payload,
        notBefore,
        expiresAt,
      });
    }
  }

  /** @returns Null if tomorrow's mail is queued already, and so covers this change. */
  async #takeDay(tx: Tx, recipient: string, change: OwnerChange, today: number): Promise<number | null> {
    for (const day of [today, today + 1]) {
      const purpose = `announcement/${change}/${String(day)}`;
      if (await this.nonces.useWithin(tx, purpose, decodeBase64url(recipient), (day + 2) * DAY_MS)) return day;
    }
    return null;
  }

  async #send({ payload, signal }: Delivery): Promise<void> {
    const { policyId, changes, isSummary } = Message.parse(JSON.parse(fromUtf8(payload)));
    const address = await this.people.findOwnerAddress(policyId);
    if (address === null) return;
    const { mail: to, language } = address;
    const written = renderAnnouncement({ ...(await this.sender.get()), language, changes, isSummary });
    const messageId = `<${encodeBase64url(sha256(payload))}@wardkeep.invalid>`;
    await this.queues.send('notices', { to, messageId, ...written, hidden: { [to]: '[recipient]' } }, signal);
  }
}
