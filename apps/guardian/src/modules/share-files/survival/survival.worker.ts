import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { DamageMarkService } from '../../backups/storage/damage-mark.service.js';
import { FirstCopiesService } from '../../federation/invites/first-copies.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { CopyReportService } from '../../replication/copy-report.service.js';
import { ReplicationLeaseService } from '../../replication/replication-lease.service.js';
import { CopiesWorker } from '../copies/copies.worker.js';
import { CopyInventoryService } from '../copies/copy-inventory.service.js';
import { DownloadsService } from '../downloads.service.js';
import { CoverageService } from './coverage.service.js';
import { OldFilesService } from './old-files.service.js';
import { PeerChangeService } from './peer-change.service.js';

const EVERY_MS = 5 * 60_000;
const SOON_MS = 2000;
const COMPARE_EVERY_MS = 12 * 3_600_000;
/** An incomplete comparison is repeated with a growing pause, because a node can lack a version for months. */
const FIRST_RETRY_MS = 60_000;
const LAST_RETRY_MS = 2 * 3_600_000;

/** Keeps the dates of this node's copies current, and acts on the other guardians' reports. */
@Injectable()
export class SurvivalWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();
  #retryMs = FIRST_RETRY_MS;

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly lease: ReplicationLeaseService,
    private readonly reports: CopyReportService,
    private readonly marks: DamageMarkService,
    private readonly inventory: CopyInventoryService,
    private readonly copies: CopiesWorker,
    private readonly downloads: DownloadsService,
    private readonly coverage: CoverageService,
    private readonly oldFiles: OldFilesService,
    private readonly changes: PeerChangeService,
    private readonly firstCopies: FirstCopiesService,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.work(signal),
      everyMs: EVERY_MS,
      retryMs: 3 * EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'cannot act on the reports of copies'),
    });
  }

  onApplicationBootstrap(): void {
    const soon = (): void => this.#task.poke(SOON_MS);
    this.reports.onChanged(soon);
    this.inventory.onChanged(soon);
    this.downloads.onChanged(soon);
    this.marks.onMarked(soon);
    this.#task.poke(EVERY_MS);
  }

  work(signal?: AbortSignal): Promise<void> {
    return this.#queue.run(async () => {
      const membership = await this.federation.find();
      if (membership === null || this.federation.isSuperseded || !(await this.lease.isHeld())) return;
      if (this.federation.findSelf(membership.current) !== null) {
        await this.changes.announce(membership);
        await this.#renewDates(membership, signal);
      }
      await this.firstCopies.learn(membership);
      await this.oldFiles.deleteReplaced();
    });
  }

  async #renewDates({ current: { epoch } }: Membership, signal?: AbortSignal): Promise<void> {
    const { copies } = await this.inventory.describe();
    const downloads = await this.downloads.list();
    await this.coverage.keepOnly([...copies, ...downloads]);
    const hasStored = copies[0]?.epoch === epoch;
    const hasDownload = downloads.some((each) => each.epoch === epoch && each.checkedAt !== null);
    if (!(hasStored || hasDownload) || !(await this.#isDue(epoch))) return;
    if ((await this.coverage.mark(signal)) === null) return;
    const isComplete = (await this.coverage.findLastComparison(epoch))?.isComplete === true;
    this.#retryMs = isComplete ? FIRST_RETRY_MS : Math.min(2 * this.#retryMs, LAST_RETRY_MS);
    // A copy that was made with damage, or without a mark, can never get a date.
    const [newest] = await this.coverage.date(copies);
    if (hasStored && isComplete && newest?.upTo === null) await this.copies.requestCopy();
  }

  async #isDue(epoch: number): Promise<boolean> {
    const last = await this.coverage.findLastComparison(epoch);
    if (last === null) return true;
    const age = Math.abs(this.clock.now() - last.at);
    if (last.damaged !== (await this.marks.countAll()).backups) return age >= FIRST_RETRY_MS || last.damaged === 0;
    return age >= (last.isComplete ? COMPARE_EVERY_MS : this.#retryMs);
  }
}
