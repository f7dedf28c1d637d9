import { Injectable } from '@nestjs/common';
import { REVOCATION_TASK_MS } from '@wardkeep/operator';
import { CLAIM_STATUSES, type ClaimStatus } from '@wardkeep/protocol/internal';
import type { ExpressionBuilder } from 'kysely';
import { assertRows, kysely } from '../../platform/database/index.js';
import type { Database, Reads, RowOf, Tables } from '../../platform/database/index.js';
import { LIVE } from '../claims/claim-queries.js';

const COUNT = { status: CLAIM_STATUSES, many: 'integer' } as const;
const ACTIVE = {
  claim_id: 'text',
  kind: ['recovery', 'inheritance'],
  status: CLAIM_STATUSES,
  opened_at: 'integer',
  admitted_at: 'integer?',
  expires_at: 'integer',
  vetoes: 'integer',
  overrides: 'integer',
  own_votes: 'integer',
  votes: 'integer',
  pauses: 'integer',
} as const;
export type ActiveClaim = RowOf<typeof ACTIVE>;

const countStatements = (eb: ExpressionBuilder<Tables, 'claims'>, types: readonly string[]) =>
  eb
    .selectFrom('statements as s')
    .select(({ fn }) => fn.countAll<number>().as('n'))
    .whereRef('s.claim_id', '=', 'claims.claim_id')
    .where('s.type', 'in', types);

/** Counts of claims, for the operators' inbox and reminders. */
@Injectable()
export class ClaimCountsRepository {
  async countByStatus(database: Database): Promise<Record<ClaimStatus, number>> {
    const groups = await (await database.prisma()).claim.groupBy({ by: ['status'], _count: true });
    const rows: unknown[] = groups.map(({ status, _count }) => ({ status, many: _count }));
    assertRows(COUNT, rows);
    const none = { open: 0, approved: 0, released: 0, rejected: 0, vetoed: 0, withdrawn: 0, expired: 0 };
    return { ...none, ...Object.fromEntries(rows.map(({ status, many }) => [status, many])) };
  }

  /**
   * Lists the claims that can still change or whose override is contested or unused, with enough facts to tell which of them need a full evaluation.
   *
   * @param signingKeys - The guardian's keys of all generations in the current epoch.
   * @param allKeys - The keys of all guardians in all epochs.
   */
  listActive(
    reader: Reads,
    signingKeys: readonly string[],
    allKeys: readonly string[],
    now: number,
  ): Promise<ActiveClaim[]> {
    // `type` has no index of its own. A revocation names no backup, which selects one.
    const contested = kysely
      .selectFrom('statements')
      .select('statements.claim_id')
      .where('backup_id', 'is', null)
      .where('type', '=', 'override-revocation')
      .where('received_at', '>', now - REVOCATION_TASK_MS);
    const unused = kysely
      .selectFrom('statements as o')
      .select('o.claim_id')
      .where('o.signer_key', 'in', allKeys)
      .where('o.type', '=', 'dated-override')
      .where((eb) => {
        const requests = eb.selectFrom('statements as r').select('r.id').whereRef('r.claim_id', '=', 'o.claim_id');
        return eb.not(eb.exists(requests.where('r.type', '=', 'release-request')));
      });
    const query = kysely
      .selectFrom('claims')
      .select(['claim_id', 'kind', 'status', 'opened_at', 'admitted_at', 'expires_at'])
      .select((eb) => [
        countStatements(eb, ['vote']).as('votes'),
        countStatements(eb, ['pause']).as('pauses'),
        countStatements(eb, ['veto']).as('vetoes'),
        countStatements(eb, ['override', 'dated-override']).as('overrides'),
        countStatements(eb, ['vote', 'vouch'])
          .where('s.signer_key', 'in', ['', ...signingKeys])
          .as('own_votes'),
      ])
      .where((eb) =>
        eb.or([
          eb('status', 'in', LIVE),
          eb('status', '=', 'released').and('expires_at', '>=', now),
          eb('claim_id', 'in', contested),
          eb('claim_id', 'in', unused),
        ]),
      );
    return reader.all(query, ACTIVE);
  }
}
