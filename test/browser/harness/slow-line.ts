import type { Browser } from 'playwright-core';
import { DelayedLink } from '../../bench/device/delayed-link.js';
import { ThrottledLink } from '../../faults/throttled-link.js';

const BITS_PER_SECOND = 400_000;
const ROUND_TRIP_MS = 400;

/** What has crossed the line, headers included. */
export interface Traffic {
  readonly requests: number;
  readonly bytes: number;
}

/**
 * Uses a new browser that reaches the nodes at 400 kbit/s and 400 ms. The line is a proxy, so it also slows and counts what
 * workers and service workers fetch.
 */
export async function overSlowLine<T, B extends Pick<Browser, 'close'>>(
  urls: readonly string[],
  launch: (flags: readonly string[]) => Promise<B>,
  use: (browser: B, traffic: () => Traffic) => Promise<T>,
): Promise<T> {
  const throttled = new ThrottledLink(BITS_PER_SECOND);
  const proxies = await Promise.all(urls.map(async (url) => (await throttled.route(url)).href));
  const delayed = await DelayedLink.open(proxies, ROUND_TRIP_MS);
  const rules = urls.map((url, at) => `MAP ${new URL(url).host} ${new URL(delayed.route(proxies[at] ?? '')).host}`);
  let browser: B | undefined;
  try {
    browser = await launch([`--host-resolver-rules=${rules.join()}`]);
    return await use(browser, () => ({ requests: delayed.requests.length, bytes: throttled.down.bytes }));
  } finally {
    await browser?.close();
    await delayed.close();
    await throttled.close();
  }
}
