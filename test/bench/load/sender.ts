import { Agent, request } from 'node:http';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';

/** Bounds the generator. Further requests wait for a connection, and that wait counts as latency. */
const MAX_CONNECTIONS = 400;

/** A request whose body is already encoded. */
export interface Prepared {
  readonly path: string;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly bytes: Uint8Array;
}

/** Encodes a request, so that sending it costs the generator little. */
export function prepare(path: string, body: object): Prepared {
  const { type, bytes } = encodeBodyWhole(body);
  return { path, bytes, headers: { 'content-type': type, 'content-length': bytes.length } };
}

/** Sends requests to the processes of a node over connections that stay open. */
export class Sender {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: MAX_CONNECTIONS, maxFreeSockets: MAX_CONNECTIONS });

  /**
   * @param ports - of the public listeners, on loopback
   * @param localAddress - the client's own address
   */
  constructor(
    private readonly ports: readonly number[],
    private readonly localAddress?: string,
  ) {}

  /**
   * @param turn - selects the process
   * @returns the response's JSON, or null if the request was shed
   * @throws Error for any other failure, including a 429 or 503 without `Retry-After`
   */
  send({ path, headers, bytes }: Prepared, turn = 0): Promise<string | null> {
    const port = this.ports[turn % this.ports.length];
    return new Promise((resolve, reject) => {
      const { localAddress } = this;
      const options = { host: '127.0.0.1', port, localAddress, path, method: 'POST', headers, agent: this.#agent };
      const sent = request(options, (response) => {
        const chunks: Buffer[] = [];
        response.on('error', reject).on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('end', () => {
          const status = response.statusCode ?? 0;
          const [text = ''] = Buffer.concat(chunks).toString().split('\n', 1);
          const isShed = /"code":"(OVERLOADED|RATE_LIMITED)"/.test(text) && 'retry-after' in response.headers;
          if (status < 300) resolve(text);
          else if (isShed && (status === 429 || status === 503)) resolve(null);
          else reject(new Error(`${path} failed: ${text}`));
        });
      });
      sent.on('error', reject).end(bytes);
    });
  }

  /** Sends a request that must not be shed, and parses the response. */
  async call<T>(prepared: Prepared, turn = 0): Promise<T> {
    const text = await this.send(prepared, turn);
    if (text === null) throw new Error(`${prepared.path} was shed`);
    return JSON.parse(text) as T;
  }

  close(): void {
    this.#agent.destroy();
  }
}

/** Runs `work` with a sender of its own, so that no connection idles long enough for the node to close it. */
export async function withSender<T>(
  ports: readonly number[],
  work: (sender: Sender) => Promise<T>,
  localAddress?: string,
): Promise<T> {
  const sender = new Sender(ports, localAddress);
  try {
    return await work(sender);
  } finally {
    sender.close();
  }
}
