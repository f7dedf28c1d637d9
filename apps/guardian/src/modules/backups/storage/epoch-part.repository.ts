import { Injectable } from '@nestjs/common';
import type { VerifiedEpochPart } from '@wardkeep/protocol/internal';
import type { ExpressionBuilder } from 'kysely';
import { kysely, precompile, selectRows, upsert } from '../../../platform/database/index.js';
import type { Reads, Row, Tables, Tx } from '../../../platform/database/index.js';

export type EpochPartRow = Row<'epoch_parts'>;

const partsOf = (manifestId: string) => selectRows('epoch_parts').where('manifest_id', '=', manifestId);
const selectPart = precompile((manifestId: string, epoch: number) => partsOf(manifestId).where('epoch', '=', epoch));
const selectKey = precompile((manifestId: string, epoch: number) =>
  partsOf(manifestId).clearSelect().select('epoch').where('epoch', '=', epoch),
);
const selectParts = precompile((manifestId: string) => partsOf(manifestId).orderBy('epoch'));
const insertPart = precompile((row: EpochPartRow) => kysely.insertInto('epoch_parts').values(row));
const upsertPart = precompile((row: EpochPartRow) => upsert('epoch_parts', row));
const updateText = precompile((manifestId: string, epoch: number, text: string) =>
  kysely.updateTable('epoch_parts').set({ text }).where('manifest_id', '=', manifestId).where('epoch', '=', epoch),
);
const hasPart = (epoch: number) => (eb: ExpressionBuilder<Tables, 'backups'>) =>
  eb.exists(
    eb
      .selectFrom('epoch_parts as p')
      .select('p.epoch')
      .whereRef('p.manifest_id', '=', 'backups.manifest_id')
      .where('p.epoch', '=', epoch),
  );

/** Public commitments and shard digests by version and epoch, prepared ones included. They outlive epoch keys. */
@Injectable()
export class EpochPartRepository {
  find(reader: Reads, manifestId: string, epoch: number): Promise<EpochPartRow | null> {
    return reader.first(selectPart(manifestId, epoch));
  }

  has(reader: Reads, manifestId: string, epoch: number): Promise<boolean> {
    return reader.exists(selectKey(manifestId, epoch));
  }

  list(reader: Reads, manifestIds: readonly string[], epoch: number): Promise<EpochPartRow[]> {
    return reader.all(selectRows('epoch_parts').where('manifest_id', 'in', manifestIds).where('epoch', '=', epoch));
  }

  /** Stores a part that was verified by its owner's signature or by a certificate. */
  async insert(tx: Tx, manifestId: string, { id, text, configId, epoch }: VerifiedEpochPart): Promise<void> {
    await tx.run(insertPart({ manifest_id: manifestId, epoch, epoch_part_id: id, config_id: configId, text }));
  }

  /** Like {@link insert}, in place of any other part of that epoch. */
  replace(tx: Tx, manifestId: string, { id, text, configId, epoch }: VerifiedEpochPart): Promise<void> {
    return this.prepare(tx, { manifest_id: manifestId, epoch, epoch_part_id: id, config_id: configId, text });
  }

  /** A version's parts of all epochs, oldest first. */
  listAll(reader: Reads, manifestId: string): Promise<EpochPartRow[]> {
    return reader.all(selectParts(manifestId));
  }

  /** Stores a part for the next epoch, replacing one that was prepared earlier. */
  async prepare(tx: Tx, row: EpochPartRow): Promise<void> {
    await tx.run(upsertPart(row));
  }

  /** Replaces the text of a prepared part with one that includes its proof. */
  async setText(tx: Tx, manifestId: string, epoch: number, text: string): Promise<void> {
    await tx.run(updateText(manifestId, epoch, text));
  }

  /** Committed versions that have no part in an epoch. */
  async listWithout(reader: Reads, epoch: number): Promise<string[]> {
    const query = kysely.selectFrom('backups').select('manifest_id').where('status', '=', 'committed');
    return (await reader.all(query.where((eb) => eb.not(hasPart(epoch))))).map((row) => row.manifest_id);
  }

  /** Erased versions that have a part in an epoch, because a reshare dealt them. */
  async listErased(reader: Reads, epoch: number): Promise<string[]> {
    const query = kysely.selectFrom('backups').select('manifest_id').where('status', 'in', ['superseded', 'deleted']);
    return (await reader.all(query.where(hasPart(epoch)))).map((row) => row.manifest_id);
  }

  /** Deletes the parts prepared for an aborted epoch. */
  async dropEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.deleteFrom('epoch_parts').where('epoch', '=', epoch));
  }

  /** Deletes a version's parts of all epochs. */
  async drop(tx: Tx, manifestId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('epoch_parts').where('manifest_id', '=', manifestId));
  }
}
