import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** The traffic that a connection loses from the first client message that contains a text. */
interface Trap {
  readonly text: string;
  /** `request`: the server never gets it. `half`: the server gets all but its end. `response`: the server gets it. */
  readonly loses: 'request' | 'half' | 'response';
  /** The trap is armed only after the connection has sent this text. */
  readonly after?: string;
}

/** Bytes of the Execute and Sync messages that end a prepared statement. */
const STATEMENT_END = 15;

/** A TCP proxy in front of a test's PostgreSQL. A silenced connection drops all traffic and stays open on both sides. */
export class BlackHole {
  readonly #server = createServer({ allowHalfOpen: true }, (client) => this.#relay(client));
  readonly #sockets = new Set<Socket>();
  readonly #silent = new WeakSet<Socket>();
  #trap: (Trap & { onSprung(): void }) | undefined;
  /** Whether new connections are silent too. */
  isDown = false;
  url = '';

  private constructor(private readonly port: number) {}

  static async before(url: string): Promise<BlackHole> {
    const address = new URL(url);
    const proxy = new BlackHole(Number(address.port));
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    address.port = String((proxy.#server.address() as AddressInfo).port);
    proxy.url = address.href;
    return proxy;
  }

  /** Silences every open connection for good. */
  silence(): void {
    for (const socket of this.#sockets) this.#silent.add(socket);
  }

  /** Silences every open connection when one of them sends a text, and resolves then. */
  silenceAt(trap: Trap): Promise<void> {
    return new Promise((onSprung) => (this.#trap = { ...trap, onSprung }));
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
  }

  #relay(client: Socket): void {
    const server = connect({ port: this.port, host: '127.0.0.1', noDelay: true });
    client.setNoDelay();
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      this.#sockets.add(from);
      if (this.isDown) this.#silent.add(from);
      const hangUp = (): void => {
        if (!this.#silent.has(from)) to.end();
      };
      from.on('error', hangUp).on('end', hangUp);
    }
    let isArmed = false;
    server.on('data', (bytes) => this.#silent.has(server) || client.write(bytes));
    client.on('data', (bytes: Buffer) => {
      if (this.#silent.has(client)) return;
      const trap = this.#trap;
      isArmed ||= trap !== undefined && bytes.includes(trap.after ?? '');
      if (trap === undefined || !isArmed || !bytes.includes(trap.text)) {
        server.write(bytes);
        return;
      }
      this.#trap = undefined;
      this.silence();
      trap.onSprung();
      if (trap.loses !== 'request') server.write(trap.loses === 'half' ? bytes.subarray(0, -STATEMENT_END) : bytes);
    });
  }
}
