import { Injectable } from '@nestjs/common';
import { kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { NewRow, Reads, Row, Tx } from '../../../platform/database/index.js';

const selectOwner = precompile((ownerKey: string) => selectRows('owners').where('owner_key', '=', ownerKey));
const insertOwner = precompile((row: NewRow<'owners'>) => kysely.insertInto('owners').values(row));
const addUsage = (ownerKey: string, bytes: number) =>
  kysely
    .updateTable('owners')
    .set((eb) => ({ used_bytes: eb('used_bytes', '+', bytes) }))
    .where('owner_key', '=', ownerKey);
const addWithinQuota = precompile((ownerKey: string, bytes: number, counted: number) =>
  addUsage(ownerKey, bytes).where((eb) => eb(eb('used_bytes', '+', counted), '<=', eb.ref('quota_bytes'))),
);

/** Owner keys, each with its storage quota and usage on this node. */
@Injectable()
export class OwnerRepository {
  find(reader: Reads, ownerKey: string): Promise<Row<'owners'> | null> {
    return reader.first(selectOwner(ownerKey));
  }

  async isKnown(reader: Reads, ownerKey: string): Promise<boolean> {
    return reader.exists(selectOwner(ownerKey));
  }

  async insert(tx: Tx, row: NewRow<'owners'>): Promise<void> {
    await tx.run(insertOwner(row));
  }

  /** Never lowers a quota. */
  async raiseQuota(tx: Tx, ownerKey: string, bytes: number): Promise<void> {
    const query = kysely.updateTable('owners').set({ quota_bytes: bytes });
    await tx.run(query.where('owner_key', '=', ownerKey).where('quota_bytes', '<', bytes));
  }

  /** Takes back the quota of a slip that has enrolled nobody. */
  async lowerQuota(tx: Tx, ownerKey: string, bytes: number): Promise<void> {
    const query = kysely.updateTable('owners').set((eb) => ({ quota_bytes: eb('quota_bytes', '-', bytes) }));
    await tx.run(query.where('owner_key', '=', ownerKey).where('quota_bytes', '>=', bytes));
  }

  /** Forgets a key that has enrolled nothing, so that it needs an invite again. */
  async drop(tx: Tx, ownerKey: string): Promise<void> {
    await tx.run(kysely.deleteFrom('owners').where('owner_key', '=', ownerKey));
  }

  /** Lets a key enrol under any name, for good. */
  async free(tx: Tx, ownerKey: string): Promise<void> {
    await tx.run(kysely.updateTable('owners').set({ needs_slip: 0 }).where('owner_key', '=', ownerKey));
  }

  /** Makes a key need a slip for each new name, unless it is known to be free. */
  async restrict(tx: Tx, ownerKey: string): Promise<void> {
    const query = kysely.updateTable('owners').set({ needs_slip: 1 });
    await tx.run(query.where('owner_key', '=', ownerKey).where('needs_slip', 'is', null));
  }

  /** Gives a key that takes over a backup its predecessor's quota and, if it is new, invite, age and need for slips. Usage stays. */
  async inherit(tx: Tx, from: string, to: string): Promise<void> {
    const former = await this.find(tx, from);
    if (former === null) return;
    if (await this.isKnown(tx, to)) await this.raiseQuota(tx, to, former.quota_bytes);
    else await this.insert(tx, { ...former, owner_key: to, used_bytes: 0 });
  }

  /**
   * @param exempt - The part of the key's usage that does not count against its quota.
   * @returns Whether the key is known and the bytes fit its quota. Otherwise nothing changes.
   */
  async addBytes(tx: Tx, ownerKey: string, bytes: number, exempt = 0): Promise<boolean> {
    return (await tx.run(addWithinQuota(ownerKey, bytes, bytes - exempt))) === 1;
  }

  /** Counts bytes that must be stored even beyond the quota. Does nothing for an unknown key. */
  async charge(tx: Tx, ownerKey: string, bytes: number): Promise<void> {
    await tx.run(addUsage(ownerKey, bytes));
  }

  async refund(tx: Tx, ownerKey: string, bytes: number): Promise<void> {
    const query = kysely.updateTable('owners').set((eb) => ({
      used_bytes: eb
        .case()
        .when('used_bytes', '>', bytes)
        .then(eb('used_bytes', '-', bytes))
        .else(0)
        .end(),
    }));
    await tx.run(query.where('owner_key', '=', ownerKey));
  }
}
