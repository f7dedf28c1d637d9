import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import type { WebhookRequest, WebhookResponse, WebhookSetResponse } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { type Delivery, OutboxService } from '../../../platform/outbox/outbox.service.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { NotificationRepository } from '../queue/notification.repository.js';
import { parseWebhookMessage } from '../queue/payloads.js';
import { WebhookSettingsRepository } from './webhook-settings.repository.js';
import { WEBHOOK_KINDS, WebhookClient } from './webhook.client.js';

const SECRET_BYTES = 32;

const webhookProblem = defineProblems<'WEBHOOK_NOT_SET'>({
  /** No webhook is configured. */
  WEBHOOK_NOT_SET: 409,
});

interface WebhookPayload {
  /** The event, such as `claim.opened`. */
  readonly type: string;
  /** When this node queued the event, in ISO 8601 format. */
  readonly timestamp: string;
  /** The subject of the event. */
  readonly data: {
    /** The claim's statement id. */
    readonly claimId: string;
    /** The backups concerned; empty if the event applies to the whole claim. */
    readonly backupIds: readonly string[];
  };
}

/** Posts claim events in the Standard Webhooks format. Messages hold ids and times, never personal data. */
@Injectable()
export class WebhookService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly audit: AuditRepository,
    private readonly outbox: OutboxService,
    private readonly settings: WebhookSettingsRepository,
    private readonly notifications: NotificationRepository,
    private readonly client: WebhookClient,
  ) {
    this.outbox.register('webhook', (delivery) => this.send(delivery));
  }

  async describe(): Promise<WebhookResponse> {
    const settings = await this.settings.find();
    const queues = await Promise.all(WEBHOOK_KINDS.map((kind) => this.outbox.describe(kind)));
    return {
      url: settings?.url ?? null,
      waiting: queues.reduce((sum, { waiting }) => sum + waiting, 0),
      lastError: queues.find(({ lastError }) => lastError !== null)?.lastError ?? null,
      stopped: await this.outbox.countStopped(WEBHOOK_KINDS),
      disabledAt: settings?.disabledAt ?? null,
    };
  }

  /** Sets or removes the URL, and retries failed messages. Every call generates a new secret, which revokes a leaked one. */
  async set(operator: OperatorCaller, { url }: WebhookRequest): Promise<WebhookSetResponse> {
    const secret = url === null ? null : `whsec_${Buffer.from(this.rng.bytes(SECRET_BYTES)).toString('base64')}`;
    await this.database.write(async (tx) => {
      await this.settings.save(tx, url === null || secret === null ? null : { url, secret });
      await this.client.retry(tx);
      await this.audit.record(tx, operator, 'webhook.settings', url ?? '');
    });
    return { ...(await this.describe()), secret };
  }

  /**
   * Enables a webhook that a 410 disabled, and retries failed and stopped messages. The secret stays the same.
   *
   * @throws ProblemError WEBHOOK_NOT_SET
   */
  async resume(operator: OperatorCaller): Promise<WebhookResponse> {
    await this.database.write(async (tx) => {
      const settings = await this.settings.find(tx);
      if (settings === null) throw webhookProblem('WEBHOOK_NOT_SET', 'set a webhook first');
      await this.settings.save(tx, { ...settings, disabledAt: undefined });
      await this.client.retry(tx);
      await this.audit.record(tx, operator, 'webhook.resume', settings.url);
    });
    return this.describe();
  }

  private async send(delivery: Delivery): Promise<void> {
    const notification = parseWebhookMessage(delivery.payload);
    const { subjectId: claimId, event, backupIds, at } = notification;
    const payload: WebhookPayload = {
      type: `claim.${event}`,
      timestamp: new Date(at).toISOString(),
      data: { claimId, backupIds: backupIds.filter((backupId) => backupId !== '') },
    };
    if (!(await this.client.post(payload, delivery))) return;
    await this.database.write((tx) =>
      this.notifications.saveResult(tx, notification, notification.recipient, { sent_at: this.clock.now() }),
    );
  }
}
