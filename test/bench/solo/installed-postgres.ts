import { findPostgres } from '#scripts/test/prerequisites.mjs';

/**
 * Points the harness at the installed PostgreSQL, as the test runner does. Call it before a world creates its first database.
 *
 * @throws Error if none is installed
 */
export function useInstalledPostgres(): void {
  const folder = findPostgres();
  if (folder === null) {
    throw new Error('install PostgreSQL 15 or newer, or set WARDKEEP_POSTGRES_BIN to the folder of its programs');
  }
  process.env.WARDKEEP_POSTGRES_BIN = folder;
}
