import { Injectable } from '@nestjs/common';
import { supportsFeature, type Feature, FEATURES, type Guardian, type Membership } from '@wardkeep/protocol/internal';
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
    const peers = await this.#listVersions(membership, membership.current.guardians);
    return peers.filter(({ version }) => !supportsFeature(version, feature)).map(({ index }) => index);
  }

  /** The features that no guardian lacks, including those who join in an agreed reshare. */
  async listShared(): Promise<Feature[]> {
    const membership = await this.federation.current();
    const { current, agreed } = membership;
    const peers = await this.#listVersions(membership, [...current.guardians, ...(agreed?.guardians ?? [])]);
    return FEATURES.filter((feature) => peers.every(({ version }) => supportsFeature(version, feature)));
  }

  async #listVersions(membership: Membership, guardians: readonly Guardian[]) {
    const { index: own } = this.federation.ownPosition(membership);
    const reported = new Map((await this.status.list()).map((peer) => [peer.index, peer.softwareVersion]));
    return guardians
      .filter(({ index }) => index !== own)
      .map(({ index, card }) => ({ index, version: reported.get(index) ?? card.body.softwareVersion }));
  }
}
