import { StartError, type StartErrorCode } from './start-error.js';

type Fault = readonly [StartErrorCode, string];

const full: Fault = ['DISK_FULL', 'the disk is full: free some space; no data is lost'];
const denied: Fault = ['ACCESS_DENIED', 'permission denied: check the owner and mode of the file and its folder'];
const readOnly: Fault = ['READ_ONLY', 'the file system is read-only: mount it for writing'];
const diskFails: Fault = [
  'DATABASE_UNAVAILABLE',
  'disk error, or file size limit reached: check the system log and ulimit -f',
];
const badPath: Fault = ['PATH_INVALID', 'no such file or folder, or the path has the wrong type'];
const serverReadOnly: Fault = [
  'READ_ONLY',
  'database is read-only: it is a replica, or default_transaction_read_only is on; point DATABASE_URL at the primary',
];
const unavailable = (why: string): Fault => ['DATABASE_UNAVAILABLE', why];
const unknownHost = unavailable(
  'cannot resolve the host in DATABASE_URL: check it, and that the password is percent-encoded',
);
const rejectedLogin = unavailable('the server rejected the user or password in DATABASE_URL, or this client address');
const unreachable = unavailable('cannot connect to the host and port in DATABASE_URL');
const lostStatement = unavailable(
  'a pooler loses prepared statements: use pgbouncer 1.21 or later with max_prepared_statements, or session pooling',
);

/** Maps error codes of the operating system, SQLite and PostgreSQL to advice for the operator. */
const FAULTS: Readonly<Record<string, Fault>> = Object.freeze({
  ENOSPC: full,
  EDQUOT: full,
  EFBIG: ['DISK_FULL', 'file size limit reached: raise it (ulimit -f)'],
  SQLITE_FULL: full,
  53100: ['DISK_FULL', 'the disk of the database server is full: free some space; no data is lost'],
  EACCES: denied,
  EPERM: denied,
  SQLITE_CANTOPEN: denied,
  SQLITE_PERM: denied,
  42501: ['ACCESS_DENIED', 'permission denied: the database user needs CREATE on the schema, and must own the tables'],
  EROFS: readOnly,
  SQLITE_READONLY: readOnly,
  25006: serverReadOnly,
  ENOENT: badPath,
  ENOTDIR: badPath,
  EISDIR: badPath,
  EEXIST: badPath,
  ELOOP: badPath,
  ENAMETOOLONG: ['PATH_INVALID', 'path is too long for this system: choose a shorter one'],
  EIO: diskFails,
  SQLITE_IOERR: diskFails,
  SQLITE_NOTADB: ['DATABASE_UNAVAILABLE', 'guardian.db is not a database: restore it from a backup'],
  SQLITE_CORRUPT: ['DATABASE_UNAVAILABLE', 'guardian.db is damaged: restore it from a backup'],
  SQLITE_BUSY: ['DATABASE_UNAVAILABLE', 'another program has locked guardian.db: stop it'],
  ENOTFOUND: unknownHost,
  EAI_AGAIN: unknownHost,
  ECONNREFUSED: unreachable,
  ECONNRESET: unreachable,
  EHOSTUNREACH: unreachable,
  ENETUNREACH: unreachable,
  ETIMEDOUT: unreachable,
  28000: rejectedLogin,
  '28P01': rejectedLogin,
  '3D000': unavailable('the database named in DATABASE_URL does not exist: create it'),
  '08P01': unavailable(
    'a pooler or server reported a protocol violation: allow application_name, or connect to the server directly',
  ),
  26000: lostStatement,
  '42P05': lostStatement,
  53300: unavailable('the server has no connection left: raise max_connections'),
  DATABASE_UNAVAILABLE: unavailable(
    'the database stopped responding or did not confirm a commit: check the server and its standbys, then try again',
  ),
  '57P03': unavailable('the server is starting or stopping: try again'),
});

/** Returns an error's `code`, or an empty string. Avoids `instanceof`: error classes differ between realms. */
export const codeOf = (error: unknown): string =>
  typeof error === 'object' && error !== null && 'code' in error && typeof error.code === 'string' ? error.code : '';

function findFault(code: string): Fault | undefined {
  // SQLite has extended codes, such as SQLITE_READONLY_DBMOVED.
  return FAULTS[code] ?? FAULTS[/^SQLITE_[A-Z]+/.exec(code)?.[0] ?? ''];
}

/**
 * Converts a system or database error into a StartError with advice. The original message is dropped, because it may
 * contain part of a connection string: an unresolvable host can be the end of a password.
 *
 * @param doing - Prefix of the message, such as "cannot create the node".
 * @returns The error itself if it is already a StartError or its code is unknown.
 */
export function toStartError<T>(error: T, doing: string): T | StartError {
  if (error instanceof StartError) return error;
  // A lost connection may have a more specific cause, such as a rejected password.
  const cause = codeOf(error) === 'DATABASE_UNAVAILABLE' && error instanceof Error ? error.cause : undefined;
  const fault = findFault(codeOf(cause)) ?? findFault(codeOf(error));
  if (fault === undefined) return error;
  return new StartError(fault[0], `${doing}${pathOf(error)}: ${fault[1]}`, { cause: error });
}

function pathOf(error: unknown): string {
  const path = typeof error === 'object' && error !== null && 'path' in error ? error.path : null;
  return typeof path === 'string' ? ` (${path})` : '';
}
