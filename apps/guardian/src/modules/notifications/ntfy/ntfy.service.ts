import { Injectable } from '@nestjs/common';
import type { NtfyRequest, NtfyResponse } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { adminLink } from '../admin-link.js';
import { OperatorMailService } from '../mail/operator-mail.service.js';
import { OPERATOR_MESSAGES } from '../mail/operator-templates.js';
import { type NtfySettings, NtfySettingsRepository } from './ntfy-settings.repository.js';
import { NTFY_KINDS, NtfyClient, NtfyError } from './ntfy.client.js';

const ntfyProblem = defineProblems<'NTFY_NOT_SET' | 'NTFY_REFUSED'>({
  /** No ntfy topic is configured. */
  NTFY_NOT_SET: 409,
  /** The ntfy server could not be reached or rejected the message. */
  NTFY_REFUSED: 502,
});

/** Lets operators configure, test and monitor ntfy. */
@Injectable()
export class NtfyService {
  constructor(
    private readonly database: Database,
    private readonly config: NodeConfig,
    private readonly outbox: OutboxService,
    private readonly settings: NtfySettingsRepository,
    private readonly client: NtfyClient,
    private readonly operatorMail: OperatorMailService,
    private readonly audit: AuditRepository,
  ) {}

  async describe(): Promise<NtfyResponse> {
    const settings = await this.settings.find();
    const queues = await Promise.all(NTFY_KINDS.map((kind) => this.outbox.describe(kind)));
    return {
      settings: settings === null ? null : this.#viewOf(settings),
      waiting: queues.reduce((sum, { waiting }) => sum + waiting, 0),
      lastError: queues.find(({ lastError }) => lastError !== null)?.lastError ?? null,
    };
  }

  /** Sets or removes the topic, and retries failed messages. */
  async set(operator: OperatorCaller, { settings }: NtfyRequest): Promise<NtfyResponse> {
    await this.database.write(async (tx) => {
      if (settings === null) await this.settings.save(tx, null);
      else {
        const { url, language } = settings;
        const token = settings.token ?? (await this.#keptToken(tx, url));
        await this.settings.save(tx, { language, sealed: this.settings.seal({ url, token }) });
        await this.operatorMail.begin(tx);
      }
      await this.outbox.retryFailed(tx, NTFY_KINDS);
      await this.audit.record(tx, operator, 'ntfy.settings', settings === null ? '' : new URL(settings.url).host);
    });
    return this.describe();
  }

  /**
   * Sends a test message immediately. If the server accepts it, failed messages are retried.
   *
   * @throws ProblemError NTFY_NOT_SET, NTFY_REFUSED.
   */
  async test(operator: OperatorCaller): Promise<void> {
    const settings = await this.settings.find();
    if (settings === null) throw ntfyProblem('NTFY_NOT_SET', 'set an ntfy topic first');
    const { subject, text } = OPERATOR_MESSAGES[settings.language].testNtfy;
    try {
      await this.client.send(settings, { title: `Wardkeep: ${subject}`, text, link: adminLink(this.config.file, '/') });
    } catch (error) {
      throw error instanceof NtfyError ? ntfyProblem('NTFY_REFUSED', error.message) : error;
    }
    await this.database.write(async (tx) => {
      await this.outbox.retryFailed(tx, NTFY_KINDS);
      await this.audit.record(tx, operator, 'ntfy.test', '');
    });
  }

  /** The stored token is never sent to a different server, whose operator would learn it. */
  async #keptToken(tx: Tx, url: string): Promise<string> {
    const settings = await this.settings.find(tx);
    if (settings === null) return '';
    const before = this.settings.topicOf(settings);
    return new URL('.', before.url).href === new URL('.', url).href ? before.token : '';
  }

  #viewOf(settings: NtfySettings): NtfyResponse['settings'] {
    const { url, token } = this.settings.topicOf(settings);
    return { url, language: settings.language, hasToken: token !== '' };
  }
}
