import { problem } from '../problem/index.js';
import { codeOf } from '../system-fault.js';

const DISK_FULL = new Set(['SQLITE_FULL', 'ENOSPC', 'EDQUOT', '53100']);
const READ_ONLY = new Set(['25006', 'EROFS']);
const RETRYABLE = new Set(['40001', '40P01']);
/** Errors with which PostgreSQL or a pooler ends a session: shutdowns, time-outs and connection exceptions. */
const CLOSED = /^(57P0[1-5]|25P0[34]|08...)$/;

/**
 * The database cannot be reached, or did not respond in time. Clients get a 503. It is not a `ProblemError`, because callers treat
 * those as verdicts on their input.
 */
export class DatabaseUnavailableError extends Error {
  override readonly name = 'DatabaseUnavailableError';
  readonly code = 'DATABASE_UNAVAILABLE';

  constructor(cause: unknown, message = 'database is unavailable') {
    super(message, { cause });
  }
}

/** The transaction may or may not have been committed. */
export class CommitUnknownError extends DatabaseUnavailableError {
  constructor(cause: unknown) {
    super(cause, 'database did not confirm a commit');
  }
}

/** Whether a driver's error means that the same transaction may succeed if it is retried. */
export const isRetryable = (error: unknown): boolean => RETRYABLE.has(codeOf(error));

/** Whether a driver's error means that the server closed the connection, so that another connection may work. */
export const hasClosed = (error: unknown): boolean => CLOSED.test(codeOf(error));

/** Maps a driver's "disk full" and "read-only" errors to problems with a code, and returns other errors unchanged. */
export function toDatabaseError(error: unknown): unknown {
  const code = codeOf(error);
  if (DISK_FULL.has(code)) return problem('DISK_FULL', 'the guardian is out of disk space');
  if (READ_ONLY.has(code) || code.startsWith('SQLITE_READONLY')) {
    return problem('DATABASE_READ_ONLY', 'the database of the guardian is read-only');
  }
  return error;
}
