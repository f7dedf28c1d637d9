import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { OutboxService, type Delivery } from '../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { CaseTasksService } from '../../cases/case-tasks.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { adminLink } from '../admin-link.js';
import { type OperatorChannel, OperatorChannelsService } from '../operator-channels.service.js';
import { CatchUpService } from '../queue/catch-up.service.js';
import { NodeTaskRegistry } from '../tasks/node-task-registry.js';
import { NODE_TASKS } from '../tasks/task-notices.js';
import { findTopic, isOperatorMailReason, type OperatorMailReason, reasonOf } from './operator-templates.js';

/** Minimum interval between messages on a channel for one reason, because anyone can open claims without limit. */
const QUIET_MS = 15 * 60_000;
/** An undelivered message expires after this time, because it would only confuse. */
const LIFETIME_MS = 3 * 24 * 3_600_000;

/** Queues and sends mail and ntfy messages to operators. Tasks are read at delivery, so that a message is never out of date. */
@Injectable()
export class OperatorMailDeliveryService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly config: NodeConfig,
    private readonly federation: FederationService,
    private readonly outbox: OutboxService,
    private readonly settings: SettingsRepository,
    private readonly tasks: CaseTasksService,
    private readonly nodeTasks: NodeTaskRegistry,
    private readonly channels: OperatorChannelsService,
    private readonly catchUp: CatchUpService,
  ) {
    this.outbox.register('mail', (delivery) => this.#send('mail', delivery), { lane: 'mail' });
    this.outbox.register('ntfy', (delivery) => this.#send('ntfy', delivery));
  }

  async enqueue(tx: Tx, channel: OperatorChannel, reason: OperatorMailReason): Promise<void> {
    const now = this.clock.now();
    const key = `${reason}/${channel.destination}`;
    const sentAt = await this.settings.find(`mail-sent-at/${key}`, tx);
    await this.outbox.enqueue(tx, {
      ...channel,
      // It changes with each delivery, so that the message just sent does not absorb the next.
      dedupeKey: sentAt === null ? `mail/${key}` : `mail/${key}/${sentAt}`,
      payload: utf8(reason),
      // If the clock was set back, `sentAt` lies in the future and must not delay the message.
      notBefore: sentAt === null ? now : Math.min(Number(sentAt), now) + QUIET_MS,
      expiresAt: now + LIFETIME_MS,
    });
  }

  async #send(kind: OperatorChannel['kind'], { destination, payload, signal }: Delivery): Promise<void> {
    const membership = await this.federation.find();
    const reason = fromUtf8(payload);
    const self = membership === null ? this.config.file : this.federation.findSelf(membership.current);
    if (!isOperatorMailReason(reason) || self === null) return;
    const isNodeTask = NODE_TASKS.some((each) => each === reason);
    if (isNodeTask && !(await this.nodeTasks.list()).some((task) => task.kind === reason)) return;
    // A case may have ended while this node was away.
    if (!isNodeTask) await this.catchUp.run();
    const tasks = await this.tasks.listWaiting();
    const topic = findTopic(reason, tasks);
    if (topic === null) return;
    const link = adminLink(this.config.file, topic.page);
    const channel = { kind, destination };
    // A rejection starts the quiet time too, or every new claim would cause another attempt.
    await this.channels.send(
      channel,
      { ...topic, federation: (membership ?? self).name, guardian: self.name, link },
      signal,
    );
    const sentAt = String(this.clock.now());
    await this.database.write((tx) => this.settings.save(tx, `mail-sent-at/${reason}/${destination}`, sentAt));
    // While a slow server held this message, the outbox dropped those about newer tasks as its duplicates.
    const told = new Set(tasks.map(({ key }) => key));
    if ((await this.tasks.listWaiting()).some((task) => !told.has(task.key) && reasonOf([task.kind]) === reason))
      await this.database.write((tx) => this.enqueue(tx, channel, reason));
  }
}
