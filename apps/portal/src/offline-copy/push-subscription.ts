import { equalBytes } from '@wardkeep/crypto/internal';
import { isReached } from '@wardkeep/protocol/internal';

/** A subscription is replaced this long before it expires, because owners rarely open the portal. */
const RENEW_BEFORE_MS = 30 * 86_400_000;

/**
 * Returns the endpoint of a working subscription. Makes a new one if the browser has none, or if its own is about to
 * expire or is bound to another key, as after the guardian's node was replaced.
 *
 * @param key - the guardian's VAPID key
 */
export async function freshEndpoint(
  manager: Pick<PushManager, 'getSubscription' | 'subscribe'>,
  key: Uint8Array<ArrayBuffer>,
  now: number,
): Promise<string> {
  const known = await manager.getSubscription();
  if (known !== null) {
    const isSameKey = equalBytes(new Uint8Array(known.options.applicationServerKey ?? new ArrayBuffer(0)), key);
    if (isSameKey && !isReached(known.expirationTime, now + RENEW_BEFORE_MS)) return known.endpoint;
    // Browsers allow one subscription, and refuse another key while it exists.
    await known.unsubscribe();
  }
  return (await manager.subscribe({ userVisibleOnly: true, applicationServerKey: key })).endpoint;
}
