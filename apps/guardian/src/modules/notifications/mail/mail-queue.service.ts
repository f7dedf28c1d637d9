import { Injectable } from '@nestjs/common';
import { MAIL_QUEUES, type MailQueue, type MailQueueName, type MailResponse } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { MailFailureRepository } from './mail-failure.repository.js';
import { MailSettingsRepository } from './mail-settings.repository.js';
import { type Mail, MailError, SmtpClient } from './smtp.client.js';

/** The outbox kinds of each queue. A `news` entry fans out into one `notice` per recipient. Codes bypass the outbox. */
const OUTBOX_KINDS: Readonly<Record<MailQueueName, readonly string[]>> = Object.freeze({
  notices: [
    'notice',
    'news',
    'change-mail',
    'claim-mail',
    'rehearsal-mail',
    'announcement',
    'home-mail',
    'yearly-mail',
  ],
  operators: ['mail', 'alert-mail'],
  codes: [],
});
const PUSH_KINDS = ['push', 'change-push'];
/** Keeps a message in the outbox. Not reported as an error, because the status already shows that mail is off. */
const NO_SERVER = 'no mail server is set';

/** Sends the mail of every queue with one retry policy, and records failures for operators. */
@Injectable()
export class MailQueueService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly settings: MailSettingsRepository,
    private readonly failures: MailFailureRepository,
    private readonly mailer: SmtpClient,
  ) {}

  async hasServer(tx?: Tx): Promise<boolean> {
    return (await this.settings.find(tx)) !== null;
  }

  /** Whether others may rely on this node's mail: it has a server, which has not refused the daily login. */
  async canSend(): Promise<boolean> {
    return (await this.hasServer()) && (await this.findLoginError()) === null;
  }

  /**
   * @param signal - As in {@link SmtpClient.send}.
   * @returns Null if the server accepted the message; its reply if the mailbox does not exist, which is final.
   * @throws MailError for every other failure, and if no server is configured. The outbox then retries.
   */
  async send(queue: MailQueueName, mail: Mail, signal?: AbortSignal): Promise<string | null> {
    const settings = await this.settings.find();
    if (settings === null) throw new MailError(NO_SERVER, false);
    let rejection: string | null = null;
    try {
      await this.mailer.send(settings, mail, signal);
    } catch (error) {
      if (!(error instanceof MailError)) throw error;
      const { message, isFinal } = error;
      await this.database.write((tx) =>
        isFinal
          ? this.failures.addRejection(tx, queue, this.clock.now(), message)
          : this.failures.saveError(tx, queue, message),
      );
      if (!isFinal) throw error;
      rejection = message;
    }
    if (((await this.failures.findError(queue)) ?? (await this.findLoginError())) !== null)
      await this.database.write((tx) => this.failures.clearErrors(tx, [queue, 'login']));
    return rejection;
  }

  /** Why the daily login failed; null if it, or any message since, has succeeded. */
  findLoginError(): Promise<string | null> {
    return this.failures.findError('login');
  }

  /** Clears the errors and retries failed mail at once. Call it when their cause may be gone. */
  async retry(tx: Tx): Promise<void> {
    await this.failures.clearErrors(tx);
    await this.outbox.retryFailed(tx, Object.values(OUTBOX_KINDS).flat());
  }

  describe(): Promise<MailQueue[]> {
    return Promise.all(MAIL_QUEUES.map((name) => this.#describe(name)));
  }

  /** Web push has no settings of its own, so it is reported beside the mail queues. */
  async describePush(): Promise<MailResponse['push']> {
    const queues = await Promise.all(PUSH_KINDS.map((kind) => this.outbox.describe(kind)));
    return {
      waiting: queues.reduce((sum, { waiting }) => sum + waiting, 0),
      lastError: queues.find(({ lastError }) => lastError !== null)?.lastError ?? null,
      ...((await this.failures.findRejections('push')) ?? { rejected: 0, lastRejection: null }),
    };
  }

  async #describe(name: MailQueueName): Promise<MailQueue> {
    const kinds = await Promise.all(OUTBOX_KINDS[name].map((kind) => this.outbox.describe(kind)));
    // One message can be stuck while later ones are accepted.
    const stuck = kinds.find(({ lastError }) => lastError !== null && lastError !== NO_SERVER);
    // The next warning would fail in the same way.
    const ofLogin = name === 'notices' ? await this.findLoginError() : null;
    return {
      name,
      waiting: kinds.reduce((sum, { waiting }) => sum + waiting, 0),
      lastError: (await this.failures.findError(name)) ?? stuck?.lastError ?? ofLogin,
      ...((await this.failures.findRejections(name)) ?? { rejected: 0, lastRejection: null }),
    };
  }
}
