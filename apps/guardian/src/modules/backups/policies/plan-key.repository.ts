import { Injectable } from '@nestjs/common';
import { sql } from 'kysely';
import { insertIfAbsent, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { Reads, Row, RowOf, Shape, Tx } from '../../../platform/database/index.js';

/** A plan key, encrypted at rest. */
export type PlanKeyRow = Row<'plan_keys'>;

const ATTACHED = { seq: 'integer', id: 'text', text: 'text', attachments: 'text?' } as const;
const FOLLOWED = { seq: 'integer', followed_in: 'text?' } as const;

const policiesOf = (backupId: string) =>
  kysely.selectFrom('statements').where('backup_id', '=', backupId).where('type', '=', 'policy');

const POLICY = {
  id: 'text',
  text: 'text',
  attachments: 'text?',
  copy: 'text?',
  epoch: 'integer?',
  sealed: 'blob?',
} as const satisfies Shape;
/** A policy with its plan key. `copy` is the text in the version's own row, if this policy is in force for the version. */
export type PolicyRow = RowOf<typeof POLICY>;

const selectPolicies = precompile((manifestId: string) =>
  kysely
    .selectFrom('backups as b')
    .innerJoin('statements as s', 's.backup_id', 'b.backup_id')
    .leftJoin('plan_keys as k', 'k.policy_id', 's.id')
    .select(['s.id', 's.text', 's.attachments', 'k.epoch', 'k.sealed'])
    .select((eb) => eb.case().when('b.policy_id', '=', eb.ref('s.id')).then(eb.ref('b.policy')).end().as('copy'))
    .where('s.type', '=', sql.lit('policy'))
    .where('b.manifest_id', '=', manifestId),
);

/** Keys that decrypt plans from earlier epochs, by the policy that the plan is attached to. */
@Injectable()
export class PlanKeyRepository {
  find(reader: Reads, policyId: string): Promise<PlanKeyRow | null> {
    return reader.first(selectRows('plan_keys').where('policy_id', '=', policyId));
  }

  /** An existing key is kept: both decrypt the plan. */
  async insert(tx: Tx, row: PlanKeyRow): Promise<void> {
    await tx.run(insertIfAbsent('plan_keys', row));
  }

  /** Keys that are encrypted under the storage key of an earlier epoch. */
  listSealedBefore(reader: Reads, epoch: number, limit: number): Promise<PlanKeyRow[]> {
    return reader.all(selectRows('plan_keys').where('epoch', '<', epoch).limit(limit));
  }

  async reseal(tx: Tx, { policy_id: policyId, ...resealed }: PlanKeyRow): Promise<void> {
    await tx.run(kysely.updateTable('plan_keys').set(resealed).where('policy_id', '=', policyId));
  }

  /**
   * A page of all policies, so that the work per query is bounded. `followed_in` is the backup of a policy whose plan is
   * still stored, although another policy had followed it by a time. It is null for the rest.
   */
  pageFollowed(reader: Reads, before: number, after: number, limit: number): Promise<RowOf<typeof FOLLOWED>[]> {
    const query = kysely.selectFrom('statements as s').select((eb) => {
      const key = eb.selectFrom('plan_keys as k').select('k.epoch').whereRef('k.policy_id', '=', 's.id');
      const later = eb
        .selectFrom('statements as later')
        .select('later.seq')
        .whereRef('later.backup_id', '=', 's.backup_id')
        .where('later.type', '=', 'policy')
        .whereRef('later.seq', '<>', 's.seq')
        .whereRef('later.received_at', '>=', 's.received_at')
        .where('later.received_at', '<=', before);
      const isFollowed = eb.and([eb('s.attachments', 'is not', null).or(eb.exists(key)), eb.exists(later)]);
      return ['s.seq', eb.case().when(isFollowed).then(eb.ref('s.backup_id')).end().as('followed_in')];
    });
    const policies = query.where('s.manifest_id', 'is', null).where('s.type', '=', 'policy');
    return reader.all(policies.where('s.seq', '>', after).orderBy('s.seq').limit(limit), FOLLOWED);
  }

  /** A page of the policies that have attachments. The condition on `manifest_id` selects the index. */
  pagePolicies(reader: Reads, after: number, limit: number): Promise<RowOf<typeof ATTACHED>[]> {
    const query = selectRows('statements', ATTACHED).where('manifest_id', 'is', null).where('type', '=', 'policy');
    return reader.all(query.where('seq', '>', after).where('attachments', 'is not', null).orderBy('seq').limit(limit));
  }

  async listWithoutAttachments(reader: Reads, ids: readonly string[]): Promise<ReadonlySet<string>> {
    const query = kysely.selectFrom('statements').select('id').where('id', 'in', ids).where('attachments', 'is', null);
    return new Set((await reader.all(query)).map((row) => row.id));
  }

  async drop(tx: Tx, policyIds: readonly string[]): Promise<void> {
    await tx.run(kysely.deleteFrom('plan_keys').where('policy_id', 'in', policyIds));
  }

  async dropOfBackup(tx: Tx, backupId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('plan_keys').where('policy_id', 'in', policiesOf(backupId).select('id')));
  }

  async dropOfEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.deleteFrom('plan_keys').where('epoch', '=', epoch));
  }

  /** Every policy of a version's backup. One query, because a scrub runs it for every version. */
  listPolicies(reader: Reads, manifestId: string): Promise<PolicyRow[]> {
    return reader.all(selectPolicies(manifestId), POLICY);
  }
}
