import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { LostVersionRepository } from '../backups/storage/lost-version.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { HealthStateRepository } from './health-state.repository.js';
import { HolderCensusService } from './holder-census.service.js';
import { LossService } from './loss.service.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { ScrubWorker, TICK_MS } from './scrub.worker.js';
import { StatementReconciliationService } from './statement-reconciliation.service.js';

/** Short of a day, so that a loss is found, confirmed and told to its owner within one. */
const INTERVAL_MS = 22 * 3_600_000;
/** Retry interval while the last result is incomplete or probably outdated. */
const RETRY_MS = 15 * 60_000;

/** Changes when any guardian is restored. */
function generationsOf(membership: Membership): string {
  const { epoch, guardians } = membership.current;
  return guardians.map(({ index }) => membership.generationOf(epoch, index)).join();
}

/**
 * Compares this node's statements and holdings with every peer's: at start, daily, after a scrub, after any guardian's
 * restore and in a new epoch.
 */
@Injectable()
export class AntiEntropyWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();
  #hasRun = false;
  #comparedGenerations = '';
  #askedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly lease: ReplicationLeaseService,
    private readonly state: HealthStateRepository,
    private readonly census: HolderCensusService,
    private readonly reconciler: StatementReconciliationService,
    private readonly proposal: RepairProposalService,
    private readonly losses: LossService,
    private readonly lost: LostVersionRepository,
    private readonly scrub: ScrubWorker,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.step(signal),
      everyMs: TICK_MS,
      retryMs: RETRY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'failed to compare holdings with peers'),
    });
  }

  onApplicationBootstrap(): void {
    this.scrub.onFinished(() => this.#task.poke());
    // The operator can agree only to a need that this node has seen. The interval bounds the work that peers can cause.
    this.proposal.onAsked(() => {
      if (performance.now() - this.#askedAt < RETRY_MS) return;
      [this.#askedAt, this.#hasRun] = [performance.now(), false];
      this.#task.poke();
    });
    this.#task.poke(TICK_MS);
  }

  step(signal?: AbortSignal): Promise<void> {
    return this.#queue.run(async () => {
      const membership = await this.federation.find();
      if (membership === null || this.federation.findSelf(membership.current) === null) return;
      const scrub = await this.state.find('scrub');
      const afterRun = scrub === null ? 0 : scrub.run - (scrub.finishedAt === null ? 1 : 0);
      if (!(await this.#isDue(membership, afterRun)) || !(await this.lease.isHeld())) return;
      await this.#compare(membership, afterRun, scrub?.requestedRun ?? 0, signal);
      this.#hasRun = true;
      this.#comparedGenerations = generationsOf(membership);
    });
  }

  async #isDue(membership: Membership, afterRun: number): Promise<boolean> {
    const last = await this.state.find('comparison');
    if (!this.#hasRun || last?.configId !== membership.current.id || last.afterRun !== afterRun) return true;
    if (this.#comparedGenerations !== generationsOf(membership)) return true;
    const age = Math.abs(this.clock.now() - last.view.comparedAt);
    if (age >= INTERVAL_MS || age < RETRY_MS) return age >= INTERVAL_MS;
    // A guardian can be offline for months, and a loss can last as long, so both are checked only hourly.
    const isIncomplete = last.isPartial || last.view.unknown.length > 0;
    const isRetried = age >= 4 * RETRY_MS && (isIncomplete || (await this.lost.count()) > 0);
    return isRetried || this.proposal.isUnsettled();
  }

  async #compare(membership: Membership, afterRun: number, requestedRun: number, signal?: AbortSignal): Promise<void> {
    const { id: configId, size } = membership.current;
    const pulled = await this.reconciler.readPulled();
    const statements = await this.reconciler.begin(requestedRun);
    const root = statements.own.digests.root();
    const { versions, summaries, unknown } = await this.census.collect(membership.current, root, signal);
    const isComplete = await this.reconciler.reconcile(statements, { membership, pulled }, summaries, signal);
    const { replication, shortages } = await this.census.count(membership, versions, summaries, unknown, signal);
    const { digest: _digest, ...counts } = replication;
    const view = {
      comparedAt: this.clock.now(),
      guardians: size.guardians,
      recoverThreshold: size.recoverThreshold,
      unknown: [...unknown].sort(([a], [b]) => a - b).map(([index, cause]) => ({ index, cause })),
      ...counts,
    };
    if ((await this.federation.current()).current.id !== configId) {
      this.#task.poke();
      return;
    }
    await this.losses.observe(shortages, membership.current.epoch, view.comparedAt);
    await this.db.write(async (tx) => {
      await this.state.save(tx, 'comparison', { configId, afterRun, isPartial: !isComplete, view });
      await this.proposal.observe(tx, configId, replication, [...unknown.keys()]);
    });
    if (counts.underReplicated > 0) this.log.warn(counts, 'backups are under-replicated');
  }
}
