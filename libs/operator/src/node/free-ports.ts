/** Allocates ports for trial federations and tests that run in parallel. */
import { createServer, type Server } from 'node:net';

/** Below the ephemeral port range, so that no outgoing connection takes an allocated port. */
const FIRST = 12_000;
const BLOCKS = 190;
const PORTS_PER_BLOCK = 100;

let next = 0;
let end = 0;
/** Concurrent callers wait for the same block, because blocks are scarce. */
let taking: Promise<void> | null = null;

/**
 * Returns a free loopback port that no other caller gets, in any process. Parallel tests, and nodes that are
 * temporarily down, keep their ports.
 *
 * @throws when every block is taken
 */
export async function findFreePort(): Promise<number> {
  for (;;) {
    if (next === end) {
      await (taking ??= takeBlock().finally(() => (taking = null)));
      continue;
    }
    const port = next++;
    const server = await listen(port);
    if (server === null) continue;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }
}

/** A process owns a block by listening on its first port, which the system frees when the process ends. */
async function takeBlock(): Promise<void> {
  const start = Math.floor(Math.random() * BLOCKS);
  for (let tried = 0; tried < BLOCKS; tried++) {
    const first = FIRST + ((start + tried) % BLOCKS) * PORTS_PER_BLOCK;
    const owner = await listen(first);
    if (owner === null) continue;
    owner.unref();
    [next, end] = [first + 1, first + PORTS_PER_BLOCK];
    return;
  }
  throw new Error('every block of ports is taken');
}

/** @returns null if the port is in use */
function listen(port: number): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(null);
      else reject(error);
    });
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
