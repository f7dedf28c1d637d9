import { Injectable } from '@nestjs/common';
import { type GuardianCard, isBelowFloor, parseGuardianIndex, VERSION_FLOOR } from '@wardkeep/protocol/internal';
import { defineProblems } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerStatusService } from './peer-status.service.js';

export const floorProblem = defineProblems({
  /** The guardians that the detail names must upgrade first. */
  GUARDIAN_OUTDATED: 409,
});

const mustUpgrade = (behind: readonly { readonly name: string }[]) =>
  floorProblem(
    'GUARDIAN_OUTDATED',
    `${behind.map(({ name }) => name).join(', ')} must upgrade to Wardkeep ${VERSION_FLOOR} or later`,
  );

/**
 * For the cards of a proposed config. A card in force says nothing about the release that its guardian runs today.
 *
 * @throws ProblemError GUARDIAN_OUTDATED.
 */
export function requireCardsAtFloor(guardians: readonly { readonly card: GuardianCard }[]): void {
  const behind = guardians.map(({ card }) => card.body).filter(({ softwareVersion }) => isBelowFloor(softwareVersion));
  if (behind.length > 0) throw mustUpgrade(behind);
}

/** Holds back what guardians below the version floor would reject (docs/protocol/statements.md#the-version-floor). */
@Injectable()
export class VersionFloorService {
  constructor(
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
  ) {}

  /**
   * A guardian who is behind counts like an absent one. If every guardian had to be at the floor, one could block a rightful
   * claim by reporting an old version (promise 7).
   *
   * @throws ProblemError GUARDIAN_OUTDATED if the versions that peers last reported leave fewer than q at the floor.
   */
  async ensure(): Promise<void> {
    const { current, size } = await this.federation.current();
    const peers = await this.status.list();
    const behind = current.guardians.filter(({ index }) =>
      peers.some((peer) => peer.index === index && isBelowFloor(peer.softwareVersion)),
    );
    if (size.blocksEveryQuorum(behind.map(({ index }) => parseGuardianIndex(index)))) throw mustUpgrade(behind);
  }
}
