import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { Clock } from '../../../platform/clock/clock.js';
import { MailFailureRepository } from '../../notifications/mail/mail-failure.repository.js';
import { MailSettingsRepository } from '../../notifications/mail/mail-settings.repository.js';
import { MailError, SmtpClient } from '../../notifications/mail/smtp.client.js';

const LOOK_EVERY_MS = 5 * 60_000;
const DAY_MS = 86_400_000;
/** Providers lock an account after many wrong logins, so only the first failure is checked again at once. */
const RETRY_MS = 3_600_000;

/**
 * Signs in to the mail server daily, and sends nothing. A node may have no mail to send for months, and an app password that
 * was revoked meanwhile would otherwise first show when an owner must be warned.
 */
@Injectable()
export class MailLoginWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  #last: { readonly at: number; readonly pauseMs: number } | null = null;

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly settings: MailSettingsRepository,
    private readonly failures: MailFailureRepository,
    private readonly smtp: SmtpClient,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.checkIfDue(),
      everyMs: LOOK_EVERY_MS,
      retryMs: LOOK_EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'cannot check the mail login'),
    });
    settings.onSaved(() => (this.#last = null));
  }

  onApplicationBootstrap(): void {
    this.#task.poke(LOOK_EVERY_MS);
  }

  async checkIfDue(): Promise<void> {
    const at = this.clock.now();
    if (this.#last !== null && Math.abs(at - this.#last.at) < this.#last.pauseMs) return;
    const tried = await this.settings.find();
    if (tried === null) return;
    const hadFailed = (await this.failures.findError('login')) !== null;
    const failure = await this.smtp.verify(tried).then(
      () => null,
      (error: unknown) => {
        if (error instanceof MailError) return error.message;
        throw error;
      },
    );
    if (failure !== null || hadFailed)
      await this.database.write(async (tx) => {
        // An operator may have corrected the settings meanwhile.
        if (JSON.stringify(await this.settings.find(tx)) !== JSON.stringify(tried)) return;
        if (failure === null) await this.failures.clearErrors(tx, ['login']);
        else await this.failures.saveError(tx, 'login', failure);
      });
    const retryMs = hadFailed ? RETRY_MS : 0;
    this.#last = { at, pauseMs: failure === null ? DAY_MS : retryMs };
  }
}
