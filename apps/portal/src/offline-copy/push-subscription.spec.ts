import { describe, expect, it } from '@jest/globals';
import { freshEndpoint } from './push-subscription.js';

const KEY = Uint8Array.of(4, 1);
const DAY = 86_400_000;

/** Like a browser, it returns the subscription that it has until that is cancelled. */
function browserWith(known: { key: Uint8Array<ArrayBuffer>; expirationTime: number | null } | null) {
  let current: object | null = known && {
    endpoint: 'old',
    expirationTime: known.expirationTime,
    options: { applicationServerKey: known.key.buffer },
    unsubscribe: async () => (current = null),
  };
  const browser = { getSubscription: async () => current, subscribe: async () => current ?? { endpoint: 'new' } };
  return browser as unknown as Parameters<typeof freshEndpoint>[0];
}

describe('the push subscription of a browser', () => {
  it.each([
    ['kept while it works', { key: KEY, expirationTime: null }, 'old'],
    ['kept long before it expires', { key: KEY, expirationTime: 31 * DAY }, 'old'],
    ['replaced shortly before it expires', { key: KEY, expirationTime: 29 * DAY }, 'new'],
    ['replaced if the guardian has another key', { key: Uint8Array.of(4, 2), expirationTime: null }, 'new'],
    ['made again if the browser dropped it', null, 'new'],
  ])('is %s', async (_, known, endpoint) => {
    expect(await freshEndpoint(browserWith(known), KEY, 0)).toBe(endpoint);
  });
});
