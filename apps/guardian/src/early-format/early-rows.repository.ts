// Reads the database of an early-format node. It never writes, and today's table definitions do not apply to it.
import type { EarlyTable } from '@wardkeep/protocol/internal/early-format';
import { assertRows, kysely } from '../platform/database/index.js';
import type { SqlExecutor } from '../platform/database/transaction.js';
import { anySchema, pagesOf, queryRows } from '../platform/database/whole-tables.js';

const PAGE_SIZE = 500;

/** The rows needed for the export's header. */
interface EarlyNodeRows {
  readonly config: string | null;
  readonly keys: readonly {
    readonly kind: string;
    readonly public_key: Uint8Array | null;
    readonly wrapped: Uint8Array;
  }[];
  /** Committed backups. */
  readonly backups: number;
}

/** @param snapshot - A connection within a transaction with a consistent snapshot. */
export async function readEarlyNode(snapshot: SqlExecutor): Promise<EarlyNodeRows> {
  const sealed = anySchema.selectFrom('federation_configs').select('text').where('status', '=', 'sealed');
  const configs = await queryRows(snapshot, sealed);
  assertRows({ text: 'text' }, configs);
  const first = anySchema.selectFrom('node_keys').select(['kind', 'public_key', 'wrapped']).where('sequence', '=', 1);
  const keys = await queryRows(snapshot, first);
  assertRows({ kind: 'text', public_key: 'blob?', wrapped: 'blob' }, keys);
  const committed = anySchema.selectFrom('backups').where('status', '=', 'committed');
  const counts = await queryRows(snapshot, committed.select(kysely.fn.count('backup_id').distinct().as('n')));
  assertRows({ n: 'integer' }, counts);
  return { config: configs[0]?.text ?? null, keys, backups: counts[0]?.n ?? 0 };
}

/** @returns The rows of a table by key, in pages that fit into memory. */
export function earlyPages(snapshot: SqlExecutor, table: EarlyTable): ReturnType<typeof pagesOf> {
  return pagesOf(snapshot, table, table.table === 'payloads' ? 1 : PAGE_SIZE, (rows) => {
    assertRows(table.columns, rows);
  });
}
