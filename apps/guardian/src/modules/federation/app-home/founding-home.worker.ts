import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { HomeVoteService } from './home-vote.service.js';

/** Short, because the founders can invite nobody until then. */
const NOT_READY_MS = 250;

/** Once the founding config is sealed, signs the home to which the operator agreed along with it. */
@Injectable()
export class FoundingHomeWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly votes: HomeVoteService,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.#sign(),
      everyMs: null,
      onFailure: (error) => log.error({ err: error }, "cannot sign the app's home"),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
  }

  async #sign(): Promise<void> {
    if (this.federation.isSuperseded || (await this.votes.findOwed()) === null) return;
    if (this.readiness.isReady) await this.votes.signOwed();
    else this.#task.poke(NOT_READY_MS);
  }
}
