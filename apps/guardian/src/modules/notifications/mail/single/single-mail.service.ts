import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  claimantMailTurns,
  latest,
  SENT_MAIL_DIGESTS,
  type SentMailQuery,
  type SentMailResponse,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../../platform/database/index.js';
import { Keystore } from '../../../../platform/keystore/keystore.js';
import { FederationService } from '../../../membership/federation.service.js';
import { PeerClient } from '../../../peers/peer.client.js';
import { isPeerFailure } from '../../../peers/transport.js';
import { NotificationRepository } from '../../queue/notification.repository.js';
import { MailQueueService } from '../mail-queue.service.js';

/** How long a guardian waits for each guardian before it. */
const TURN_MS = 10 * 60_000;

/** A mail, named in the same way on every node. It counts as sent once any of its topics has been mailed to the address. */
export interface SingleMail {
  /** Its marks are erased with this subject. */
  readonly subjectId: string;
  readonly to: string;
  readonly topics: readonly string[];
}

const digestOf = (...parts: string[]): string => encodeBase64url(sha256(utf8(JSON.stringify(parts))));

const queryOf = ({ subjectId, to, topics }: SingleMail): SentMailQuery => ({
  subjectId,
  digests: topics.slice(0, SENT_MAIL_DIGESTS).map((topic) => digestOf(subjectId, to.toLowerCase(), topic)),
});

/** Lets guardians agree on one sender. A corrupt peer can suppress such a mail, so no first warning may depend on this. */
@Injectable()
export class SingleMailService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    private readonly notifications: NotificationRepository,
    private readonly queues: MailQueueService,
  ) {}

  async report(query: SentMailQuery): Promise<SentMailResponse> {
    return { canSend: await this.queues.canSend(), sentAt: await this.#findMark(query) };
  }

  /** When the mail was last sent, as far as this node has recorded it. */
  findSentAt(mail: SingleMail): Promise<number | null> {
    return this.#findMark(queryOf(mail));
  }

  saveSent(tx: Tx, mail: SingleMail, at: number): Promise<void> {
    return this.notifications.saveMarks(tx, mail.subjectId, this.#marksOf(queryOf(mail)), at);
  }

  /** Asks the peers when any guardian last sent the mail, and how long this one should leave it to those before it. */
  async collect(mail: SingleMail, signal: AbortSignal): Promise<{ sentAt: number | null; waitMs: number }> {
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    const others = membership.current.guardians.filter(({ index }) => index !== own);
    const reports = (await Promise.all(others.map(({ index }) => this.#ask(index, queryOf(mail), signal)))).flat();
    const senders = [own, ...reports.filter(({ canSend }) => canSend).map(({ index }) => index)];
    const sentAt = latest(await this.findSentAt(mail), ...reports.map((report) => report.sentAt));
    return {
      sentAt: sentAt === null ? null : Math.min(sentAt, this.clock.now()),
      waitMs: TURN_MS * claimantMailTurns(digestOf(mail.subjectId, mail.to.toLowerCase()), senders).indexOf(own),
    };
  }

  #findMark(query: SentMailQuery): Promise<number | null> {
    return this.notifications.findMark(this.database, query.subjectId, this.#marksOf(query));
  }

  /** Keyed, so that the database alone cannot confirm a guessed address. */
  #marksOf({ digests }: SentMailQuery): string[] {
    return digests.map((digest) => encodeBase64url(this.keystore.lookupHmac(utf8(`sent-mail/${digest}`))));
  }

  /** A peer that is down gives no report. */
  async #ask(index: number, query: SentMailQuery, signal: AbortSignal) {
    try {
      const report = await this.peers.safeCall(index, 'sentMail', query, { signal });
      return report.success ? [{ ...report.data, index }] : [];
    } catch (error) {
      if (isPeerFailure(error) && !signal.aborted) return [];
      throw error;
    }
  }
}
