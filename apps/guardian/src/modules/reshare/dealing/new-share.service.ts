import { Inject, Injectable } from '@nestjs/common';
import { equalBytes, canonicalize, encodeBase64url, sha256 } from '@wardkeep/crypto/internal';
import {
  type Batch,
  type Parcel,
  type StatementId,
  type SelectedDealing,
  type Path,
  prepareBackup,
  epochPartBytes,
} from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { BackupPartRepository } from '../../backups/storage/backup-part.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { encryptLookup, findLookup, encryptAndWipe } from '../../backups/storage/parts-at-rest.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';

/** Computes and stores this guardian's shares of the next epoch. */
@Injectable()
export class NewShareService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly parts: BackupPartRepository,
    private readonly batches: ReshareBatchRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Combines the selected dealings into shares for `index`. Quarantines a backup with unusable old shards. */
  async combine(
    batch: Batch,
    selectionId: StatementId,
    dealings: readonly SelectedDealing[],
    index: number,
  ): Promise<void> {
    const { epoch, id: configId } = batch.successor;
    const quarantined: StatementId[] = [];
    const made: {
      readonly manifestId: StatementId;
      readonly text: string;
      readonly sealed: (readonly [Path, Uint8Array])[];
    }[] = [];
    for (const known of batch.backups) {
      const { id: manifestId } = known.manifest;
      const prepared = await prepareBackup(batch, known, dealings, index);
      await batch.pause();
      if (prepared === null) {
        quarantined.push(manifestId);
        continue;
      }
      const sealed = encryptAndWipe(this.keystore, epoch, manifestId, prepared.parcel);
      made.push({ manifestId, text: canonicalize(prepared.part), sealed });
    }
    await this.db.write(async (tx) => {
      for (const { manifestId, text, sealed } of made) {
        const row = { manifest_id: manifestId, epoch, epoch_part_id: idOf(text), config_id: configId, text };
        await this.epochParts.prepare(tx, row);
        for (const [path, bytes] of sealed) await this.parts.prepare(tx, manifestId, { path, epoch, sealed: bytes });
      }
      await this.batches.insert(tx, batch.reshareId, selectionId, quarantined);
    });
  }

  /**
   * Repairs the stored data that new shares depend on (manifest, lookup id and old epoch part) from the verified batch.
   *
   * @param dealt - One verified dealing of the batch, for its lookup ids.
   */
  async repairRows(batch: Batch, oldEpoch: number, dealt: ReadonlyMap<StatementId, Parcel>): Promise<void> {
    const ids = batch.backups.map(({ manifest }) => manifest.id);
    const rows = new Map((await this.backups.listSealed(this.db, ids)).map((row) => [row.manifest_id, row]));
    const parts = new Map((await this.epochParts.list(this.db, ids, oldEpoch)).map((row) => [row.manifest_id, row]));
    // The keys of the new epoch are dropped if the reshare is aborted.
    const epoch = this.keystore.opensEpoch(oldEpoch) ? oldEpoch : batch.successor.epoch;
    for (const { manifest, epochPart } of batch.backups) {
      await batch.pause();
      const { id } = manifest;
      const [row, lookup] = [rows.get(id), dealt.get(id)];
      if (row === undefined || lookup === undefined) continue;
      const tag = this.keystore.lookupHmac(lookup.lookupId);
      const isIntact =
        row.manifest === manifest.text &&
        (parts.get(id) ?? epochPart).text === epochPart.text &&
        equalBytes(row.lookup_tag, tag) &&
        findLookup(this.keystore, row) !== null;
      if (isIntact) continue;
      const sealed = { lookup_sealed: encryptLookup(this.keystore, epoch, id, lookup), lookup_epoch: epoch };
      await this.db.write(async (tx) => {
        await this.backups.repair(tx, { manifest_id: id, manifest: manifest.text, lookup_tag: tag, ...sealed });
        if (parts.has(id)) await this.epochParts.replace(tx, id, epochPart);
      });
      this.log.info({ manifestId: id }, 'damaged backup was repaired from other guardians');
    }
  }
}

const idOf = (text: string): string => encodeBase64url(sha256(epochPartBytes(text)));
