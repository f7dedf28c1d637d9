/**
 * Gives browsers the copy of the portal that this device keeps, and never what a guardian serves in its place. `src/kept` writes the
 * copy. No build changes a byte of this file: where a guardian has another one, that is no ordinary new version.
 */

const HOLD_MS = 60_000;
const GONE =
  'The copy of Wardkeep on this device is gone. Load again to see what this guardian serves.\n' +
  'La copia de Wardkeep en este dispositivo ya no está. Cargue de nuevo para ver lo que sirve este guardián.';

self.addEventListener('fetch', (event) => {
  // What a page fetches as data is for the node to answer, and is not kept. All else would be shown or run as the portal.
  if (event.request.destination === '') return;
  event.respondWith(answer(event.request));
  // A busy worker cannot be replaced, so that the page has the time to say that somebody tries.
  if (event.request.mode === 'navigate') event.waitUntil(new Promise((resolve) => setTimeout(resolve, HOLD_MS)));
});

// A guardian only wakes the device: what has happened is for the portal to ask all guardians, and to say.
self.addEventListener('push', (event) => {
  const body = navigator.language.startsWith('es') ? 'Abra Wardkeep.' : 'Open Wardkeep.';
  event.waitUntil(self.registration.showNotification('Wardkeep', { body, tag: 'wardkeep', icon: 'icon-192.png' }));
});

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(clients.openWindow(`${self.registration.scope}#/backups`));
});

async function answer(request) {
  const page = await caches.match(self.registration.scope);
  if (page === undefined) {
    await self.registration.unregister();
    return new Response(GONE, { status: 404, headers: { 'Content-Type': 'text/plain; charset=utf-8' } });
  }
  const version = await caches.open(page.headers.get('Portal-Digest'));
  // A tab may still be open with the version before.
  const kept = (await version.match(request)) ?? (await caches.match(request, { ignoreSearch: true }));
  if (kept === undefined) return new Response(null, { status: 404 });
  const nonce = crypto.randomUUID();
  const headers = new Headers(kept.headers);
  headers.set('Content-Security-Policy', headers.get('Content-Security-Policy').replace('__NONCE__', nonce));
  const isPage = headers.get('Content-Type').startsWith('text/html');
  return new Response(isPage ? (await kept.text()).replaceAll('__NONCE__', nonce) : kept.body, { headers });
}
