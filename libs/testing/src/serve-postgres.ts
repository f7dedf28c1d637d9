/** A temporary PostgreSQL server, which stops and is deleted when its parent process ends. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chown, mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import pg from 'pg';

const USER = 'postgres';
const PASSWORD = 'password';
/** The default socket folder may belong to another user. */
const FLAGS = ['listen_addresses=127.0.0.1', 'unix_socket_directories=', 'max_connections=200'];
/** Tests need no durability. A benchmark that does sets `WARDKEEP_POSTGRES_DURABLE`. */
const NOT_DURABLE = ['fsync=off', 'synchronous_commit=off', 'full_page_writes=off'];
const START_MS = 60_000;
const SHOWN_LENGTH = 3000;

/**
 * The server runs until the other end of descriptor 3 closes, which also happens if the parent is killed. SIGINT stops
 * it without waiting for clients but is ignored during start-up; SIGTERM works then.
 */
const SERVE = `
trap '' PIPE
trap 'rm -rf "$PWD"' EXIT
"$0/initdb" -D data -U ${USER} --pwfile=password --auth=password --encoding=UTF8 --no-sync || exit
"$0/postgres" -D data "$@" 3<&- &
server=$!
(read -r _ <&3; kill -TERM $server; kill -INT $server) >/dev/null 2>&1 &
wait $server
`;

/**
 * Makes and starts a server.
 *
 * @param bin - the folder of PostgreSQL's programs
 * @param port - where it listens on the loopback interface
 * @returns the URL of its own database; what stops it and removes its folder
 * @throws Error with its last output where it does not start
 */
export async function servePostgres(bin: string, port: number): Promise<{ url: string; stop(): Promise<void> }> {
  const user = await findUser();
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-postgres-'));
  await writeFile(join(folder, 'password'), PASSWORD);
  if (user !== null) await chown(folder, user.uid, user.gid);
  const flags = process.env.WARDKEEP_POSTGRES_DURABLE ? FLAGS : [...FLAGS, ...NOT_DURABLE];
  const child = spawn('/bin/sh', ['-c', SERVE, bin, '-p', String(port), ...flags.flatMap((flag) => ['-c', flag])], {
    ...user,
    cwd: folder,
    env: { ...process.env, LC_ALL: 'C' },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    // A terminal's signal to the process group would otherwise end the shell before the server.
    detached: true,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream!.on('data', (chunk: Buffer) => {
      output = (output + chunk.toString()).slice(-SHOWN_LENGTH);
    });
  }
  const closed = once(child, 'close');
  const stop = async (): Promise<void> => {
    child.stdio[3]!.destroy();
    await closed;
  };
  const url = `postgresql://${USER}:${PASSWORD}@127.0.0.1:${String(port)}/postgres`;
  for (const end = Date.now() + START_MS; ;) {
    const failure = await tryToConnect(url);
    if (failure === null) return { url, stop };
    // 57P03 is "the database system is starting up".
    const isStarting = ['ECONNREFUSED', '57P03'].includes((failure as { code?: string }).code ?? '');
    if (!isStarting || child.exitCode !== null || child.signalCode !== null || Date.now() > end) {
      await stop();
      throw new Error(`PostgreSQL does not start:\n${output}`, { cause: failure });
    }
    await sleep(50);
  }
}

async function tryToConnect(connectionString: string): Promise<unknown> {
  const client = new pg.Client({ connectionString });
  try {
    await client.connect();
    await client.end();
    return null;
  } catch (error) {
    return error;
  }
}

/** PostgreSQL will not run as root. In that case use its package's user, or else `nobody`. */
async function findUser(): Promise<{ uid: number; gid: number } | null> {
  if (process.getuid?.() !== 0) return null;
  const ids = 'user=postgres; id $user >/dev/null 2>&1 || user=nobody; id -u $user; id -g $user';
  const { stdout } = await promisify(execFile)('/bin/sh', ['-c', ids]);
  const [uid, gid] = stdout.trim().split('\n').map(Number);
  return { uid: uid!, gid: gid! };
}
