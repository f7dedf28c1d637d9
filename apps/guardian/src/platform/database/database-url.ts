import { StartError } from '../start-error.js';
import type { DatabaseLocation } from './database.js';

/**
 * Validates `DATABASE_URL` before anything is created or connected. No message repeats any part of it: what looks like
 * a host may be the end of a password.
 *
 * @throws StartError `DATABASE_URL_INVALID`.
 */
export function parseDatabaseUrl(url: string): string {
  // Docker's --env-file keeps quotes, and a shell keeps the carriage return of a Windows line end.
  if (/^["']/.test(url)) throw invalid('includes its quotes: remove them where it is set');
  if (/\p{Cc}/u.test(url)) throw invalid('contains a control character: save its file with Unix line ends');
  if (!/^postgres(ql)?:\/\//.test(url)) {
    throw invalid('must begin with postgresql://; leave it unset to use SQLite');
  }
  // Otherwise the rest of a password would be parsed as host, database or options.
  const encode = 'must have / ? # and @ of user and password percent-encoded: %2F %3F %23 %40';
  // Drivers accept `user:password@/database?host=/folder` for a Unix socket, but `URL` rejects its empty host.
  const isSocket = /^[a-z]+:\/\/[^/?#@]*@\/[^/?#@]*\?/.test(url);
  const parsed = isSocket ? url.replace('@/', '@socket/') : url;
  if (!URL.canParse(parsed)) throw invalid(`${encode}; a port is at most 65535`);
  const { hash, pathname, searchParams, hostname: named, username, password } = new URL(parsed);
  const hostname = isSocket ? '' : named;
  if (![username, password, pathname].every(isDecodable))
    throw invalid('has a % that is not a valid escape: write it as %25');
  if (hash !== '' || pathname.includes('@') || pathname.slice(1).includes('/')) throw invalid(encode);
  if ([...searchParams].flat().some((part) => part.includes('@'))) throw invalid(encode);
  if (hostname === '' && !searchParams.has('host')) throw invalid('must name a host');
  if (pathname.length < 2)
    throw invalid('must name a database after the host: postgresql://user:password@host/database');
  if (searchParams.has('schema')) {
    throw invalid('cannot name a schema: use a dedicated database, or ALTER ROLE … SET search_path');
  }
  return url;
}

/** Names a database for its operator, without the user, the password or any option. The URL has been validated. */
export function describeDatabase(location: DatabaseLocation): string {
  if (location.provider === 'sqlite') return `SQLite file ${location.path}`;
  const { host, pathname, searchParams } = new URL(location.url.replace('@/', '@socket/'));
  return `PostgreSQL database ${decodeURIComponent(pathname.slice(1))} on ${searchParams.get('host') ?? host}`;
}

function isDecodable(part: string): boolean {
  try {
    decodeURIComponent(part);
    return true;
  } catch {
    return false;
  }
}

function invalid(what: string): StartError {
  return new StartError('DATABASE_URL_INVALID', `DATABASE_URL ${what}`);
}
