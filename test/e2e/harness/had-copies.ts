import { join } from 'node:path';
import Sqlite from 'libsql';
import pg from 'pg';

const INSERT = `INSERT INTO settings (key, value) VALUES ('had-copies', '{"guardians":[],"isEnough":true}') ON CONFLICT DO NOTHING`;

/**
 * Gives a stopped node the memory that its guardians once had copies, so that a test about something else can enrol at
 * once. It is plain SQL, because the database may be an earlier release's.
 */
export async function rememberCopies(node: { folder: string; databaseUrl?: string | undefined }): Promise<void> {
  if (node.databaseUrl === undefined) {
    const database = new Sqlite(join(node.folder, 'guardian.db'));
    database.exec(INSERT);
    database.close();
    return;
  }
  const client = new pg.Client(node.databaseUrl);
  await client.connect();
  await client.query(INSERT).finally(() => client.end());
}
