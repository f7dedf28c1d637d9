import { Agent, type IncomingMessage, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  askingAhead,
  checkInvite,
  checkUp,
  clientContext,
  type ClientContext,
  enrol,
  fetchTransport,
  join,
  listUnreachableGuardians,
  memoryStore,
} from '@wardkeep/client/internal';
import { type IdentityInput, kemDigestsOf, LIVENESS_PATH } from '@wardkeep/protocol/internal';
import { MEMORABLE, secret } from '../enrolment/person.js';

/** Keeps the phones apart from the nodes, whose address has a reserve of connections. Only Linux has it without set-up. */
const HALL_ADDRESS = process.platform === 'linux' ? '127.0.0.2' : '127.0.0.1';
/** As in a browser. */
const CONNECTIONS_PER_HOST = 6;

/** What the phones of one meeting have met. */
export class Tally {
  requests = 0;
  /** Responses with status 429 or 503, and connections that were closed without a response. */
  refused = 0;
  /** Phones that showed a wait. */
  readonly waited = new Set<Phone>();
  readonly warnings: string[] = [];
}

export interface Member {
  readonly identity: IdentityInput;
  /** A slip, or an open invite. */
  readonly invite: string;
  readonly hasSentence: boolean;
}

/** A phone with connections of its own, which makes the calls of the portal's screens in their order. */
export class Phone {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS_PER_HOST, localAddress: HALL_ADDRESS });
  readonly #device: ClientContext;

  constructor(
    private readonly member: Member,
    private readonly tally: Tally,
  ) {
    this.#device = clientContext({
      store: memoryStore(),
      transport: fetchTransport((url, init) => this.#fetch(url as string, init ?? {})),
      onProgress: ({ state }) => {
        if (state === 'waiting') tally.waited.add(this);
      },
    });
  }

  /** The welcome, the seed screen, on which she spends `typingMs`, and the enrolment. */
  async enrol(typingMs: number): Promise<void> {
    const device = this.#device;
    const { identity, invite, hasSentence } = this.member;
    const { config, guardians } = await join(askingAhead(device, invite), invite);
    await checkInvite(device);
    this.#warnOf('down', await listUnreachableGuardians(device));
    await sleep(typingMs);
    // A browser's preconnect, and the keys that all phones of this process would otherwise fetch only once. Neither has to succeed.
    await Promise.allSettled([
      ...guardians.map(({ urls }) => this.#fetch(`${urls[0] ?? ''}${LIVENESS_PATH}`, {})),
      ...guardians.slice(0, 2).map((guardian) => guardian.kemKeys({ digests: kemDigestsOf(config) })),
    ]);
    const lock = hasSentence ? { memorable: MEMORABLE } : { lock: 'name' as const, savesKit: true };
    const { missing } = await enrol(device, { identity, secrets: [secret()], ...lock });
    this.#warnOf('without a part', missing);
  }

  /** The last screen, and after `readingMs` the list of backups. Each has its own check-up. */
  async lookAtBackups(readingMs: number): Promise<void> {
    await this.#checkUp();
    await sleep(readingMs);
    await this.#checkUp();
  }

  close(): void {
    this.#agent.destroy();
  }

  async #checkUp(): Promise<void> {
    const { outcomes } = await checkUp(this.#device);
    const unchecked = outcomes.filter(({ outcome }) => outcome !== 'ok').map(({ index }) => index);
    this.#warnOf('unchecked', unchecked);
  }

  #warnOf(what: string, indexes: readonly number[]): void {
    if (indexes.length > 0) this.tally.warnings.push(`guardians ${indexes.join(', ')} ${what}`);
  }

  async #fetch(url: string, { method = 'GET', headers = {}, body, signal }: RequestInit): Promise<Response> {
    const content = Buffer.from(await new Response(body).arrayBuffer());
    const options = {
      method,
      headers: headers as Record<string, string>,
      agent: this.#agent,
      ...(signal && { signal }),
    };
    this.tally.requests += 1;
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, options, resolve).on('error', reject).end(content);
    }).catch((error: unknown) => {
      if (signal?.aborted !== true) this.tally.refused += 1;
      throw error;
    });
    const { statusCode: status = 0 } = response;
    if (status === 429 || status === 503) this.tally.refused += 1;
    return new Response(await buffer(response), { status, headers: response.headers as Record<string, string> });
  }
}
