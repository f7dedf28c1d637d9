import { Injectable } from '@nestjs/common';
import { fromUtf8, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { ClaimantDetails } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { HoldsEpochContents, type EpochContents, reseal } from '../../membership/epoch-contents.js';
import { KeptDetailsRepository } from './kept-details.repository.js';

/** Stores personal details under the storage key, so that they outlive the epoch key to which they were sealed. */
@Injectable()
@HoldsEpochContents()
export class KeptDetailsService implements EpochContents {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly rows: KeptDetailsRepository,
  ) {}

  async find(statementId: string): Promise<ClaimantDetails | null> {
    const row = await this.rows.find(this.db, statementId);
    if (row === null) return null;
    const secret = this.keystore.decryptAtRest(row.epoch, contextOf(statementId), row.sealed);
    try {
      // Safe to cast: this node wrote the value after parsing it, and the cipher is authenticated.
      return JSON.parse(fromUtf8(secret.reveal())) as ClaimantDetails;
    } finally {
      secret.wipe();
    }
  }

  async keep(statementId: string, details: ClaimantDetails, epoch: number): Promise<void> {
    await this.db.write((tx) => this.keepWithin(tx, statementId, details, epoch));
  }

  keepWithin(tx: Tx, statementId: string, details: ClaimantDetails, epoch: number): Promise<void> {
    const secret = SecretBytes.from(utf8(JSON.stringify(details)));
    const sealed = this.keystore.encryptAtRest(epoch, contextOf(statementId), secret.reveal());
    secret.wipe();
    return this.rows.insert(tx, { statement_id: statementId, epoch, sealed });
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    await this.rows.dropStray(tx, toEpoch);
    const rows = await this.rows.listSealedBefore(tx, toEpoch, limit);
    for (const row of rows) {
      const sealed = reseal(this.keystore, contextOf(row.statement_id), row.sealed, row.epoch, toEpoch);
      await this.rows.reseal(tx, { ...row, epoch: toEpoch, sealed });
    }
    return rows.length;
  }

  /** Live details are re-encrypted in each epoch, so only a departed guardian has any left to drop. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.rows.dropOfEpoch(tx, epoch);
  }
}

const contextOf = (statementId: string): string => `kept_details/sealed/${statementId}`;
