import { clientContext, type ClientContext, memoryStore, TransportError } from '@wardkeep/client/internal';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import type { Federation } from '../simulation/world/federation.js';
import { PeerUnreachableError } from '../simulation/world/product.js';
import { abortableSleep } from '../simulation/world/virtual-time.js';

const PEER_TIMEOUT_MS = 10_000;

/** The line between devices and guardians. It counts what crosses it, and makes guardians slow. */
export class Line {
  /** The bodies of requests and responses. */
  bytes = 0;
  responseHeaderBytes = 0;
  requests = 0;
  /** Requests that are neither answered nor given up. Each would keep a process alive. */
  open = 0;
  /** By guardian index, the milliseconds that a request takes. */
  delays: Readonly<Record<number, number>> = {};

  constructor(private readonly federation: Federation) {
    const { network } = federation.site;
    const sendToPeer = network.sendToPeer.bind(network);
    // A guardian who hangs for devices hangs for his peers too.
    network.sendToPeer = async (from, request) => {
      const at = federation.guardians.findIndex(({ url }) => request.url.startsWith(`${url}/`));
      if (this.delays[at + 1] !== Infinity) return sendToPeer(from, request);
      await abortableSleep(PEER_TIMEOUT_MS, undefined, request.signal && { signal: request.signal }).catch(() => null);
      throw new PeerUnreachableError('CONNECTION_FAILED', 'the guardian hangs');
    };
  }

  /** A device that has joined. */
  newDevice(): Promise<ClientContext> {
    return this.federation.connect(this.deviceWith(null));
  }

  /** A device in a new process: it shares nothing with an earlier one but the stored text. */
  deviceWith(stored: string | null): ClientContext {
    return clientContext({ store: memoryStore(stored), transport: { send: (request) => this.#send(request) } });
  }

  async #send({ url, method, body, signal, timeoutMs }: Parameters<ClientContext['transport']['send']>[0]) {
    const { origin, pathname } = new URL(url);
    const at = this.federation.guardians.findIndex((guardian) => guardian.url === origin);
    const [sent, delayMs] = [body === undefined ? body : encodeBodyWhole(body), this.delays[at + 1] ?? 2];
    this.open++;
    await abortableSleep(Math.min(delayMs, timeoutMs), undefined, signal && { signal }).finally(() => this.open--);
    if (delayMs > timeoutMs) throw new TransportError('timeout');
    const guardian = this.federation.guardians[at]!;
    const response = guardian.isUp ? await guardian.serve('public', { method, path: pathname, body: sent }) : null;
    if (response === null) throw new TransportError('failed');
    this.requests++;
    this.responseHeaderBytes += response.headerBytes ?? 0;
    this.bytes += (sent?.bytes.length ?? 0) + encodeBodyWhole(response.body).bytes.length;
    return response;
  }
}
