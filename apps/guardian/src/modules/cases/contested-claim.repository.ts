import { Injectable } from '@nestjs/common';
import { kysely, type Reads } from '../../platform/database/index.js';

/** Real claims with a veto, a pause, a hold or a rejection. Statements are permanent, so no ending removes a claim from these. */
const contested = kysely
  .selectFrom('claims')
  .select('claim_id')
  .where('practice', '=', 0)
  .where((claim) =>
    claim.exists(
      claim
        .selectFrom('statements as s')
        .select('s.id')
        .whereRef('s.claim_id', '=', 'claims.claim_id')
        .where((eb) =>
          eb.or([
            eb('s.type', 'in', ['veto', 'pause', 'hold']),
            eb('s.type', '=', 'vote').and('s.text', 'like', '%"decision":"reject"%'),
          ]),
        ),
    ),
  );

/** Finds contested claims. The lists have no limit, because an impostor could fill one with claims of his own. */
@Injectable()
export class ContestedClaimRepository {
  /**
   * Lists those under any of these names, or under a name that one of their backups has had. A claim also counts if one of its
   * statements names such a backup, as every veto does. That finds claims whose identity this node has never read.
   */
  async listOnPerson(reader: Reads, lookupTags: readonly Uint8Array[]): Promise<string[]> {
    if (lookupTags.length === 0) return [];
    const backups = kysely.selectFrom('backups').select('backup_id').where('lookup_tag', 'in', lookupTags);
    const backupTags = kysely.selectFrom('backups').select('lookup_tag').where('backup_id', 'in', backups);
    const claims = kysely.selectFrom('claims').select('claim_id');
    const names = kysely.selectFrom('claim_names').select('claim_id');
    const onPerson = kysely
      .selectFrom('statements')
      .select('claim_id')
      .where('backup_id', 'in', backups)
      .union(claims.where('lookup_tag', 'in', lookupTags))
      .union(claims.where('lookup_tag', 'in', backupTags))
      .union(names.where('lookup_tag', 'in', lookupTags))
      .union(names.where('lookup_tag', 'in', backupTags));
    return (await reader.all(contested.where('claim_id', 'in', onPerson))).map((row) => row.claim_id);
  }

  /** Lists those that still have their names but no lookup tag, such as an heir's claim that was rejected instead of admitted. */
  async listUnindexed(reader: Reads): Promise<string[]> {
    const query = contested.where('lookup_tag', 'is', null).where('erased_at', 'is', null);
    return (await reader.all(query)).map((row) => row.claim_id);
  }
}
