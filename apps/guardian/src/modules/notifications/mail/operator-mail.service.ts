import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { CaseTasksService } from '../../cases/case-tasks.service.js';
import { LogService } from '../../log/log.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { OperatorChannelsService } from '../operator-channels.service.js';
import { NodeTaskRegistry } from '../tasks/node-task-registry.js';
import { planNotices, TaskNotices } from '../tasks/task-notices.js';
import { OperatorMailDeliveryService } from './operator-mail-delivery.service.js';
import { type OperatorMailReason, reasonOf } from './operator-templates.js';

const CURSOR = 'mail-cursor';
const NOTICES = 'task-notices';
/** Debounced, because statements arrive in bursts. */
const DEBOUNCE_MS = 1000;
/** A task can also arise without a statement, for example when a backup arrives or an override takes effect. */
const EVERY_MS = 30_000;

/**
 * Tells operators by mail and ntfy about vetoes, proposed repairs and tasks, and reminds them of tasks daily.
 *
 * Vetoes are found with a statement cursor that advances in the same transaction as the outbox, so a
 * crash neither loses nor repeats a message.
 */
@Injectable()
export class OperatorMailService implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly database: Database,
    private readonly logService: LogService,
    private readonly settings: SettingsRepository,
    private readonly statements: StatementRepository,
    private readonly tasks: CaseTasksService,
    private readonly nodeTasks: NodeTaskRegistry,
    private readonly clock: Clock,
    private readonly channels: OperatorChannelsService,
    private readonly delivery: OperatorMailDeliveryService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.#collect(),
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'failed to queue operator mail'),
    });
  }

  onApplicationBootstrap(): void {
    this.logService.onAppended(() => this.#task.poke(DEBOUNCE_MS));
    this.#task.poke();
  }

  /** Starts the cursor at the newest statement, unless it is already set. */
  async begin(tx: Tx): Promise<void> {
    await this.settings.insert(tx, CURSOR, String(await this.statements.lastSeq(tx)));
    // Cases may have arrived while there was no channel.
    tx.afterCommit(() => this.#task.poke());
  }

  /** Queues a message for every operator who can vote, and one for ntfy. */
  async notify(tx: Tx, reason: OperatorMailReason): Promise<void> {
    for (const channel of await this.channels.list(tx)) await this.delivery.enqueue(tx, channel, reason);
  }

  async #collect(): Promise<void> {
    if (!(await this.channels.hasAny())) return;
    await this.database.write(async (tx) => {
      const after = Number((await this.settings.find(CURSOR, tx)) ?? 0);
      const [veto] = await this.statements.listLatestByType(tx, after, ['veto']);
      if (veto === undefined) return;
      await this.settings.save(tx, CURSOR, String(veto.last));
      await this.notify(tx, 'veto');
    });
    const read = this.tasks.newReader();
    const inCases = await this.tasks.announce(async (tx, kinds) => {
      await this.notify(tx, reasonOf(kinds));
      // That message lists every task in cases, so their next reminder is due a day later.
      await this.settings.save(tx, NOTICES, JSON.stringify({ ...(await this.#findNotices(tx)), cases: undefined }));
    }, read);
    const cases = inCases.length === 0 ? [] : [{ kind: 'cases', key: '' } as const];
    const tasks = [...cases, ...(await this.nodeTasks.list(read))];
    const known = await this.#findNotices(this.database);
    if (isDeepStrictEqual(planNotices(known, tasks, this.clock.now()).notices, known)) return;
    await this.database.write(async (tx) => {
      const { due, notices } = planNotices(await this.#findNotices(tx), tasks, this.clock.now());
      await this.settings.save(tx, NOTICES, JSON.stringify(notices));
      for (const reason of due) await this.notify(tx, reason);
    });
  }

  async #findNotices(reader: Reads): Promise<TaskNotices> {
    return TaskNotices.parse(JSON.parse((await this.settings.find(NOTICES, reader)) ?? '{}'));
  }
}
