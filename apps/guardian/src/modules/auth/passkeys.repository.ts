import { Injectable } from '@nestjs/common';
import { columnsOf, Database, insertIfAbsent, kysely, selectRows } from '../../platform/database/index.js';
import type { NewRow, Reads, Row, RowOf, Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

export type PasskeyRow = Row<'passkeys'>;

const OWNED_ID = { id: 'text', operator_name: 'text' } as const;
const ID = { id: 'text' } as const;

/** Operators' passkeys and used WebAuthn challenges. */
@Injectable()
export class PasskeysRepository {
  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
  ) {}

  listOf(operatorName: string): Promise<PasskeyRow[]> {
    return this.database.read('passkeys', ({ passkey }) =>
      passkey.findMany({ where: { operatorName }, orderBy: { createdAt: 'asc' } }),
    );
  }

  /** The ids of all operators' passkeys, in an order that does not reveal their owners. */
  listIds(reader: Reads = this.database): Promise<RowOf<typeof OWNED_ID>[]> {
    return reader.all(kysely.selectFrom('passkeys').select(columnsOf(OWNED_ID)).orderBy('id'), OWNED_ID);
  }

  /** Operators without a passkey are omitted. */
  async countByOperator(): Promise<ReadonlyMap<string, number>> {
    const { passkey } = await this.database.prisma();
    const counts = await passkey.groupBy({ by: ['operatorName'], _count: { id: true } });
    return new Map(counts.map(({ operatorName, _count }) => [operatorName, _count.id]));
  }

  find(id: string): Promise<PasskeyRow | null> {
    return this.database.first(selectRows('passkeys').where('id', '=', id));
  }

  /** Whether a password was enough to register the passkey, which then proves no more than that password. */
  async isByPassword(id: string, reader: Reads): Promise<boolean> {
    return (await this.settings.find(`password-passkey/${id}`, reader)) !== null;
  }

  /** @returns Whether the credential is new. */
  async insert(tx: Tx, row: NewRow<'passkeys'>, isByPassword: boolean): Promise<boolean> {
    const isNew = (await tx.run(insertIfAbsent('passkeys', row))) === 1;
    if (isNew && isByPassword) await this.settings.save(tx, `password-passkey/${row.id}`, '1');
    return isNew;
  }

  /** Counts a use, unless another use was counted meanwhile. */
  async countUse(tx: Tx, { id, counter }: PasskeyRow, newCounter: number, now: number): Promise<boolean> {
    const query = kysely.updateTable('passkeys').set({ counter: newCounter, last_used_at: now });
    return (await tx.run(query.where('id', '=', id).where('counter', '=', counter))) === 1;
  }

  /** Returns whether there was such a passkey. With `operatorName`, only that operator's passkeys count. */
  async remove(tx: Tx, id: string, operatorName: string | null): Promise<boolean> {
    const query = kysely.deleteFrom('passkeys').where('id', '=', id);
    const isRemoved =
      (await tx.run(operatorName === null ? query : query.where('operator_name', '=', operatorName))) === 1;
    if (isRemoved) await this.settings.remove(tx, `password-passkey/${id}`);
    return isRemoved;
  }

  async removeAll(tx: Tx, operatorName: string): Promise<void> {
    const query = kysely.selectFrom('passkeys').select('id').where('operator_name', '=', operatorName);
    for (const { id } of await tx.all(query, ID)) await this.remove(tx, id, operatorName);
  }

  /** Records that a challenge was answered, and returns whether for the first time. */
  async spendChallenge(tx: Tx, id: string, keepUntil: number, now: number): Promise<boolean> {
    await tx.run(kysely.deleteFrom('passkey_challenges').where('expires_at', '<', now));
    const row = { id, purpose: 'used', operator_name: null, challenge: '', expires_at: keepUntil };
    return (await tx.run(insertIfAbsent('passkey_challenges', row))) === 1;
  }
}
