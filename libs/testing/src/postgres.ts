/** PostgreSQL for tests: a server with isolated databases. */
import { randomBytes } from 'node:crypto';
import pg from 'pg';
import { findFreePort } from './free-ports.js';
import { servePostgres } from './serve-postgres.js';

/** Databases on a PostgreSQL server. */
export interface PostgresServer {
  /** URL of the server's default database. */
  readonly url: string;
  /**
   * @returns the URL of a new database: empty, or a copy of `template`, which must have been created here and be idle
   */
  createDatabase(name: string, template?: string): Promise<string>;
  /** Removes the databases that were made here; stops the server if it was started here, and removes its folder. */
  stop(): Promise<void>;
}

/** The environment variable that gives a run's test files their shared server. */
export const SHARED_POSTGRES = 'WARDKEEP_TEST_POSTGRES';

/** The environment variable with the folder of PostgreSQL's binaries, which the test runner finds. */
const BIN = 'WARDKEEP_POSTGRES_BIN';

/** @returns whether this run includes the tests on PostgreSQL; the runner reports it when they are left out */
export const isPostgresTested = (): boolean => Boolean(process.env[BIN]);

/**
 * Starts a server, which the caller must stop.
 *
 * @throws Error if PostgreSQL is not installed, or with the server's output if it fails to start
 */
export async function startPostgres(): Promise<PostgresServer> {
  const bin = process.env[BIN];
  if (!bin) throw new Error(`no PostgreSQL for the tests: install it, or name the folder of its programs in ${BIN}`);
  const server = await servePostgres(bin, await findFreePort());
  const { createDatabase, disconnect } = connect(server.url);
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
 * Connects to the run's shared server. Databases are isolated from those of other test files.
 *
 * @throws Error if the run has not started a server
 */
export async function sharePostgres(): Promise<PostgresServer> {
  const url = process.env[SHARED_POSTGRES];
  if (url === undefined) throw new Error(`${SHARED_POSTGRES} is not set: only the integration suite shares a server`);
  const { createDatabase, dropDatabases, disconnect } = connect(url);
  return {
    url,
    createDatabase,
    async stop() {
      await dropDatabases();
      await disconnect();
    },
  };
}

function connect(url: string) {
  // Tests create databases concurrently, and a client takes only one query at a time.
  const pool = new pg.Pool({ connectionString: url, max: 1 });
  // The pool ends before its connection has closed, so a server that stops next can still report an error on it.
  pool.on('error', () => undefined);
  const prefix = `t${randomBytes(6).toString('hex')}_`;
  const made: string[] = [];
  return {
    async createDatabase(name: string, template?: string): Promise<string> {
      const copied = template === undefined ? 'template1' : prefix + template;
      await pool.query(`CREATE DATABASE ${prefix}${name} TEMPLATE ${copied} STRATEGY FILE_COPY`);
      made.push(prefix + name);
      return new URL(prefix + name, url).href;
    },
    async dropDatabases(): Promise<void> {
      for (const name of made) await pool.query(`DROP DATABASE ${name} WITH (FORCE)`);
    },
    disconnect: () => pool.end(),
  };
}
