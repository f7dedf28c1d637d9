// Completes the histories of copied backups in the background.
import { type BeforeApplicationShutdown, Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { HistoryReport, Membership } from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/database.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { BackupHistories } from '../enrolment/backup-histories.js';
import { HistoryChecks } from '../enrolment/history-checks.js';
import { PendingHistories, type PendingHistory } from '../enrolment/pending-histories.js';
import { FederationService } from '../federation-core/federation.service.js';
import { SyncLease } from '../sync/sync-lease.js';
import { BackupSources, HISTORIES_AT_ONCE } from './backup-sources.js';

const EVERY_MS = 60_000;
/** How soon the same guardians are asked again for a locked backup, and for any other, milliseconds. */
const LOCKED_RETRY_MS = 10 * 60_000;
const RETRY_MS = 86_400_000;

/** Fetches histories that too few guardians could report during a reshare, and those of backups that were copied in format 1. */
@Injectable()
export class HistoryWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #task: RepeatingTask;
  /** Short at first: guardians often restart together, and the others are not up yet. */
  #pauseMs = 500;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly lease: SyncLease,
    private readonly pending: PendingHistories,
    private readonly sources: BackupSources,
    private readonly checks: HistoryChecks,
    private readonly histories: BackupHistories,
    @Inject(LOG) private readonly log: Log,
  ) {
    this.#task = new RepeatingTask({
      work: async (signal) => {
        if (!(await this.lease.isHeld()) || !(await this.catchUp(signal))) return;
        this.#pauseMs = Math.min(2 * this.#pauseMs, EVERY_MS);
        this.#task.poke(this.#pauseMs);
      },
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'histories of backups cannot be fetched'),
    });
  }

  onApplicationBootstrap(): void {
    this.#task.poke();
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.#task.stop();
  }

  /**
   * Goes through the pending backups once.
   *
   * @returns Whether there were any.
   */
  async catchUp(signal?: AbortSignal): Promise<boolean> {
    await this.pending.addEarlierCopies();
    let page = await this.pending.page('', HISTORIES_AT_ONCE);
    if (page.length === 0) return false;
    const membership = await this.federation.current();
    const { epoch } = this.federation.seat(membership);
    const hasLeft = epoch < membership.current.epoch;
    if (hasLeft) return false;
    const responding = await this.sources.probe(await this.sources.list(membership), signal);
    while (page.length > 0) {
      signal?.throwIfAborted();
      const due = page.filter((each) => isDue(each, responding, this.clock.now()));
      const ids = due.map(({ backupId }) => backupId);
      const reports = await this.sources.histories(membership, responding, ids, signal);
      for (const each of due) await this.#complete(each, reports.get(each.backupId) ?? [], membership, epoch);
      page = await this.pending.page(page.at(-1)?.backupId ?? '', HISTORIES_AT_ONCE);
    }
    return true;
  }

  /** A failure is logged and does not block other backups. */
  async #complete(
    pending: PendingHistory,
    reports: readonly HistoryReport[],
    membership: Membership,
    epoch: number,
  ): Promise<void> {
    const { backupId } = pending;
    try {
      const history = await this.checks.check(backupId, reports, membership, epoch);
      const now = this.clock.now();
      const tried = { reporters: reports.map(({ index }) => index), at: now };
      const isLocked = await this.db.write(async (tx) => {
        const { isLocked, isSettled } = await this.histories.merge(tx, history, now);
        await this.pending.settle(tx, pending, isSettled ? null : { isLocked, tried });
        return isLocked;
      });
      if (isLocked === pending.isLocked) return;
      if (isLocked) this.log.warn({ backupId }, 'backup is locked until another guardian supplies its policy');
      else this.log.info({ backupId }, 'backup has its policy and is no longer locked');
    } catch (error) {
      this.log.error({ err: error, backupId }, 'history of a backup cannot be stored');
    }
  }
}

function isDue({ isLocked, tried }: PendingHistory, responding: readonly number[], now: number): boolean {
  if (tried === null || responding.some((index) => !tried.reporters.includes(index))) return true;
  return responding.length > 0 && now - tried.at >= (isLocked ? LOCKED_RETRY_MS : RETRY_MS);
}
