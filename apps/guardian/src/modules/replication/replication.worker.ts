import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { Membership } from '@wardkeep/protocol/internal';
import type { Rng } from '@wardkeep/crypto/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { OutboxService } from '../../platform/outbox/outbox.service.js';
import { RepeatingTask, type TaskOptions } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { RNG } from '../../platform/clock/rng.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { LogService } from '../log/log.service.js';
import type { Priority } from '../statements/statement-store.service.js';
import { slowdownOf } from '../peers/pace.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { DepartureService } from '../peers/departure.service.js';
import { HelloClient, HelloError } from '../peers/hello.client.js';
import { IdleRhythmService } from './idle-rhythm.service.js';
import { PullService } from './pull.service.js';
import { PushService } from './push.service.js';
import { ReplicationLeaseService } from './replication-lease.service.js';

/** Delay between appending non-urgent statements to the log and pushing them. */
const DEBOUNCE_MS = 400;
const BULK_FACTOR = 10;
/** Of two guardians, the lower index pushes after this part of the delay. Its offer then spares the other one's. */
const HEAD_START = 0.6;
/** Interval at which the database is polled for changes made by this guardian's other processes. */
const POLL_MS = 1000;
/** SQLite admits no other process, so there the poll only repeats a reload that has failed. */
const ALONE_POLL_MS = 15_000;
const PULL_EVERY_MS = 15_000;
const HELLO_EVERY_MS = 30_000;
const HELLO_TIMEOUT_MS = 5000;

type PeerTasks = { readonly push: RepeatingTask; readonly pull: RepeatingTask; readonly probe: RepeatingTask };

/** Schedules push, pull and hello requests. Each peer has its own tasks, so a slow peer delays no other. */
@Injectable()
export class ReplicationWorker implements OnApplicationBootstrap {
  readonly #tasks = new Map<number, PeerTasks>();
  readonly #watch: RepeatingTask;
  #seenSize = 0;
  #ownIndex = 0;
  #membership: Membership | undefined;

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly logService: LogService,
    private readonly status: PeerStatusService,
    private readonly readiness: ReadinessGuardService,
    private readonly outbox: OutboxService,
    private readonly pushes: PushService,
    private readonly pulls: PullService,
    private readonly hello: HelloClient,
    private readonly lease: ReplicationLeaseService,
    private readonly departures: DepartureService,
    @Inject(RNG) private readonly rng: Rng,
    private readonly rhythm: IdleRhythmService,
    @Inject(LOG) private readonly log: Log,
    private readonly taskRegistry: TaskRegistry,
    private readonly announcements: AnnouncementRepository,
  ) {
    this.#watch = this.taskRegistry.create({
      work: () => this.#poll(),
      everyMs: () => (this.db.provider === 'sqlite' ? ALONE_POLL_MS : POLL_MS),
      retryMs: POLL_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot poll the database for changes'),
    });
  }

  async onApplicationBootstrap(): Promise<void> {
    this.logService.onAppended((priority, size) => {
      this.#seenSize = Math.max(this.#seenSize, size);
      this.#pushAll(priority);
    });
    this.status.onReturned((index) => this.#returned(index));
    this.announcements.onMoved((key) => {
      for (const index of this.#tasks.keys())
        if (this.#membership?.keysOfMember(index).includes(key) === true) this.#returned(index);
    });
    this.readiness.onPullRequested((index) => this.#tasks.get(index)?.pull.poke());
    this.federation.onChanged((membership) => this.#follow(membership));
    await this.federation.find();
    this.#watch.poke(POLL_MS);
  }

  /** Starts tasks for new members, and stops those of former ones. */
  #follow(membership: Membership): void {
    this.#membership = membership;
    const self = this.federation.ownPosition(membership);
    this.#ownIndex = self.index;
    const others = membership.members.map(({ guardian }) => guardian).filter(({ index }) => index !== self.index);
    for (const [index, tasks] of this.#tasks) {
      if (!others.some((guardian) => guardian.index === index)) this.#end(index, tasks);
    }
    const slowdown = slowdownOf(others.length);
    for (const { index } of others) {
      if (this.#tasks.has(index)) continue;
      const tasks = this.#createTasks(index, slowdown);
      this.#tasks.set(index, tasks);
      for (const task of [tasks.pull, tasks.push, tasks.probe]) task.poke();
    }
  }

  #end(index: number, tasks: PeerTasks): void {
    this.#tasks.delete(index);
    Promise.all([tasks.push, tasks.pull, tasks.probe].map((task) => task.stop())).catch((error: unknown) =>
      this.log.error({ err: error, peer: index }, 'cannot stop the tasks of a former guardian'),
    );
  }

  #pushAll(priority: Priority): void {
    const slowdown = slowdownOf(this.#tasks.size);
    // A signer pushes to n nodes, but n nodes relay the statements of n signers to n nodes, hence the cube.
    const relayed = DEBOUNCE_MS * slowdown ** 3;
    const withinMs = { 'at-once': 0, soon: DEBOUNCE_MS * slowdown, relayed, bulk: BULK_FACTOR * relayed }[priority];
    for (const [index, { push }] of this.#tasks) push.poke(index > this.#ownIndex ? HEAD_START * withinMs : withinMs);
  }

  #returned(index: number): void {
    const tasks = this.#tasks.get(index);
    if (tasks === undefined) return;
    for (const task of [tasks.push, tasks.pull, tasks.probe]) task.retryNow();
    this.outbox
      .retryNow(String(index))
      .catch((error: unknown) => this.log.error({ err: error }, 'cannot reschedule the outbox'));
  }

  /** Detects that another process of this guardian sealed the federation, recorded statements or extended the log. */
  async #poll(): Promise<void> {
    await this.federation.refreshIfChanged();
    await this.logService.appendOrphaned();
    const size = await this.logService.size();
    if (size <= this.#seenSize) return;
    this.#seenSize = size;
    this.#pushAll('at-once');
  }

  /**
   * Creates the tasks for one peer. They idle once the peer has left the federation.
   *
   * @param slowdown - Multiplier on the pull and hello intervals.
   */
  #createTasks(index: number, slowdown: number): PeerTasks {
    const every = (task: 'pull' | 'probe', ms: number) => ({
      everyMs: ms * slowdown,
      findPause: () => this.rhythm.findPause(index, task, slowdown),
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
    return this.taskRegistry.create({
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
