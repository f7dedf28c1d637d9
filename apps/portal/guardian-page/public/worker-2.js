/**
 * `worker.js`, with notifications that alert every time. No build may change a byte of either file, because the portal warns of
 * a changed worker as an attack. New behaviour needs a new file.
 */

const TAG = 'wardkeep';

// Registered first, so that it replaces the listener in `worker.js`.
self.addEventListener('push', (event) => {
  event.stopImmediatePropagation();
  event.waitUntil(notify());
});

// Only the portal can sign a new subscription, so the owner is asked to open it.
self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(notify()));

self.importScripts('./worker.js');

async function notify() {
  // Browsers without `renotify` would replace an earlier notification silently.
  for (const shown of await self.registration.getNotifications({ tag: TAG })) shown.close();
  const body = navigator.language.startsWith('es') ? 'Abra Wardkeep.' : 'Open Wardkeep.';
  await self.registration.showNotification('Wardkeep', { body, tag: TAG, renotify: true, icon: 'icon-192.png' });
}
