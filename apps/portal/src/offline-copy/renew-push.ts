import { portalClient } from '../device/client.js';
import { type PushReach, renewSubscriptions } from './push-guardians.js';
import { browserScopes } from './push-scopes.js';

/** `off` until the owner has answered the browser's question, and `denied` if she or the browser has refused. */
export type PushState = 'unavailable' | 'off' | 'denied' | readonly PushReach[];

/**
 * Subscribes again with her guardians. The browser's permission records that the owner wants this.
 *
 * @throws AggregateError if no guardian has confirmed, so that the next check-up tries again
 */
export async function renewPush(): Promise<PushState> {
  if (!('PushManager' in window && 'Notification' in window && 'serviceWorker' in navigator)) return 'unavailable';
  if (Notification.permission !== 'granted') return Notification.permission === 'denied' ? 'denied' : 'off';
  const reach = await renewSubscriptions(portalClient(), browserScopes);
  if (reach.length > 0 && reach.every(({ confirmed }) => confirmed === 0))
    throw new AggregateError(
      reach.flatMap(({ errors }) => errors),
      'no guardian has confirmed a push subscription',
    );
  return reach;
}
