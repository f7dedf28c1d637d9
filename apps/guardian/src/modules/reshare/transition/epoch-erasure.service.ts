import { Injectable } from '@nestjs/common';
import type { ReshareRecord, SealedConfig, StatementId } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { BackupPartRepository } from '../../backups/storage/backup-part.repository.js';
import { EpochPartRepository } from '../../backups/storage/epoch-part.repository.js';
import { EpochTransitionService } from '../../membership/epoch-transition.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { BatchReaderService } from '../dealing/batch-reader.service.js';
import { ConsentService } from '../state/consent.service.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';
import { ReshareContentRepository } from '../state/reshare-content.repository.js';

/** Erases the keys and shares of an aborted epoch, or of the epochs before a committed one. */
@Injectable()
export class EpochErasureService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly epochs: EpochTransitionService,
    private readonly epochParts: EpochPartRepository,
    private readonly parts: BackupPartRepository,
    private readonly reader: BatchReaderService,
    private readonly batches: ReshareBatchRepository,
    private readonly contents: ReshareContentRepository,
    private readonly consent: ConsentService,
  ) {}

  /** Deletes an aborted epoch's shares and keys. Called repeatedly, because work in flight can store more. */
  async discard({ id, proposal, standing, membership: { current: before } }: ReshareRecord): Promise<void> {
    const { epoch, id: configId } = proposal.successor;
    const membership = await this.federation.current();
    const { agreed } = membership;
    const isTaken = membership.findEpoch(epoch) !== null || (agreed?.epoch === epoch && agreed.id !== configId);
    // Any guardian can propose the number of another reshare, but this one signs each number only once.
    // A newcomer keeps its keys: it has no others, and they identify it if it is invited again.
    const own = this.federation.findSelf(before)?.index;
    const hasKeys = !isTaken && this.keystore.opensEpoch(epoch) && standing.agreeing.some((index) => index === own);
    // Shares are stored in the same transaction as their batch.
    const hasParts = (await this.contents.hasAny(id)) || (await this.batches.list(this.db, id)).size > 0;
    if (!hasKeys && !hasParts) return;
    await this.db.writeBulk(async (tx) => {
      // If another reshare has reached the same epoch number, the shares belong to that one.
      if (!isTaken) {
        await this.epochParts.dropEpoch(tx, epoch);
        await this.parts.dropEpoch(tx, epoch);
      }
      if (hasKeys) await this.keystore.eraseEpochKeys(tx, epoch);
      await this.#forget(tx, id);
    });
    await this.federation.refresh();
  }

  /**
   * Erases this node's keys and shares of all earlier epochs, including aborted ones. Also erases the key that decrypts
   * its dealings: with that key and the parcels, which anyone may have kept, an attacker would have the old shards.
   *
   * @returns False if erasure is not allowed yet, in which case nothing is erased.
   */
  async erase(record: ReshareRecord, agreed: SealedConfig): Promise<boolean> {
    if (!(await this.consent.mayErase(record, agreed))) return false;
    const { epochs } = this.keystore;
    for (const epoch of epochs)
      if (epoch < agreed.epoch && this.keystore.opensEpoch(epoch)) await this.epochs.eraseEpoch(epoch);
    await this.db.writeBulk(async (tx) => {
      await this.keystore.eraseEpochKeys(tx, agreed.epoch, ['reshare', 'reshare-kem']);
      await this.#forget(tx, record.id);
    });
    await this.db.scrub();
    await this.federation.refresh();
    return true;
  }

  async #forget(tx: Tx, reshareId: StatementId): Promise<void> {
    this.reader.forget();
    await this.contents.drop(tx, reshareId);
    await this.batches.drop(tx, reshareId);
  }
}
