import { Inject, Injectable } from '@nestjs/common';
import type { ReplicationView } from '@wardkeep/operator';
import {
  type GuardianIndex,
  parseGuardianIndex,
  type PeerBody,
  type PeerResult,
  type PeerRoute,
} from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { FederationService } from '../membership/federation.service.js';
import { DOWNLOAD } from '../peers/node.client.js';
import { PeerClient } from '../peers/peer.client.js';
import { isPeerFailure, PeerRejectedError } from '../peers/transport.js';

/** The reason why a peer's holdings are unknown. */
export type Cause = ReplicationView['unknown'][number]['cause'];
type Outcome<T> = { readonly response: T; readonly cause: null } | { readonly response: null; readonly cause: Cause };

/** Sends health requests to the other current guardians. Peer failures are logged and returned, not thrown. */
@Injectable()
export class HealthClient {
  constructor(
    private readonly federation: FederationService,
    private readonly peers: PeerClient,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async listPeers(): Promise<GuardianIndex[]> {
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    return membership.current.guardians.flatMap(({ index }) => (index === own ? [] : parseGuardianIndex(index)));
  }

  async request<Name extends PeerRoute>(
    peer: number,
    route: Name,
    body: PeerBody<Name>,
    signal?: AbortSignal,
  ): Promise<Outcome<PeerResult<Name>>> {
    try {
      const parsed = await this.peers.safeCall(peer, route, body, { ...DOWNLOAD, signal });
      if (parsed.success) return { response: parsed.data, cause: null };
      this.log.warn({ peer, route, issue: parsed.error.issues[0] }, 'peer sent an invalid response');
      return { response: null, cause: 'invalid' };
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      signal?.throwIfAborted();
      this.log.debug({ peer, route, err: error }, 'health request to a peer failed');
      return { response: null, cause: error instanceof PeerRejectedError ? 'refused' : 'unreachable' };
    }
  }
}
