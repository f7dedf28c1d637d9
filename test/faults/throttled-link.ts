import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetchTransport, type GuardianTransport } from '@wardkeep/client/internal';

/** Connections take turns in slices of this size, and so share the line equally. */
const SLICE_BYTES = 8 * 1024;

/** One direction of the line. */
class Lane {
  bytes = 0;
  #freeAt = 0;

  constructor(public bitsPerSecond: number) {}

  throttle(): Transform {
    const pass = async (stream: Transform, chunk: Buffer): Promise<void> => {
      for (let at = 0; at < chunk.length && !stream.destroyed; at += SLICE_BYTES) {
        const slice = chunk.subarray(at, at + SLICE_BYTES);
        this.#freeAt = Math.max(this.#freeAt, performance.now()) + (8000 * slice.length) / this.bitsPerSecond;
        await sleep(Math.max(0, this.#freeAt - performance.now()));
        this.bytes += slice.length;
        stream.push(slice);
      }
    };
    return new Transform({
      transform(chunk: Buffer, _encoding, done) {
        pass(this, chunk).then(() => done(), done);
      },
    });
  }
}

/** A line of limited bandwidth that all of a device's connections share. */
export class ThrottledLink {
  readonly up: Lane;
  readonly down: Lane;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #ports = new Map<string, Promise<number>>();

  constructor(bitsPerSecond: number) {
    this.up = new Lane(bitsPerSecond);
    this.down = new Lane(bitsPerSecond);
  }

  /** The client's default transport, over this line. */
  transport(): GuardianTransport {
    const direct = fetchTransport();
    return { send: async (request) => direct.send({ ...request, url: (await this.route(request.url)).href }) };
  }

  /** A URL that leads to the same place over this line. */
  async route(target: string): Promise<URL> {
    const url = new URL(target);
    const port = this.#ports.get(url.host) ?? this.#relayTo(url.hostname, Number(url.port));
    this.#ports.set(url.host, port);
    url.host = `127.0.0.1:${String(await port)}`;
    return url;
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(this.#servers.map((server) => once(server.close(), 'close')));
  }

  async #relayTo(host: string, port: number): Promise<number> {
    // Half-open, so that data still in the line arrives after its sender has closed an idle connection.
    const server = createServer({ allowHalfOpen: true }, (device) => {
      const node = connect({ port, host, allowHalfOpen: true });
      this.#sockets.add(device).add(node);
      // A broken connection closes both ends, which the client then reports.
      void Promise.allSettled([
        pipeline(device, this.up.throttle(), node),
        pipeline(node, this.down.throttle(), device),
      ]);
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }
}
