import { OperatorsRepository } from '../../modules/auth/operators.repository.js';
import { NtfySettingsRepository } from '../../modules/notifications/ntfy/ntfy-settings.repository.js';
import { WebhookSettingsRepository } from '../../modules/notifications/webhooks/webhook-settings.repository.js';
import type { Database } from '../../platform/database/index.js';
import type { Keystore } from '../../platform/keystore/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import type { Setup } from './check-configuration.js';
import { type Finding, ok, skipped, warning } from './finding.js';

const REMEDY =
  'In the admin app, open Notifications and set up ntfy, a webhook or a mail server. Mail also needs your address under "Your account".';

export interface AlertRecipients {
  /** Mail addresses of the operators who get alerts. */
  readonly addresses: number;
  readonly hasNtfy: boolean;
  readonly hasWebhook: boolean;
}

export async function readAlertRecipients(database: Database, keystore: Keystore): Promise<AlertRecipients> {
  const addresses = await new OperatorsRepository(database).listVotersMail(database);
  const settings = new SettingsRepository(database);
  const hasNtfy = (await new NtfySettingsRepository(settings, keystore).find()) !== null;
  const hasWebhook = await new WebhookSettingsRepository(settings, keystore).isEnabled();
  return { addresses: addresses.length, hasNtfy, hasWebhook };
}

/** Warns if a raised condition would reach nobody. */
export function checkAlerts(
  { file }: Setup,
  recipients: AlertRecipients | undefined,
  hasMailServer: boolean,
): Finding[] {
  if (recipients === undefined)
    return [skipped('Not checked, because the alert settings could not be read.', 'See the database check.')];
  const { addresses, hasNtfy, hasWebhook } = recipients;
  const channels = [
    ...(hasMailServer && addresses > 0 ? [`${addresses} email ${addresses === 1 ? 'address' : 'addresses'}`] : []),
    ...(hasNtfy ? ['ntfy'] : []),
    ...(hasWebhook ? ['the webhook'] : []),
  ];
  if (channels.length > 0) return [ok(`Alerts go to ${channels.join(' and ')}.`)];
  const lacking = hasMailServer ? 'no admin or case officer has an email address' : 'it has no mail server';
  const message = `This node sends no alerts: ${lacking}, ntfy is off, and no webhook is enabled.`;
  if (file?.metrics === undefined) return [warning(message, REMEDY)];
  return [skipped(`${message} Whether Prometheus alerts anyone was not checked.`, REMEDY)];
}
