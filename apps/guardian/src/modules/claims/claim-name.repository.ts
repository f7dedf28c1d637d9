import { Injectable } from '@nestjs/common';
import {
  insertIfAbsent,
  kysely,
  precompile,
  type Reads,
  type RowOf,
  selectRows,
  type Tx,
} from '../../platform/database/index.js';

const NAME = { digest: 'text', lookup_tag: 'blob' } as const;
const CLAIM = { claim_id: 'text' } as const;

const namedBackups = (backupId: string) =>
  kysely
    .selectFrom('backups as b')
    .innerJoin('claim_names as n', 'n.lookup_tag', 'b.lookup_tag')
    .select('n.claim_id')
    .where('b.backup_id', '=', backupId);

const selectClaims = precompile((lookupTag: Uint8Array, limit: number) =>
  kysely
    .selectFrom('claim_names as n')
    .innerJoin('claims as c', 'c.claim_id', 'n.claim_id')
    .select('n.claim_id')
    .where('n.lookup_tag', '=', lookupTag)
    .orderBy((eb) =>
      eb
        .case()
        .when('c.status', '=', 'approved')
        .then(0)
        .when('c.status', 'in', ['open', 'vetoed'])
        .then(1)
        .else(2)
        .end(),
    )
    .orderBy('c.opened_at', 'desc')
    .orderBy('c.claim_id')
    .limit(limit),
);

/** The lookup tag of each name under which a claim looks for a deceased person's backups. */
@Injectable()
export class ClaimNameRepository {
  list(reader: Reads, claimId: string): Promise<RowOf<typeof NAME>[]> {
    return reader.all(selectRows('claim_names', NAME).where('claim_id', '=', claimId));
  }

  async insert(tx: Tx, claimId: string, names: readonly RowOf<typeof NAME>[]): Promise<void> {
    for (const name of names) await tx.run(insertIfAbsent('claim_names', { claim_id: claimId, ...name }));
  }

  async drop(tx: Tx, claimId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('claim_names').where('claim_id', '=', claimId));
  }

  /** Claims that name a person, with those that can still be released first. Each was admitted by a guardian. */
  async listClaims(reader: Reads, lookupTag: Uint8Array, limit: number): Promise<string[]> {
    return (await reader.all(selectClaims(lookupTag, limit), CLAIM)).map((row) => row.claim_id);
  }

  /** Whether a backup has a live version under any name of a claim. */
  async areOn(reader: Reads, claimId: string, backupId: string): Promise<boolean> {
    const query = namedBackups(backupId).where('n.claim_id', '=', claimId);
    return reader.exists(query.where('b.status', 'in', ['staged', 'committed', 'quarantined']));
  }

  async dropAll(tx: Tx): Promise<void> {
    await tx.run(kysely.deleteFrom('claim_names'));
  }
}
