import { Injectable } from '@nestjs/common';
import type { MailRequest, MailResponse } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { isLoopback } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { OperatorLanguageRepository } from '../operator-language.repository.js';
import { OPERATOR_MESSAGES } from './operator-templates.js';
import { OperatorMailService } from './operator-mail.service.js';
import { MailQueueService } from './mail-queue.service.js';
import { type MailSettings, MailSettingsRepository } from './mail-settings.repository.js';
import { MailError, SmtpClient } from './smtp.client.js';

const mailProblem = defineProblems<'MAIL_INSECURE' | 'MAIL_NOT_SET' | 'MAIL_REFUSED'>({
  /** Unencrypted SMTP is allowed only to a server on the same machine. */
  MAIL_INSECURE: 422,
  /** No mail server is configured. */
  MAIL_NOT_SET: 409,
  /** The mail server could not be reached or rejected the message. */
  MAIL_REFUSED: 502,
});

/** Lets operators configure, test and monitor outgoing mail. */
@Injectable()
export class MailService {
  constructor(
    private readonly database: Database,
    private readonly settings: MailSettingsRepository,
    private readonly smtp: SmtpClient,
    private readonly operatorMail: OperatorMailService,
    private readonly queues: MailQueueService,
    private readonly languages: OperatorLanguageRepository,
    private readonly audit: AuditRepository,
    private readonly clock: Clock,
  ) {}

  /** @returns The settings without the password, and the status of the queues. */
  async describe(): Promise<MailResponse> {
    const settings = await this.settings.find();
    const queues = await this.queues.describe();
    return {
      settings: settings === null ? null : viewOf(settings),
      waiting: queues.reduce((sum, { waiting }) => sum + waiting, 0),
      lastError: queues.find(({ lastError }) => lastError !== null)?.lastError ?? null,
      queues,
      push: await this.queues.describePush(),
    };
  }

  /**
   * Sets or removes the mail server, and retries failed mail. An omitted password is kept if host and user are
   * unchanged.
   *
   * @throws ProblemError MAIL_INSECURE.
   */
  async set(operator: OperatorCaller, { settings }: MailRequest): Promise<MailResponse> {
    if (settings?.security === 'none' && !isLoopback(settings.host)) {
      throw mailProblem('MAIL_INSECURE', 'unencrypted SMTP is allowed only for a mail server on this machine');
    }
    const kept = settings?.password === undefined ? await this.#keptPassword(settings) : null;
    await this.database.write(async (tx) => {
      if (settings === null) await this.settings.save(tx, null);
      else {
        const { password, ...server } = settings;
        const sealed = password === undefined || password === '' ? kept : this.settings.seal(password);
        await this.settings.save(tx, { ...server, password: sealed });
        await this.operatorMail.begin(tx);
      }
      await this.queues.retry(tx);
      await this.audit.record(tx, operator, 'mail.settings', settings?.host ?? '');
    });
    return this.describe();
  }

  /**
   * Sends a test message immediately. If the server accepts it, failed mail is retried.
   *
   * @returns When the server accepted it, in milliseconds since 1970.
   * @throws ProblemError MAIL_NOT_SET, or MAIL_REFUSED with the server's reply.
   */
  async test(operator: OperatorCaller, to: string): Promise<number> {
    const { subject, text } = OPERATOR_MESSAGES[await this.languages.get(operator.name)].testMail;
    const mail = { to, subject: `Wardkeep: ${subject}`, text: `${text}\n` };
    await this.#withServer((settings) => this.smtp.send(settings, mail));
    await this.database.write(async (tx) => {
      await this.queues.retry(tx);
      await this.audit.record(tx, operator, 'mail.test', to);
    });
    return this.clock.now();
  }

  /**
   * Connects and signs in to the mail server. Sends and changes nothing.
   *
   * @throws ProblemError as {@link test}.
   */
  check(): Promise<void> {
    return this.#withServer((settings) => this.smtp.verify(settings));
  }

  async #withServer(use: (settings: MailSettings) => Promise<void>): Promise<void> {
    const settings = await this.settings.find();
    if (settings === null) throw mailProblem('MAIL_NOT_SET', 'configure a mail server first');
    try {
      await use(settings);
    } catch (error) {
      if (!(error instanceof MailError)) throw error;
      throw mailProblem('MAIL_REFUSED', `mail server: ${error.message}`);
    }
  }

  /** The stored password is never sent to a different server, whose operator would learn it. */
  async #keptPassword(settings: MailRequest['settings']): Promise<MailSettings['password']> {
    const before = await this.settings.find();
    return before !== null && before.host === settings?.host && before.user === settings.user ? before.password : null;
  }
}

function viewOf({ password, ...server }: MailSettings): NonNullable<MailResponse['settings']> {
  return { ...server, hasPassword: password !== null };
}
