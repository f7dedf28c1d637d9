import { Inject, Injectable } from '@nestjs/common';
import {
  addSeconds,
  type ClosingAct,
  erasureQuorum,
  isReached,
  isSuccessorHeld,
  LIMITS,
  type Membership,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { DueVersionsRepository } from '../../backups/retention/due-versions.repository.js';
import { HoldingsService } from '../../backups/retention/holdings.service.js';
import { RetirementService } from '../../backups/retention/retirement.service.js';
import { RetirementWorker } from '../../backups/retention/retirement.worker.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { type ClosedRecord, type ClosedVersion, ClosedVersionsService } from './closed-versions.service.js';

/** Whether erasing on account of an act leaves her what she wanted to keep. */
type ActTest = (act: ClosingAct) => boolean;

/** Erases the closed versions for which q guardians have signed. It stores no position, so whatever stays is considered again. */
@Injectable()
export class VersionErasureService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly due: DueVersionsRepository,
    private readonly closed: ClosedVersionsService,
    private readonly holdings: HoldingsService,
    private readonly retirement: RetirementService,
    @Inject(LOG) private readonly log: Log,
    worker: RetirementWorker,
  ) {
    worker.onSweep((now, signal) => this.sweep(now, signal));
  }

  /**
   * @param now - A time at which this node's records were complete.
   * @returns The number of versions erased.
   */
  async sweep(now: number, signal?: AbortSignal): Promise<number> {
    let erased = 0;
    for (const backupId of await this.due.listClosedWith(this.db, ['erasure'])) {
      if (signal?.aborted === true) break;
      const record = await this.closed.find(this.db, backupId);
      if (record === null) continue;
      const isSafe = await this.#testSuccessors(record, signal);
      const membership = await this.federation.current();
      if (record.versions.some((each) => this.isAgreedFor(record, each, isSafe, membership)))
        erased += await this.db.write((tx) => this.#erase(tx, backupId, isSafe, now));
    }
    if (erased > 0) this.log.info({ erased }, 'closed versions erased');
    return erased;
  }

  /** Passes a deletion, and a renewal that t counted copies hold. Copies are dated by other guardians' clocks. */
  async testCopies(): Promise<ActTest> {
    const before = await this.holdings.findCopiedBefore();
    return ({ successor }) =>
      successor === null ||
      (before !== null && isReached(addSeconds(successor.receivedAt, LIMITS.clockSkewSeconds), before));
  }

  /** Whether q guardians have signed for a version on account of acts that pass a test. */
  isAgreedFor({ signatures }: ClosedRecord, { version, acts }: ClosedVersion, test: ActTest, membership: Membership) {
    return erasureQuorum(signatures, version.manifestId, acts.filter(test), membership).isAgreed;
  }

  /** As {@link testCopies}, and t guardians must hold the renewal intact. */
  async #testSuccessors({ versions }: ClosedRecord, signal?: AbortSignal): Promise<ActTest> {
    const isCopied = await this.testCopies();
    const copied = versions.filter(({ isAgreed }) => isAgreed).flatMap(({ acts }) => acts.filter(isCopied));
    const ids = new Set(copied.flatMap(({ successor }) => successor?.manifestId ?? []));
    const { current } = await this.federation.current();
    const holdings = await this.holdings.askAll([...ids], current, signal);
    return ({ successor }) => successor === null || isSuccessorHeld(successor.manifestId, holdings, current.size);
  }

  /** Decides again, because a claim or a renewal may have arrived while the peers were asked. */
  async #erase(tx: Tx, backupId: string, isSafe: ActTest, now: number): Promise<number> {
    const record = await this.closed.find(tx, backupId);
    if (record === null || (await this.closed.listObstacles(tx, record.rows, now)).length > 0) return 0;
    const membership = await this.federation.current();
    const agreed = record.versions.filter((each) => this.isAgreedFor(record, each, isSafe, membership));
    const going = await this.closed.selectDispensable(tx, record, agreed);
    for (const { row } of going) {
      const isReplaced = await this.backups.isReplaced(tx, backupId, row.backup_version);
      await this.retirement.retire(tx, row.manifest_id, row.status, isReplaced ? 'superseded' : 'deleted', now);
    }
    return going.length;
  }
}
