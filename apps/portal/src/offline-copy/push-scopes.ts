/** The registrations of `public/push-worker.js`. A browser allows one push subscription for each, so each guardian has a scope. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { freshEndpoint } from './push-subscription.js';

/** A scope's name is its path below the folder `push/`, such as `FEDERATION/3/`. */
export interface PushScopes {
  list(): Promise<string[]>;
  /** Registers the scope if it is new, and returns the endpoint of a working subscription with this VAPID key. */
  subscribe(name: string, key: string): Promise<string>;
  /** Also ends the scope's subscription. */
  remove(name: string): Promise<void>;
}

/** No file of the app is in this folder, so these workers never control a page. */
const folder = (): string => new URL('./push/', window.location.href).href;

export const browserScopes: PushScopes = {
  async list() {
    const scopes = (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope);
    return scopes.filter((scope) => scope.startsWith(folder())).map((scope) => scope.slice(folder().length));
  },
  async subscribe(name, key) {
    // For a known scope the browser fetches nothing, so renewing works while the home is down.
    const registration = await navigator.serviceWorker.register('./push-worker.js', { scope: folder() + name });
    await untilActive(registration);
    return freshEndpoint(registration.pushManager, Uint8Array.from(decodeBase64url(key)), Date.now());
  },
  async remove(name) {
    // `getRegistration` would fall back to the offline copy's worker, whose scope contains this one.
    for (const registration of await navigator.serviceWorker.getRegistrations())
      if (registration.scope === folder() + name) await registration.unregister();
  },
};

/** Ends one federation's notifications, which would open this address after her keys have left it. */
export async function stopPush(federationId: string): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  for (const name of await browserScopes.list())
    if (name.startsWith(`${federationId}/`)) await browserScopes.remove(name);
}

/** A browser refuses to subscribe a worker that is not active, and `ready` speaks only of the page's own. */
async function untilActive({ active, waiting, installing }: ServiceWorkerRegistration): Promise<void> {
  const worker = waiting ?? installing;
  if (active !== null || worker === null) return;
  await new Promise<void>((resolve, reject) => {
    worker.addEventListener('statechange', () => {
      if (worker.state === 'activated') resolve();
      if (worker.state === 'redundant') reject(new Error('the browser did not install the push worker'));
    });
  });
}
