import { Injectable } from '@nestjs/common';
import type { FoundPeer } from '@wardkeep/operator';
import {
  type FederationResponse,
  isProtocolError,
  type Membership,
  NODE_API,
  parseEnvelopeOf,
  PUBLIC_API,
  type UrlAnnouncement,
  verifyMembership,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerRejectedError, PeerUnreachableError } from '../../peers/transport.js';

const reject = defineProblems({
  /** No node responds at the address. Nothing was saved. */
  ADDRESS_UNREACHABLE: 409,
  /** The address leads to another node than this one. Nothing was saved. */
  ADDRESS_NOT_OWN: 409,
  /** The address leads to no other guardian of this federation, or that guardian has not signed it. Nothing was saved. */
  ADDRESS_NOT_OF_PEER: 409,
});
const TIMEOUT_MS = 10_000;

/** Tests the addresses that an operator enters (docs/protocol/membership.md#addresses). */
@Injectable()
export class NewAddressService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly announcements: AnnouncementRepository,
    private readonly nodes: NodeClient,
    private readonly audit: AuditRepository,
  ) {}

  /**
   * Checks that each added URL leads to this node. So must one that becomes the first, because mails link to it.
   *
   * @throws ProblemError ADDRESS_UNREACHABLE, ADDRESS_NOT_OWN.
   */
  async requireOwn(urls: readonly string[]): Promise<void> {
    const { announcement } = await this.own.bundle();
    const before = announcement.body.urls;
    for (const url of urls.filter((each, at) => (at === 0 ? each !== before[0] : !before.includes(each)))) {
      const hello = await this.#get(url, NODE_API.hello, 'ADDRESS_NOT_OWN');
      // A former machine of this guardian has the same card, but another announcement.
      if (hello.announcement !== announcement.text) throw reject('ADDRESS_NOT_OWN', `${url} leads to another node`);
    }
  }

  /**
   * Learns the addresses that a peer knows, its own included. The operator's word counts for nothing: only announcements
   * signed by guardians' keys are stored. Replication then carries this node's address the other way.
   *
   * @throws ProblemError ADDRESS_UNREACHABLE, ADDRESS_NOT_OF_PEER, NOT_SEALED.
   */
  async findPeer(operator: OperatorCaller, url: string): Promise<FoundPeer> {
    const ownMembership = await this.federation.current();
    const response = await this.#get(url, PUBLIC_API.federation, 'ADDRESS_NOT_OF_PEER');
    const { peerMembership, announced } = verifyResponse(response, ownMembership, url);
    const { index } = response.node;
    const own = this.federation.ownPosition(ownMembership).index;
    if (index === own) throw reject('ADDRESS_NOT_OF_PEER', `${url} leads to this guardian itself`);
    const here = announced.filter(
      ({ body }) =>
        peerMembership.keysOfMember(index).includes(body.signer.key) && body.urls.some((each) => isSameUrl(each, url)),
    );
    if (here.length === 0) throw reject('ADDRESS_NOT_OF_PEER', `the node at ${url} has announced another address`);
    const found = { index, name: peerMembership.getMember(index).guardian.name };
    // A node that hears of a reshare for which it has no keys is outdated for good, so the two must not meet yet.
    if (
      peerMembership.current.epoch > ownMembership.current.epoch &&
      this.federation.findSelf(peerMembership.current) === null
    )
      return { ...found, outcome: 'peer-is-newer' };
    if (here.every(({ body }) => body.epoch < ownMembership.current.epoch))
      return { ...found, outcome: 'peer-is-older' };
    const keys = ownMembership.members.flatMap(({ guardian }) =>
      guardian.index === own ? [] : ownMembership.keysOfMember(guardian.index),
    );
    const usable = announced.filter(({ body }) => keys.includes(body.signer.key));
    if (!here.some((each) => usable.includes(each)))
      throw reject('ADDRESS_NOT_OF_PEER', `the node at ${url} signs with a key that this node does not know`);
    await this.db.write(async (tx) => {
      for (const announcement of usable) await this.announcements.save(tx, announcement);
      await this.audit.record(tx, operator, 'federation.peer-address', `${found.name} ${url}`);
    });
    return { ...found, outcome: 'found' };
  }

  async #get<Shape extends z.ZodType>(
    url: string,
    { path, response }: { readonly path: string; readonly response: Shape },
    wrongNode: 'ADDRESS_NOT_OWN' | 'ADDRESS_NOT_OF_PEER',
  ): Promise<z.output<Shape>> {
    const { body } = await this.nodes
      .call([url], path, { method: 'GET', timeoutMs: TIMEOUT_MS })
      .catch((error: unknown) => {
        if (error instanceof PeerUnreachableError) throw reject('ADDRESS_UNREACHABLE', `${url}: ${error.message}`);
        throw error instanceof PeerRejectedError ? reject(wrongNode, `${url} responds with ${error.code}`) : error;
      });
    const parsed = response.safeParse(body);
    if (!parsed.success) throw reject(wrongNode, `${url} does not respond as a guardian`);
    return parsed.data;
  }
}

function verifyResponse(
  response: FederationResponse,
  { federationId }: Membership,
  url: string,
): { readonly peerMembership: Membership; readonly announced: readonly UrlAnnouncement[] } {
  try {
    const peerMembership = verifyMembership(response.membership, federationId);
    const announced = response.announcements.map((text) =>
      verifyUrlAnnouncement(text, parseEnvelopeOf(text, 'url-announcement').body.signer.key),
    );
    return { peerMembership, announced };
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    throw reject('ADDRESS_NOT_OF_PEER', `${url} is not a guardian of this federation: ${error.message}`);
  }
}

const normalised = (url: string): string => new URL(url).href.replace(/\/+$/, '');
const isSameUrl = (one: string, other: string): boolean => normalised(one) === normalised(other);
