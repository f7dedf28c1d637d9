import {
  fetchTransport,
  type GuardianTransport,
  type TransportResponse,
  type TransportRequest,
} from '@wardkeep/client/internal';
import { contentOf, sendRaw, type RawAnswer } from './raw-http.js';
import { mutateBody } from './mutate-body.js';

/** What became of the spoilt forms of one request. */
export interface MutationResults {
  /** The good request, without its request for a signature. */
  readonly request: TransportRequest;
  /** Answers to its spoilt forms, all of them sent before it. */
  readonly answers: readonly { readonly how: string; readonly answer: RawAnswer }[];
}

interface Deferred {
  readonly promise: Promise<MutationResults>;
  readonly resolve: (spoiling: Promise<MutationResults>) => void;
}

function defer(): Deferred {
  let resolve: Deferred['resolve'] = () => undefined;
  const promise = new Promise<MutationResults>((done) => (resolve = done));
  return { promise, resolve };
}

/**
 * Sends the first request of every route to one guardian in all its spoilt forms, and only then as it is. Requests to
 * the other guardians wait for that, so that none of them tells it anything before.
 */
export class MutatingTransport implements GuardianTransport {
  readonly #honest = fetchTransport();
  readonly #routes = new Map<string, Deferred>();
  readonly #begun = new Set<string>();

  /** @param to - beginning of the guardian's URLs; the client must need all guardians for everything */
  constructor(private readonly to: string) {}

  async send(request: TransportRequest): Promise<TransportResponse> {
    const { url, path, method } = request;
    if (method === 'POST') {
      const isFirst = !this.#begun.has(path) && url.startsWith(this.to);
      if (isFirst) {
        this.#begun.add(path);
        this.#routeOf(path).resolve(this.#spoil(request));
      }
      await this.#routeOf(path).promise;
    }
    return this.#honest.send(request);
  }

  /** @returns what became of every route's request, by path */
  async mutationResults(): Promise<ReadonlyMap<string, MutationResults>> {
    const all = [...this.#routes].map(async ([path, { promise }]) => [path, await promise] as const);
    return new Map(await Promise.all(all));
  }

  #routeOf(path: string): Deferred {
    const known = this.#routes.get(path);
    if (known !== undefined) return known;
    const deferred = defer();
    this.#routes.set(path, deferred);
    return deferred;
  }

  async #spoil(request: TransportRequest): Promise<MutationResults> {
    const answers = [];
    // A request stays valid with another nonce or none.
    const { signResponse: _, ...content } = request.body as Record<string, unknown>;
    for (const { how, body } of mutateBody(content)) {
      answers.push({ how, answer: await sendRaw(request.url, contentOf(body)) });
    }
    return { request: { ...request, body: content }, answers };
  }
}
