import { Injectable } from '@nestjs/common';
import type { Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { type EpochContents, HoldsEpochContents } from '../../membership/epoch-contents.js';
import { AbsentParcelRepository } from './absent-parcel.repository.js';
import { BackupPartRepository } from './backup-part.repository.js';
import { BackupRepository } from './backup.repository.js';
import { encryptLookup, findLookup } from './parts-at-rest.js';
import { PayloadRepository } from './payload.repository.js';
import { VersionInviteRepository } from './version-invite.repository.js';

/** Re-encrypts lookup ids and erases shares when an epoch ends. */
@Injectable()
@HoldsEpochContents()
export class BackupEpochService implements EpochContents {
  constructor(
    private readonly keystore: Keystore,
    private readonly backups: BackupRepository,
    private readonly parts: BackupPartRepository,
    private readonly payloads: PayloadRepository,
    private readonly parcels: AbsentParcelRepository,
    private readonly invites: VersionInviteRepository,
  ) {}

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.backups.listLookupsBefore(tx, toEpoch, limit);
    for (const row of rows) {
      const { manifest_id } = row;
      const lookup = findLookup(this.keystore, row);
      // A damaged row is left for a reshare to repair. It must not block the erasure of the old keys.
      const sealed = lookup === null ? row.lookup_sealed : encryptLookup(this.keystore, toEpoch, manifest_id, lookup);
      await this.backups.setLookup(tx, { manifest_id, lookup_sealed: sealed, lookup_epoch: toEpoch });
    }
    return rows.length;
  }

  /** Shares are not re-encrypted: every epoch has its own. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.parts.dropEpoch(tx, epoch);
  }

  /** Deletes version rows, which hold the lookup tags. Signed statements stay, because they are in the log. */
  async depart(tx: Tx): Promise<void> {
    for (const table of [this.payloads, this.parcels, this.invites, this.backups]) await table.dropAll(tx);
  }
}
