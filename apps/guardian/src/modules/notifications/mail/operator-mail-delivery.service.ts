import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { OutboxService, type Delivery } from '../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { CaseTasksService } from '../../cases/case-tasks.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { MailQueueService } from './mail-queue.service.js';
import { isOperatorMailReason, renderOperatorMail } from './operator-templates.js';

/** Renders and sends queued operator mail. Tasks are read at delivery, so that the mail is never out of date. */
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
    private readonly queues: MailQueueService,
  ) {
    this.outbox.register('mail', (delivery) => this.#send(delivery));
  }

  async #send({ destination, payload }: Delivery): Promise<void> {
    const config = await this.federation.find();
    if (config === null) return;
    const reason = Buffer.from(payload).toString('utf8');
    const self = this.federation.findSelf(config.current);
    if (!isOperatorMailReason(reason) || self === null) return;
    const written = renderOperatorMail(reason, {
      federation: config.name,
      guardian: self.name,
      adminUrl: this.config.file.adminUrl,
      tasks: (await this.tasks.listWaiting()).map(({ kind }) => kind),
    });
    if (written === null) return;
    // A rejection starts the quiet time too, or every new claim would cause another attempt.
    await this.queues.send('operators', { to: destination, ...written });
    const sentAt = String(this.clock.now());
    await this.database.write((tx) => this.settings.save(tx, `mail-sent-at/${reason}/${destination}`, sentAt));
  }
}
