import { Injectable } from '@nestjs/common';
import type { OperatorLanguage } from '@wardkeep/operator';
import type { Tx } from '../../../platform/database/index.js';
import { codeOf } from '../../../platform/system-fault.js';
import { type MailSettings, MailSettingsRepository } from '../../notifications/mail/mail-settings.repository.js';
import { type NtfySettings, NtfySettingsRepository } from '../../notifications/ntfy/ntfy-settings.repository.js';
import { OperatorLanguageRepository } from '../../notifications/operator-language.repository.js';
import {
  type WebhookSettings,
  WebhookSettingsRepository,
} from '../../notifications/webhooks/webhook-settings.repository.js';

/** Null for a channel that is not set up. */
export interface AlertChannels {
  readonly mail: MailSettings | null;
  /** Empty without a mail server. */
  readonly recipients: readonly { readonly address: string; readonly language: OperatorLanguage }[];
  readonly ntfy: NtfySettings | null;
  /** `sealed` if the node has no copy of the secret. */
  readonly webhook: WebhookSettings | 'sealed' | null;
}

/** Reads where alerts go, and remembers it for the time when the database is lost. */
@Injectable()
export class AlertChannelsService {
  #last: AlertChannels = { mail: null, recipients: [], ntfy: null, webhook: null };

  constructor(
    private readonly mail: MailSettingsRepository,
    private readonly operators: OperatorLanguageRepository,
    private readonly ntfy: NtfySettingsRepository,
    private readonly webhook: WebhookSettingsRepository,
  ) {}

  get last(): AlertChannels {
    return this.#last;
  }

  async read(tx?: Tx): Promise<AlertChannels> {
    const mail = await this.mail.find(tx);
    const recipients = mail === null ? [] : await this.operators.listRecipients(tx);
    const webhook = await this.webhook.find(tx).catch((error: unknown) => {
      if (codeOf(error) === 'SEALED') return 'sealed' as const;
      throw error;
    });
    this.#last = { mail, recipients, ntfy: await this.ntfy.find(tx), webhook };
    return this.#last;
  }
}
