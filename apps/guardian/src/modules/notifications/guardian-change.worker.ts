import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { EpochTransitionService } from '../membership/epoch-transition.service.js';
import { FederationService } from '../membership/federation.service.js';
import { AgreedClockService } from '../peers/agreed-clock.service.js';
import { MailQueueService } from './mail/mail-queue.service.js';
import { BATCH_PAUSE_MS, GuardianChangeMailService } from './mail/guardian-change-mail.service.js';
import { GuardianChangePushService } from './push/guardian-change-push.service.js';
import { MailTurnService } from './mail/mail-turn.service.js';
import { GuardianChangeService } from './queue/guardian-change.service.js';

/** Notifies owners and executors when a reshare or a fire changed guardians or their addresses. Resumes after a restart. */
@Injectable()
export class GuardianChangeWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly federation: FederationService,
    moves: EpochTransitionService,
    private readonly changes: GuardianChangeService,
    private readonly queues: MailQueueService,
    private readonly turn: MailTurnService,
    private readonly mail: GuardianChangeMailService,
    private readonly push: GuardianChangePushService,
    private readonly agreedClock: AgreedClockService,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    moves.onBeforeErasing(() => push.queueAll());
    this.#task = taskRegistry.create({
      work: (signal) => this.work(signal),
      everyMs: BATCH_PAUSE_MS,
      onFailure: (error) => log.error({ err: error }, 'failed to notify owners of the change of guardians'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke(BATCH_PAUSE_MS));
  }

  /** Queues the pushes, and one batch of mail if it is this guardian's turn. */
  async work(signal?: AbortSignal): Promise<void> {
    await this.push.queueAll(signal);
    const change = await this.changes.findRecent();
    if (change === null || !(await this.queues.hasServer())) return;
    if (!(await this.turn.isOwn(change, signal))) return;
    // A batch dates the next one, for which the peers wait too.
    if ((await this.agreedClock.confirm()) !== null) await this.mail.queueBatch(change);
  }
}
