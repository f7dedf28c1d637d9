import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { isReached } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../../platform/settings/settings.repository.js';
import { BackupRepository } from '../../../backups/storage/backup.repository.js';
import { ClaimExpiryWorker } from '../../../claims/retention/claim-expiry.worker.js';
import { AppHomeService } from '../../../federation/app-home/app-home.service.js';
import { FederationService } from '../../../membership/federation.service.js';
import { AgreedClockService } from '../../../peers/agreed-clock.service.js';
import { ReadinessGuardService } from '../../../peers/readiness-guard.service.js';
import { CatchUpService } from '../../queue/catch-up.service.js';
import { CHANGE_LIFETIME_MS } from '../../queue/guardian-change.service.js';
import { NotificationRepository } from '../../queue/notification.repository.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { MailQueueService } from '../mail-queue.service.js';
import { MailSenderService } from '../mail-sender.service.js';
import { renderNewHome } from '../owner-templates.js';
import { SingleMailService } from '../single/single-mail.service.js';
import { findHomeChange, type HomeChange } from './home-change.js';

/** Owners per sweep. */
const BATCH = 100;
const SUBJECT = 'home';

/** `after` is the last owner key searched, or null once all are. */
const Cursor = z.object({ changeId: z.string(), after: z.string().nullable() });
/** Names the plan that has the address, so that the outbox holds none. */
const Message = z.object({ changeId: z.string(), recipient: z.string(), policyId: z.string(), hasWaited: z.boolean() });
type Message = z.infer<typeof Message>;

/** Asks owners who enrolled before the app came to its address to move their keys there. One guardian mails each address. */
@Injectable()
export class HomeMailService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly homes: AppHomeService,
    private readonly backups: BackupRepository,
    private readonly people: RecipientsService,
    private readonly catchUp: CatchUpService,
    private readonly notifications: NotificationRepository,
    private readonly single: SingleMailService,
    private readonly sender: MailSenderService,
    private readonly queues: MailQueueService,
    agreedClock: AgreedClockService,
    expiry: ClaimExpiryWorker,
  ) {
    expiry.onSweep(() => this.#searchNext());
    agreedClock.register('home-mail', (delivery) => this.#deliver(delivery), { lane: 'bulk-mail' });
  }

  async #findRecent(): Promise<HomeChange | null> {
    const membership = await this.federation.find();
    const change = membership && findHomeChange(await this.homes.listVotes(this.database), membership);
    return change !== null && this.clock.now() - change.since < CHANGE_LIFETIME_MS ? change : null;
  }

  async #searchNext(): Promise<void> {
    if (!this.readiness.isReady || !(await this.queues.hasServer())) return;
    const change = await this.#findRecent();
    if (change === null) return;
    const { id: changeId, since } = change;
    const stored = await this.settings.find('home-mail');
    const cursor = stored === null ? null : Cursor.parse(JSON.parse(stored));
    const after = cursor?.changeId === changeId ? cursor.after : '';
    if (after === null) return;
    const owners = await this.backups.listOwners(this.database, after, BATCH);
    const messages: Message[] = [];
    for (const owner of owners) messages.push(...(await this.#listMessages(owner, change)));
    await this.database.write(async (tx) => {
      if (after === '') await this.notifications.dropBefore(tx, SUBJECT, since - CHANGE_LIFETIME_MS);
      for (const message of messages) await this.#queue(tx, message, 0);
      await this.settings.save(tx, 'home-mail', JSON.stringify({ changeId, after: owners[BATCH - 1] ?? null }));
    });
  }

  async #listMessages(owner: string, { id: changeId, since }: HomeChange): Promise<Message[]> {
    const rows = (await this.backups.listOwned(this.database, owner)).filter(
      (row) => row.status === 'committed' && row.delete_at === null && isReached(row.committed_at, since),
    );
    if (rows.length === 0) return [];
    return (await this.people.list({ kind: 'recovery', opened_at: this.clock.now() }, rows))
      .filter(({ place }) => place.role === 'owner')
      .map(({ recipient, place }) => ({ changeId, recipient, policyId: place.policyId, hasWaited: false }));
  }

  #queue(tx: Tx, message: Message, waitMs: number): Promise<void> {
    const { changeId, recipient, hasWaited } = message;
    return this.outbox.enqueue(tx, {
      kind: 'home-mail',
      destination: recipient,
      dedupeKey: `home-mail/${changeId}/${recipient}/${String(hasWaited)}`,
      payload: utf8(JSON.stringify(message)),
      notBefore: this.clock.now() + waitMs,
      expiresAt: this.clock.now() + CHANGE_LIFETIME_MS,
    });
  }

  async #deliver({ payload, signal }: Delivery): Promise<void> {
    const message = Message.parse(JSON.parse(fromUtf8(payload)));
    // A newcomer that still lacks the votes of earlier epochs would take a home that was only signed again for a new one.
    await this.catchUp.run();
    const change = await this.#findRecent();
    if (change?.id !== message.changeId) return;
    const address = await this.people.findOwnerAddress(message.policyId);
    if (address === null) return;
    const { mail: to, language } = address;
    const mail = { subjectId: SUBJECT, to, topics: [change.id] };
    const saveSent = (at: number) => this.database.write((tx) => this.single.saveSent(tx, mail, at));
    const { sentAt, waitMs } = await this.single.collect(mail, signal);
    if (sentAt !== null) return saveSent(sentAt);
    if (waitMs > 0 && !message.hasWaited)
      return this.database.write((tx) => this.#queue(tx, { ...message, hasWaited: true }, waitMs));
    const written = renderNewHome({ ...(await this.sender.get()), language, home: change.home });
    await this.queues.send('notices', { to, ...written, hidden: { [to]: '[recipient]' } }, signal);
    await saveSent(this.clock.now());
  }
}
