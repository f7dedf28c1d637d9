import { Injectable } from '@nestjs/common';
import { insertIfAbsent, kysely, precompile, type Reads, type Row, type Tx } from '../../../platform/database/index.js';

const insertRelease = precompile((row: Row<'releases'>) => insertIfAbsent('releases', row));

/** This node's releases, one row per claim, version and path. Other guardians' releases exist only as statements. */
@Injectable()
export class ReleaseRepository {
  /** Idempotent. */
  async insert(tx: Tx, row: Row<'releases'>): Promise<void> {
    await tx.run(insertRelease(row));
  }

  /** Whether this node has released any version of a backup to a claim, first at `since` or later. */
  async hasReleased(reader: Reads, claimId: string, backupId: string, since: number): Promise<boolean> {
    const query = kysely.selectFrom('releases as r').innerJoin('backups as b', 'b.manifest_id', 'r.manifest_id');
    const ofClaim = query.select('r.claim_id').where('r.claim_id', '=', claimId);
    return reader.exists(ofClaim.where('b.backup_id', '=', backupId).where('r.released_at', '>=', since));
  }
}
