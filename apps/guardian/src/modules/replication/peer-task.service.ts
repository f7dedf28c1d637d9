import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import { RNG } from '../../platform/clock/rng.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RepeatingTask, type TaskOptions } from '../../platform/tasks/repeating-task.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { DepartureService } from '../peers/departure.service.js';
import { HelloClient, HelloError } from '../peers/hello.client.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { PullService } from './pull.service.js';
import { PushService } from './push.service.js';
import { ReplicationLeaseService } from './replication-lease.service.js';

const PULL_EVERY_MS = 15_000;
const HELLO_EVERY_MS = 30_000;
const HELLO_TIMEOUT_MS = 5000;

export type PeerTasks = { readonly push: RepeatingTask; readonly pull: RepeatingTask; readonly probe: RepeatingTask };

/** Creates the background tasks for one peer. They idle once the peer has left the federation. */
@Injectable()
export class PeerTaskService {
  constructor(
    private readonly federation: FederationService,
    private readonly pushes: PushService,
    private readonly pulls: PullService,
    private readonly hello: HelloClient,
    private readonly status: PeerStatusService,
    private readonly readiness: ReadinessGuardService,
    private readonly lease: ReplicationLeaseService,
    private readonly departures: DepartureService,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * @param slowdown - Multiplier on the pull and hello intervals.
   * @param findPause - Gives a pause that replaces such an interval.
   */
  create(index: number, slowdown: number, findPause: (task: 'pull' | 'probe') => number | null): PeerTasks {
    const every = (task: 'pull' | 'probe', ms: number) => ({
      everyMs: ms * slowdown,
      findPause: () => findPause(task),
    });
    return {
      push: this.#task(index, 'push', { everyMs: null }, async (signal) => {
        if (await this.lease.isHeld()) await this.pushes.push(index, signal);
      }),
      pull: this.#task(index, 'pull', every('pull', PULL_EVERY_MS), async (signal) => {
        // Until it has caught up, every process pulls for itself.
        if (!this.readiness.isInformed || (await this.lease.isHeld())) await this.pulls.pull(index, signal);
      }),
      probe: this.#task(index, 'probe', every('probe', HELLO_EVERY_MS), async () => {
        const keys = (await this.federation.current()).keysOfMember(index);
        try {
          await this.status.noteSuccess(index, await this.hello.probe(keys, HELLO_TIMEOUT_MS));
        } catch (error) {
          if (error instanceof HelloError) this.status.noteProbe(index, error.code);
          throw error;
        }
      }),
    };
  }

  #task(
    index: number,
    name: keyof PeerTasks,
    timing: Pick<TaskOptions, 'everyMs' | 'findPause'>,
    work: (signal: AbortSignal) => Promise<void>,
  ): RepeatingTask {
    return new RepeatingTask({
      work: async (signal) => {
        if (!(await this.departures.isGone(await this.federation.current(), index))) await work(signal);
      },
      ...timing,
      chance: () => (this.rng.bytes(1)[0] ?? 0) / 256,
      onFailure: (error, failures) => {
        this.log[failures === 1 ? 'info' : 'debug']({ peer: index, task: name, failures, err: error }, 'peer failed');
      },
    });
  }
}
