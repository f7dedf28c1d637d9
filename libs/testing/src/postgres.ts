/** PostgreSQL for tests: a server, and databases that nobody else uses. */
import { randomBytes } from 'node:crypto';
import pg from 'pg';
import { findFreePort } from './free-ports.js';
import { servePostgres } from './serve-postgres.js';

/** Databases on a PostgreSQL server. */
export interface PostgresServer {
  /** Of the server's own database. */
  readonly url: string;
  /** @returns the URL of a new database, empty or a copy of one that was made here and that nobody uses now */
  createDatabase(name: string, template?: string): Promise<string>;
  /** Removes the databases that were made here; stops the server if it was started here, and removes its folder. */
  stop(): Promise<void>;
}

/** Variable that leads the files of a run to the server that they share. */
export const SHARED_POSTGRES = 'WARDKEEP_TEST_POSTGRES';

/** Names the folder of PostgreSQL's programs; the test runner finds them. */
const BIN = 'WARDKEEP_POSTGRES_BIN';

/** @returns whether this run includes the tests on PostgreSQL; the runner reports it when they are left out */
export const isPostgresTested = (): boolean => Boolean(process.env[BIN]);

/**
 * Starts a server; stop it.
 * @throws Error where the machine has no PostgreSQL, and with the server's own words where it does not start
 */
export async function startPostgres(): Promise<PostgresServer> {
  const bin = process.env[BIN];
  if (!bin) throw new Error(`no PostgreSQL for the tests: install it, or name the folder of its programs in ${BIN}`);
  const server = await servePostgres(bin, await findFreePort());
  const { createDatabase, disconnect } = await connect(server.url);
  return {
    url: server.url,
    createDatabase,
    async stop() {
      await disconnect();
      await server.stop();
    },
  };
}

/**
 * Uses the server that the run has started; its databases are apart from those of other files.
 * @throws Error where no run has started one
 */
export async function sharePostgres(): Promise<PostgresServer> {
  const url = process.env[SHARED_POSTGRES];
  if (url === undefined) throw new Error(`${SHARED_POSTGRES} is not set: only the integration suite shares a server`);
  const { createDatabase, dropDatabases, disconnect } = await connect(url);
  return {
    url,
    createDatabase,
    async stop() {
      await dropDatabases();
      await disconnect();
    },
  };
}

async function connect(url: string) {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  const prefix = `t${randomBytes(6).toString('hex')}_`;
  const made: string[] = [];
  return {
    async createDatabase(name: string, template?: string): Promise<string> {
      const copied = template === undefined ? 'template1' : prefix + template;
      await client.query(`CREATE DATABASE ${prefix}${name} TEMPLATE ${copied} STRATEGY FILE_COPY`);
      made.push(prefix + name);
      return new URL(prefix + name, url).href;
    },
    async dropDatabases(): Promise<void> {
      for (const name of made) await client.query(`DROP DATABASE ${name} WITH (FORCE)`);
    },
    disconnect: () => client.end(),
  };
}
