/**
 * Shows a notification when a guardian wakes this device. A worker can subscribe to one guardian only, so the app registers this
 * file under a scope for each. It serves no page. Messages are empty: the app asks all guardians what has happened.
 */

/** A notification replaces the site's earlier one with this tag, from whichever scope. */
const TAG = 'wardkeep';

self.addEventListener('push', (event) => event.waitUntil(notify()));

// Only the app can sign a new subscription, so the owner is asked to open it.
self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(notify()));

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(new URL('./#/backups', self.location.href).href));
});

/** Never skips a message: browsers end a subscription whose messages show nothing. */
async function notify() {
  try {
    await closeEarlier();
  } finally {
    const body = navigator.language.startsWith('es') ? 'Abra Wardkeep.' : 'Open Wardkeep.';
    await self.registration.showNotification('Wardkeep', { body, tag: TAG, renotify: true, icon: 'icon-192.png' });
  }
}

/** Browsers without `renotify` would replace an earlier notification silently. Each scope lists only its own. */
async function closeEarlier() {
  const registrations = (await navigator.serviceWorker?.getRegistrations()) ?? [self.registration];
  for (const registration of registrations)
    for (const shown of await registration.getNotifications({ tag: TAG })) shown.close();
}
