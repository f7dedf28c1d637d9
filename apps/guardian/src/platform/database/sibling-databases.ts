// The other databases that this node's role owns on its PostgreSQL server. A restore cannot move an unreadable one, so the
// operator creates a new one beside it.
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { connectForMigration, type MigrationConnection } from './migration-connection.js';
import { TABLES } from './tables.js';

const MAX_SIBLINGS = 64;

async function withConnection<T>(
  url: string,
  name: string | null,
  work: (connection: MigrationConnection) => Promise<T>,
) {
  const target = new URL(url);
  if (name !== null) target.pathname = `/${encodeURIComponent(name)}`;
  const connection = await connectForMigration({ provider: 'postgresql', url: target.href }, 'write');
  return work(connection).finally(() => connection.close());
}

/** The newest first. */
export async function listSiblings(url: string): Promise<string[]> {
  const sql = `SELECT datname::text AS name FROM pg_database
    WHERE datname <> current_database() AND datallowconn AND NOT datistemplate AND pg_get_userbyid(datdba) = current_user
    ORDER BY oid DESC LIMIT ${String(MAX_SIBLINGS)}`;
  const rows = await withConnection(url, null, (connection) => connection.query(sql, { name: 'text' }));
  return rows.map(({ name }) => name);
}

/** The public keys of the node whose database it is, in base64url; empty if it is none's. */
export function readSiblingKeys(url: string, name: string): Promise<string[]> {
  return withConnection(url, name, async (connection) => {
    const [table] = await connection.query("SELECT to_regclass('node_keys')::text AS found", { found: 'text?' });
    if (table?.found === null) return [];
    const sql = 'SELECT public_key FROM node_keys WHERE public_key IS NOT NULL';
    return (await connection.query(sql, { public_key: 'blob' })).map((row) => encodeBase64url(row.public_key));
  });
}

/**
 * Drops a node's tables, and leaves those of other programs. A later release's further tables are useless without the keys.
 *
 * @returns False, with nothing dropped, if another session uses the database: a node may still run on it.
 */
export function emptySibling(url: string, name: string): Promise<boolean> {
  return withConnection(url, name, async (connection) => {
    const others = `SELECT pid FROM pg_stat_activity
      WHERE datname = current_database() AND pid <> pg_backend_pid() AND usename = current_user AND state IS NOT NULL`;
    if ((await connection.query(others, { pid: 'integer' })).length > 0) return false;
    const tables = [...Object.keys(TABLES), '_prisma_migrations'].map((table) => `"${table}"`);
    await connection.begin();
    await connection.execute(`DROP TABLE IF EXISTS ${tables.join(', ')} CASCADE`);
    await connection.commit();
    return true;
  });
}
