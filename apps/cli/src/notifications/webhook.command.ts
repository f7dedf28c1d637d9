import type { WebhookResponse } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { formatTime } from '../terminal/time.js';

export function webhookLines({ url, waiting, lastError, stopped, disabledAt }: WebhookResponse): string[] {
  if (url === null) return ['No webhook is configured. Set one in the admin app under Notifications.'];
  const needsResume = disabledAt !== null || stopped > 0;
  return [
    `Webhook: ${url}`,
    ...(disabledAt === null ? [] : [`Disabled since ${formatTime(disabledAt)}: the endpoint responded with 410 Gone`]),
    `Messages: ${String(waiting)} waiting${stopped === 0 ? '' : `, ${String(stopped)} of them not retried`}`,
    ...(lastError === null ? [] : [`  Last error: ${lastError}`]),
    ...(needsResume ? ['Fix the endpoint, then run: wardkeep guardian webhook --resume'] : []),
  ];
}

/** `guardian webhook`. */
export function defineWebhookCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'webhook',
    summary: 'show the webhook of this node and its failures, or resume delivery',
    options: { ...DIR_OPTION, '--resume': 'enable a disabled webhook, and retry every failed message now' },
    schema: z.strictObject({ dir: dirField, resume: z.boolean().default(false) }),
    async run({ options: { dir, resume } }) {
      const webhook = await consoleOf(dir).send(resume ? 'resumeWebhook' : 'webhook');
      return { json: { ...webhook }, text: webhookLines(webhook) };
    },
  });
}
