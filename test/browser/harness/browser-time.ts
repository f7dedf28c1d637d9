import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext, Page } from 'playwright-core';
import { SharedTime } from '../../e2e/support/claims/index.js';
import type { Person } from './tab.js';

/** Runs in a page or its worker. Shifts add up. */
function shiftNow(shiftMs: number): void {
  const now = Date.now.bind(Date);
  Date.now = () => now() + shiftMs;
}

/** Runs in a page before its own scripts. */
function holdWorkerCalls(): void {
  const { postMessage } = Worker.prototype;
  const held: (() => void)[] = [];
  Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]): void {
    held.push(() => void Reflect.apply(postMessage, this, args));
  };
  addEventListener('worker-shifted', () => {
    Worker.prototype.postMessage = postMessage;
    for (const post of held.splice(0)) post();
  });
}

/** Lets time pass for nodes, devices and browsers at once, without waiting for it. */
export class BrowserTime extends SharedTime {
  readonly #contexts: BrowserContext[] = [];

  /**
   * Gives the pages that somebody opens from now on this time. Pages that are open when time passes must be opened again.
   *
   * @param person - whose browser
   */
  async follow({ context }: Person): Promise<void> {
    this.#contexts.push(context);
    await context.addInitScript(shiftNow, this.shiftMs);
    // Workers get no init scripts, so a page's calls wait until its worker has the time.
    await context.addInitScript(holdWorkerCalls);
    context.on('page', (page) =>
      page.on('worker', (worker) => {
        const shift = async (): Promise<void> => {
          await worker.evaluate(shiftNow, this.shiftMs);
          await page.evaluate(() => dispatchEvent(new Event('worker-shifted')));
        };
        // Fails when the page is closed or reloaded meanwhile; any other failure leaves the page waiting, which fails the test.
        shift().catch(() => undefined);
      }),
    );
  }

  override async pass(ms: number): Promise<void> {
    await Promise.all([super.pass(ms), ...this.#contexts.map((context) => context.addInitScript(shiftNow, ms))]);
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
