import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { type ConditionId, CONDITIONS, type ConditionSeverity } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import type { Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { WebhookSettingsRepository } from '../../notifications/webhooks/webhook-settings.repository.js';
import { WebhookClient } from '../../notifications/webhooks/webhook.client.js';
import { renderAlertMail } from './alert-mail.js';
import type { ConditionChange } from './condition-state.js';

/** An undelivered alert expires after this time, because it would only confuse. */
const LIFETIME_MS = 3 * 24 * 3_600_000;
/** Marks alerts about undelivered notifications. If they counted as undelivered, each would cause the next. */
export const DELIVERY_ALERT_KEY = 'delivery-alert/';

interface ConditionPayload {
  /** `condition.raised` or `condition.cleared`. */
  readonly type: string;
  /** When the condition changed, in ISO 8601 format. Retries can reorder events, so compare this field. */
  readonly timestamp: string;
  /** The subject of the event. */
  readonly data: {
    /** The public URL of the node that reports it. */
    readonly node: string;
    /** The condition's id. */
    readonly condition: ConditionId;
    /** `critical` or `warning`. */
    readonly severity: ConditionSeverity;
    /** When the cause was first seen, in ISO 8601 format. Both events of one occurrence have the same value. */
    readonly since: string;
    /** The condition in a few English words. */
    readonly summary: string;
    /** The last finding, in English. */
    readonly detail: string;
    /** Advice for the operator, in English. */
    readonly remedy: string;
    /** Indexes of the guardians concerned. */
    readonly guardians: readonly number[];
  };
}

const queuedMail = z.object({ subject: z.string(), text: z.string() });
const queuedEvent = z.object({ type: z.string(), timestamp: z.string(), data: z.looseObject({}) });
const parseJson = (payload: Uint8Array): unknown => JSON.parse(fromUtf8(payload));

/** Tells operators by mail and webhook that conditions were raised or have cleared. It also runs on a sealed node. */
@Injectable()
export class AlertService {
  constructor(
    private readonly clock: Clock,
    private readonly config: NodeConfig,
    private readonly outbox: OutboxService,
    private readonly operators: OperatorsRepository,
    private readonly mail: MailQueueService,
    private readonly webhookSettings: WebhookSettingsRepository,
    webhook: WebhookClient,
  ) {
    outbox.register('alert-mail', async ({ destination, payload }) => {
      await mail.send('operators', { to: destination, ...queuedMail.parse(parseJson(payload)) });
    });
    outbox.register('alert-webhook', async (delivery) => {
      await webhook.post(queuedEvent.parse(parseJson(delivery.payload)), delivery);
    });
  }

  /** Queues one mail for each operator, and one webhook event for each change. A channel that is not set up gets nothing. */
  async announce(tx: Tx, changes: readonly ConditionChange[]): Promise<void> {
    const now = this.clock.now();
    const enqueue = (kind: string, destination: string, content: object, about: readonly ConditionChange[]) =>
      this.outbox.enqueue(tx, {
        kind,
        destination,
        payload: utf8(JSON.stringify(content)),
        expiresAt: now + LIFETIME_MS,
        ...(about.every(({ id }) => id === 'undelivered-notifications') && {
          dedupeKey: `${DELIVERY_ALERT_KEY}${String(now)}/${destination}`,
        }),
      });
    if (await this.mail.hasServer(tx)) {
      const { name: guardian, adminUrl } = this.config.file;
      const mail = renderAlertMail(changes, { guardian, adminUrl, now });
      for (const address of await this.operators.listVotersMail(tx))
        await enqueue('alert-mail', address, mail, changes);
    }
    if ((await this.webhookSettings.findEncryptedSecret(tx)) === null) return;
    for (const change of changes) await enqueue('alert-webhook', 'webhook', this.#eventOf(change, now), [change]);
  }

  #eventOf({ id, event, since, finding: { detail, guardians } }: ConditionChange, now: number): ConditionPayload {
    const { severity, summary, remedy } = CONDITIONS[id];
    const node = this.config.file.publicUrl;
    return {
      type: `condition.${event}`,
      timestamp: new Date(now).toISOString(),
      data: { node, condition: id, severity, since: new Date(since).toISOString(), summary, detail, remedy, guardians },
    };
  }
}
