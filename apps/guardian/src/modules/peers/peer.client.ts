import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import {
  checkResponse,
  encodeBodyWhole,
  hasGuardian,
  type Membership,
  PEER_API,
  PEER_HEADER,
  type PeerBody,
  type PeerResult,
  type PeerRoute,
  PUBLIC_API,
  responseKeysOf,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { RNG } from '../../platform/clock/rng.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { FederationService } from '../membership/federation.service.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { NodeClient } from './node.client.js';
import { signPeerHeader } from './peer-header.js';
import { PeerStatusService } from './peer-status.service.js';
import { findAdvice, PeerUnreachableError } from './transport.js';

interface PeerCallOptions {
  /** Applies to each URL that is tried. Defaults to 10 s. */
  readonly timeoutMs?: number;
  readonly isDownload?: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** Sends signed requests to other guardians at their newest announced URLs. */
@Injectable()
export class PeerClient {
  constructor(
    private readonly federation: FederationService,
    private readonly keystore: Keystore,
    private readonly announcements: AnnouncementRepository,
    private readonly nodes: NodeClient,
    private readonly status: PeerStatusService,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
  ) {}

  /**
   * Calls a guardian and parses its response, which is still untrusted.
   *
   * @throws ZodError for a malformed response, and the errors of {@link post}.
   */
  async call<Name extends PeerRoute>(
    index: number,
    route: Name,
    body: PeerBody<Name>,
    options?: PeerCallOptions,
  ): Promise<PeerResult<Name>> {
    const parsed = await this.safeCall(index, route, body, options);
    if (!parsed.success) throw parsed.error;
    return parsed.data;
  }

  /** Like {@link call}, but a malformed response is a result and not an error, as with zod's `safeParse`. */
  async safeCall<Name extends PeerRoute>(
    index: number,
    route: Name,
    body: PeerBody<Name>,
    options?: PeerCallOptions,
  ): Promise<z.ZodSafeParseResult<PeerResult<Name>>> {
    const { path, response } = PEER_API[route];
    return response.safeParse(await this.post(index, path, body, options)) as z.ZodSafeParseResult<PeerResult<Name>>;
  }

  /**
   * Sends a signed POST to a guardian. If the peer rejects the keys, the request is repeated with those of the previous
   * epoch: the peer may have reverted to that epoch, and this node may need to learn that from it. The keys that may
   * sign the response stay the same, because a proxy can fake that rejection.
   *
   * @param path - Starts with `/peer/`.
   * @param content - The body. A `payload` member of bytes is sent raw.
   * @returns The response's JSON, unparsed and untrusted.
   * @throws PeerRejectedError with the peer's code, PeerUnreachableError, ProblemError NOT_SEALED.
   */
  async post(index: number, path: string, content: unknown, options: PeerCallOptions = {}): Promise<unknown> {
    const membership = await this.federation.current();
    const call = { ...options, signers: responseKeysOf(membership, index) };
    try {
      return await this.#postIn(membership, index, path, content, call);
    } catch (error) {
      const before = membership.chain.at(-2)?.config;
      const isKnown = findAdvice(error) === 'PEER_UNAUTHENTICATED';
      if (!isKnown || before === undefined || !hasGuardian(before, index) || this.federation.findSelf(before) === null)
        throw error;
      return this.#postIn(membership.asOf(before.id), index, path, content, call);
    }
  }

  async #postIn(
    membership: Membership,
    index: number,
    path: string,
    content: unknown,
    { signers, ...options }: PeerCallOptions & { readonly signers: readonly string[] },
  ): Promise<unknown> {
    const { signingKey: recipientKey } = membership.getMember(index);
    const { index: own, epoch } = this.federation.ownPosition(membership);
    const key = this.keystore.signingKey(epoch);
    const body = encodeBodyWhole(content);
    const urls = await this.urlsOf(membership, index);
    let [timestamp, signedAt, peerHeader] = [0, 0, ''];
    try {
      const response = await this.nodes.call(urls, path, {
        method: 'POST',
        body,
        timeoutMs: options.timeoutMs,
        isDownload: options.isDownload,
        signal: options.signal,
        // Signed again for each URL, because the peer may have consumed the previous nonce.
        headers: () => {
          const request = { method: 'POST', path, recipientKey, body: body.bytes };
          [timestamp, signedAt] = [this.clock.now(), performance.now()];
          peerHeader = signPeerHeader(request, own, key, timestamp, this.rng.bytes(16));
          return { [PEER_HEADER]: peerHeader };
        },
        isAuthentic: (received) => checkResponse({ path, peerHeader }, received, signers) === 'valid',
      });
      this.status.noteTimestamp(index, timestamp, signedAt);
      await this.status.noteSuccess(index, { latencyMs: response.elapsedMs });
      return response.body;
    } catch (error) {
      if (findAdvice(error) !== undefined) this.status.noteResponse(index);
      else if (error instanceof PeerUnreachableError && options.signal?.aborted !== true)
        this.status.noteFailure(index);
      throw error;
    }
  }

  /**
   * Submits statement envelopes to a guardian's public relay endpoint, without authentication.
   *
   * @throws PeerRejectedError, PeerUnreachableError, ProblemError NOT_SEALED.
   */
  async submit(index: number, statements: readonly string[], options: PeerCallOptions = {}): Promise<void> {
    const urls = await this.urlsOf(await this.federation.current(), index);
    const { method, path } = PUBLIC_API.carry;
    await this.nodes.call(urls, path, { method, body: encodeBodyWhole({ statements }), ...options });
  }

  private async urlsOf(membership: Membership, index: number): Promise<readonly string[]> {
    return (await this.announcements.findFirst(membership.keysOfMember(index)))?.body.urls ?? [];
  }
}
