import { Injectable } from '@nestjs/common';
import { isKeptByClaim } from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { DueVersionsService } from '../../backups/retention/due-versions.service.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimStatusService } from './claim-status.service.js';
import { OwnerRecordService } from './owner-record.service.js';

/** Keeps a replaced or deleted version for as long as a claim or an override may need it. */
@Injectable()
export class KeptVersionsService {
  constructor(
    due: DueVersionsService,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly owners: OwnerRecordService,
  ) {
    due.keepWhile((reader, row, now) => this.isKept(reader, row, now));
  }

  async isKept(reader: Reads, row: BackupRow, now: number): Promise<boolean> {
    for (const kind of ['recovery', 'inheritance'] as const) {
      const item = await this.owners.getItem(reader, row, kind);
      if (item.isKeptByOverride()) return true;
      for (const claimId of await this.claims.listUnended(reader, row.lookup_tag, kind, now)) {
        const { facts, state } = await this.claimStatus.get(reader, claimId, row.manifest_id);
        if (isKeptByClaim({ kind, votes: facts.votes }, state, now)) return true;
      }
    }
    return false;
  }
}
