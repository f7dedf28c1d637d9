import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { CALLED_CHANGES } from '@wardkeep/operator';
import { claimantMailTurns } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { type SingleMail, SingleMailService } from '../mail/single/single-mail.service.js';
import { NotificationRepository } from '../queue/notification.repository.js';

const DAY_MS = 86_400_000;
/** How long the task is left to each guardian before the next gets it too. A deletion shuts claims out after seven days. */
const TURN_MS = DAY_MS;
/** Longer than the turns of the largest federation. */
const KEPT_MS = 60 * DAY_MS;
const SUBJECT = 'owner-calls';
const PAGE = 500;

/** One statement of an owner key. It names plans instead of numbers, so that erasing a plan erases its number. */
const ChangeCall = z.object({
  statementId: z.string(),
  ownerKey: z.string(),
  changes: z.array(z.enum(CALLED_CHANGES)),
  at: z.number(),
  policyIds: z.array(z.string()),
});
export type ChangeCall = z.infer<typeof ChangeCall>;

const markOf = ({ ownerKey, statementId }: ChangeCall): SingleMail => ({
  subjectId: SUBJECT,
  to: ownerKey,
  topics: [statementId],
});

/**
 * Gives one guardian the task of telling an owner what her key has changed (promise 6). That guardian may be away, so
 * the next gets it a day later, unless a peer reports it done.
 */
@Injectable()
export class ChangeCallsService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly single: SingleMailService,
    private readonly notifications: NotificationRepository,
  ) {
    outbox.register('owner-call', (delivery) => this.#takeTurn(delivery));
  }

  async queue(tx: Tx, call: ChangeCall): Promise<void> {
    const { current } = await this.federation.current();
    const self = this.federation.findSelf(current);
    if (self === null) return;
    const indexes = current.guardians.map(({ index }) => index);
    const turn = claimantMailTurns(call.ownerKey, indexes).indexOf(self.index);
    if (turn === 0) return this.#save(tx, call);
    const notBefore = call.at + turn * TURN_MS;
    const message = { kind: 'owner-call', destination: call.statementId, payload: utf8(JSON.stringify(call)) } as const;
    await this.outbox.enqueue(tx, { ...message, notBefore, expiresAt: notBefore + KEPT_MS });
  }

  /** The calls that wait for this guardian, oldest first. */
  async list(): Promise<ChangeCall[]> {
    const calls: ChangeCall[] = [];
    for (let isMore = true; isMore;) {
      const rows = await this.settings.page('owner-call/', calls.at(-1)?.statementId ?? '', PAGE);
      calls.push(...rows.map(({ value }) => ChangeCall.parse(JSON.parse(value))));
      isMore = rows.length === PAGE;
    }
    return calls.sort((a, b) => a.at - b.at);
  }

  async finish(tx: Tx, calls: readonly ChangeCall[]): Promise<void> {
    const now = this.clock.now();
    await this.notifications.dropBefore(tx, SUBJECT, now - KEPT_MS);
    for (const call of calls) {
      await this.single.saveSent(tx, markOf(call), now);
      await this.settings.remove(tx, `owner-call/${call.statementId}`);
    }
  }

  async #takeTurn({ payload, signal }: Delivery): Promise<void> {
    const call = ChangeCall.parse(JSON.parse(fromUtf8(payload)));
    const { sentAt } = await this.single.collect(markOf(call), signal);
    if (sentAt === null) await this.database.write((tx) => this.#save(tx, call));
  }

  #save(tx: Tx, call: ChangeCall): Promise<void> {
    return this.settings.save(tx, `owner-call/${call.statementId}`, JSON.stringify(call));
  }
}
