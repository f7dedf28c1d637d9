import { Injectable } from '@nestjs/common';
import { supportsFeature, type Feature } from '@wardkeep/protocol/internal';
import { FederationService } from '../membership/federation.service.js';
import { PeerStatusService } from './peer-status.service.js';

/** Tells whether every guardian runs a release with a feature. */
@Injectable()
export class FeatureService {
  constructor(
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
  ) {}

  /**
   * A peer that is down counts with the version that it last reported, or else with the one that signed its card.
   *
   * @returns The indexes of the current guardians that lack the feature.
   */
  async listLacking(feature: Feature): Promise<number[]> {
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    const reported = new Map((await this.status.list()).map((peer) => [peer.index, peer.softwareVersion]));
    return membership.current.guardians
      .filter(({ index }) => index !== own)
      .filter(({ index, card }) => !supportsFeature(reported.get(index) ?? card.body.softwareVersion, feature))
      .map(({ index }) => index);
  }
}
