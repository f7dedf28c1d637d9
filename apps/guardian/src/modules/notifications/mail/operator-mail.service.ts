import { type BeforeApplicationShutdown, Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { CaseTasksService } from '../../cases/case-tasks.service.js';
import { LogService } from '../../log/log.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { MailQueueService } from './mail-queue.service.js';
import { isAfterVotes, type OperatorMailReason } from './operator-templates.js';

/** Minimum interval between messages to an operator for one reason, because anyone can open claims without limit. */
const QUIET_MS = 15 * 60_000;
/** An undelivered message expires after this time, because it would only confuse. */
const LIFETIME_MS = 3 * 24 * 3_600_000;
const CURSOR = 'mail-cursor';
/** Debounced, because statements arrive in bursts. */
const DEBOUNCE_MS = 1000;
/** A task can also arise without a statement, for example when a backup arrives or an override takes effect. */
const EVERY_MS = 30_000;

/**
 * Mails operators about tasks in cases, vetoes and proposed repairs.
 *
 * Vetoes are found with a statement cursor that advances in the same transaction as the outbox, so a
 * crash neither loses nor repeats a message.
 */
@Injectable()
export class OperatorMailService implements OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #task: RepeatingTask;

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly logService: LogService,
    private readonly outbox: OutboxService,
    private readonly settings: SettingsRepository,
    private readonly statements: StatementRepository,
    private readonly operators: OperatorsRepository,
    private readonly tasks: CaseTasksService,
    private readonly queues: MailQueueService,
    @Inject(LOG) private readonly log: Log,
  ) {
    this.#task = new RepeatingTask({
      work: () => this.#collect(),
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'failed to queue operator mail'),
    });
  }

  onApplicationBootstrap(): void {
    this.logService.onAppended(() => this.#task.poke(DEBOUNCE_MS));
    this.#task.poke();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.#task.stop();
  }

  /** Starts the cursor at the newest statement, unless it is already set. */
  async begin(tx: Tx): Promise<void> {
    await this.settings.insert(tx, CURSOR, String(await this.statements.lastSeq(tx)));
    // Cases may have arrived while mail was off.
    tx.afterCommit(() => this.#task.poke());
  }

  /** Queues a message for every operator who can vote. It is sent once a mail server is configured. */
  async notify(tx: Tx, reason: OperatorMailReason): Promise<void> {
    const now = this.clock.now();
    for (const mail of await this.operators.listVotersMail(tx)) {
      const key = `${reason}/${mail}`;
      const sentAt = await this.settings.find(`mail-sent-at/${key}`, tx);
      await this.outbox.enqueue(tx, {
        kind: 'mail',
        destination: mail,
        dedupeKey: `mail/${key}`,
        payload: utf8(reason),
        // If the clock was set back, `sentAt` lies in the future and must not delay the message.
        notBefore: sentAt === null ? now : Math.min(Number(sentAt), now) + QUIET_MS,
        expiresAt: now + LIFETIME_MS,
      });
    }
  }

  async #collect(): Promise<void> {
    if (!(await this.queues.hasServer())) return;
    await this.database.write(async (tx) => {
      const after = Number((await this.settings.find(CURSOR, tx)) ?? 0);
      const [veto] = await this.statements.listLatestByType(tx, after, ['veto']);
      if (veto === undefined) return;
      await this.settings.save(tx, CURSOR, String(veto.last));
      await this.notify(tx, 'veto');
    });
    await this.tasks.announce(async (tx, kinds) => {
      await this.notify(tx, kinds.some(isAfterVotes) ? 'signatures' : 'cases');
    });
  }
}
