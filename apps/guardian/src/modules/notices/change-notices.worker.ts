import { type BeforeApplicationShutdown, Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { EpochMove } from '../federation-core/epoch-move.js';
import { FederationService } from '../federation-core/federation.service.js';
import { MailQueues } from '../mail/mail-queues.js';
import { BATCH_PAUSE_MS, ChangeMail } from './change-mail.js';
import { ChangePush } from './change-push.js';
import { ChangeTurn } from './change-turn.js';
import { GuardianChanges } from './guardian-changes.js';

/** Notifies owners and executors when a reshare has brought other guardians or addresses. It resumes after a restart. */
@Injectable()
export class ChangeNoticesWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #task: RepeatingTask;

  constructor(
    private readonly federation: FederationService,
    moves: EpochMove,
    private readonly changes: GuardianChanges,
    private readonly queues: MailQueues,
    private readonly turn: ChangeTurn,
    private readonly mail: ChangeMail,
    private readonly push: ChangePush,
    @Inject(LOG) log: Log,
  ) {
    moves.onBeforeErasing(() => push.queueAll());
    this.#task = new RepeatingTask({
      work: (signal) => this.work(signal),
      everyMs: BATCH_PAUSE_MS,
      onFailure: (error) => log.error({ err: error }, 'cannot notify owners of the change of guardians'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke(BATCH_PAUSE_MS));
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.#task.stop();
  }

  /** Queues the pushes, and one batch of mail if it is this guardian's turn. */
  async work(signal?: AbortSignal): Promise<void> {
    await this.push.queueAll(signal);
    const change = await this.changes.findRecent();
    if (change === null || !(await this.queues.hasServer())) return;
    if (await this.turn.isOwn(change, signal)) await this.mail.queueBatch(change);
  }
}
