import { clientContext, type ClientContext, memoryStore, TransportError } from '@wardkeep/client/internal';
import { encodeBodyWhole, parseEnvelope } from '@wardkeep/protocol/internal';
import type { Federation } from '../simulation/world/federation.js';
import { sleep } from '../simulation/world/virtual-time.js';

/** A device's connection fails during one round of requests. */
export interface Cut {
  /** The route and the number of the request to it, such as `/v1/enrolments/commit#1`. */
  readonly round: string;
  /** How many guardians still get that request. If all do, their responses are lost. */
  readonly reached: number;
}

/** The connection of one person's devices. */
export class Connection {
  /** The rounds since the last {@link reset}. */
  readonly rounds = new Set<string>();
  /** Every version that a device has tried to stage. */
  readonly manifestIds = new Set<string>();
  readonly #counts = new Map<string, number>();
  #cut: Cut | null = null;

  constructor(private readonly federation: Federation) {}

  /** Restores the connection, until the given cut. */
  reset(cut: Cut | null = null): void {
    this.#cut = cut;
    this.rounds.clear();
    this.#counts.clear();
  }

  newDevice(): Promise<ClientContext> {
    const send: ClientContext['transport']['send'] = async ({ url, method, body }) => {
      const { origin, pathname, search } = new URL(url);
      const position = this.federation.guardians.findIndex((guardian) => guardian.url === origin);
      const fate = method === 'POST' ? this.#fateOf(position, pathname) : 'answered';
      if (pathname === '/v1/enrolments/stage')
        this.manifestIds.add(parseEnvelope((body as { manifest: string }).manifest).id);
      await sleep(2);
      const request = { method, path: pathname + search, body: body === undefined ? body : encodeBodyWhole(body) };
      const response = fate === 'lost' ? null : await this.federation.guardians[position]!.serve('public', request);
      if (response === null || fate === 'unanswered') throw new TransportError('failed');
      return response;
    };
    return this.federation.connect(clientContext({ store: memoryStore(), transport: { send } }));
  }

  #fateOf(position: number, path: string): 'answered' | 'unanswered' | 'lost' {
    const count = (this.#counts.get(`${position}${path}`) ?? 0) + 1;
    this.#counts.set(`${position}${path}`, count);
    const round = `${path}#${count}`;
    this.rounds.add(round);
    const cut = this.#cut;
    if (cut === null || !this.rounds.has(cut.round)) return 'answered';
    if (round !== cut.round || position >= cut.reached) return 'lost';
    return cut.reached === this.federation.guardians.length ? 'unanswered' : 'answered';
  }
}
