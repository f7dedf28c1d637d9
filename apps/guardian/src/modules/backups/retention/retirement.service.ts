import { Injectable } from '@nestjs/common';
import {
  isCommittedNowhere,
  isKeptAfterRestore,
  memoryOf,
  parseEnvelopeOf,
  stagingCutoffs,
  type BackupStatus,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { BackupContentService } from '../storage/backup-content.service.js';
import { BackupRepository, type DueRow } from '../storage/backup.repository.js';
import { DueVersionsRepository } from './due-versions.repository.js';
import { HoldingsService } from './holdings.service.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { PlanKeyRepository } from '../policies/plan-key.repository.js';

/** Versions retired per transaction. */
const BATCH = 50;

/** Erases versions and refunds their quota. Only staged ones expire by themselves. Attempt counters are never erased. */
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
    private readonly federation: FederationService,
    private readonly holdings: HoldingsService,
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

  /** Drops the staged versions that have expired, and returns their number. */
  async sweep(now: number, signal?: AbortSignal): Promise<number> {
    if (isKeptAfterRestore(memoryOf(await this.federation.current()), now)) return 0;
    let retired = 0;
    for (let [found, kept] = [BATCH, 0]; found === BATCH && signal?.aborted !== true;) {
      const rows = await this.listExpired(now, kept);
      const abandoned = await this.selectAbandoned(rows, signal);
      if (abandoned.length > 0) retired += await this.db.write((tx) => this.dropStaged(tx, abandoned, now));
      found = rows.length;
      kept += rows.length - abandoned.length;
    }
    return retired;
  }

  /** Whether a {@link sweep} would have anything to decide. */
  async hasDue(now: number): Promise<boolean> {
    return (await this.listExpired(now, 0)).length > 0;
  }

  private listExpired(now: number, skip: number): Promise<DueRow[]> {
    const { withoutReceipt, withReceipt } = stagingCutoffs(now);
    return this.due.listAbandoned(this.db, withoutReceipt, withReceipt, BATCH, skip);
  }

  /** Keeps staged shares that an absent guardian may have committed. */
  private async selectAbandoned(rows: readonly DueRow[], signal?: AbortSignal): Promise<DueRow[]> {
    const { current } = await this.federation.current();
    const receipted = rows.filter(({ receipt }) => receipt !== null).map((row) => row.manifest_id);
    const holdings = await this.holdings.askAll(receipted, current, signal);
    return rows.filter((row) => row.receipt === null || isCommittedNowhere(row.manifest_id, holdings, current.size));
  }

  /** A receipt or a commit may have been stored while the peers were asked. */
  private async dropStaged(tx: Tx, rows: readonly DueRow[], now: number): Promise<number> {
    let dropped = 0;
    for (const { manifest_id: id, receipt } of rows) {
      const isUnchanged = (await this.backups.find(tx, id))?.receipt === receipt;
      if (isUnchanged && (await this.retire(tx, id, 'staged', 'superseded', now))) dropped += 1;
    }
    return dropped;
  }
}
