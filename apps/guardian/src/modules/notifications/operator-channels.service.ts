import { Injectable } from '@nestjs/common';
import type { Tx } from '../../platform/database/index.js';
import { MailQueueService } from './mail/mail-queue.service.js';
import { type OperatorNotice, renderOperatorMail, renderOperatorNtfy } from './mail/operator-templates.js';
import { NtfySettingsRepository } from './ntfy/ntfy-settings.repository.js';
import { NtfyClient } from './ntfy/ntfy.client.js';
import { OperatorLanguageRepository } from './operator-language.repository.js';

/** An operator's mail address or the node's ntfy topic, as the outbox names it. */
export interface OperatorChannel {
  readonly kind: 'mail' | 'ntfy';
  readonly destination: string;
}

const NTFY: OperatorChannel = { kind: 'ntfy', destination: 'ntfy' };

/** The ways to reach this node's operators, each in its language. */
@Injectable()
export class OperatorChannelsService {
  constructor(
    private readonly queues: MailQueueService,
    private readonly languages: OperatorLanguageRepository,
    private readonly ntfySettings: NtfySettingsRepository,
    private readonly ntfy: NtfyClient,
  ) {}

  async hasAny(): Promise<boolean> {
    return (await this.queues.hasServer()) || (await this.ntfySettings.find()) !== null;
  }

  /** Mail waits for a server only on a node that has no other channel. */
  async list(tx: Tx): Promise<OperatorChannel[]> {
    const recipients = await this.languages.listRecipients(tx);
    const mail = recipients.map(({ address }) => ({ kind: 'mail', destination: address }) as const);
    if ((await this.ntfySettings.find(tx)) === null) return mail;
    return (await this.queues.hasServer(tx)) ? [...mail, NTFY] : [NTFY];
  }

  /** Sends nothing if the channel was removed while the notice was queued. */
  async send({ kind, destination }: OperatorChannel, notice: OperatorNotice, signal: AbortSignal): Promise<void> {
    if (kind === 'ntfy') {
      const settings = await this.ntfySettings.find();
      if (settings !== null) await this.ntfy.send(settings, renderOperatorNtfy(notice, settings.language), signal);
      return;
    }
    const recipient = (await this.languages.listRecipients()).find(({ address }) => address === destination);
    if (recipient === undefined) return;
    await this.queues.send('operators', { to: destination, ...renderOperatorMail(notice, recipient.language) }, signal);
  }
}
