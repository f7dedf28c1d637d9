import { Injectable } from '@nestjs/common';
import { findBlockingMailProvider } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { MailQueueService } from '../../notifications/mail/mail-queue.service.js';
import { MailSettingsRepository } from '../../notifications/mail/mail-settings.repository.js';
import { NTFY_KINDS } from '../../notifications/ntfy/ntfy.client.js';
import { RejectedWarningsService } from '../../notifications/queue/rejected-warnings.service.js';
import { WebhookSettingsRepository } from '../../notifications/webhooks/webhook-settings.repository.js';
import { WEBHOOK_KINDS } from '../../notifications/webhooks/webhook.client.js';
import { DELIVERY_ALERT_KEY } from './alert.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';

/** Greylisting and short outages are over by then. */
const OVERDUE_MS = 3_600_000;
const USER_MAIL_KINDS = [
  'notice',
  'change-mail',
  'claim-mail',
  'rehearsal-mail',
  'announcement',
  'home-mail',
  'yearly-mail',
];
const OPERATOR_MAIL_KINDS = ['mail', 'alert-mail'];
const PUSH_KINDS = ['push', 'change-push'];

/** Mail, push, ntfy and webhooks. Their errors can quote addresses, so the finding has only counts. */
@Injectable()
export class DeliveryCheckService implements ConditionCheck {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly mail: MailQueueService,
    private readonly webhook: WebhookSettingsRepository,
    private readonly rejected: RejectedWarningsService,
    private readonly mailSettings: MailSettingsRepository,
  ) {}

  async observe(): Promise<Observations> {
    return {
      ...(await this.#observeQueues()),
      ...(await this.#observeRejections()),
      ...(await this.#observeProvider()),
    };
  }

  async #observeProvider(): Promise<Observations> {
    const settings = await this.mailSettings.find();
    const provider = settings === null ? null : findBlockingMailProvider(settings.host);
    return {
      'blocking-mail-provider': provider === null ? null : finding(`This node sends email through ${provider}.`),
    };
  }

  /** Names the cases by their time, because an alert must hold neither an owner's name nor a claim id. */
  async #observeRejections(): Promise<Observations> {
    const claims = await this.rejected.listClaims();
    const times = claims.map(({ opened_at: at }) => new Date(at).toISOString().slice(0, 16).replace('T', ' ')).sort();
    const detail = `The owner's address or browser rejected the warning for each claim opened at: ${times.join(', ')} (UTC).`;
    return { 'rejected-warning': claims.length === 0 ? null : finding(detail, { count: claims.length }) };
  }

  async #observeQueues(): Promise<Observations> {
    const failing = await this.outbox.countFailing(this.clock.now() - OVERDUE_MS, DELIVERY_ALERT_KEY);
    const sumOf = (kinds: readonly string[]): number => kinds.reduce((sum, kind) => sum + (failing.get(kind) ?? 0), 0);
    const hasServer = await this.mail.hasServer();
    // Operators who have set up no mail server expect no mail themselves.
    const mail = sumOf(USER_MAIL_KINDS) + (hasServer ? sumOf(OPERATOR_MAIL_KINDS) : 0);
    const [push, webhook, ntfy] = [sumOf(PUSH_KINDS), sumOf(WEBHOOK_KINDS), sumOf(NTFY_KINDS)];
    const count = mail + push + webhook + ntfy;
    const parts = [
      ...(count === 0
        ? []
        : [
            `Failing for over an hour: ${String(mail)} by email, ${String(push)} by push, ${String(webhook)} by webhook, ${String(ntfy)} by ntfy.`,
          ]),
      ...((await this.mail.findLoginError()) === null ? [] : ['The daily login to the mail server has failed.']),
      ...(mail > 0 && !hasServer ? ['This node has no mail server, so only other guardians can email owners.'] : []),
      ...((await this.webhook.find())?.disabledAt === undefined
        ? []
        : ['The webhook is disabled, because its endpoint responded with 410.']),
    ];
    return { 'undelivered-notifications': parts.length === 0 ? null : finding(parts.join(' '), { count }) };
  }
}
