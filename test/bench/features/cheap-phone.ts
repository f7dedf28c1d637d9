import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext, Page } from 'playwright-core';
import { launchProfile } from '../../browser/harness/chromium.js';
import { openSlowLine, type SlowLine } from '../../browser/harness/slow-line.js';
import { SIZES, storeNoBuild } from '../../browser/harness/tab.js';
import { ignoreCodes } from '../../e2e/harness/index.js';
import { peakMemoryOf } from '../frame/peak-memory.js';
import type { Sample } from './features.js';
import { need } from './job.js';

const LINE = { bitsPerSecond: 1_600_000, roundTripMs: 150 };
/** The page runs for a quarter of the time. */
const TURN_MS = { running: 5, stopped: 15 };
const TIMEOUT_MS = Number(process.env.WARDKEEP_BROWSER_TIMEOUT_MS ?? 300_000);

/** Chromium with a profile on disk, a slow line and a slow processor. */
export class CheapPhone {
  #page: Page | undefined;

  private constructor(
    private readonly profile: BrowserContext,
    private readonly line: SlowLine,
  ) {}

  /** @param routes - for each URL that is reached over the slow line, where the line leads */
  static async open(routes: ReadonlyMap<string, string>): Promise<CheapPhone> {
    const line = await openSlowLine(routes, LINE);
    try {
      const profile = await launchProfile([line.flag]);
      profile.setDefaultTimeout(TIMEOUT_MS);
      // A service worker would keep the process of an earlier tab, and with it that tab's peak of memory.
      await profile.addInitScript(storeNoBuild);
      return new CheapPhone(profile, line);
    } catch (error) {
      await line.close();
      throw error;
    }
  }

  /** Replaces the last tab. Its process ends with it, so that each sample has a peak of its own. */
  async newTab(): Promise<Page> {
    await this.closeTab();
    this.#page = await this.profile.newPage();
    await this.#page.setViewportSize(SIZES.phone);
    return this.#page;
  }

  async closeTab(): Promise<void> {
    await this.#page?.close();
  }

  /** Times a step in the open tab, which must be on the step's site already, so that its process exists. */
  async measure(step: (page: Page) => Promise<unknown>): Promise<Sample> {
    const [page, pids] = [need(this.#page), await this.#renderers()];
    const over = new AbortController();
    const slowing = slowDown(pids, over.signal);
    const begun = performance.now();
    try {
      await step(page);
      return { ms: performance.now() - begun, peakMib: await this.peakMemory() };
    } catch (cause) {
      throw new Error(`${String(cause)}\nThe page shows:\n${await page.locator('body').innerText()}`, { cause });
    } finally {
      over.abort();
      await slowing;
    }
  }

  /** Of the process that runs the page and its worker. */
  async peakMemory(): Promise<number> {
    return Math.max(...(await this.#renderers()).map((pid) => peakMemoryOf(pid)));
  }

  async #renderers(): Promise<number[]> {
    const devTools = await need(this.profile.browser()).newBrowserCDPSession();
    const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
    await devTools.detach();
    return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  }

  async close(): Promise<void> {
    await this.profile.close();
    await this.line.close();
  }
}

/** Stops and continues whole processes. DevTools' own throttling skips workers, where the client runs. */
async function slowDown(pids: readonly number[], signal: AbortSignal): Promise<void> {
  const send = (name: NodeJS.Signals): void => {
    for (const pid of pids) {
      try {
        process.kill(pid, name);
      } catch (error) {
        // The process of an earlier tab may end meanwhile.
        ignoreCodes('ESRCH')(error);
      }
    }
  };
  while (!signal.aborted) {
    send('SIGSTOP');
    await sleep(TURN_MS.stopped);
    send('SIGCONT');
    await sleep(TURN_MS.running);
  }
}
