import { Injectable } from '@nestjs/common';
import { OPERATOR_ROLES } from '@wardkeep/protocol/internal';
import { columnsOf, Database, kysely } from '../../platform/database/index.js';
import type { Ask, NewRow, RowOf, Tx } from '../../platform/database/index.js';

const ID = { id: 'text' } as const;
const LOGIN = {
  ...ID,
  operator_name: 'text',
  created_at: 'integer',
  last_used_at: 'integer',
  expires_at: 'integer',
} as const;
const LIVE_LOGIN = { ...LOGIN, role: OPERATOR_ROLES, by_cookie: 'integer', stepped_up_until: 'integer' } as const;

/** A session that is neither revoked nor expired. */
export type LoginRow = RowOf<typeof LOGIN>;

const live = (now: number, idleSince: number) =>
  kysely
    .selectFrom('operator_sessions as s')
    .innerJoin('operators as o', 'o.name', 's.operator_name')
    .where('s.revoked_at', 'is', null)
    .where('s.expires_at', '>', now)
    .where('s.last_used_at', '>', idleSince)
    .where('o.disabled_at', 'is', null);
const revoking = (now: number) =>
  kysely.updateTable('operator_sessions').set({ revoked_at: now }).where('revoked_at', 'is', null);

@Injectable()
export class LoginsRepository {
  constructor(private readonly database: Database) {}

  async insert(tx: Tx, login: NewRow<'operator_sessions'>): Promise<void> {
    await tx.run(kysely.insertInto('operator_sessions').values(login));
  }

  /** @returns The token's live session with its operator's current role; null also if the operator is disabled. */
  async findLive(tokenHash: Uint8Array, now: number, idleSince: number): Promise<RowOf<typeof LIVE_LOGIN> | null> {
    const query = live(now, idleSince)
      .select(columnsOf(LOGIN).map((column) => `s.${column}` as const))
      .select(['s.by_cookie', 's.stepped_up_until', 'o.role']);
    return this.database.first(query.where('s.token_hash', '=', tokenHash), LIVE_LOGIN);
  }

  async listLive(operatorName: string | null, now: number, idleSince: number): Promise<LoginRow[]> {
    const where = {
      revokedAt: null,
      expiresAt: { gt: now },
      lastUsedAt: { gt: idleSince },
      ...(operatorName === null ? {} : { operatorName }),
    };
    const ask: Ask = ({ operatorSession }) => operatorSession.findMany({ where, orderBy: { createdAt: 'asc' } });
    return this.database.read('operator_sessions', ask, LOGIN);
  }

  async touch(tx: Tx, id: string, now: number): Promise<void> {
    const query = kysely.updateTable('operator_sessions').set({ last_used_at: now }).where('id', '=', id);
    await tx.run(query.where('last_used_at', '<', now));
  }

  /** Allows a session, until a time, the actions that need re-authentication. */
  async stepUp(tx: Tx, id: string, until: number): Promise<void> {
    await tx.run(kysely.updateTable('operator_sessions').set({ stepped_up_until: until }).where('id', '=', id));
  }

  async isLive(id: string, now: number, idleSince: number): Promise<boolean> {
    return this.database.exists(live(now, idleSince).select('s.id').where('s.id', '=', id));
  }

  /** Returns whether there was such a session. With `operatorName`, only that operator's sessions count. */
  async revoke(tx: Tx, id: string, operatorName: string | null, now: number): Promise<boolean> {
    const query = revoking(now).where('id', '=', id);
    return (await tx.run(operatorName === null ? query : query.where('operator_name', '=', operatorName))) === 1;
  }

  async revokeAll(tx: Tx, operatorName: string, now: number): Promise<void> {
    await tx.run(revoking(now).where('operator_name', '=', operatorName));
  }

  async revokeOthers(tx: Tx, operatorName: string, id: string, now: number): Promise<void> {
    await tx.run(revoking(now).where('operator_name', '=', operatorName).where('id', '<>', id));
  }

  async removeOld(tx: Tx, before: number): Promise<void> {
    await tx.run(kysely.deleteFrom('operator_sessions').where('expires_at', '<', before));
  }
}
