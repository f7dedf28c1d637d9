import process from 'node:process';
import { isPostgresTested, SHARED_POSTGRES, startPostgres } from '@wardkeep/testing/postgres';

/** Starts the PostgreSQL server that all files of a run share. */
export default async function start() {
  if (!isPostgresTested()) return;
  const server = await startPostgres();
  process.env[SHARED_POSTGRES] = server.url;
  globalThis.stopPostgres = () => server.stop();
}
