import { Inject, Injectable } from '@nestjs/common';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { RetirementService } from './retirement.service.js';

const RETRY_MS = 10 * 60_000;
const DAY_MS = 86_400_000;

type SweepTask = (now: number, signal: AbortSignal) => Promise<unknown>;

/**
 * Erases what is due, but only as of a time at which this node was in sync with a quorum. A node that was offline or
 * restored could otherwise erase a version although a claim has been opened since.
 */
@Injectable()
export class RetirementWorker {
  readonly #task: RepeatingTask;
  readonly #each: SweepTask[] = [];
  readonly #daily: SweepTask[] = [];
  #syncedAt = 0;
  #dailyAt = 0;

  constructor(
    private readonly retirement: RetirementService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.sweep(signal),
      everyMs: null,
      retryMs: RETRY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'failed to retire backups'),
    });
  }

  /** Adds a task to every sweep. It gets that sweep's time. */
  onSweep(task: SweepTask): void {
    this.#each.push(task);
  }

  /** Adds a task that follows the first sweep after a start, and then one sweep a day. It gets that sweep's time. */
  onDaily(task: SweepTask): void {
    this.#daily.push(task);
  }

  hasDue(now: number): Promise<boolean> {
    return this.retirement.hasDue(now);
  }

  /** @param syncedAt - When a complete transfer of records began, in milliseconds since 1970. */
  allow(syncedAt: number): void {
    this.#syncedAt = syncedAt;
    this.#task.poke();
  }

  private async sweep(signal: AbortSignal): Promise<void> {
    const now = this.#syncedAt;
    const retired = await this.retirement.sweep(now, signal);
    if (retired > 0) this.log.info({ retired }, 'backups retired');
    for (const task of this.#each) await task(now, signal);
    if (Math.abs(now - this.#dailyAt) < DAY_MS) return;
    for (const task of this.#daily) await task(now, signal);
    this.#dailyAt = now;
  }
}
