import { Injectable } from '@nestjs/common';
import { addSeconds, claimRules, type ClaimKind, type KeyOverride } from '@wardkeep/protocol/internal';
import { insertIfAbsent, kysely, precompile, selectRows, TABLES } from '../../../platform/database/index.js';
import type { Reads, RowOf, Tx } from '../../../platform/database/index.js';

const OVERRIDE = { ...TABLES.owner_key_overrides.columns, kind: ['recovery', 'inheritance', 'dated'] } as const;
export type OverrideRow = RowOf<typeof OVERRIDE>;

const overridesOf = (backupId: string, ownerKey: string) =>
  selectRows('owner_key_overrides').where('backup_id', '=', backupId).where('owner_key', '=', ownerKey);
const selectOfKey = precompile(overridesOf);
const selectOfBackups = precompile((backupIds: readonly string[], kind: ClaimKind) =>
  selectRows('owner_key_overrides').where('backup_id', 'in', backupIds).where('kind', '=', kind),
);

/** The quorum of `override` statements that a row stands for. */
export function keyOverrideOf(
  { owner_key: ownerKey, effective_at: effectiveAt, since }: OverrideRow,
  kind: ClaimKind,
): KeyOverride {
  const signedAt = addSeconds(effectiveAt, -claimRules(kind).overrideSeconds);
  return { ownerKey, kind, since, signedAt, effectiveAt, claimId: null, endedAt: null };
}

/**
 * Owner keys that q guardians have overridden, and from when. `override` statements have one row per key, backup and kind of
 * claim. Dated overrides are derived from their statements, and a row of the kind `dated` sums them up for the check of a
 * key's rights and for the readers of share files.
 */
@Injectable()
export class OwnerKeyOverrideRepository {
  async list(reader: Reads, backupIds: readonly string[], kind: ClaimKind): Promise<OverrideRow[]> {
    if (backupIds.length === 0) return [];
    return reader.all(selectOfBackups(backupIds, kind), OVERRIDE);
  }

  find(reader: Reads, backupId: string, ownerKey: string, kind: OverrideRow['kind']): Promise<OverrideRow | null> {
    return reader.first(overridesOf(backupId, ownerKey).where('kind', '=', kind), OVERRIDE);
  }

  /** @returns The earliest time at which the key loses its rights, in Unix milliseconds; null if it is not overridden. */
  async findEffectiveAt(reader: Reads, backupId: string, ownerKey: string): Promise<number | null> {
    const rows = await reader.all(selectOfKey(backupId, ownerKey), OVERRIDE);
    return rows.length === 0 ? null : Math.min(...rows.map((row) => row.effective_at));
  }

  /**
   * Starts an override's waiting period, unless it began earlier. `since` is always updated, because guardians' statements
   * about the key's age may change.
   *
   * @returns Whether anything changed.
   */
  async put(tx: Tx, row: OverrideRow): Promise<boolean> {
    if ((await tx.run(insertIfAbsent('owner_key_overrides', row))) === 1) return true;
    const { backup_id, owner_key, kind, since } = row;
    const known = await this.find(tx, backup_id, owner_key, kind);
    if (known === null || (known.since === since && known.effective_at <= row.effective_at)) return false;
    const changes = { since, effective_at: Math.min(known.effective_at, row.effective_at) };
    const query = kysely.updateTable('owner_key_overrides').set(changes).where('backup_id', '=', backup_id);
    return (await tx.run(query.where('owner_key', '=', owner_key).where('kind', '=', kind))) === 1;
  }

  /** Restores an owner key's rights. Returns whether there was an override. */
  async drop(tx: Tx, backupId: string, ownerKey: string, kind: OverrideRow['kind']): Promise<boolean> {
    const query = kysely.deleteFrom('owner_key_overrides').where('backup_id', '=', backupId);
    return (await tx.run(query.where('owner_key', '=', ownerKey).where('kind', '=', kind))) === 1;
  }
}
