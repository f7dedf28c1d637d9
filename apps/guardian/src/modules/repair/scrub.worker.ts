import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { DamageMarkService, type MarkKind } from '../backups/storage/damage-mark.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { ColumnCheckService } from './column-check.service.js';
import { DamageCheckService } from './damage-check.service.js';
import { DamageRepairWorker } from './damage-repair.worker.js';
import { HealthStateRepository, type Stored } from './health-state.repository.js';

type Scrub = Stored<'scrub'>;

/** Polling interval of this module's workers. The first poll is delayed as long, which keeps start-up cheap. */
export const TICK_MS = 60_000;
const INTERVAL_MS = 30 * 86_400_000;
/** A slice ends after this many items or bytes. The position is saved after each. */
const SLICE_ITEMS = 500;
const SLICE_BYTES = 32 * 1024 * 1024;
/** The scrub gives way to requests after this many items, and after each large one. */
const YIELD_ITEMS = 8;
const YIELD_BYTES = 256 * 1024;
/** The pause after a slice, as a multiple of its duration: a monthly scrub takes a fifth of one core, a requested one 95%. */
const PAUSE = { monthly: 4, requested: 0.05 } as const;

/** Verifies everything that this node stores, monthly and on request, one item at a time. It resumes after a restart. */
@Injectable()
export class ScrubWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly state: HealthStateRepository,
    private readonly checks: DamageCheckService,
    private readonly columns: ColumnCheckService,
    private readonly marks: DamageMarkService,
    private readonly repair: DamageRepairWorker,
    private readonly lease: ReplicationLeaseService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: async (signal) => {
        const pauseMs = await this.step(signal);
        if (pauseMs !== null) this.#task.poke(pauseMs);
      },
      everyMs: TICK_MS,
      onFailure: (error) => this.log.error({ err: error }, 'scrub step failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.#task.poke(TICK_MS);
  }

  onFinished(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Starts a scrub; a requested one continues, a monthly one restarts faster. `alongside` shares the transaction. */
  async request(alongside: (tx: Tx) => Promise<void>): Promise<void> {
    const total = await this.checks.count();
    await this.db.write(async (tx) => {
      const last = await this.state.find('scrub', tx);
      if (last?.finishedAt !== null || last.requestedRun !== last.run) {
        const next = this.#begin(last, total);
        await this.state.save(tx, 'scrub', { ...next, requestedRun: next.run });
      }
      await alongside(tx);
    });
    this.#task.poke();
  }

  /** Does one slice of work. Returns the pause before the next in milliseconds, or null if none is due. */
  async step(signal?: AbortSignal): Promise<number | null> {
    if (!(await this.checks.isPossible()) || !(await this.lease.isHeld())) return null;
    const last = await this.state.find('scrub');
    const isRunning = last?.finishedAt === null;
    if (!isRunning && last !== null && Math.abs(this.clock.now() - last.startedAt) < INTERVAL_MS) return null;
    const isRequested = isRunning && last.requestedRun === last.run;
    // A reshare verifies every share itself and needs the CPU.
    if (!isRequested && (await this.checks.isResharing())) return null;
    const begun = performance.now();
    const next = isRunning ? await this.#advance(last, signal) : this.#begin(last, await this.checks.count());
    await this.db.write(async (tx) => {
      // An operator may have started another run meanwhile.
      if ((await this.state.find('scrub', tx))?.run === last?.run) await this.state.save(tx, 'scrub', next);
    });
    if (next.finishedAt === null)
      return (performance.now() - begun) * PAUSE[next.requestedRun === next.run ? 'requested' : 'monthly'];
    this.log.info({ checked: next.checked, found: next.found }, 'scrub finished');
    for (const listener of this.#listeners) listener();
    return null;
  }

  #begin(last: Scrub | null, total: number): Scrub {
    const progress = { phase: 'versions', after: '', checked: 0, total, found: 0 } as const;
    const runs = { run: (last?.run ?? 0) + 1, requestedRun: last?.requestedRun ?? 0 };
    return { ...runs, startedAt: this.clock.now(), finishedAt: null, ...progress };
  }

  async #advance(scrub: Scrub, signal?: AbortSignal): Promise<Scrub> {
    if (scrub.phase === 'repair') {
      await this.repair.run(signal);
      await this.columns.checkClaims();
      return { ...scrub, total: scrub.checked, finishedAt: this.clock.now() };
    }
    const kind: MarkKind = scrub.phase === 'versions' ? 'version' : 'evidence';
    const ids = await this.checks.page(kind, scrub.after, SLICE_ITEMS);
    if (ids.length === 0) return { ...scrub, phase: kind === 'version' ? 'evidence' : 'repair', after: '' };
    let { checked, found, after } = scrub;
    let bytes = 0;
    const pacer = new Pacer();
    for (const id of ids) {
      const finding = await this.checks.check(kind, id);
      if (finding.damage.length > 0) {
        found += 1;
        await this.marks.mark(kind, id, finding.damage);
      } else if (kind === 'version') await this.columns.checkBackup(id);
      [checked, after, bytes] = [checked + 1, id, bytes + finding.bytes];
      if (bytes >= SLICE_BYTES || signal?.aborted === true) break;
      if (checked % YIELD_ITEMS === 0 || finding.bytes > YIELD_BYTES) await pacer.giveWay();
    }
    return { ...scrub, checked, total: Math.max(scrub.total, checked), found, after };
  }
}
