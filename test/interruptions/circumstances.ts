import type { ReshareView } from '@wardkeep/operator';
import { type Federation, type Size, until } from '../simulation/world/federation.js';
import type { Guardian } from '../simulation/world/guardian.js';
import { Network } from '../simulation/world/network.js';
import { PeerUnreachableError } from '../simulation/world/product.js';
import { skip } from '../simulation/world/virtual-time.js';
import { settle } from './owner.js';

/** Federation events around the interruptions. */
export interface Circumstance {
  readonly size: Size;
  during(federation: Federation, interruptions: () => Promise<unknown>): Promise<unknown>;
}

/** The guardian that devices reach first passes nothing on to its peers, and then goes offline. */
async function away(federation: Federation, interruptions: () => Promise<unknown>): Promise<void> {
  const { network } = federation.site;
  const absent = federation.guardians[0]!;
  const send = Network.prototype.sendToPeer.bind(network);
  network.sendToPeer = (from, request) =>
    from === absent || request.url.startsWith(absent.url)
      ? Promise.reject(new PeerUnreachableError('CONNECTION_FAILED', 'the link is down'))
      : send(from, request);
  await interruptions();
  await federation.takeOffline(absent);
  network.sendToPeer = send;
}

const reshareOn = async (guardian: Guardian): Promise<ReshareView | undefined> =>
  (await guardian.operate('GET', '/reshares')).reshares[0];

/** Like {@link away}, after that guardian has agreed to a refresh, which the others complete without it. */
async function awayInReshare(federation: Federation, interruptions: () => Promise<unknown>): Promise<void> {
  const [absent, coordinator, ...others] = federation.guardians as [Guardian, Guardian, ...Guardian[]];
  const proposal = { reason: 'routine', leaving: [], joining: [], recoverThreshold: federation.size.q };
  const { reshareId } = await coordinator.operate('POST', '/reshares', proposal);
  await settle();
  await absent.operate('POST', '/reshares/agree', { reshareId });
  await settle();
  await away(federation, interruptions);
  for (const guardian of others) await guardian.operate('POST', '/reshares/agree', { reshareId });
  await until('the new epoch', async () => {
    await settle();
    skip(60_000);
    await settle();
    const epochs: number[] = [];
    for (const guardian of federation.up) {
      if ((await reshareOn(guardian))?.question) await guardian.operate('POST', '/reshares/consent', { reshareId });
      epochs.push((await guardian.operate('GET', '/federation')).config.epoch);
    }
    return epochs.every((epoch) => epoch === 2);
  });
}

export const CIRCUMSTANCES: Readonly<Record<string, Circumstance>> = {
  present: { size: '3-of-4', during: (_, interruptions) => interruptions() },
  away: { size: '2-of-3', during: away },
  reshare: { size: '3-of-5', during: awayInReshare },
};
