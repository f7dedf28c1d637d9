import { Injectable } from '@nestjs/common';
import { addSeconds, erasablePlans, LIMITS } from '@wardkeep/protocol/internal';
import { Database, type Reads } from '../../../platform/database/index.js';
import { Pacer } from '../../../platform/tasks/pacer.js';
import { PlanKeyRepository } from '../../backups/policies/plan-key.repository.js';
import { RetirementWorker } from '../../backups/retention/retirement.worker.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { OwnerRecordService } from '../status/owner-record.service.js';
import { ClosedVersionsService } from './closed-versions.service.js';

/** Policies scanned per query. */
const PAGE = 500;

/** Erases replaced plans after their retention. It stores no position, so a plan that is kept today is considered again. */
@Injectable()
export class PlanErasureService {
  constructor(
    private readonly db: Database,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly planKeys: PlanKeyRepository,
    private readonly owners: OwnerRecordService,
    private readonly closed: ClosedVersionsService,
    worker: RetirementWorker,
  ) {
    worker.onDaily((now, signal) => this.sweep(now, signal));
  }

  /** @param now - A time at which this node's records were complete. */
  async sweep(now: number, signal?: AbortSignal): Promise<void> {
    const before = addSeconds(now, -LIMITS.withdrawnSeconds);
    // The first sweep follows the start, while requests wait for the node to become ready.
    const pacer = new Pacer();
    for (let after: number | undefined = 0; after !== undefined && signal?.aborted !== true;) {
      const page = await this.planKeys.pageFollowed(this.db, before, after, PAGE);
      for (const backupId of new Set(page.flatMap((row) => row.followed_in ?? []))) await this.#erase(backupId, now);
      after = page.at(PAGE - 1)?.seq;
      if (after !== undefined) await pacer.giveWay();
    }
  }

  #erase(backupId: string, now: number): Promise<void> {
    return this.db.write(async (tx) => {
      const ids = await this.#listErasable(tx, backupId, now);
      if (ids.length === 0) return;
      await this.statements.dropAttachments(tx, { id: ids }, ['policy']);
      await this.planKeys.drop(tx, ids);
    });
  }

  async #listErasable(reader: Reads, backupId: string, now: number): Promise<string[]> {
    const live = await this.backups.listLive(reader, backupId);
    const newest = live.find(({ status }) => status !== 'staged');
    if (newest === undefined) return [];
    if ((await this.closed.listObstacles(reader, live, now)).length > 0) return [];
    const forOwner = await this.owners.getItem(reader, newest, 'recovery');
    // An override may void a policy for only one kind of claim.
    const unusedByHeirs = new Set(erasablePlans(await this.owners.getItem(reader, newest, 'inheritance'), now));
    return erasablePlans(forOwner, now).filter(
      (id) => unusedByHeirs.has(id) && live.every((row) => row.policy_id !== id),
    );
  }
}
