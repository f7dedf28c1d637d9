import { setImmediate } from 'node:timers/promises';
import { type BeforeApplicationShutdown, Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { FOUNDING_EPOCH } from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { DamageMarkService, type MarkKind } from '../backups/storage/damage-mark.service.js';
import { FederationService } from '../membership/federation.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { DamageCheckService } from './damage-check.service.js';
import { RecordRepairService } from './record-repair.service.js';
import { ReplicaRepairService } from './replica-repair.service.js';

const EVERY_MS = 6 * 3_600_000;
/** Debounced, because damage is found in bursts. */
const DEBOUNCE_MS = 5000;
const PAGE = 100;

/** Repairs marked items from peers' copies, verifies them again, and clears the marks of intact or erased items. */
@Injectable()
export class DamageRepairWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();

  constructor(
    private readonly marks: DamageMarkService,
    private readonly checks: DamageCheckService,
    private readonly replicas: ReplicaRepairService,
    private readonly records: RecordRepairService,
    private readonly lease: ReplicationLeaseService,
    private readonly federation: FederationService,
    @Inject(LOG) private readonly log: Log,
  ) {
    this.#task = new RepeatingTask({
      work: async (signal) => {
        if (await this.lease.isHeld()) await this.run(signal);
      },
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'damage repair failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.marks.onMarked(() => this.#task.poke(DEBOUNCE_MS));
    let known = 0;
    this.federation.onChanged(({ current }) => {
      // A reshare replaces damaged shares, whose marks would otherwise stay until the next pass.
      const epoch = this.federation.lacksParts ? 0 : current.epoch;
      if (epoch > known && epoch > FOUNDING_EPOCH) this.#task.poke();
      known = epoch;
    });
    this.#task.poke(EVERY_MS);
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.#task.stop();
  }

  /** One pass over all marks. */
  run(signal?: AbortSignal): Promise<void> {
    return this.#queue.run(async () => {
      for (const kind of ['version', 'evidence'] as const) {
        for (let ids = await this.marks.page(kind, '', PAGE); ids.length > 0;) {
          for (const id of ids) {
            signal?.throwIfAborted();
            if (!(await this.checks.isPossible())) return;
            await this.#repair(kind, id);
            await setImmediate();
          }
          ids = await this.marks.page(kind, ids.at(-1) ?? '', PAGE);
        }
      }
    });
  }

  /** Repeats while it makes progress, because a repaired manifest can reveal further damage. */
  async #repair(kind: MarkKind, id: string): Promise<void> {
    const seen = new Set<string>();
    for (;;) {
      const { damage } = await this.checks.check(kind, id);
      if (damage.length === 0) return this.marks.clear(kind, id);
      if (seen.has(damage.join())) return this.marks.mark(kind, id, damage);
      seen.add(damage.join());
      try {
        await (kind === 'version' ? this.replicas.repairVersion(id, damage) : this.records.repairEvidence(id));
        if (damage.includes('policy') || damage.includes('plan-key')) await this.records.repairPolicies(id);
      } catch (error) {
        // The mark stays, and the other items are still repaired.
        this.log.error({ err: error, kind, id }, 'failed to repair a damaged item');
      }
    }
  }
}
