import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { findKeptUntil, isKeptAfterRestore, latest, memoryOf } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { AgreedClockService } from '../../peers/agreed-clock.service.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimErasureService } from './claim-erasure.service.js';

const EVERY_MS = 30_000;

/** Periodically applies the effects of time to claims. No request depends on it: each checks the clock itself. */
@Injectable()
export class ClaimExpiryWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  readonly #sweepTasks: (() => Promise<void>)[] = [];
  readonly #erasures: ((now: number) => Promise<void>)[] = [];

  constructor(
    private readonly db: Database,
    @Inject(LOG) private readonly log: Log,
    private readonly claims: ClaimRepository,
    private readonly settlement: ClaimSettlementService,
    private readonly erasure: ClaimErasureService,
    private readonly agreedClock: AgreedClockService,
    taskRegistry: TaskRegistry,
    private readonly federation: FederationService,
    private readonly rollback: RollbackService,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.sweep(),
      everyMs: EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'closing expired claims failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.#task.poke(EVERY_MS);
  }

  /** Settles expired and waiting claims, runs the registered tasks, and erases data past its retention period. */
  async sweep(): Promise<void> {
    const now = await this.agreedClock.confirm();
    if (now === null) return;
    const before = await this.federation.find();
    // Claimants and operators are shown the stored expiry, so it moves before it is reached.
    const dueAt = latest(now, before && findKeptUntil(memoryOf(before), now));
    for (const claimId of await this.claims.listDue(this.db, dueAt)) {
      await this.db.write((tx) => this.settlement.settle(tx, claimId));
    }
    for (const claimId of await this.claims.listAwaiting(this.db, now)) {
      await this.db.write((tx) => this.settlement.settle(tx, claimId));
    }
    for (const task of this.#sweepTasks) await task();
    const membership = await this.federation.find();
    if (this.rollback.isRolledBack || (membership !== null && isKeptAfterRestore(memoryOf(membership), now))) return;
    for (const erase of this.#erasures) await erase(now);
    const claims = await this.erasure.sweep(now);
    if (claims > 0) this.log.info({ claims }, 'erased personal data of closed claims');
  }

  /** Adds a task to every sweep. Tasks run after claims are settled and before any are erased. */
  onSweep(task: () => Promise<void>): void {
    this.#sweepTasks.push(task);
  }

  /** Adds an erasure, which gets the agreed time. It is left out while the node keeps everything after a restore. */
  onErasure(erase: (now: number) => Promise<void>): void {
    this.#erasures.push(erase);
  }
}
