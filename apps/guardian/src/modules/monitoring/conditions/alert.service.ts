import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { type ConditionId, CONDITIONS, type ConditionSeverity } from '@wardkeep/operator';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import type { Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { adminLink } from '../../notifications/admin-link.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { NtfyClient } from '../../notifications/ntfy/ntfy.client.js';
import { WebhookClient } from '../../notifications/webhooks/webhook.client.js';
import { type AlertChannels, AlertChannelsService } from './alert-channels.service.js';
import { renderAlertMail, renderAlertNtfy } from './alert-mail.js';
import type { ConditionChange } from './condition-state.js';
import { type Alert, DirectAlertWorker } from './direct-alert.worker.js';

/** An undelivered alert expires after this time, because it would only confuse. */
const LIFETIME_MS = 3 * 24 * 3_600_000;
/** Marks alerts about undelivered notifications. If they counted as undelivered, each would cause the next. */
export const DELIVERY_ALERT_KEY = 'delivery-alert/';

interface ConditionPayload {
  /** `condition.raised` or `condition.cleared`. `peer-down` is raised again when a further guardian fails. */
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
    /** When the cause was first seen, in ISO 8601 format. All events of one occurrence have the same value. */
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
const queuedNtfy = z.object({ title: z.string(), text: z.string(), link: z.string(), isUrgent: z.boolean() });
const queuedEvent = z.object({ type: z.string(), timestamp: z.string(), data: z.looseObject({}) });
const parseJson = (payload: Uint8Array): unknown => JSON.parse(fromUtf8(payload));

/** Tells operators by mail, ntfy and webhook that conditions were raised or have cleared. It also runs on a sealed node. */
@Injectable()
export class AlertService {
  constructor(
    private readonly clock: Clock,
    private readonly config: NodeConfig,
    private readonly outbox: OutboxService,
    private readonly channels: AlertChannelsService,
    private readonly direct: DirectAlertWorker,
    mail: MailQueueService,
    ntfy: NtfyClient,
    webhook: WebhookClient,
  ) {
    outbox.register(
      'alert-mail',
      async ({ destination, payload, signal }) => {
        await mail.send('operators', { to: destination, ...queuedMail.parse(parseJson(payload)) }, signal);
      },
      { lane: 'mail' },
    );
    outbox.register('alert-ntfy', async ({ payload, signal }) => {
      const { ntfy: settings } = await channels.read();
      if (settings !== null) await ntfy.send(settings, queuedNtfy.parse(parseJson(payload)), signal);
    });
    outbox.register('alert-webhook', async (delivery) => {
      await webhook.post(queuedEvent.parse(parseJson(delivery.payload)), delivery);
    });
  }

  /** Queues the alerts in the outbox. */
  async announce(tx: Tx, changes: readonly ConditionChange[]): Promise<void> {
    const now = this.clock.now();
    for (const [{ content, ...message }, about] of this.#alertsOf(changes, await this.channels.read(tx))) {
      await this.outbox.enqueue(tx, {
        ...message,
        payload: utf8(JSON.stringify(content)),
        ...(about.every(({ id }) => id === 'undelivered-notifications') && {
          dedupeKey: `${DELIVERY_ALERT_KEY}${String(now)}/${message.destination}`,
        }),
      });
    }
  }

  /** Sends the alerts without the database, through the channels that were read last. */
  announceDirectly(changes: readonly ConditionChange[]): void {
    for (const [alert] of this.#alertsOf(changes, this.channels.last)) this.direct.add(alert);
  }

  /** One mail for each operator, one ntfy message, and one webhook event for each change; each with what it reports. */
  *#alertsOf(
    changes: readonly ConditionChange[],
    { recipients, ntfy, webhook }: AlertChannels,
  ): Generator<[Alert, readonly ConditionChange[]]> {
    const now = this.clock.now();
    const [expiresAt, link] = [now + LIFETIME_MS, adminLink(this.config.file, '/conditions')];
    for (const { address: destination, language } of recipients) {
      const content = renderAlertMail(changes, { guardian: this.config.file.name, language, link, now });
      yield [{ kind: 'alert-mail', destination, content, expiresAt }, changes];
    }
    if (ntfy !== null) {
      const content = renderAlertNtfy(changes, { language: ntfy.language, link, now });
      yield [{ kind: 'alert-ntfy', destination: 'ntfy', content, expiresAt }, changes];
    }
    if (webhook === null) return;
    for (const change of changes)
      yield [
        { kind: 'alert-webhook', destination: 'webhook', content: this.#eventOf(change, now), expiresAt },
        [change],
      ];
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
