import { Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, fromUtf8, sha256, utf8 } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { type GuardianChange, GuardianChangeRepository } from '../queue/guardian-change.repository.js';
import { CHANGE_LIFETIME_MS, GuardianChangeService } from '../queue/guardian-change.service.js';
import { RecipientsService, ROLES } from '../queue/recipients.service.js';
import { MailQueueService } from './mail-queue.service.js';
import { MailSenderService } from './mail-sender.service.js';
import { renderGuardianChange } from './templates.js';

/** Batched, so that a claim warning waits behind one batch and not behind every owner. */
export const OWNERS_PER_BATCH = 100;
/** Base pause between batches. It grows with the backlog, so that mail does not pile up while the server is down. */
export const BATCH_PAUSE_MS = 30_000;

/** Refers to the recipient's position in a plan, so that the outbox holds no address. */
const Message = z.object({
  epoch: z.int(),
  recipient: z.string(),
  place: z.object({ policyId: z.string(), role: z.enum(ROLES), at: z.int() }),
});

/** Mails the new guardians, and a link with their addresses, to owners and executors, in batches. */
@Injectable()
export class GuardianChangeMailService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly nonces: NonceRepository,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly people: RecipientsService,
    private readonly queues: MailQueueService,
    private readonly sender: MailSenderService,
    private readonly changes: GuardianChangeService,
    private readonly records: GuardianChangeRepository,
  ) {
    this.outbox.register('change-mail', (delivery) => this.#send(delivery), { lane: 'bulk-mail' });
  }

  /** Queues the mail for the next owners and advances the cursor in the same transaction. */
  async queueBatch({ epoch, since, mail: { after, isQueued } }: GuardianChange): Promise<void> {
    if (isQueued) return;
    const owners = await this.backups.listOwners(this.database, after ?? '', OWNERS_PER_BATCH);
    const people: Omit<z.infer<typeof Message>, 'epoch'>[] = [];
    for (const owner of owners) people.push(...(await this.#listPeople(owner)));
    const { waiting } = await this.outbox.describe('change-mail');
    const nextAt = this.clock.now() + BATCH_PAUSE_MS * (1 + waiting / OWNERS_PER_BATCH);
    const mail = { after: owners.at(-1) ?? after ?? '', nextAt, isQueued: owners.length < OWNERS_PER_BATCH };
    const expiresAt = since + CHANGE_LIFETIME_MS;
    await this.database.write(async (tx) => {
      if (!(await this.records.update(tx, epoch, (stored) => (stored.mail.after === after ? { mail } : null)))) return;
      for (const { recipient, place } of people) {
        // A notary named by fifty owners gets one message.
        const purpose = `guardian-change/${String(epoch)}/${String(since)}`;
        if (!(await this.nonces.useWithin(tx, purpose, decodeBase64url(recipient), expiresAt))) continue;
        // With `since`, a second change in one epoch gets its own message id.
        const payload = utf8(JSON.stringify({ epoch, since, recipient, place }));
        await this.outbox.enqueue(tx, { kind: 'change-mail', destination: recipient, payload, expiresAt });
      }
    });
  }

  /** The owner and her current executors. Informed people hold no letter that could be outdated. */
  async #listPeople(owner: string) {
    const rows = (await this.backups.listOwned(this.database, owner)).filter(({ status }) => status === 'committed');
    const people = await this.people.list({ kind: 'inheritance', opened_at: this.clock.now() }, rows);
    return people.filter(({ place: { role }, isCurrent }) => role === 'owner' || (role === 'executors' && isCurrent));
  }

  async #send({ payload, signal }: Delivery): Promise<void> {
    const { epoch, place } = Message.parse(JSON.parse(fromUtf8(payload)));
    const change = await this.changes.findRecent();
    if (change?.epoch !== epoch || change.isSentByPeer) return;
    const address = await this.people.findAddress(place);
    if (address === null) return;
    const membership = await this.federation.current();
    const { language, mail: to } = address;
    const previous = membership.chain.findLast(({ config }) => config.epoch < epoch)?.config ?? membership.current;
    const written = renderGuardianChange({
      ...(await this.sender.get()),
      role: place.role,
      language,
      since: change.since,
      approvals: { before: previous.size.approvalThreshold, now: membership.current.size.approvalThreshold },
    });
    const messageId = `<${encodeBase64url(sha256(payload))}@wardkeep.invalid>`;
    const mail = { to, messageId, ...written, hidden: { [to]: '[recipient]' } };
    const rejection = await this.queues.send('notices', mail, signal);
    if (rejection === null && !change.hasSent)
      await this.database.write((tx) => this.records.update(tx, epoch, () => ({ hasSent: true })));
  }
}
