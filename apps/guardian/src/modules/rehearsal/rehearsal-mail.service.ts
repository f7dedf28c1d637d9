import { Injectable } from '@nestjs/common';
import { encodeBase64url, fromUtf8, sha256, utf8 } from '@wardkeep/crypto/internal';
import type { RehearsalFields } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { type Delivery, OutboxService } from '../../platform/outbox/outbox.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { MailQueueService } from '../notifications/mail/mail-queue.service.js';
import { renderRehearsal } from '../notifications/mail/templates.js';
import { type PlanPosition, RecipientsService } from '../notifications/queue/recipients.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { isPeerFailure } from '../peers/transport.js';

/** How long a guardian waits for each one whose turn comes earlier. */
const TURN_MS = 600_000;
const LIFETIME_MS = 30 * 86_400_000;
const SENT = 'rehearsal-mail/sent';

const Message = z.object({ digest: z.string(), backupId: z.string(), at: z.number() });

/** Mails the owner once per rehearsal. Guardians take turns, and skip theirs if a peer has sent the mail. */
@Injectable()
export class RehearsalMailService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly outbox: OutboxService,
    private readonly nonces: NonceRepository,
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    private readonly backups: BackupRepository,
    private readonly people: RecipientsService,
    private readonly queues: MailQueueService,
  ) {
    this.outbox.register('rehearsal-mail', (delivery) => this.#send(delivery), { lane: 'mail' });
  }

  /** @param ticketedAt - An old rehearsal that arrives by replication is not mailed again. */
  async queue(
    tx: Tx,
    { backupId, manifestId, attempt, alphaDigest }: RehearsalFields,
    ticketedAt: number,
  ): Promise<void> {
    const now = this.clock.now();
    const at = Math.min(now, ticketedAt);
    const expiresAt = at + LIFETIME_MS;
    const digest = sha256(utf8([manifestId, attempt, alphaDigest].join('/')));
    if (expiresAt <= now || !(await this.nonces.useWithin(tx, 'rehearsal-mail/queued', digest, expiresAt))) return;
    const { current } = await this.federation.current();
    const own = this.federation.findSelf(current)?.index ?? Infinity;
    const notBefore = now + TURN_MS * current.guardians.filter(({ index }) => index < own).length;
    const payload = utf8(JSON.stringify({ digest: encodeBase64url(digest), backupId, at }));
    await this.outbox.enqueue(tx, {
      kind: 'rehearsal-mail',
      destination: `rehearsal/${backupId}`,
      payload,
      notBefore,
      expiresAt,
    });
  }

  isSent(digest: string): Promise<boolean> {
    return this.nonces.isUsed(SENT, this.#markOf(digest));
  }

  /** Uses the addresses that a claim would have warned then, so that a thief gains nothing by changing the address first. */
  async #send({ payload, signal }: Delivery): Promise<void> {
    if (!(await this.queues.hasServer())) return;
    const { digest, backupId, at } = Message.parse(JSON.parse(fromUtf8(payload)));
    const rows = (await this.backups.listLive(this.db, backupId)).filter(({ status }) => status === 'committed');
    const people = await this.people.list({ kind: 'recovery', opened_at: at, until: at }, rows);
    // An address that fails neither holds up the others nor repeats their mail.
    const results = await Promise.allSettled(
      people
        .filter(({ place }) => place.role === 'owner')
        .map(({ place }) => this.#sendOnce(place, digest, at, signal)),
    );
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  async #sendOnce(place: PlanPosition, rehearsal: string, at: number, signal: AbortSignal): Promise<void> {
    const address = await this.people.findAddress(place);
    if (address === null) return;
    const { current, name } = await this.federation.current();
    const digest = encodeBase64url(sha256(utf8(`${rehearsal}/${address.mail.toLowerCase()}`)));
    if (await this.isSent(digest)) return;
    const others = current.guardians.filter(({ index }) => index !== this.federation.findSelf(current)?.index);
    const reports = await Promise.all(others.map(({ index }) => this.#hasSent(index, digest, signal)));
    const mail = {
      to: address.mail,
      ...renderRehearsal(address.language, name, at),
      hidden: { [address.mail]: '[recipient]' },
    };
    if (reports.includes(true) || (await this.queues.send('notices', mail, signal)) === null)
      await this.nonces.use(SENT, this.#markOf(digest), at + LIFETIME_MS);
  }

  /** Keyed, so that the database alone cannot confirm a guessed address. */
  #markOf(digest: string): Uint8Array {
    return this.keystore.lookupHmac(utf8(`${SENT}/${digest}`));
  }

  /** A peer that is down counts as not having sent it. */
  async #hasSent(index: number, digest: string, signal: AbortSignal): Promise<boolean> {
    try {
      const response = await this.peers.safeCall(index, 'rehearsalMail', { digest }, { signal });
      return response.data?.isSent ?? false;
    } catch (error) {
      if (isPeerFailure(error) && !signal.aborted) return false;
      throw error;
    }
  }
}
