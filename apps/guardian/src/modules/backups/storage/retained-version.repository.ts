import { Injectable } from '@nestjs/common';
import { freedSlotCutoff } from '@wardkeep/protocol/internal';
import { kysely, precompile, type Reads } from '../../../platform/database/index.js';
import { UNINDEXED_STATUS } from './backup-queries.js';
import { LIVE_STATUSES } from './backup-rows.js';

const live = kysely.selectFrom('backups').where(UNINDEXED_STATUS, 'in', LIVE_STATUSES);

/** A version counts against the key that made it, also after a take-over. A thief thus uses up nothing of the owner's next key. */
function committedBy(ownerKey: string) {
  const commits = kysely.selectFrom('statements').where('signer_key', '=', ownerKey).where('type', '=', 'commit');
  return live.where('manifest_id', 'in', commits.select('manifest_id'));
}

const selectHeld = precompile((lookupTag: Uint8Array, ownerKey: string) =>
  live.where('lookup_tag', '=', lookupTag).where('owner_key', '=', ownerKey).select(['backup_id', 'delete_at']),
);

/** Accounts for versions that are replaced or deleted, but not yet erased. */
@Injectable()
export class RetainedVersionRepository {
  /** The versions of an owner key's backups under an identity, staged and retained ones included. */
  listHeld(reader: Reads, lookupTag: Uint8Array, ownerKey: string) {
    return reader.all(selectHeld(lookupTag, ownerKey));
  }

  /** The size of a key's versions that have freed their slots, as `occupiesVersionSlot` decides it. */
  sumFreedBytes(reader: Reads, ownerKey: string, now: number): Promise<number> {
    const freed = committedBy(ownerKey).where((eb) =>
      eb('delete_at', '<=', freedSlotCutoff(now)).or('delete_at', '>', now),
    );
    return reader.scalar(freed.select((eb) => eb.fn.coalesce(eb.fn.sum('stored_bytes'), eb.lit(0)).as('n')));
  }
}
