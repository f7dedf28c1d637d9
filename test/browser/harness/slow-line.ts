import type { Browser } from 'playwright-core';
import { DelayedLink } from '../../bench/device/delayed-link.js';
import { ThrottledLink } from '../../faults/throttled-link.js';

const SLOWEST = { bitsPerSecond: 400_000, roundTripMs: 400 };

/** What has crossed the line, headers included. */
export interface Traffic {
  readonly requests: number;
  readonly bytes: number;
}

export interface SlowLine {
  /** Makes Chromium use the line. */
  readonly flag: string;
  readonly traffic: () => Traffic;
  close(): Promise<void>;
}

/**
 * The line is a proxy, so it also slows and counts what workers and service workers fetch.
 *
 * @param routes - for each URL that a browser reaches over the line, where the line leads
 */
export async function openSlowLine(routes: ReadonlyMap<string, string>, speed = SLOWEST): Promise<SlowLine> {
  const throttled = new ThrottledLink(speed.bitsPerSecond);
  const proxies = await Promise.all([...routes.values()].map(async (url) => (await throttled.route(url)).href));
  const delayed = await DelayedLink.open(proxies, speed.roundTripMs);
  const rules = [...routes.keys()].map(
    (url, at) => `MAP ${new URL(url).host} ${new URL(delayed.route(proxies[at] ?? '')).host}`,
  );
  return {
    flag: `--host-resolver-rules=${rules.join()}`,
    traffic: () => ({ requests: delayed.requests.length, bytes: throttled.down.bytes }),
    async close() {
      await delayed.close();
      await throttled.close();
    },
  };
}

/** Uses a new browser that reaches the nodes at 400 kbit/s and 400 ms. */
export async function overSlowLine<T, B extends Pick<Browser, 'close'>>(
  urls: readonly string[],
  launch: (flags: readonly string[]) => Promise<B>,
  use: (browser: B, traffic: () => Traffic) => Promise<T>,
): Promise<T> {
  const line = await openSlowLine(new Map(urls.map((url) => [url, url])));
  let browser: B | undefined;
  try {
    browser = await launch([line.flag]);
    return await use(browser, line.traffic);
  } finally {
    await browser?.close();
    await line.close();
  }
}
