import { request } from 'node:http';
import { connect, type Socket } from 'node:net';
import { sendRaw, type RawAnswer, type RawRequest } from '../support/enrolling/index.js';

/** Somebody on the internet, as the proxy before a guardian names them. */
export class Outsider {
  /** @param address - as a proxy writes it; with a port or not */
  constructor(readonly address: string) {}

  /** Sends a request as it is, from this address. */
  send(url: string, { headers = {}, ...rest }: RawRequest = {}): Promise<RawAnswer> {
    return sendRaw(url, { ...rest, headers: { ...headers, 'x-forwarded-for': this.address } });
  }

  /** Sends JSON. */
  post(url: string, body: unknown): Promise<RawAnswer> {
    return this.send(url, { content: JSON.stringify(body) });
  }

  /**
   * Announces a body and sends only its beginning.
   *
   * @returns code of the answer, which comes although the rest never does
   */
  begin(url: string, contentType: string, beginning: Uint8Array, announced: number): Promise<unknown> {
    const headers = { 'content-type': contentType, 'content-length': announced, 'x-forwarded-for': this.address };
    return new Promise((resolve, reject) => {
      const sent = request(url, { method: 'POST', headers }, (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.on('end', () => {
          sent.destroy();
          resolve((JSON.parse(text) as { code?: unknown }).code);
        });
      });
      sent.on('error', reject);
      sent.write(beginning);
    });
  }
}

/** Opens a connection and begins a request whose body never ends. */
export function holdOpen(url: string): Socket {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  // It is cut off in the end.
  socket.on('error', () => undefined);
  const head = ['POST /v1/statements HTTP/1.1', `host: ${hostname}:${port}`, 'content-type: application/json'];
  socket.write(`${[...head, 'content-length: 200000'].join('\r\n')}\r\n\r\n{`);
  return socket;
}
