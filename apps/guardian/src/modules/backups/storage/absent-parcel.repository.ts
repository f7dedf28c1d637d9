import { Injectable } from '@nestjs/common';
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
