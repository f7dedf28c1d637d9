import { Inject, Injectable } from '@nestjs/common';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { RetirementService } from './retirement.service.js';

const RETRY_MS = 10 * 60_000;

/**
 * Retires due versions, but only as of a time at which this node was in sync with a quorum. A node that was offline or
 * restored could otherwise erase a version whose deletion has since been undone.
 */
@Injectable()
export class RetirementWorker {
  readonly #task: RepeatingTask;
  #syncedAt = 0;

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

  hasDue(now: number): Promise<boolean> {
    return this.retirement.hasDue(now);
  }

  /** @param syncedAt - When a complete transfer of records began, in milliseconds since 1970. */
  allow(syncedAt: number): void {
    this.#syncedAt = syncedAt;
    this.#task.poke();
  }

  private async sweep(signal: AbortSignal): Promise<void> {
    const retired = await this.retirement.sweep(this.#syncedAt, signal);
    if (retired > 0) this.log.info({ retired }, 'backups retired');
  }
}
