import { decodeBase64url } from '@wardkeep/crypto/internal';
import { PUSH_KEY_PATH, pushKeyResponse } from '@wardkeep/protocol/internal';
import { portalClient } from '../device/client.js';
import { freshEndpoint } from './push-subscription.js';

/** `unavailable` without the offline copy's service worker; `noGuardian` if this address's guardian holds none of the backups. */
export type PushState = 'unavailable' | 'off' | 'on' | 'noGuardian';

/** Subscribes again with the guardian that serves this page. The browser's permission records that the owner wants this. */
export async function renewPush(): Promise<PushState> {
  const registration = 'PushManager' in window ? await navigator.serviceWorker.getRegistration() : undefined;
  if (registration === undefined) return 'unavailable';
  if (Notification.permission !== 'granted') return 'off';
  const page = window.location.href;
  // A guardian that has left may be offline, so it is not asked.
  const { federations } = await portalClient().overview();
  const urls = federations.flatMap(({ guardians }) => guardians.flatMap((guardian) => guardian.urls));
  if (!urls.some((url) => page.startsWith(`${url}/`))) return 'noGuardian';
  const { key } = pushKeyResponse.parse(await (await fetch(PUSH_KEY_PATH.slice(1))).json());
  const endpoint = await freshEndpoint(registration.pushManager, Uint8Array.from(decodeBase64url(key)), Date.now());
  try {
    await portalClient().subscribeToPush({ endpoint, page });
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'NOT_ENROLLED') return 'noGuardian';
    throw error;
  }
  return 'on';
}
