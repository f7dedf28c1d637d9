import { Injectable } from '@nestjs/common';
import type { SealedConfig } from '@wardkeep/protocol/internal';
import { countRows, insertIfAbsent, kysely, type Reads, type Tx } from '../../../platform/database/index.js';

const deleteParcels = (manifestId: string) => kysely.deleteFrom('absent_parcels').where('manifest_id', '=', manifestId);

/** Parcels held for guardians that the owner's device did not reach, by version and recipient. */
@Injectable()
export class AbsentParcelRepository {
  /** @returns Null if the parcel was delivered or never stored. */
  async find(reader: Reads, manifestId: string, index: number): Promise<string | null> {
    const query = kysely.selectFrom('absent_parcels').select('parcel').where('manifest_id', '=', manifestId);
    return (await reader.first(query.where('guardian_index', '=', index)))?.parcel ?? null;
  }

  count(reader: Reads, index: number): Promise<number> {
    return reader.scalar(countRows('absent_parcels').where('guardian_index', '=', index));
  }

  /** Counts the versions in force that have no spare until a parcel is delivered. A reshare gives each version one. */
  countWithoutSpare(reader: Reads, { epoch, size }: SealedConfig): Promise<number> {
    const short = kysely
      .selectFrom('absent_parcels')
      .select('manifest_id')
      .groupBy('manifest_id')
      .having((eb) => eb.fn.countAll(), '>', size.guardians - size.minReceipts);
    const reshared = kysely
      .selectFrom('epoch_parts')
      .select('manifest_id')
      .where('manifest_id', 'in', short)
      .where('epoch', '<', epoch);
    const versions = countRows('backups').where('manifest_id', 'in', short).where('manifest_id', 'not in', reshared);
    // The casts keep SQLite from walking an index of all committed versions.
    return reader.scalar(
      versions
        .where((eb) => eb.cast('status', 'text'), '=', 'committed')
        .where((eb) => eb.cast('delete_at', 'text'), 'is', null),
    );
  }

  /** @returns Whether the parcel is new. */
  async insert(tx: Tx, manifestId: string, index: number, parcel: string): Promise<boolean> {
    const row = { manifest_id: manifestId, guardian_index: index, parcel };
    return (await tx.run(insertIfAbsent('absent_parcels', row))) === 1;
  }

  /** Deletes a parcel that was delivered or permanently rejected. */
  async drop(tx: Tx, manifestId: string, index: number): Promise<void> {
    await tx.run(deleteParcels(manifestId).where('guardian_index', '=', index));
  }

  async dropVersion(tx: Tx, manifestId: string): Promise<void> {
    await tx.run(deleteParcels(manifestId));
  }

  async dropAll(tx: Tx): Promise<void> {
    await tx.run(kysely.deleteFrom('absent_parcels'));
  }
}
