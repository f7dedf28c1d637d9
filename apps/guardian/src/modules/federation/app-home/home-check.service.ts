import { Injectable } from '@nestjs/common';
import type { HomeRequest } from '@wardkeep/operator';
import {
  type FederationPolicies,
  type HomeChoice,
  isLoopbackUrl,
  isOnHostOf,
  parseNodeAddress,
} from '@wardkeep/protocol/internal';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { defineProblems, fromInput } from '../../../platform/problem/index.js';
import { PeerTransport, PeerUnreachableError } from '../../peers/transport.js';

const reject = defineProblems({
  /** Outside a trial, the app's home is on a guardian's host, or on loopback. */
  HOME_HOST_REFUSED: 422,
  /** The address of the app's home does not respond with the app. */
  HOME_NOT_APP: 422,
});

const TIMEOUT_MS = 10_000;
const MAX_PAGE_BYTES = 1024 * 1024;
/** In the app's `index.html`, and in no page of a guardian. A host's minifier may drop the quotes. */
const MARKER = /<meta\s+name=["']?application-name["']?\s+content=["']?Wardkeep["'\s/>]/;

export interface GuardianHosts {
  readonly name: string;
  readonly urls: readonly string[];
}

/** @throws ProblemError ADDRESS_INVALID, ADDRESS_INSECURE. */
export async function parseHome({ url, holder }: HomeRequest): Promise<HomeChoice> {
  const address = await fromInput(() => parseNodeAddress(url));
  return { url: address.replace(/\/+index\.html$/, ''), holder };
}

/** @throws ProblemError HOME_HOST_REFUSED if, outside a trial, one of the guardians holds the home's host. */
export function requireOwnHost(url: string, guardians: readonly GuardianHosts[], { trial }: FederationPolicies): void {
  if (trial === true) return;
  const holder = guardians.find(({ urls }) => urls.some((each) => isOnHostOf(url, each)));
  if (holder === undefined) return;
  const risk = "who could read owners' secrets there";
  throw reject('HOME_HOST_REFUSED', `the app's home ${url} is on the host of the guardian ${holder.name}, ${risk}`);
}

/** Checks an address before this guardian signs it as the app's home. It catches mistakes, not a dishonest holder. */
@Injectable()
export class HomeCheckService {
  constructor(
    private readonly config: NodeConfig,
    private readonly transport: PeerTransport,
  ) {}

  /** @throws ProblemError HOME_HOST_REFUSED, HOME_NOT_APP. */
  async ensure(url: string, guardians: readonly GuardianHosts[], policies: FederationPolicies): Promise<void> {
    // No card tells the address of an admin app, so each node checks its own.
    const { name, internetAdmin } = this.config.file;
    const admin = internetAdmin === undefined ? [] : [{ name, urls: [internetAdmin.url] }];
    requireOwnHost(url, [...guardians, ...admin], policies);
    // Guardians who are all on loopback serve nobody beyond their machine, whatever their waiting periods.
    const isTrial = policies.trial === true || guardians.every(({ urls }) => urls.every(isLoopbackUrl));
    if (!isTrial && isLoopbackUrl(url))
      throw reject('HOME_HOST_REFUSED', `outside a trial, the app's home must not be on loopback, got ${url}`);
    await this.#requireApp(url);
  }

  async #requireApp(url: string): Promise<void> {
    const notApp = (why: string): Error => reject('HOME_NOT_APP', `${url} does not serve the app: ${why}`);
    const request = { method: 'GET', url: `${url}/`, headers: { accept: 'text/html' } } as const;
    const { status, bytes } = await this.transport
      .send({ ...request, timeoutMs: TIMEOUT_MS, maxResponseBytes: MAX_PAGE_BYTES })
      .catch((error: unknown) => {
        if (!(error instanceof PeerUnreachableError)) throw error;
        throw notApp(error.code === 'ANSWER_TOO_LARGE' ? 'its page is too large' : error.message);
      });
    if (status >= 300 && status < 400) throw notApp('it redirects, so name the address at which a browser arrives');
    if (status !== 200) throw notApp(`it responds with status ${status}`);
    if (!MARKER.test(new TextDecoder().decode(bytes))) throw notApp('it shows another page');
  }
}
