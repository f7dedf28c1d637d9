/** Keeps push subscriptions with enough guardians of each federation that holds this device's backups. */
import type { BrowserClient, FederationView } from '@wardkeep/client/browser';
import type { PushKeys } from '@wardkeep/client/internal';
import type { PushScopes } from './push-scopes.js';

export type PushClient = Pick<BrowserClient, 'overview' | 'fetchPushKeys' | 'subscribeToPush'>;

/** Who can wake this device for one federation. */
export interface PushReach extends Pick<FederationView, 'federationId' | 'name'> {
  /** The guardians who have just confirmed the subscription. */
  readonly confirmed: number;
  readonly wanted: number;
  readonly total: number;
  /** Why each other guardian that gave a key has not. */
  readonly errors: readonly unknown[];
}

const scopeOf = (federationId: string, index: number): string => `${federationId}/${String(index)}/`;

/** Renews every subscription, adds guardians until there are enough, and removes the scopes of those who have left. */
export async function renewSubscriptions(client: PushClient, scopes: PushScopes): Promise<PushReach[]> {
  // Read first, so that this never removes a scope that another tab has added for a guardian whom only it knows yet.
  const known = await scopes.list();
  const { federations, backups } = await client.overview();
  const current = new Set<string>();
  const reach: PushReach[] = [];
  for (const { federationId, name } of federations) {
    const items = backups.filter((backup) => backup.federationId === federationId).length;
    if (items === 0) continue;
    const keys = await client.fetchPushKeys(federationId);
    for (const { index } of keys.guardians) current.add(scopeOf(federationId, index));
    const result = await subscribeEnough(client, scopes, { federationId, items, known, ...keys });
    reach.push({ federationId, name, wanted: keys.wanted, total: keys.guardians.length, ...result });
  }
  for (const scope of known) if (!current.has(scope)) await scopes.remove(scope);
  return reach;
}

interface Choice extends PushKeys, Pick<FederationView, 'federationId'> {
  /** The number of her backups. */
  readonly items: number;
  readonly known: readonly string[];
}

/**
 * A guardian who is silent today keeps his scope, since he can wake her once he is back, but another one is added. A guardian who
 * lacks a backup that others hold could not warn of a claim to it, and so does not count.
 */
async function subscribeEnough(
  client: PushClient,
  scopes: PushScopes,
  { federationId, items, known, wanted, guardians }: Choice,
): Promise<Pick<PushReach, 'confirmed' | 'errors'>> {
  const isKnown = ({ index }: { readonly index: number }): boolean => known.includes(scopeOf(federationId, index));
  const covered: number[] = [];
  const errors: unknown[] = [];
  const covering = (least: number): number => covered.filter((count) => count >= least).length;
  for (const guardian of [...guardians.filter(isKnown), ...guardians.filter((each) => !isKnown(each))]) {
    const { index, key } = guardian;
    if (key === null || (!isKnown(guardian) && covering(items) >= wanted)) continue;
    try {
      const endpoint = await scopes.subscribe(scopeOf(federationId, index), key);
      covered.push(await client.subscribeToPush({ federationId, guardian: index, endpoint }));
    } catch (error) {
      // One guardian's false key or refusal must not keep her from the others.
      errors.push(error);
    }
  }
  return { confirmed: covering(Math.max(...covered)), errors };
}
