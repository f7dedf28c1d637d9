// `secure_delete` zeroes erased bytes in the newest copy of a page. Older copies stay in the database file and the write-ahead log
// until the log is checkpointed and truncated.
import type { SqlValue } from './reader.js';
import type { SqliteConnection } from './sqlite-connection.js';

/** Tables whose rows are deleted in the course of ordinary requests, which should not each pay for a checkpoint. */
const TRANSIENT = new Set(['absent_parcels', 'nonces', 'outbox', 'parked_statements', 'passkey_challenges']);
const DELETE = /^delete from "?(\w+)/i;
/** Sets a column that holds a document, personal details or sealed keys. */
const OVERWRITE = /^update "\w+" set .*"(?:attachments|content|identity_sealed|lookup_tag)" = \?/i;

/** Whether a statement erases data, if it changes any row. */
export function isErasure(sql: string, params: readonly SqlValue[]): boolean {
  const table = DELETE.exec(sql)?.[1];
  return table === undefined ? params.includes(null) && OVERWRITE.test(sql) : !TRANSIENT.has(table);
}

/**
 * Checkpoints and truncates the write-ahead log, outside a transaction. It never waits: the driver would block the event loop, and
 * with it any reader in this process.
 *
 * @returns Null on success, otherwise the obstacle, such as a reader or a full disk. Committed data is safe either way.
 */
export function truncateLog(connection: SqliteConnection): Error | null {
  const busyTimeout = Number(connection.pragma('busy_timeout'));
  connection.run('PRAGMA busy_timeout = 0');
  try {
    const isBlocked = connection.query('PRAGMA wal_checkpoint(TRUNCATE)')[0]?.busy !== 0;
    return isBlocked ? new Error('log of the database is being read and cannot be emptied now') : null;
  } catch (error) {
    return error instanceof Error ? error : new Error('log of the database cannot be emptied');
  } finally {
    connection.run(`PRAGMA busy_timeout = ${String(busyTimeout)}`);
  }
}
