import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { earliest } from '@wardkeep/protocol/internal';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database } from '../../../../platform/database/index.js';
import { Keystore } from '../../../../platform/keystore/keystore.js';
import { NonceRepository } from '../../../../platform/nonces/nonce.repository.js';
import type { Delivery } from '../../../../platform/outbox/outbox.service.js';
import { AgreedClockService } from '../../../peers/agreed-clock.service.js';
import { CatchUpService } from '../../queue/catch-up.service.js';
import { ClaimantQueueService } from '../../queue/claimant-queue.service.js';
import { NotificationRepository } from '../../queue/notification.repository.js';
import { parseClaimantMessage } from '../../queue/payloads.js';
import { MailQueueService } from '../mail-queue.service.js';
import { MailSenderService } from '../mail-sender.service.js';
import { renderClaimantStep } from '../templates.js';
import { type ClaimantTurn, ClaimantTurnService } from './claimant-turn.service.js';

/** How long a guardian waits for each guardian before it. */
const TURN_MS = 10 * 60_000;
/** The longest pause between two checks of a message that is held back. */
const RECHECK_MS = 3_600_000;
/** The pause between two checks while this node's view of the claim may be out of date. */
const CATCH_UP_MS = 60_000;
/** The end of a wait is known only once the nodes have tried to reach the owner, which halves it. */
const OWNER_FIRST_MS = 10_000;
/** Daily limit per address over all claims, because a claimant can give someone else's address. */
const MAX_PER_DAY = 12;

/**
 * Mails each step of a claim to its claimant. Guardians take turns, so that one copy arrives even if some of them are
 * down. This never records a delivery to the owner, even for the same address, so it cannot shorten the heirs' wait.
 */
@Injectable()
export class ClaimantMailService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly nonces: NonceRepository,
    agreedClock: AgreedClockService,
    private readonly queue: ClaimantQueueService,
    private readonly turns: ClaimantTurnService,
    private readonly notifications: NotificationRepository,
    private readonly sender: MailSenderService,
    private readonly queues: MailQueueService,
    private readonly catchUp: CatchUpService,
  ) {
    agreedClock.register('claim-check', (delivery) => this.#deliver(delivery));
    agreedClock.register('claim-mail', (delivery) => this.#deliver(delivery), { lane: 'mail' });
  }

  /** Decides anew on every attempt, since the claim may have moved on or a peer may have taken over. */
  async #deliver({ payload, attempts, signal }: Delivery): Promise<void> {
    const { claimId, since, key: queuedKey } = parseClaimantMessage(payload);
    if (queuedKey !== undefined) await this.catchUp.run();
    const turn = await this.turns.find(claimId, signal);
    if (turn === null) return;
    const key = turn === 'behind' ? turn : turn.step.key;
    const now = this.clock.now();
    const checkAt = (at: number, from: number) =>
      this.database.write((tx) => this.queue.queueCheck(tx, { claimId, since: from }, key, at));
    if (turn === 'behind') return checkAt(now + CATCH_UP_MS, since);
    if (!turn.isSent) {
      const knownAt = turn.step.event === 'waiting' ? lastCertifiedAt(turn) + OWNER_FIRST_MS : 0;
      if (now < knownAt) return checkAt(knownAt, knownAt);
      const ownTurnAt = since + turn.ahead * TURN_MS;
      if (turn.ahead > 0 && now < ownTurnAt) return checkAt(ownTurnAt, since);
      if (queuedKey !== key) return this.database.write((tx) => this.queue.queueMail(tx, { claimId, since }, key));
      // A retry has already been counted.
      if (attempts === 0 && !(await this.#takeQuota(turn.to))) return checkAt(now + RECHECK_MS, since);
      await this.#send(turn, signal);
    }
    await this.database.write((tx) => this.notifications.saveStepSent(tx, claimId, key, now));
    if (turn.readyAt === null && turn.awaited === null) return;
    // Nothing here changes when a peer reaches the owner late, which halves its wait, or restarts all waits. So ask again.
    const at = earliest(now + RECHECK_MS, turn.readyAt);
    await checkAt(at, at);
  }

  #takeQuota(to: string): Promise<boolean> {
    return this.nonces.takeDailySlot(`claim-mail/${this.#tagOf(to.toLowerCase())}`, MAX_PER_DAY);
  }

  async #send({ snapshot: { claim }, to, language, step, awaited }: ClaimantTurn, signal: AbortSignal): Promise<void> {
    const about = { ...(await this.sender.get()), kind: claim.kind, openedAt: claim.opened_at };
    // Deterministic, so that a server can detect a duplicate sent after a crash. A claim id would reveal its words.
    const messageId = `<${this.#tagOf(`${claim.claim_id}/${step.key}`)}@wardkeep.invalid>`;
    const written = renderClaimantStep({ ...about, step, awaited, language });
    await this.queues.send('notices', { to, messageId, ...written, hidden: { [to]: '[recipient]' } }, signal);
  }

  #tagOf(text: string): string {
    return encodeBase64url(this.keystore.lookupHmac(utf8(`claim-mail/${text}`)));
  }
}

const lastCertifiedAt = ({ snapshot }: ClaimantTurn): number =>
  Math.max(0, ...snapshot.backups.map(({ state }) => state.heirs?.certifiedAt ?? 0));
