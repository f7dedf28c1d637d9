import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  type BatchRecord,
  dealBatch,
  type ReshareRecord,
  type SealedConfig,
  sealedDigest,
} from '@wardkeep/protocol/internal';
import { BatchReaderService } from './batch-reader.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';
import { ReshareContentRepository } from '../state/reshare-content.repository.js';

/** The dealer role of an old guardian: splits each of its shares among the new guardians with Feldman VSS. */
@Injectable()
export class DealerService {
  constructor(
    private readonly backups: BatchReaderService,
    private readonly contents: ReshareContentRepository,
    private readonly signer: ReshareSignerService,
  ) {}

  /** Deals every remaining batch as guardian `index`. Deterministic, so a retry produces the same bytes. */
  async deal(record: ReshareRecord, agreed: SealedConfig, index: number): Promise<void> {
    for (const batch of record.batches.values())
      if (record.certificate === null && !batch.hasHeardOf(index)) await this.#dealOne(record, agreed, batch, index);
  }

  async #dealOne(record: ReshareRecord, agreed: SealedConfig, batch: BatchRecord, index: number): Promise<void> {
    const { id: reshareId } = record;
    const known = await this.backups.find(record, batch.manifestIds);
    const about = { reshareId, batchId: batch.id };
    const whole = await this.backups.batchOf(record, batch, agreed, known);
    await this.backups.asDealer(record, [...known.values()], index, async (secrets) => {
      const lacking = batch.manifestIds.filter((id) => !secrets.held.has(id));
      if (whole === null || lacking.length > 0) {
        await this.signer.sign('reshare-dealing', { ...about, root: null, lacking });
        return;
      }
      const { content, root, parcels } = await dealBatch(whole, secrets);
      await whole.pause();
      const name = encodeBase64url(root);
      await this.signer.sign('reshare-dealing', { ...about, root: name, lacking: [] }, undefined, async (tx) => {
        await this.contents.save(tx, reshareId, name, JSON.stringify(content));
        for (const sealed of parcels.values()) await this.contents.save(tx, reshareId, sealedDigest(sealed), sealed);
      });
    });
  }
}
