import { Injectable } from '@nestjs/common';
import { kysely, type Reads, type Tx } from '../../../platform/database/index.js';

/** Digests of admission codes. Each code admits one claim before it expires. */
@Injectable()
export class AdmissionCodeRepository {
  /** Also deletes expired codes. */
  async insert(tx: Tx, digest: Uint8Array, now: number, expiresAt: number): Promise<void> {
    await tx.run(kysely.deleteFrom('admission_codes').where('expires_at', '<', now));
    const row = { code_digest: digest, created_at: now, expires_at: expiresAt };
    await tx.run(kysely.insertInto('admission_codes').values(row));
  }

  /** Checks a code without using it up. */
  async isGood(reader: Reads, digest: Uint8Array, now: number): Promise<boolean> {
    const query = kysely.selectFrom('admission_codes').select('expires_at').where('code_digest', '=', digest);
    const row = await reader.first(query.where('used_at', 'is', null));
    return row !== null && row.expires_at >= now;
  }

  /** The digests of the codes that can still be used. */
  async listGood(reader: Reads, now: number): Promise<Uint8Array[]> {
    const query = kysely.selectFrom('admission_codes').select('code_digest').where('used_at', 'is', null);
    return (await reader.all(query.where('expires_at', '>=', now))).map((row) => row.code_digest);
  }

  /** @returns Whether the code was still valid. */
  async use(tx: Tx, digest: Uint8Array, now: number): Promise<boolean> {
    const query = kysely.updateTable('admission_codes').set({ used_at: now }).where('code_digest', '=', digest);
    return (await tx.run(query.where('used_at', 'is', null).where('expires_at', '>=', now))) === 1;
  }
}
