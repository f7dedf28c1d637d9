import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { SharedTime } from '../../e2e/claims/index.js';
import type { Person } from './tab.js';

/** Runs in a page or its worker, however often. */
function shiftNow(shiftMs: number): void {
  const clock = globalThis as { realNow?: () => number };
  const realNow = (clock.realNow ??= Date.now.bind(Date));
  Date.now = () => realNow() + shiftMs;
}

/** Lets time pass for nodes, devices and browsers at once, without waiting for it. */
export class BrowserTime extends SharedTime {
  /**
   * Gives the pages that somebody opens from now on this time. Pages that are open when time passes must be opened again.
   *
   * @param person - whose browser
   */
  follow(person: Person): void {
    person.context.on('page', (page) => {
      // One that is closed already needs no time.
      page.on('worker', (worker) => void worker.evaluate(shiftNow, this.shiftMs).catch(() => undefined));
      page.on('domcontentloaded', () => void page.evaluate(shiftNow, this.shiftMs).catch(() => undefined));
    });
  }
}

/** The longest interval at which a page polls for what tests wait on. */
const POLL_INTERVAL_MS = 10_000;
const PAUSE_MS = 1000;

/**
 * Waits for something that a page learns by polling, and fires the page's timers early meanwhile. Its date stays right.
 *
 * @param page - of a context in which `clock.install()` was called before it loaded
 * @param waiting - an assertion that was started
 */
export async function skipPollingWaits(page: Page, waiting: Promise<unknown>): Promise<void> {
  const over = waiting.then(() => true);
  do {
    await page.clock.fastForward(POLL_INTERVAL_MS);
    await page.clock.setSystemTime(Date.now());
  } while (!(await Promise.race([over, sleep(PAUSE_MS, false)])));
}
