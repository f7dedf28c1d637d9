import { Injectable } from '@nestjs/common';
import { OPERATOR_ROLES, type OperatorRole } from '@wardkeep/protocol/internal';
import { Database, insertIfAbsent, kysely, selectRows, TABLES } from '../../platform/database/index.js';
import type { Reads, RowOf, Tx } from '../../platform/database/index.js';

const OPERATOR = { ...TABLES.operators.columns, role: OPERATOR_ROLES } as const;
const MAIL = { mail: 'text' } as const;

export type OperatorRow = RowOf<typeof OPERATOR>;

/** The password hash of an account that logs in only with passkeys. */
export const NO_PASSWORD = '';

const updateOperator = (name: string) => kysely.updateTable('operators').where('name', '=', name);

@Injectable()
export class OperatorsRepository {
  constructor(private readonly database: Database) {}

  list(): Promise<OperatorRow[]> {
    return this.database.read('operators', ({ operator }) => operator.findMany({ orderBy: { name: 'asc' } }), OPERATOR);
  }

  listEnabled(reader: Reads = this.database): Promise<OperatorRow[]> {
    return reader.all(selectRows('operators').where('disabled_at', 'is', null).orderBy('name'), OPERATOR);
  }

  /** Whether any account exists, including disabled ones. */
  async hasAny(reader: Reads = this.database): Promise<boolean> {
    return reader.exists(kysely.selectFrom('operators').select('name'));
  }

  find(name: string, reader: Reads = this.database): Promise<OperatorRow | null> {
    return reader.first(selectRows('operators').where('name', '=', name), OPERATOR);
  }

  /** The distinct mail addresses of operators who may vote. */
  async listVotersMail(reader: Reads): Promise<string[]> {
    const query = kysely.selectFrom('operators').select('mail').distinct().where('mail', 'is not', null);
    const rows = await reader.all(query.where('disabled_at', 'is', null).where('role', '<>', 'viewer'), MAIL);
    return rows.map(({ mail }) => mail);
  }

  async setMail(tx: Tx, name: string, mail: string | null): Promise<void> {
    await tx.run(updateOperator(name).set({ mail }));
  }

  /** @returns Whether the name was free. */
  async insert(tx: Tx, name: string, role: OperatorRole, passwordHash: string, now: number): Promise<boolean> {
    const row = { name, role, password_hash: passwordHash, created_at: now };
    return (await tx.run(insertIfAbsent('operators', row))) === 1;
  }

  /** Sets password and role, and unlocks and enables the account. */
  async reset(tx: Tx, name: string, role: OperatorRole, passwordHash: string): Promise<boolean> {
    const changes = { role, password_hash: passwordHash, failures: 0, locked_until: 0, disabled_at: null };
    return (await tx.run(updateOperator(name).set(changes))) === 1;
  }

  /** @returns Whether the account still had the old password. */
  async replacePassword(tx: Tx, { name, password_hash }: OperatorRow, passwordHash: string): Promise<boolean> {
    const query = updateOperator(name).set({ password_hash: passwordHash }).where('password_hash', '=', password_hash);
    return (await tx.run(query)) === 1;
  }

  async setRole(tx: Tx, name: string, role: OperatorRole): Promise<boolean> {
    return (await tx.run(updateOperator(name).set({ role }))) === 1;
  }

  async disable(tx: Tx, name: string, now: number): Promise<boolean> {
    return (await tx.run(updateOperator(name).set({ disabled_at: now }))) === 1;
  }

  /** @returns Whether the account had been disabled at that time. */
  async enable(tx: Tx, name: string, disabledAt: number): Promise<boolean> {
    return (await tx.run(updateOperator(name).set({ disabled_at: null }).where('disabled_at', '=', disabledAt))) === 1;
  }

  /** Counts a password attempt, unless another was counted since `failures` was read. */
  async countAttempt(tx: Tx, name: string, failures: number, lockedUntil: number): Promise<boolean> {
    const changes = { failures: failures + 1, locked_until: lockedUntil };
    return (await tx.run(updateOperator(name).set(changes).where('failures', '=', failures))) === 1;
  }

  async clearAttempts(tx: Tx, name: string): Promise<void> {
    await tx.run(updateOperator(name).set({ failures: 0, locked_until: 0 }));
  }
}
