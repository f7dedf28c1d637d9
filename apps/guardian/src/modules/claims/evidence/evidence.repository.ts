import { Injectable } from '@nestjs/common';
import type { EvidenceItem } from '@wardkeep/protocol/internal';
import { columnsOf, insertIfAbsent, kysely, selectRows, TABLES } from '../../../platform/database/index.js';
import type { Reads, Row, RowOf, Tx } from '../../../platform/database/index.js';

const { claim_id, digest, size, key_sealed, key_epoch } = TABLES.evidence.columns;
const NAMED = { digest, size, key_epoch } as const;
const NAME = { claim_id, digest } as const;
const KEY = { claim_id, digest, key_sealed, key_epoch } as const;
export type EvidenceRow = Row<'evidence'>;
/** The key of one document, encrypted at rest. */
export type EvidenceKeyRow = RowOf<typeof KEY>;

/** A document that a claimant has listed. */
export interface ListedEvidence {
  readonly digest: string;
  /** Bytes of ciphertext. */
  readonly size: number;
  /** Whether the file has arrived. */
  readonly isHere: boolean;
}

export type StoredEvidence = Pick<EvidenceRow, 'content' | 'key_sealed' | 'key_epoch'>;

const ERASED = { content: null, key_sealed: null, key_epoch: null };
const storedFiles = () => kysely.selectFrom('evidence').where('content', 'is not', null);
const storedBytes = () => storedFiles().select((eb) => eb.fn.sum('size').as('n'));
const updateFile = (claimId: string, digest: string) =>
  kysely.updateTable('evidence').where('claim_id', '=', claimId).where('digest', '=', digest);

/** Encrypted evidence by claim and digest. A document is listed first; its content arrives once and never changes. */
@Injectable()
export class EvidenceRepository {
  async insert(tx: Tx, claimId: string, items: readonly EvidenceItem[]): Promise<void> {
    for (const { digest, mediaType, size } of items) {
      await tx.run(insertIfAbsent('evidence', { claim_id: claimId, digest, media_type: mediaType, size }));
    }
  }

  async list(reader: Reads, claimId: string): Promise<readonly ListedEvidence[]> {
    const rows = await reader.all(selectRows('evidence', NAMED).where('claim_id', '=', claimId).orderBy('digest'));
    return rows.map(({ key_epoch: epoch, ...row }) => ({ ...row, isHere: epoch !== null }));
  }

  /** @returns Whether the document was listed and had no content yet. */
  async store(tx: Tx, claimId: string, digest: string, stored: StoredEvidence): Promise<boolean> {
    return (await tx.run(updateFile(claimId, digest).set(stored).where('content', 'is', null))) === 1;
  }

  /** Stores a verified copy in place of a damaged file. A file that was erased stays erased. */
  async replace(tx: Tx, claimId: string, digest: string, content: Uint8Array): Promise<void> {
    await tx.run(updateFile(claimId, digest).set({ content }).where('content', 'is not', null));
  }

  /** A page of the stored files, after a claim id and digest. */
  pageStored(reader: Reads, after: readonly [string, string], limit: number): Promise<RowOf<typeof NAME>[]> {
    const query = storedFiles()
      .select(columnsOf(NAME))
      .where((eb) => eb(eb.refTuple('claim_id', 'digest'), '>', eb.tuple(...after)));
    return reader.all(query.orderBy('claim_id').orderBy('digest').limit(limit));
  }

  async countStored(reader: Reads): Promise<number> {
    return reader.scalar(storedFiles().select((eb) => eb.fn.countAll().as('n')));
  }

  /** Stored bytes of all claims. */
  async used(reader: Reads): Promise<number> {
    return reader.scalar(storedBytes());
  }

  /** Stored bytes of the claims that a guardian has neither admitted nor approved. */
  async usedWithout(reader: Reads, guardian: number): Promise<number> {
    const query = storedBytes().where((eb) => {
      const support = eb
        .selectFrom('statements as s')
        .select('s.id')
        .whereRef('s.claim_id', '=', 'evidence.claim_id')
        .where('s.signer_index', '=', guardian)
        .where((eb) =>
          eb.or([eb('s.type', '=', 'admission'), eb('s.type', '=', 'vote').and('s.conflict_key', 'like', '%/approve')]),
        );
      return eb.not(eb.exists(support));
    });
    return reader.scalar(query);
  }

  /** Erases a claim's files. The documents stay listed. */
  async dropOf(tx: Tx, claimId: string): Promise<void> {
    await tx.run(kysely.updateTable('evidence').set(ERASED).where('claim_id', '=', claimId));
  }

  /** Erases the files whose keys are encrypted under an epoch's storage key. */
  async dropOfEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.updateTable('evidence').set(ERASED).where('key_epoch', '=', epoch));
  }

  find(reader: Reads, claimId: string, digest: string): Promise<EvidenceRow | null> {
    return reader.first(selectRows('evidence').where('claim_id', '=', claimId).where('digest', '=', digest));
  }

  /** Keys that are encrypted under the storage key of an earlier epoch. */
  listSealedBefore(reader: Reads, epoch: number, limit: number): Promise<EvidenceKeyRow[]> {
    const query = selectRows('evidence', KEY).where('key_epoch', '<', epoch);
    return reader.all(query.orderBy('claim_id').orderBy('digest').limit(limit));
  }

  /** Stores a re-encrypted key, unless it has changed since it was read. */
  async resealKey(tx: Tx, { claim_id, digest, key_epoch }: EvidenceKeyRow, sealed: Uint8Array, epoch: number) {
    const query = updateFile(claim_id, digest).set({ key_sealed: sealed, key_epoch: epoch });
    return (await tx.run(query.where((eb) => eb.and({ key_epoch })))) === 1;
  }
}
