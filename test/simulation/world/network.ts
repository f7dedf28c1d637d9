import { clientContext, type ClientContext, memoryStore, TransportError, systemClock } from '@wardkeep/client/internal';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import type { Guardian } from './guardian.js';
import { serveHome } from './home-site.js';
import { type Request, type Response, shedResponse } from './http.js';
import { isReport } from './misreport.js';
import { PeerUnreachableError } from './product.js';
import { abortableSleep, sleep } from './virtual-time.js';

const LATENCY_MS = 2;
const SLOW_MS = 1500;
/** A prime, so that over a life every kind of request and every guardian is hit. */
const SHED_EVERY = 13;

export interface Mail {
  readonly from: string;
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly at: number;
  /** Whether its guardian was cut off from the others. */
  readonly isCutOff: boolean;
}

/** The simulated network between devices and guardians, and the mail that guardians sent. */
export class Network {
  readonly hosts = new Map<string, Guardian>();
  readonly mail: Mail[] = [];
  /** Slows the bulk transfers of a reshare, so that other commands overlap with it. */
  isReshareSlow = false;
  /** Drops every report on a backup's history, so that new guardians have incomplete records. */
  areReportsLost = false;
  /** Mail is deferred if the part of its address before the first dot is listed. */
  readonly fullMailboxes = new Set<string>();
  /** Devices' requests to this path arrive only at these guardians. */
  cut: { readonly path: string; readonly reached: readonly Guardian[] } | null = null;
  /** A guardian that devices can reach, but its peers cannot. */
  isolated: Guardian | null = null;
  /** By how many milliseconds the clocks of all devices are ahead. */
  deviceClockOffset = 0;
  #posts = 0;

  /** A new, empty device. Some of its requests are shed, as by an overloaded node. */
  device(): ClientContext {
    return clientContext({
      store: memoryStore(),
      clock: { ...systemClock, now: () => Date.now() + this.deviceClockOffset },
      transport: {
        send: async ({ url, method, body }) => {
          const { origin, pathname } = new URL(url);
          const { cut } = this;
          if (cut?.path === pathname && cut.reached.every((each) => each.url !== origin))
            throw new TransportError('failed');
          if (cut === null && method === 'POST' && ++this.#posts % SHED_EVERY === 0) return shedResponse();
          const response = await this.#deliver(url, {
            method,
            body: body === undefined ? body : encodeBodyWhole(body),
          });
          if (response === null) throw new TransportError('failed');
          return response;
        },
      },
    });
  }

  /** Implements `PeerTransport.send`. */
  async sendToPeer(
    from: Guardian,
    request: Omit<Request, 'path'> & { readonly url: string; readonly signal?: AbortSignal },
  ) {
    const { origin, pathname } = new URL(request.url);
    const page = serveHome(request.url);
    if (page !== null) return { ...page, elapsedMs: LATENCY_MS };
    if (this.isReshareSlow && pathname.startsWith('/peer/v1/reshare/')) await sleep(SLOW_MS);
    const isIsolated = this.isolated === from || this.isolated?.url === origin;
    const isLost = !from.isUp || isIsolated || (this.areReportsLost && isReport(pathname));
    const response = isLost ? null : await this.#deliver(request.url, request, request.signal);
    if (response === null) throw new PeerUnreachableError('CONNECTION_FAILED', `${origin} does not respond`);
    return { ...response, elapsedMs: LATENCY_MS };
  }

  /** @returns null if the host is down, or crashes or is given up on before it has responded */
  async #deliver(url: string, request: Omit<Request, 'path'>, signal?: AbortSignal): Promise<Response | null> {
    await sleep(LATENCY_MS);
    const { origin, pathname, search } = new URL(url);
    const host = this.hosts.get(origin);
    if (host?.isUp !== true) return null;
    const response = await host.serve('public', { ...request, path: pathname + search });
    if (host.lie !== 'stalls') return response;
    return abortableSleep(SLOW_MS, undefined, signal && { signal }).then(
      () => response,
      () => null,
    );
  }
}
