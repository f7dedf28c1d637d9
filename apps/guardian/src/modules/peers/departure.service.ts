import { Injectable } from '@nestjs/common';
import { hasGuardian, type Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { FederationService } from '../membership/federation.service.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { PeerStatusService } from './peer-status.service.js';

/** A running node pulls several times within this period. */
const ALIVE_MS = 2 * 60_000;

/** Decides how long a guardian that left with the last reshare is still contacted. It may always pull. */
@Injectable()
export class DepartureService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly status: PeerStatusService,
  ) {}

  /**
   * True once the guardian has signed its erasure. Until then newcomers may need its records. After this node's own erasure it is
   * contacted only while it shows signs of life, to fetch that statement: a departed guardian cannot push.
   */
  async isGone(membership: Membership, index: number): Promise<boolean> {
    const { current, agreed, chain } = membership;
    const reshareId = chain.at(-1)?.certificate?.reshareId;
    if (reshareId === undefined || hasGuardian(current, index) || (agreed !== null && hasGuardian(agreed, index)))
      return false;
    const erased = (await this.statements.listOnFederation(this.db, 'reshare-erased'))
      .map((row) => acceptedOf(row, 'reshare-erased'))
      .filter(({ body }) => body.reshareId === reshareId)
      .map(({ by }): number => by.index);
    if (erased.includes(index)) return true;
    if (!erased.includes(this.federation.ownPosition(membership).index)) return false;
    const [peer] = await this.status.list([index]);
    return this.clock.now() - (peer?.lastSeenAt ?? 0) > ALIVE_MS;
  }

  /** Indexes of the members that this node contacts. */
  async listPeers(membership: Membership): Promise<number[]> {
    const own = this.federation.ownPosition(membership).index;
    const peers: number[] = [];
    for (const { guardian } of membership.members)
      if (guardian.index !== own && !(await this.isGone(membership, guardian.index))) peers.push(guardian.index);
    return peers;
  }
}
