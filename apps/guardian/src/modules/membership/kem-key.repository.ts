import { Injectable } from '@nestjs/common';
import { kemDigestOf, type KemKeys } from '@wardkeep/protocol/internal';
import { Database, selectRows, TABLES, type Tx, upsert } from '../../platform/database/index.js';

/** The public X-Wing keys that guardians' cards name. */
@Injectable()
export class KemKeyRepository {
  constructor(private readonly db: Database) {}

  /** @returns The stored keys by digest. A damaged row counts as missing, so that it is fetched again. */
  async list(digests: readonly string[]): Promise<Map<string, KemKeys>> {
    if (digests.length === 0) return new Map();
    const rows = await this.db.all(selectRows('kem_keys').where('digest', 'in', digests), TABLES.kem_keys.columns);
    return new Map(rows.flatMap(({ digest, ...keys }) => (kemDigestOf(keys) === digest ? [[digest, keys]] : [])));
  }

  async save(tx: Tx, keys: KemKeys): Promise<void> {
    await tx.run(upsert('kem_keys', { digest: kemDigestOf(keys), ...keys }));
  }
}
