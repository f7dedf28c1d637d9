// Makes nodes under test see other releases.
import { jest } from '@jest/globals';
import { OwnCardService } from '../modules/membership/own-card.service.js';
import { SOFTWARE_VERSION } from '../modules/membership/software-version.js';
import { PeerStatusService } from '../modules/peers/peer-status.service.js';

export const BELOW_FLOOR = '0.19.1';

/** As if the node had probed these peers. */
export async function reportVersion(
  node: { get(service: typeof PeerStatusService): PeerStatusService },
  indexes: readonly number[],
  softwareVersion = SOFTWARE_VERSION,
): Promise<void> {
  for (const index of indexes) await node.get(PeerStatusService).noteSuccess(index, { latencyMs: 1, softwareVersion });
}

/** Until the spy is restored, every node of this process signs cards that offer only suite 1. */
export const signSuite1Cards = (softwareVersion = SOFTWARE_VERSION) =>
  jest.spyOn(OwnCardService.prototype, 'offerSuite2').mockResolvedValue(softwareVersion);
