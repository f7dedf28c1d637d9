import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { RetirementWorker } from '../backups/retention/retirement.worker.js';
import { FederationService } from '../membership/federation.service.js';
import { AgreedClockService } from '../peers/agreed-clock.service.js';
import { slowdownOf } from '../peers/pace.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { MemoryService } from './memory.service.js';
import { RecordTransferService } from './record-transfer.service.js';

const EVERY_MS = 60_000;
/** A pass costs each peer a write to disk. Without work it still runs this often, because only its responses are signed. */
const IDLE_EVERY_MS = 3_600_000;
const FIRST_PAUSE_MS = 500;

/** Keeps this node's records complete in the background, and allows erasure only after a complete pass. */
@Injectable()
export class RecordWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  #everyMs = EVERY_MS;
  /** Short at first: guardians often restart together, and the others are not up yet. */
  #pauseMs = FIRST_PAUSE_MS;
  /** When the last pass began, if it was complete. */
  #completeAt: number | null = null;

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly lease: ReplicationLeaseService,
    private readonly transfer: RecordTransferService,
    private readonly sweeper: RetirementWorker,
    @Inject(LOG) private readonly log: Log,
    private readonly agreedClock: AgreedClockService,
    taskRegistry: TaskRegistry,
    private readonly memory: MemoryService,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.#work(signal),
      everyMs: () => this.#everyMs,
      onFailure: (error) => this.log.error({ err: error }, 'records of other guardians cannot be fetched'),
    });
  }

  onApplicationBootstrap(): void {
    this.readiness.beforeNewInstanceReady(async (signal) => {
      await this.memory.pauseAfterRestore();
      if (!(await this.catchUp(signal))) return false;
      await this.memory.settle({ config: (await this.federation.current()).current, signal });
      return true;
    });
    this.federation.onChanged(({ current }) => {
      this.#everyMs = EVERY_MS * slowdownOf(current.guardians.length - 1);
      this.#pauseMs = FIRST_PAUSE_MS;
      this.#completeAt = null;
      this.#task.poke(FIRST_PAUSE_MS);
    });
  }

  /** Ends the periodic passes. {@link catchUp} still works. */
  async stop(): Promise<void> {
    await this.#task.stop();
  }

  /** @returns Whether this node has everything that a quorum of the current guardians has. */
  async catchUp(signal?: AbortSignal): Promise<boolean> {
    return this.transfer.catchUp({ config: (await this.federation.current()).current, signal });
  }

  async #isDue(now: number): Promise<boolean> {
    if (this.#completeAt === null || Math.abs(now - this.#completeAt) >= IDLE_EVERY_MS) return true;
    return (await this.transfer.hasWork()) || this.sweeper.hasDue(now);
  }

  async #work(signal: AbortSignal): Promise<void> {
    const membership = await this.federation.find();
    if (membership === null || this.federation.findSelf(membership.current) === null) return;
    if (!(await this.lease.isHeld())) return;
    if (this.readiness.isReady) await this.memory.settle({ config: membership.current, signal });
    const startedAt = this.clock.now();
    if (!(await this.#isDue(startedAt))) return;
    this.#completeAt = null;
    if (!this.readiness.isInformed || !(await this.catchUp(signal))) {
      this.#pauseMs = Math.min(2 * this.#pauseMs, this.#everyMs);
      this.#task.poke(this.#pauseMs);
      return;
    }
    this.#completeAt = startedAt;
    // The clock may have been wrong when the pass began, and corrected before its first request.
    const now = await this.agreedClock.find();
    if (now === null) return;
    // A reshare needs every version that it has dealt until the new guardians have their shares.
    if ((await this.federation.current()).agreed === null && !this.federation.lacksParts)
      this.sweeper.allow(Math.min(startedAt, now));
  }
}
