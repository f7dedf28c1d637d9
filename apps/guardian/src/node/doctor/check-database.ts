import { assertSameEngine, locateDatabase } from '../../platform/config/node-config.js';
import { describeDatabase } from '../../platform/database/database-url.js';
import type { Database, DatabaseLocation } from '../../platform/database/index.js';
import { inspectDatabase, type Inspection, MAX_CHECKED_BYTES } from '../../platform/database/inspect-database.js';
import { codeOf } from '../../platform/system-fault.js';
import { withDeadline } from '../../platform/tasks/deadline.js';
import type { Setup } from './check-configuration.js';
import type { NodeState } from './check-node.js';
import { failed, failedWith, type Finding, NEEDS_CONFIGURATION, ok, skipped, warning } from './finding.js';

const SET_URL = "Set DATABASE_URL for doctor exactly as for the node, for example from the service's environment file.";
const RESTORE = 'Keep the file, and restore the node from its share file (docs/operations/share-files.md).';

const REMEDIES: Readonly<Record<string, string>> = {
  DATABASE_DIFFERS: `${SET_URL} Do not run init again.`,
  DATABASE_URL_INVALID: 'Correct DATABASE_URL where it is set.',
  DATABASE_NEWER: 'Install the release that last ran this node (docs/operations/upgrading.md).',
  DATABASE_EARLY_FORMAT: 'Follow docs/operations/early-format.md.',
};
const ENGINE_REMEDIES = {
  sqlite: `If the file is locked or inaccessible, fix that first. If it is damaged: ${RESTORE.replace('Keep', 'keep')}`,
  postgresql: "Check DATABASE_URL, the network and the PostgreSQL server's log.",
};
const SERVER_FAULTS: Readonly<Record<Inspection['serverFaults'][number], Finding>> = {
  'read-only': failed(
    'The server is read-only.',
    'Point DATABASE_URL at the primary, and turn default_transaction_read_only off.',
  ),
  'no-privileges': failed('The database user may not write to every table.', 'Make it the owner of the tables.'),
  'no-fsync': warning(
    'The server runs with fsync off, so a power cut can lose acknowledged backups and votes.',
    'Set fsync = on in postgresql.conf, and reload the server.',
  ),
  'asynchronous-commit': warning(
    'The server runs with synchronous_commit off, so a crash can lose acknowledged backups and votes.',
    'Set synchronous_commit = on in postgresql.conf, and remove any override for this user or database.',
  ),
  pooler: failed(
    'A connection pooler loses prepared statements, so queries fail at random.',
    'Connect directly, set pool_mode = session, or use PgBouncer 1.21 or later with max_prepared_statements.',
  ),
};

/**
 * Checks the database through a read-only connection, and adds what a running node says about its own.
 *
 * @param read - Reads what other checks need, if the database allows it.
 */
export async function checkDatabase<T>(
  { folder, file }: Setup,
  { node, databaseUrl, stepMs }: { node: NodeState; databaseUrl: string | undefined; stepMs: number },
  read: (database: Database) => Promise<T>,
): Promise<{ findings: Finding[]; value?: T | undefined }> {
  const isWritten = typeof node === 'string' ? undefined : node.hasDatabase;
  const ofNode =
    isWritten === false
      ? [failed('The node cannot read or write its database.', "Check the free space and the node's log.")]
      : [];
  if (file === null) return { findings: [...ofNode, NEEDS_CONFIGURATION] };
  // A service has its own environment, so the variable is often missing from the operator's shell.
  if (node !== 'stopped' && file.database === 'postgresql' && !databaseUrl) {
    const used = isWritten === true ? [ok('The node reads and writes its PostgreSQL database.')] : ofNode;
    return {
      findings: [...used, skipped('The server and schema were not checked: DATABASE_URL is not set.', SET_URL)],
    };
  }
  let location: DatabaseLocation | undefined;
  try {
    location = locateDatabase({ folder, databaseUrl });
    assertSameEngine(file, location);
    const inspection = await withDeadline(inspectDatabase(location, Math.ceil(stepMs / 2), read), stepMs * 1.5);
    return { findings: [...ofNode, ...describe(location, inspection, isWritten)], value: inspection.value };
  } catch (error) {
    const remedy = REMEDIES[codeOf(error)] ?? ENGINE_REMEDIES[location?.provider ?? 'postgresql'];
    return { findings: [...ofNode, failedWith(error, remedy)] };
  }
}

function describe(location: DatabaseLocation, inspection: Inspection, isWritten: boolean | undefined): Finding[] {
  const { schema, integrity, serverFaults } = inspection;
  const name = describeDatabase(location);
  const isSqlite = location.provider === 'sqlite';
  if (integrity === 'damaged') return [failed(`The ${name} is damaged.`, RESTORE)];
  if (schema === 'empty') {
    const where = isSqlite ? 'Put the file back' : 'Correct DATABASE_URL';
    return [failed(`The ${name} is missing or empty.`, `${where}, or restore the node from its share file.`)];
  }
  const facts = [
    schema === 'current' ? 'has the current schema' : 'has an older schema, which the next start migrates',
    ...(integrity === 'intact' ? ["passes SQLite's quick check"] : []),
  ];
  const findings = [
    ok(`The ${name} ${facts.join(' and ')}.${isWritten === undefined ? ' Writing was not tested.' : ''}`),
    ...serverFaults.map((fault) => SERVER_FAULTS[fault]),
  ];
  if (integrity === 'intact') return findings;
  const why = isSqlite
    ? `the file is larger than ${MAX_CHECKED_BYTES / 1024 ** 2} MiB`
    : 'that is a task for the server';
  const tool = isSqlite ? 'PRAGMA quick_check on a copy of the file' : 'pg_amcheck';
  const remedy = `Run "wardkeep guardian scrub" to verify the backups, or ${tool}.`;
  return [...findings, skipped(`Integrity was not checked, because ${why}.`, remedy)];
}
