import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { WebhookSettingsRepository } from '../../notifications/webhooks/webhook-settings.repository.js';
import { WEBHOOK_KINDS } from '../../notifications/webhooks/webhook.client.js';
import { DELIVERY_ALERT_KEY } from './alert.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';

/** Greylisting and short outages are over by then. */
const OVERDUE_MS = 3_600_000;
const USER_MAIL_KINDS = ['notice', 'change-mail', 'claim-mail', 'rehearsal-mail'];
const OPERATOR_MAIL_KINDS = ['mail', 'alert-mail'];
const PUSH_KINDS = ['push', 'change-push'];

/** Mail, push and webhooks. Their errors can quote addresses, so the finding has only counts. */
@Injectable()
export class DeliveryCheckService implements ConditionCheck {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly mail: MailQueueService,
    private readonly webhook: WebhookSettingsRepository,
  ) {}

  async observe(): Promise<Observations> {
    const failing = await this.outbox.countFailing(this.clock.now() - OVERDUE_MS, DELIVERY_ALERT_KEY);
    const sumOf = (kinds: readonly string[]): number => kinds.reduce((sum, kind) => sum + (failing.get(kind) ?? 0), 0);
    // Operators who have set up no mail server expect no mail themselves.
    const mail = sumOf(USER_MAIL_KINDS) + ((await this.mail.hasServer()) ? sumOf(OPERATOR_MAIL_KINDS) : 0);
    const [push, webhook] = [sumOf(PUSH_KINDS), sumOf(WEBHOOK_KINDS)];
    const count = mail + push + webhook;
    const parts = [
      ...(count === 0
        ? []
        : [
            `Failing for over an hour: ${String(mail)} by email, ${String(push)} by push, ${String(webhook)} by webhook.`,
          ]),
      ...((await this.webhook.find())?.disabledAt === undefined
        ? []
        : ['The webhook is disabled, because its endpoint responded with 410.']),
    ];
    return { 'undelivered-notifications': parts.length === 0 ? null : finding(parts.join(' '), { count }) };
  }
}
