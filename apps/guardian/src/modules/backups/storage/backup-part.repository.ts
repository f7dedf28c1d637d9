import { Injectable } from '@nestjs/common';
import { type Path, PATHS } from '@wardkeep/protocol/internal';
import { kysely, precompile, selectRows, upsert } from '../../../platform/database/index.js';
import type { NewRow, Reads, RowOf, Tx } from '../../../platform/database/index.js';

const PART = { path: PATHS, epoch: 'integer', sealed: 'blob' } as const;
type BackupPartRow = RowOf<typeof PART>;

const partsOf = (manifestId: string, epoch: number) =>
  selectRows('backup_parts', PART).where('manifest_id', '=', manifestId).where('epoch', '=', epoch);
const selectPart = precompile((manifestId: string, path: Path, epoch: number) =>
  partsOf(manifestId, epoch).where('path', '=', path),
);
const selectParts = precompile((manifestId: string, epoch: number) => partsOf(manifestId, epoch).orderBy('path'));
const insertPart = precompile((row: NewRow<'backup_parts'>) => kysely.insertInto('backup_parts').values(row));
const upsertPart = precompile((row: NewRow<'backup_parts'>) => upsert('backup_parts', row));

/**
 * This guardian's parts (shard, kᵢ and sᵢ) by version, path and epoch, encrypted under that epoch's storage key. Parts of
 * a prepared epoch are stored next to the current ones.
 */
@Injectable()
export class BackupPartRepository {
  find(reader: Reads, manifestId: string, path: Path, epoch: number): Promise<BackupPartRow | null> {
    return reader.first(selectPart(manifestId, path, epoch), PART);
  }

  list(reader: Reads, manifestId: string, epoch: number): Promise<BackupPartRow[]> {
    return reader.all(selectParts(manifestId, epoch), PART);
  }

  /** Versions that have parts in an epoch. */
  async listManifestIds(reader: Reads, epoch: number): Promise<string[]> {
    const query = kysely.selectFrom('backup_parts').select('manifest_id').distinct().where('epoch', '=', epoch);
    return (await reader.all(query)).map((row) => row.manifest_id);
  }

  async insert(tx: Tx, manifestId: string, part: BackupPartRow): Promise<void> {
    await tx.run(insertPart({ manifest_id: manifestId, ...part }));
  }

  /** Stores a part for the next epoch, replacing one that was prepared earlier. */
  async prepare(tx: Tx, manifestId: string, part: BackupPartRow): Promise<void> {
    await tx.run(upsertPart({ manifest_id: manifestId, ...part }));
  }

  /** Deletes a version's parts of all epochs. */
  async drop(tx: Tx, manifestId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('backup_parts').where('manifest_id', '=', manifestId));
  }

  async dropEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.deleteFrom('backup_parts').where('epoch', '=', epoch));
  }
}
