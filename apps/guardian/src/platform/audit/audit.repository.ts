import { Injectable } from '@nestjs/common';
import { Clock } from '../clock/clock.js';
import { type Ask, Database, kysely, type RowOf, TABLES, type Tx } from '../database/index.js';
import type { OperatorCaller } from '../http/request-context.js';

const LINE = { ...TABLES.audit_entries.columns, via: ['admin', 'console'] } as const;
const ACTION = { action: 'text' } as const;

export type AuditLine = RowOf<typeof LINE>;

/** The audit trail: operators' actions on this node, in order. */
@Injectable()
export class AuditRepository {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
  ) {}

  /** Adds an entry in the action's own transaction, so that no action goes unrecorded. `subject` must hold no secret. */
  async record(tx: Tx, operator: Pick<OperatorCaller, 'name' | 'via'>, action: string, subject: string): Promise<void> {
    const { name, via } = operator;
    await tx.run(kysely.insertInto('audit_entries').values({ at: this.clock.now(), who: name, via, action, subject }));
  }

  /** Entries after an id, oldest first. Pass 0 to start at the beginning, and a negative limit for the last ones. */
  async list(after: number, limit: number): Promise<AuditLine[]> {
    const ask: Ask = ({ auditEntry }) =>
      auditEntry.findMany({ where: { id: { gt: after } }, orderBy: { id: 'asc' }, take: limit });
    return this.database.read('audit_entries', ask, LINE);
  }

  /** @returns 0 if the trail is empty. */
  async lastId(): Promise<number> {
    const { _max } = await (await this.database.prisma()).auditEntry.aggregate({ _max: { id: true } });
    return _max.id ?? 0;
  }

  /** The distinct actions with an id in (after, last]. */
  async actionsBetween(after: number, last: number): Promise<string[]> {
    const ask: Ask = ({ auditEntry }) =>
      auditEntry.findMany({ where: { id: { gt: after, lte: last } }, select: { action: true }, distinct: 'action' });
    return (await this.database.read('audit_entries', ask, ACTION)).map(({ action }) => action);
  }
}
