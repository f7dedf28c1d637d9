import { type QueryClient, queryOptions } from '@tanstack/react-query';

const RENEW_EVERY_MS = 10 * 60_000;

/** Renews the push subscriptions, and reports their state. The code is loaded on demand, to keep the first page small. */
export const pushQuery = queryOptions({
  queryKey: ['push'],
  queryFn: async () => (await import('./renew-push.js')).renewPush(),
  staleTime: 0,
  retry: false,
});

/** Renews the subscriptions after a check-up: every few minutes, and at once after a reshare. `PushNotices` shows a failure. */
export function renewPushAfterCheckUp(queries: QueryClient, hasMoved: boolean): void {
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  // A renewal in progress may have read the former guardians.
  void (hasMoved ? queries.cancelQueries(pushQuery) : Promise.resolve())
    .then(() => queries.query({ ...pushQuery, staleTime: hasMoved ? 0 : RENEW_EVERY_MS }))
    // The query keeps the error, and the next check-up tries again.
    .catch(() => undefined);
}
