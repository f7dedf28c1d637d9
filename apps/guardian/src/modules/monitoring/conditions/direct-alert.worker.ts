import { Inject, Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import { Clock, ClockWatch } from '../../../platform/clock/clock.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { RetryLaterError } from '../../../platform/outbox/outbox.service.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { type Mail, MailError, SmtpClient } from '../../notifications/mail/smtp.client.js';
import { NtfyClient, type NtfyMessage } from '../../notifications/ntfy/ntfy.client.js';
import { findPauseEnd, isAccepted, isPermanentFailure } from '../../notifications/queue/http-response.js';
import { WebhookClient } from '../../notifications/webhooks/webhook.client.js';
import { AlertChannelsService } from './alert-channels.service.js';

/** Providers lock an account that keeps failing to sign in, so only the first retries are quick. */
const QUICK_ATTEMPTS = 5;
const SLOW_RETRY_MS = 5 * 60_000;

export type Alert = { readonly destination: string; readonly expiresAt: number } & (
  | { readonly kind: 'alert-mail'; readonly content: Omit<Mail, 'to'> }
  | { readonly kind: 'alert-ntfy'; readonly content: NtfyMessage }
  | { readonly kind: 'alert-webhook'; readonly content: Parameters<WebhookClient['post']>[0] }
);

/** Sends and retries alerts from memory, because the outbox needs a database that can be written (docs/adr/notifications.md). */
@Injectable()
export class DirectAlertWorker {
  constructor(
    private readonly clock: Clock,
    private readonly channels: AlertChannelsService,
    private readonly smtp: SmtpClient,
    private readonly ntfy: NtfyClient,
    private readonly webhook: WebhookClient,
    @Inject(LOG) private readonly log: Log,
    private readonly taskRegistry: TaskRegistry,
  ) {}

  /** Each alert has its own task, so that a slow mail server delays no other channel. */
  add(alert: Alert): void {
    const watch = new ClockWatch();
    let notBefore = 0;
    const task: RepeatingTask = this.taskRegistry.create({
      work: async (signal) => {
        const now = this.clock.now();
        if (watch.wasSetBack(now)) notBefore = 0;
        if (now < Math.min(notBefore, alert.expiresAt)) {
          task.poke(Math.min(notBefore - now, SLOW_RETRY_MS));
          return;
        }
        if (now < alert.expiresAt) await this.#send(alert, signal);
        // Not awaited, because stopping waits for this run.
        void task.stop();
      },
      everyMs: null,
      onFailure: (error, failures) => {
        if (notBefore > 0 || failures >= QUICK_ATTEMPTS) notBefore = this.clock.now() + SLOW_RETRY_MS;
        if (error instanceof RetryLaterError) notBefore = Math.max(notBefore, error.notBefore);
        if (error instanceof MailError && error.isFinal) notBefore = alert.expiresAt;
        this.log.warn({ kind: alert.kind, reason: String(error) }, 'alert was not delivered');
      },
    });
    task.poke();
  }

  /** An alert for a channel that has been turned off is obsolete. */
  async #send({ kind, content, destination, expiresAt }: Alert, signal: AbortSignal): Promise<void> {
    const { mail, ntfy, webhook } = this.channels.last;
    if (kind === 'alert-mail' && mail !== null) await this.smtp.send(mail, { to: destination, ...content }, signal);
    if (kind === 'alert-ntfy' && ntfy !== null) await this.ntfy.send(ntfy, content, signal);
    if (kind !== 'alert-webhook' || webhook === null) return;
    if (webhook === 'sealed') throw new Error('the node is sealed, and has no copy of the webhook secret');
    if (webhook.disabledAt !== undefined) return;
    const response = await this.webhook.send(webhook, content, { payload: utf8(JSON.stringify(content)), signal });
    if (isAccepted(response)) return;
    const until = isPermanentFailure(response) ? expiresAt : findPauseEnd(response, this.clock.now());
    throw new RetryLaterError(`webhook responded with status ${String(response.status)}`, until ?? 0);
  }
}
