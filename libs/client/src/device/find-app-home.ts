/** Finds the app's home from the address of one node, without changing the device state. */
import { collectHomeVotes, findHome, parseNodeAddress } from '@wardkeep/protocol/internal';
import { GuardianApi, memoryStore, TooFewGuardiansError, type ClientContext } from '../core/index.js';
import { findFederation } from '../federation/find-federation.js';
import { join } from '../federation/join.js';
import { federationView, membershipView, type FederationView } from './federation-view.js';

/** A visitor waits for this, and the node's own proof will do. */
const BRIEF = { retries: 0, timeoutMs: 5000 } as const;

/**
 * Returns a node's federation with the home that q guardians have signed, if any. The current guardians are asked too, because
 * a node that has left knows neither a later home nor later addresses.
 *
 * @throws as `findFederation`
 */
export async function findAppHome(context: ClientContext, url: string): Promise<FederationView> {
  const { membership, invite, ...addresses } = await findFederation(context, url);
  const visitor = { ...context, store: memoryStore(), patience: { ...context.patience, ...BRIEF } };
  try {
    return await federationView(visitor, await join(visitor, invite));
  } catch (error) {
    if (!(error instanceof TooFewGuardiansError)) throw error;
  }
  const node = new GuardianApi(0, [parseNodeAddress(url)], context.transport);
  const { home: votes = [] } = await node.federation({ signal: context.signal });
  const home = findHome(collectHomeVotes(votes, membership), membership);
  return { ...membershipView(membership, addresses), ...(home && { home: { url: home.url, holder: home.holder } }) };
}
