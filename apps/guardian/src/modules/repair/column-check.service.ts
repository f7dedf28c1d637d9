import { Inject, Injectable } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { VersionColumnsService } from '../backups/storage/version-columns.service.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';

/** Compares the index columns of versions and claims with what their statements give, and corrects them. */
@Injectable()
export class ColumnCheckService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly columns: VersionColumnsService,
    private readonly claims: ClaimRepository,
    private readonly settlement: ClaimSettlementService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Checks all versions of one version's backup, and returns whether it corrected any. */
  checkBackup(manifestId: string): Promise<boolean> {
    return this.#check({ manifestId }, async () => {
      const backupId = (await this.backups.find(this.db, manifestId))?.backup_id ?? '';
      if ((await this.columns.findStale(this.db, backupId)).size === 0) return false;
      await this.db.write((tx) => this.columns.refresh(tx, backupId));
      return true;
    });
  }

  /** Checks the claims that have not ended, and returns the ids of those that it corrected. */
  async checkClaims(): Promise<string[]> {
    const stale: string[] = [];
    for (const claimId of await this.claims.listAllUnended(this.db, this.clock.now()))
      if (await this.#check({ claimId }, () => this.db.write((tx) => this.settlement.settle(tx, claimId))))
        stale.push(claimId);
    return stale;
  }

  /** One unreadable row must not stop the scrub. */
  async #check(subject: object, correct: () => Promise<boolean>): Promise<boolean> {
    try {
      const wasStale = await correct();
      if (wasStale) this.log.warn(subject, 'corrected index columns');
      return wasStale;
    } catch (error) {
      this.log.error({ ...subject, err: error }, 'failed to check index columns');
      return false;
    }
  }
}
