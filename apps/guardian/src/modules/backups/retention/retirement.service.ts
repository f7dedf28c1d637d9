import { Injectable } from '@nestjs/common';
import {
  isCommittedNowhere,
  isReached,
  isSuccessorHeld,
  parseEnvelopeOf,
  stagingCutoffs,
  type BackupStatus,
} from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { BackupContentService } from '../storage/backup-content.service.js';
import { BackupRepository, type DueRow } from '../storage/backup.repository.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { DueVersionsRepository } from './due-versions.repository.js';
import { DueVersionsService } from './due-versions.service.js';
import { HoldingsService } from './holdings.service.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { PlanKeyRepository } from '../policies/plan-key.repository.js';

/** Versions retired per transaction. */
const BATCH = 50;

type DuePage = (reader: Reads, skip: number) => Promise<readonly DueRow[]>;

/** Erases abandoned, superseded and deleted versions and refunds their quota. Attempt counters are never erased. */
@Injectable()
export class RetirementService {
  constructor(
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly due: DueVersionsRepository,
    private readonly content: BackupContentService,
    private readonly owners: OwnerRepository,
    private readonly statements: StatementRepository,
    private readonly planKeys: PlanKeyRepository,
    private readonly decisions: DueVersionsService,
    private readonly federation: FederationService,
    private readonly holdings: HoldingsService,
    private readonly columns: VersionColumnsService,
  ) {}

  /** Erases a version's content and refunds its quota. Returns false if its status was not `from`. */
  async retire(tx: Tx, manifestId: string, from: BackupStatus, to: BackupStatus, now: number): Promise<boolean> {
    if (!(await this.backups.transition(tx, manifestId, from, to, now))) return false;
    await this.content.drop(tx, manifestId);
    const row = await this.backups.find(tx, manifestId);
    if (row === null) throw new Error('backup row disappeared during retirement');
    // Refund the key that enrolled the version, even if the backup has a new owner key.
    const { ownerKey } = parseEnvelopeOf(row.manifest, 'manifest').body.header;
    await this.owners.refund(tx, ownerKey, row.stored_bytes);
    // The backup can no longer be claimed, so its plans are erased too.
    if ((await this.backups.listLive(tx, row.backup_id)).length === 0) {
      await this.statements.dropAttachments(tx, { backup_id: row.backup_id }, ['policy']);
      await this.planKeys.dropOfBackup(tx, row.backup_id);
    }
    return true;
  }

  /** Retires a version as superseded or deleted. */
  async erase(tx: Tx, row: DueRow, now: number): Promise<boolean> {
    return this.retire(tx, row.manifest_id, row.status, await this.finalStatusOf(tx, row), now);
  }

  /** Retires every version that is due and that the owner cannot need, and returns their number. */
  async sweep(now: number, signal?: AbortSignal): Promise<number> {
    let retired = 0;
    for (const list of this.listsAsOf(now)) retired += await this.retireAll(list, now, signal);
    return retired;
  }

  /** Whether a {@link sweep} would have anything to decide. */
  async hasDue(now: number): Promise<boolean> {
    for (const list of this.listsAsOf(now)) if ((await list(this.db, 0)).length > 0) return true;
    return false;
  }

  private listsAsOf(now: number): DuePage[] {
    const { withoutReceipt, withReceipt } = stagingCutoffs(now);
    return [
      (reader, skip) => this.due.listAbandoned(reader, withoutReceipt, withReceipt, BATCH, skip),
      (reader, skip) => this.due.listDue(reader, now, BATCH, skip),
    ];
  }

  private async retireAll(list: DuePage, now: number, signal?: AbortSignal): Promise<number> {
    let retired = 0;
    for (let [found, kept] = [BATCH, 0]; found === BATCH && signal?.aborted !== true;) {
      const rows = await list(this.db, kept);
      if (rows.length === 0) break;
      if (await this.postponeEarly(rows, now)) continue;
      const dispensable = await this.selectDispensable(rows, now, signal);
      // It is decided again, because a claim or a commit may have arrived while the peers were asked.
      if (dispensable.size > 0)
        retired += await this.db.write(async (tx) => {
          let erased = 0;
          for (const row of await list(tx, kept)) {
            const asked = dispensable.get(row.manifest_id);
            if (asked === undefined || (await this.decisions.findQuestion(tx, row, now))?.join() !== asked.join())
              continue;
            if (await this.erase(tx, row, now)) erased += 1;
          }
          return erased;
        });
      found = rows.length;
      kept += rows.length - dispensable.size;
    }
    return retired;
  }

  /**
   * Corrects dates of erasure that are too early, such as stored ones that allow only seven days. Such a version
   * would stay due, and cause a transfer of records every minute.
   *
   * @returns Whether any of these versions is no longer due.
   */
  private async postponeEarly(rows: readonly DueRow[], now: number): Promise<boolean> {
    let isPostponed = false;
    for (const { backup_id: backupId, manifest_id: id } of rows.filter(({ status }) => status !== 'staged')) {
      const right = (await this.columns.findStale(this.db, backupId, now)).get(id);
      if (right === undefined || isReached(right.delete_at, now)) continue;
      await this.db.write((tx) => this.columns.refresh(tx, backupId, now));
      isPostponed = true;
    }
    return isPostponed;
  }

  /** Keeps staged shares that an absent guardian may have committed, and a version whose successor cannot be opened. */
  private async selectDispensable(rows: readonly DueRow[], now: number, signal?: AbortSignal) {
    const questions: { row: DueRow; about: readonly string[] }[] = [];
    for (const row of rows) {
      const about = await this.decisions.findQuestion(this.db, row, now);
      if (about !== null) questions.push({ row, about });
    }
    const { current } = await this.federation.current();
    const holdings = await this.holdings.askAll([...new Set(questions.flatMap(({ about }) => about))], current, signal);
    const dispensable = questions.filter(({ row, about }) => {
      if (about.length === 0) return true;
      return row.status === 'staged'
        ? isCommittedNowhere(row.manifest_id, holdings, current.size)
        : isSuccessorHeld(about, holdings, current.size);
    });
    return new Map(dispensable.map(({ row, about }) => [row.manifest_id, about]));
  }

  private async finalStatusOf(tx: Tx, row: DueRow): Promise<BackupStatus> {
    return row.status === 'staged' || (await this.backups.isReplaced(tx, row.backup_id, row.backup_version))
      ? 'superseded'
      : 'deleted';
  }
}
