// Row shapes and select queries of `StatementRepository`, whose methods document them.
import { memoize } from '@wardkeep/crypto/internal';
import { type StatementType, TAKE_OVER_TYPES } from '@wardkeep/protocol/internal';
import { type ExpressionBuilder, sql } from 'kysely';
import { countRows, kysely, precompile, selectRows } from '../../platform/database/index.js';
import type { Row, RowOf, Tables } from '../../platform/database/index.js';

const STATEMENT = {
  id: 'text',
  type: 'text',
  signer_key: 'text',
  signer_index: 'integer?',
  config_id: 'text?',
  generation: 'integer?',
  claim_id: 'text?',
  manifest_id: 'text?',
  backup_id: 'text?',
  text: 'text',
  shared: 'integer',
  origin: 'text',
  received_at: 'integer',
  not_before: 'integer?',
  /** Gives the log's order at once, whereas `log_index` is null until the next append. */
  seq: 'integer',
  log_index: 'integer?',
} as const;
/** A stored statement without its attachments. */
export type StatementRow = RowOf<typeof STATEMENT>;

const ATTACHED = { text: 'text', attachments: 'text?', origin: 'text' } as const;
export type AttachedRow = RowOf<typeof ATTACHED>;

/** Selects statements by columns that each have an index. A list matches any of its values. */
export type About = {
  readonly [C in 'claim_id' | 'manifest_id' | 'backup_id' | 'signer_key' | 'id']?:
    | Row<'statements'>[C]
    | readonly string[];
};
type Subject = Readonly<Record<'claim_id' | 'backup_id' | 'manifest_id', string>>;
export type Types = readonly StatementType[];

/** The condition that a statement matches `about` and, if they are given, has one of the types. */
export const matches = (about: About, types?: StatementType | Types) => (eb: ExpressionBuilder<Tables, 'statements'>) =>
  eb.and(
    Object.entries<string | readonly string[] | null>(types === undefined ? about : { ...about, type: types }).map(
      ([column, value]) =>
        eb(kysely.dynamic.ref(column), value === null ? 'is' : Array.isArray(value) ? 'in' : '=', value),
    ),
  );

const referrers = (eb: ExpressionBuilder<Tables, 'statements'>) =>
  eb.selectFrom('statements as answer').select('answer.id').whereRef('answer.claim_id', '=', 'statements.id');

const sharedBetween = (from: number, size: number, limit: number) =>
  kysely
    .selectFrom('statements')
    .where('log_index', '>=', from)
    .where('log_index', '<', size)
    .where('shared', '=', 1)
    .orderBy('log_index')
    .limit(limit);

const inOrder = (about: About, types: StatementType | undefined, limit: number | undefined) => {
  const query = selectRows('statements', STATEMENT).where(matches(about, types)).orderBy('seq');
  return limit === undefined ? query : query.limit(limit);
};
const listOfType = precompile(inOrder);

const MAX_TYPE_LISTS = 128;
/** Lists of types are constants of the code, so they go into the SQL. Binding a long list takes as long as the search. */
const listOfTypes = memoize((joined) => {
  const types = joined.split(',').map((type) => sql.lit(type));
  return precompile((about: About, limit: number | undefined) =>
    inOrder(about, undefined, limit).where('type', 'in', types),
  );
}, MAX_TYPE_LISTS);

export const queries = {
  conflicting: precompile((keys: readonly string[]) =>
    kysely.selectFrom('statements').select(['id', 'conflict_key']).where('conflict_key', 'in', keys).orderBy('seq'),
  ),
  count: precompile(
    (
      about: Partial<Record<keyof About, string | null>>,
      type: StatementType,
      after: number,
      isUnreferenced: boolean,
      isShared: boolean,
    ) =>
      countRows('statements')
        // With `=`, a null subject matches no statement.
        .where((eb) =>
          eb.and(Object.entries(about).map(([column, value]) => eb(kysely.dynamic.ref(column), '=', value))),
        )
        .where('type', '=', type)
        .where('received_at', '>', after)
        .$if(isShared, (query) => query.where('shared', '=', 1))
        .$if(isUnreferenced, (query) => query.where((eb) => eb.not(eb.exists(referrers(eb))))),
  ),

  list: (about: About, types: StatementType | Types | undefined, limit: number | undefined) =>
    typeof types === 'object' ? listOfTypes(types.join())(about, limit) : listOfType(about, types, limit),
  whole: (about: About, types: Types) =>
    selectRows('statements', STATEMENT).select('attachments').where(matches(about, types)).orderBy('seq'),
  onBackup: precompile((backupId: string, manifestId: string, types: Types) =>
    selectRows('statements', ATTACHED)
      .where((eb) => eb.or({ backup_id: backupId, manifest_id: manifestId }))
      .where('shared', '=', 1)
      .where('type', 'in', types)
      .orderBy('seq'),
  ),
  onFederationAfter: precompile((types: Types, after: number) =>
    selectRows('statements', STATEMENT)
      .select('seq')
      .where('manifest_id', 'is', null)
      .where('type', 'in', types)
      .where('seq', '>', after)
      .orderBy('seq'),
  ),
  lastSeq: precompile(() => kysely.selectFrom('statements').select((eb) => eb.fn.max('seq').as('n'))),
  after: (types: Types, after: number, limit: number) =>
    selectRows('statements', STATEMENT)
      .select('seq')
      .where('seq', '>', after)
      .where('type', 'in', types)
      .orderBy('seq')
      .limit(limit),
  latestByType: (after: number, types: Types) =>
    kysely
      .selectFrom('statements')
      .select((eb) => ['type', eb.fn.max('seq').as('last')])
      .where('seq', '>', after)
      .where('type', 'in', types)
      .groupBy('type'),
  shared: precompile((from: number, size: number, exceptOrigins: readonly string[], limit: number) =>
    sharedBetween(from, size, limit)
      .select([
        'id',
        'log_index',
        'origin',
        sql<number>`octet_length(text) + coalesce(octet_length(attachments), 0)`.as('bytes'),
      ])
      .where('origin', 'not in', exceptOrigins),
  ),
  sharedPage: precompile((from: number, size: number, limit: number, types: Types | null) => {
    const query = sharedBetween(from, size, limit).select(['log_index', 'text', 'attachments', 'origin']);
    return types === null ? query : query.where('type', 'in', types);
  }),
  forQuorumRead: precompile((about: Subject, types: Types, after: number, limit: number) =>
    kysely
      .selectFrom('statements')
      .select(['seq', 'id'])
      .where('seq', '>', after)
      .where('shared', '=', 1)
      .where((eb) =>
        eb.or([
          eb('claim_id', '=', about.claim_id),
          eb('backup_id', '=', about.backup_id).and('type', 'in', types),
          eb('manifest_id', '=', about.manifest_id).and('type', 'in', types),
        ]),
      )
      .orderBy('seq')
      .limit(limit),
  ),
  known: precompile((ids: readonly string[]) => kysely.selectFrom('statements').select('id').where('id', 'in', ids)),
  text: precompile((id: string) => kysely.selectFrom('statements').select('text').where('id', '=', id)),
  attached: precompile((id: string, type: StatementType | undefined) =>
    selectRows('statements', ATTACHED).where(matches({ id }, type)),
  ),
  takeOvers: precompile((ownerKey: string, limit: number) =>
    kysely
      .selectFrom('statements as c')
      .innerJoin('statements as o', 'o.manifest_id', 'c.manifest_id')
      .select(['o.claim_id', 'o.backup_id', 'o.received_at'])
      .where('o.type', 'in', TAKE_OVER_TYPES)
      .where('c.signer_key', '=', ownerKey)
      .where('c.type', '=', 'commit')
      .orderBy('o.seq')
      .limit(limit),
  ),
  unnumbered: precompile((limit: number) =>
    kysely.selectFrom('statements').select(['seq', 'text']).where('log_index', 'is', null).orderBy('seq').limit(limit),
  ),
};
