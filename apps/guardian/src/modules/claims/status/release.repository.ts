import { Injectable } from '@nestjs/common';
import { insertIfAbsent, kysely, precompile, type Reads, type Row, type Tx } from '../../../platform/database/index.js';

const selectReleased = precompile((claimIds: readonly string[]) =>
  kysely.selectFrom('releases').select(['claim_id', 'manifest_id']).where('claim_id', 'in', claimIds),
);

/** This node's releases, one row per claim, version and path. Other guardians' releases exist only as statements. */
@Injectable()
export class ReleaseRepository {
  /** Idempotent. */
  async insert(tx: Tx, row: Row<'releases'>): Promise<void> {
    await tx.run(insertIfAbsent('releases', row));
  }

  /** The versions whose parts this node has released to any of these claims. */
  listReleased(
    reader: Reads,
    claimIds: readonly string[],
  ): Promise<Pick<Row<'releases'>, 'claim_id' | 'manifest_id'>[]> {
    return reader.all(selectReleased(claimIds));
  }

  /** Whether this node has released any version of a backup to a claim. */
  async hasReleased(reader: Reads, claimId: string, backupId: string): Promise<boolean> {
    const query = kysely.selectFrom('releases as r').innerJoin('backups as b', 'b.manifest_id', 'r.manifest_id');
    const ofClaim = query.select('r.claim_id').where('r.claim_id', '=', claimId);
    return reader.exists(ofClaim.where('b.backup_id', '=', backupId));
  }
}
