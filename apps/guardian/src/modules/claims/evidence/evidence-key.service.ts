import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  isProtocolError,
  openEvidence,
  openEvidenceKeys,
  openSealed,
  parseEnvelopeOf,
  sealTo,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { HoldsEpochContents, type EpochContents, reseal } from '../../membership/epoch-contents.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import type { ClaimRow } from '../claim.repository.js';
import { EvidenceRepository, type EvidenceKeyRow } from './evidence.repository.js';
import { sealedParcel } from '../../statements/accepted-statements.js';

/** Manages the keys of evidence files. Files stay encrypted at rest; only their keys are re-encrypted in each epoch. */
@Injectable()
@HoldsEpochContents()
export class EvidenceKeyService implements EpochContents {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly evidence: EvidenceRepository,
  ) {}

  /**
   * Opens a document's key from the claimant's parcels. Tries the newest list first, since older ones may be sealed to
   * a past epoch.
   *
   * @returns The key as base64url, or null if no parcel yields it.
   * @throws ProblemError FEDERATION_MOVED if this node is no longer a guardian.
   */
  async open({ claim_id: claimId, session_key: sessionKey }: ClaimRow, digest: string): Promise<string | null> {
    const membership = await this.federation.current();
    this.federation.self(membership);
    for (const { id, text } of (await this.statements.list(this.db, { claim_id: claimId }, 'evidence')).reverse()) {
      const { configId, items } = parseEnvelopeOf(text, 'evidence').body;
      if (!items.some((item) => item.digest === digest)) continue;
      const config = membership.findConfig(configId)?.config;
      if (config === undefined) continue;
      const self = this.federation.findSelf(config);
      const stored = await this.statements.findWithAttachments(this.db, id);
      const sealed = sealedParcel(stored?.attachments, self?.index);
      const { federationId, epoch } = config;
      if (self === null || sealed === undefined) continue;
      const context = { federationId, epoch, sessionKey, recipient: self.sealingKey, claimId };
      try {
        const keys = await openEvidenceKeys(context, this.keystore.openingKeys(epoch), sealed);
        const found = keys.find((each) => each.digest === digest);
        if (found !== undefined) return found.key;
      } catch (error) {
        if (!isProtocolError(error)) throw error;
      }
    }
    return null;
  }

  /** Seals a stored file's key to another guardian. */
  async sealFor(row: EvidenceKeyRow, recipient: string): Promise<string> {
    const { federationId } = await this.federation.current();
    return sealTo(copyContextOf(federationId, row, recipient), utf8(this.decrypt(row)));
  }

  /**
   * Opens a key from another guardian's {@link sealFor} and encrypts it for storage.
   *
   * @throws CryptoError if the key does not decrypt `content`.
   */
  async take(file: Pick<EvidenceKeyRow, 'claim_id' | 'digest'>, sealed: string, content: Uint8Array) {
    const membership = await this.federation.current();
    const keys = this.keystore.openingKeys(this.federation.ownPosition(membership).epoch);
    const context = copyContextOf(membership.federationId, file);
    const key = fromUtf8(await openSealed(context, keys, sealed));
    openEvidence(content, key).fill(0);
    return this.encrypt(file.claim_id, file.digest, key);
  }

  /** Encrypts a key under this guardian's current storage key. */
  async encrypt(claimId: string, digest: string, key: string) {
    const { epoch } = this.federation.ownPosition(await this.federation.current());
    const sealed = this.keystore.encryptAtRest(epoch, contextOf({ claim_id: claimId, digest }), utf8(key));
    return { key_sealed: sealed, key_epoch: epoch };
  }

  /** @returns A stored file's key as base64url. */
  decrypt(row: EvidenceKeyRow): string {
    const { key_sealed: sealed, key_epoch: epoch } = row;
    if (sealed === null || epoch === null) throw new Error('evidence is stored without its key');
    return this.keystore.decryptTextAtRest(epoch, contextOf(row), sealed);
  }

  async reencrypt(tx: Tx, toEpoch: number, limit: number): Promise<number> {
    const rows = await this.evidence.listSealedBefore(tx, toEpoch, limit);
    for (const row of rows) {
      if (row.key_sealed === null || row.key_epoch === null) throw new Error('evidence is stored without its key');
      const anew = reseal(this.keystore, contextOf(row), row.key_sealed, row.key_epoch, toEpoch);
      if (!(await this.evidence.resealKey(tx, row, anew, toEpoch)))
        throw new Error('evidence key changed during the transaction');
    }
    return rows.length;
  }

  /** Live keys are re-encrypted in each epoch, so only a departed guardian has any left. Their files go too. */
  async drop(tx: Tx, epoch: number): Promise<void> {
    await this.evidence.dropOfEpoch(tx, epoch);
  }
}

const copyContextOf = (federationId: string, file: Pick<EvidenceKeyRow, 'claim_id' | 'digest'>, recipient = '') => ({
  type: 'evidence-key-copy',
  federationId,
  epoch: 0,
  sender: '',
  recipient,
  subject: `${file.claim_id}/${file.digest}`,
});

const contextOf = ({ claim_id: claimId, digest }: Pick<EvidenceKeyRow, 'claim_id' | 'digest'>): string =>
  `evidence/key_sealed/${claimId}/${digest}`;
