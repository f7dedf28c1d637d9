import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const QUIET_MS = 300;

/** TCP proxies that count what devices and guardians send each other, headers included. */
export class Meter {
  bytes = 0;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  /** Leads one loopback port to another. */
  async forward(from: number, to: number): Promise<void> {
    const server = createServer({ noDelay: true }, (caller) => {
      const node = connect({ host: '127.0.0.1', port: to, noDelay: true });
      for (const [one, other] of [
        [caller, node],
        [node, caller],
      ] as const) {
        this.#sockets.add(one);
        one.on('data', (chunk: Buffer) => (this.bytes += chunk.length));
        // The other end reports a broken connection.
        one.on('error', () => other.destroy()).on('close', () => this.#sockets.delete(one));
        one.pipe(other);
      }
    });
    this.#servers.push(server);
    await once(server.listen(from, '127.0.0.1'), 'listening');
  }

  /** Waits for what an operation still sends after it has shown its result. */
  async untilQuiet(): Promise<void> {
    for (let before = -1; before !== this.bytes; await sleep(QUIET_MS)) before = this.bytes;
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(this.#servers.map((server) => once(server.close(), 'close')));
  }
}
