import { Injectable } from '@nestjs/common';
import { columnsOf, Database, insertIfAbsent, kysely } from '../../platform/database/index.js';
import type { NewRow, Row, RowOf, Tx } from '../../platform/database/index.js';

export type PasskeyRow = Row<'passkeys'>;

const OWNED_ID = { id: 'text', operator_name: 'text' } as const;
const CHALLENGE = { operator_name: 'text?', challenge: 'text' } as const;

/** A response to a challenge is valid only for the challenge's purpose. */
export type ChallengePurpose = 'register' | 'login' | 'step-up';

/** Operators' passkeys and pending WebAuthn challenges. */
@Injectable()
export class PasskeysRepository {
  constructor(private readonly database: Database) {}

  listOf(operatorName: string): Promise<PasskeyRow[]> {
    return this.database.read('passkeys', ({ passkey }) =>
      passkey.findMany({ where: { operatorName }, orderBy: { createdAt: 'asc' } }),
    );
  }

  /** The ids of all operators' passkeys, in an order that does not reveal their owners. */
  listIds(): Promise<RowOf<typeof OWNED_ID>[]> {
    return this.database.all(kysely.selectFrom('passkeys').select(columnsOf(OWNED_ID)).orderBy('id'), OWNED_ID);
  }

  /** Operators without a passkey are omitted. */
  async countByOperator(): Promise<ReadonlyMap<string, number>> {
    const { passkey } = await this.database.prisma();
    const counts = await passkey.groupBy({ by: ['operatorName'], _count: { id: true } });
    return new Map(counts.map(({ operatorName, _count }) => [operatorName, _count.id]));
  }

  async find(id: string): Promise<PasskeyRow | null> {
    const [row] = await this.database.read('passkeys', ({ passkey }) => passkey.findMany({ where: { id } }));
    return row ?? null;
  }

  /** @returns Whether the credential is new. */
  async insert(tx: Tx, row: NewRow<'passkeys'>): Promise<boolean> {
    return (await tx.run(insertIfAbsent('passkeys', row))) === 1;
  }

  /** Counts a use, unless another use was counted meanwhile. */
  async countUse(tx: Tx, { id, counter }: PasskeyRow, newCounter: number, now: number): Promise<boolean> {
    const query = kysely.updateTable('passkeys').set({ counter: newCounter, last_used_at: now });
    return (await tx.run(query.where('id', '=', id).where('counter', '=', counter))) === 1;
  }

  /** Returns whether there was such a passkey. With `operatorName`, only that operator's passkeys count. */
  async remove(tx: Tx, id: string, operatorName: string | null): Promise<boolean> {
    const query = kysely.deleteFrom('passkeys').where('id', '=', id);
    return (await tx.run(operatorName === null ? query : query.where('operator_name', '=', operatorName))) === 1;
  }

  async removeAll(tx: Tx, operatorName: string): Promise<void> {
    await tx.run(kysely.deleteFrom('passkeys').where('operator_name', '=', operatorName));
  }

  async insertChallenge(
    tx: Tx,
    row: NewRow<'passkey_challenges'> & { readonly purpose: ChallengePurpose },
    now: number,
  ): Promise<void> {
    await tx.run(kysely.deleteFrom('passkey_challenges').where('expires_at', '<', now));
    await tx.run(kysely.insertInto('passkey_challenges').values(row));
  }

  /** Deletes and returns a challenge, so that it can be used only once. */
  async takeChallenge(
    tx: Tx,
    id: string,
    purpose: ChallengePurpose,
    now: number,
  ): Promise<RowOf<typeof CHALLENGE> | null> {
    const query = kysely.deleteFrom('passkey_challenges').where('id', '=', id).where('purpose', '=', purpose);
    const [row] = await tx.all(query.where('expires_at', '>=', now).returning(columnsOf(CHALLENGE)), CHALLENGE);
    return row ?? null;
  }
}
