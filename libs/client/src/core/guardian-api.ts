/** Typed client for one guardian's public API. */
import { type Rng, inSteps } from '@wardkeep/crypto/internal';
import * as protocol from '@wardkeep/protocol/internal';
import { refuseEarlyFederation } from '@wardkeep/protocol/internal/early-format';
import type { ClientContext } from './context.js';
import { withoutRefusedHints } from './hints.js';
import { InvalidAnswerError, UnreachableError } from './guardian-errors.js';
import { MAX_RESPONSE_BYTES } from './response-body.js';
import { problemOf, unverifiedError } from './response-errors.js';
import type { ResponseMemory } from './response-memory.js';
import { transferTimeMs } from './stall-timer.js';
import { joinUrl, TransportError, type GuardianTransport, type TransportResponse } from './transport.js';

type PublicApi = typeof protocol.PUBLIC_API;
type PublicRoute = keyof PublicApi;
type BodyOf<R extends PublicRoute> = protocol.BodyOf<PublicApi[R]>;
type ResponseOf<R extends PublicRoute> = protocol.ResponseOf<PublicApi[R]>;

/** Timeout and cancellation of one request. */
export interface RequestOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
  /** Size and progress listener of a large payload. With it, `timeoutMs` limits the time without progress. */
  readonly payload?: { readonly bytes: number; readonly onBytes: (bytes: number) => void };
  /** Lets the response leave out what the device has, on a route whose body has `known`. */
  readonly memory?: ResponseMemory;
}

/** Finds guardians whose address has changed. */
export interface GuardianLocator {
  /** True once a lookup has found a verified chain that is longer than the one the operation began with. */
  readonly isOutdated: boolean;
  /** The thresholds of the config whose guardians it finds. */
  readonly size: protocol.FederationSize;
  /** Creates API clients that follow address changes. */
  callsTo(indexes: readonly number[], transportTo: (index: number) => GuardianTransport): readonly GuardianApi[];
  /** Points a guardian's client at a newer address. Resolves to false if there is none. */
  findNewer(context: ClientContext, guardian: GuardianApi): Promise<boolean>;
  /** Stores newly learned announcements, if the device has joined the federation. */
  save(context: Pick<ClientContext, 'store'>): Promise<void>;
}

/** The key that must sign a guardian's responses, and the source of nonces. */
interface ExpectedSigner {
  readonly key: string;
  readonly rng: Rng;
}

/** Their content verifies itself, and a device needs them to learn the guardians' keys. */
const UNSIGNED_ROUTES: ReadonlySet<PublicRoute> = new Set(['federation', 'currency', 'kemKeys']);
const DEFAULT_TIMEOUT_MS = 15_000;

/**
 * Typed client for one guardian. Responses are parsed but not trusted: callers verify the signed statements in them.
 * Every method can throw RefusedError, UnreachableError, MovedError, or InvalidAnswerError for a malformed response.
 * `federation` also throws ProtocolError NODE_EARLY_FORMAT.
 */
export class GuardianApi {
  readonly index: number;
  readonly transport: GuardianTransport;
  /** Finds the guardian's new address; null for a node of an invite. */
  readonly places: GuardianLocator | null;
  /** Null for a node that is asked only for the membership: an invite's, or a former guardian. */
  readonly #signer: ExpectedSigner | null;
  #urls: readonly string[];
  /** Position of the URL that last worked. */
  #preferred = 0;

  /** `index` is negative for an invite's node whose index is not yet known. `urls` are in order of preference. */
  constructor(
    index: number,
    urls: readonly string[],
    transport: GuardianTransport,
    places: GuardianLocator | null = null,
    signer: ExpectedSigner | null = null,
  ) {
    this.#signer = signer;
    this.index = index;
    this.transport = transport;
    this.places = places;
    this.#urls = urls;
  }

  /** The guardian's current URLs, in order of preference. */
  get urls(): readonly string[] {
    return this.#urls;
  }

  /** Sends further requests to new URLs. */
  moveTo(urls: readonly string[]): void {
    if (urls.join(' ') === this.#urls.join(' ')) return;
    this.#urls = urls;
    this.#preferred = 0;
  }

  /** Fetches the node's config chain and URL announcements. */
  federation(options?: RequestOptions): Promise<ResponseOf<'federation'>> {
    return this.#call('federation', undefined, options);
  }

  /** Fetches a freshness proof: the node's signature over its current epoch and a nonce. */
  currency(body: BodyOf<'currency'>, options?: RequestOptions): Promise<ResponseOf<'currency'>> {
    return this.#call('currency', body, options);
  }

  /** Fetches guardians' X-Wing keys by the digests in their cards. */
  kemKeys(body: BodyOf<'kemKeys'>, options?: RequestOptions): Promise<ResponseOf<'kemKeys'>> {
    return this.#call('kemKeys', body, options);
  }

  /** Asks whether an invite admits a new owner. */
  checkInvite(body: BodyOf<'checkInvite'>, options?: RequestOptions): Promise<ResponseOf<'checkInvite'>> {
    return this.#call('checkInvite', body, options);
  }

  /** Stages a backup version and returns the receipt. */
  stage(body: BodyOf<'stage'>, options?: RequestOptions): Promise<ResponseOf<'stage'>> {
    return this.#call('stage', body, options);
  }

  /** Commits a staged version. */
  commit(body: BodyOf<'commit'>, options?: RequestOptions): Promise<ResponseOf<'commit'>> {
    return this.#call('commit', body, options);
  }

  /** Fetches proofs of possession and claims for one owner key. */
  checkUp(body: BodyOf<'checkUp'>, options?: RequestOptions): Promise<ResponseOf<'checkUp'>> {
    return this.#call('checkUp', body, options);
  }

  /** Submits statements and returns a result for each. */
  carry(body: BodyOf<'carry'>, options?: RequestOptions): Promise<ResponseOf<'carry'>> {
    return this.#call('carry', body, options);
  }

  /** Opens a claim. */
  openClaim(body: BodyOf<'openClaim'>, options?: RequestOptions): Promise<ResponseOf<'openClaim'>> {
    return this.#call('openClaim', body, options);
  }

  /** Submits the list of a claim's documents, with their keys. */
  nameEvidence(body: BodyOf<'nameEvidence'>, options?: RequestOptions): Promise<ResponseOf<'nameEvidence'>> {
    return this.#call('nameEvidence', body, options);
  }

  /** Uploads one encrypted document. */
  evidence(body: BodyOf<'evidence'>, options?: RequestOptions): Promise<ResponseOf<'evidence'>> {
    return this.#call('evidence', body, options);
  }

  /** Fetches this node's view of a claim. */
  queryClaim(body: BodyOf<'queryClaim'>, options?: RequestOptions): Promise<ResponseOf<'queryClaim'>> {
    return this.#call('queryClaim', body, options);
  }

  /** Fetches this node's record of an estate, sealed. */
  estateRecord(body: BodyOf<'estateRecord'>, options?: RequestOptions): Promise<ResponseOf<'estateRecord'>> {
    return this.#call('estateRecord', body, options);
  }

  /** Requests a ticket for a guess. An ATTEMPT_TAKEN rejection has `ticket` in its extras. */
  ticket(body: BodyOf<'ticket'>, options?: RequestOptions): Promise<ResponseOf<'ticket'>> {
    return this.#call('ticket', body, options);
  }

  /** Requests the node's OPRF evaluation and its proof. */
  evaluate(body: BodyOf<'evaluate'>, options?: RequestOptions): Promise<ResponseOf<'evaluate'>> {
    return this.#call('evaluate', body, options);
  }

  /** Requests the rehearsal counter. */
  queryRehearsal(body: BodyOf<'queryRehearsal'>, options?: RequestOptions): Promise<ResponseOf<'queryRehearsal'>> {
    return this.#call('queryRehearsal', body, options);
  }

  /** Requests a ticket for a rehearsal. */
  ticketRehearsal(body: BodyOf<'ticketRehearsal'>, options?: RequestOptions): Promise<ResponseOf<'ticketRehearsal'>> {
    return this.#call('ticketRehearsal', body, options);
  }

  /** Requests the evaluation of a rehearsal. */
  evaluateRehearsal(
    body: BodyOf<'evaluateRehearsal'>,
    options?: RequestOptions,
  ): Promise<ResponseOf<'evaluateRehearsal'>> {
    return this.#call('evaluateRehearsal', body, options);
  }

  /** Requests the node's parts, sealed to the session key. */
  release(body: BodyOf<'release'>, options?: RequestOptions): Promise<ResponseOf<'release'>> {
    return this.#call('release', body, options);
  }

  async #call<R extends PublicRoute>(
    route: R,
    body: object | undefined,
    options: RequestOptions = {},
  ): Promise<ResponseOf<R>> {
    const { known = [], parts } = options.memory?.offer() ?? {};
    const hinted = known.length === 0 ? body : { ...body, known };
    const first = await this.#send(route, hinted, options);
    const plain = withoutRefusedHints(hinted, first);
    const response = plain === null ? first : await this.#send(route, plain, options);
    if (response.status >= 400) throw problemOf(this.index, response);
    const whole = parts ? protocol.restoreKnownParts(response.body, parts, MAX_RESPONSE_BYTES) : response.body;
    const parsed = protocol.PUBLIC_API[route].response.safeParse(whole);
    if (!parsed.success) {
      if (route === 'federation') refuseEarlyFederation(response.body);
      const where = parsed.error.issues[0]?.path.map(String).join('.') ?? '';
      throw new InvalidAnswerError(this.index, 'ANSWER_MALFORMED', `${route} response is malformed at "${where}"`);
    }
    options.memory?.learn(whole as object);
    return parsed.data as ResponseOf<R>;
  }

  /** Tries each URL in turn, starting with the one that last worked. The timeout is divided among them. */
  async #send(route: PublicRoute, content: object | undefined, options: RequestOptions): Promise<TransportResponse> {
    const { method, path } = protocol.PUBLIC_API[route];
    const timeoutMs = Math.ceil((options.timeoutMs ?? DEFAULT_TIMEOUT_MS) / Math.max(1, this.#urls.length));
    const { payload, signal } = options;
    const timing =
      payload === undefined
        ? { timeoutMs }
        : {
            timeoutMs: timeoutMs + transferTimeMs(payload.bytes),
            transfer: { stallMs: timeoutMs, onBytes: payload.onBytes },
          };
    const signer = UNSIGNED_ROUTES.has(route) ? null : this.#signer;
    if (signer === null && !UNSIGNED_ROUTES.has(route)) throw new Error(`${route} needs the guardian's signing key`);
    const body = signer && content ? protocol.withSignatureRequest(content, signer.key, signer.rng) : content;
    let last: unknown;
    let unverified: Error | undefined;
    for (const [at, base] of this.#urlsInOrder()) {
      const url = joinUrl(base, path);
      try {
        const response = await this.transport.send({ url, method, path, body, signal, ...timing });
        const check = signer
          ? await inSteps(() => protocol.checkResponse({ path, body: body ?? {} }, response, [signer.key]))
          : 'valid';
        if (check === 'valid') {
          this.#preferred = at;
          return response;
        }
        unverified ??= unverifiedError(this.index, response, check);
      } catch (error) {
        last = error;
      }
      if (signal?.aborted === true) break;
    }
    if (unverified !== undefined) throw unverified;
    const timedOut = last instanceof TransportError && last.kind === 'timeout';
    throw new UnreachableError(this.index, timedOut ? 'GUARDIAN_TIMEOUT' : 'GUARDIAN_UNREACHABLE', { cause: last });
  }

  #urlsInOrder(): readonly (readonly [at: number, url: string])[] {
    const numbered = this.#urls.map((url, at) => [at, url] as const);
    return [...numbered.slice(this.#preferred), ...numbered.slice(0, this.#preferred)];
  }
}
