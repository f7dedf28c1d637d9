/** Cuts the network at every click of a journey. The journey is written as usual, with the shared steps. */
import { expect } from '@jest/globals';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page, Request } from 'playwright-core';
import type { Person } from './tab.js';
import { translatePage } from './translator.js';

/** A page counts as settled after this long without a request. */
const QUIET_MS = 400;
const BUSY = '[data-loading], .portal-working';
const RETRY = /^(Try again|Finish now)$/;

/** Runs in a page before its own scripts. A `poll-now` event fires every poll, as after an hour in another app. */
function hastenPolls(): void {
  const { setInterval, clearInterval, setTimeout } = window;
  const polls = new Map<number, () => void>();
  const queryRetriesMs = [1000, 2000, 4000];
  Object.assign(window, {
    setInterval(poll: () => void, ms: number) {
      const id = setInterval(poll, ms);
      if (ms >= 2000) polls.set(id, poll);
      return id;
    },
    clearInterval(id: number) {
      polls.delete(id);
      clearInterval(id);
    },
    setTimeout: (run: () => void, ms: number) => setTimeout(run, queryRetriesMs.includes(ms) ? 20 : ms),
  });
  addEventListener('poll-now', () => {
    for (const poll of [...polls.values()]) poll();
    const { now } = Date;
    Date.now = () => now() + 3_600_000;
    for (const type of ['offline', 'online', 'visibilitychange']) dispatchEvent(new Event(type));
    void (async () => {
      // Queries check their age a few microtasks later. Nothing is rendered before the next task.
      for (let turn = 0; turn < 20; turn += 1) await Promise.resolve();
      Date.now = now;
    })();
  });
}

/** Runs in the client's worker. Shortens the pauses between retries, so that a quiet page has no request still to come. */
function hastenRetries(): void {
  const { setTimeout } = globalThis;
  Object.assign(globalThis, { setTimeout: (run: () => void, ms: number) => setTimeout(run, ms < 2000 ? ms / 20 : ms) });
}

/** Runs in a page. Returns a function that lists the headings, fields, secrets and hold buttons that have since gone. */
function watchScreen(): () => string[] {
  const stateOf = (element: Element): string => {
    const { value = '', checked = '' } = element as Partial<HTMLInputElement>;
    return `${element.tagName} ${element.textContent} ${value} ${String(checked)}`;
  };
  const shown = [...document.querySelectorAll('h1, input, textarea, .ward-secret, .ward-public, pre, .ward-hold')]
    .filter((element) => element.checkVisibility())
    .map((element) => ({ element, state: stateOf(element) }));
  return () =>
    shown
      .filter(({ element, state }) => !element.checkVisibility() || stateOf(element) !== state)
      .map(({ state }) => state);
}

export class BadLine {
  /** Every text that a translator has read. */
  readonly translated: string[] = [];
  /** The number of clicks that failed for lack of a connection, and worked when repeated. */
  repeatedClicks = 0;
  #isLost: (url: string) => boolean = () => false;
  #activeAt = 0;
  readonly #pending = new Set<Request>();

  /** Call it before the person opens a tab. */
  static async of({ context }: Person): Promise<BadLine> {
    const line = new BadLine();
    await context.addInitScript(hastenPolls);
    // Fails only for a worker that has already ended.
    context.on('page', (page) =>
      page.on('worker', (worker) => void worker.evaluate(hastenRetries).catch(() => undefined)),
    );
    await context.route(/^http/, (route, request) => {
      line.#activeAt = Date.now();
      if (line.#isLost(request.url())) return route.abort('internetdisconnected');
      if (request.url().includes('/v1/') && request.resourceType() !== 'eventsource') line.#pending.add(request);
      return route.continue();
    });
    const end = (request: Request): void => {
      if (line.#pending.delete(request)) line.#activeAt = Date.now();
    };
    context.on('response', (response) => end(response.request())).on('requestfailed', end);
    return line;
  }

  /** Loses the requests to the chosen addresses; by default, all. */
  cut(isLost: (url: string) => boolean = () => true): void {
    this.#isLost = isLost;
  }

  async restore(page: Page): Promise<void> {
    this.#isLost = () => false;
    await this.poll(page);
  }

  async poll(page: Page): Promise<void> {
    await page.evaluate(() => dispatchEvent(new Event('poll-now')));
    await this.#settle(page);
  }

  /** Translates the page, and lets its polls hear only its own guardian, then none, then all. Nothing may leave the screen. */
  async flicker(page: Page): Promise<void> {
    await this.#settle(page);
    this.translated.push(...(await translatePage(page)));
    const screen = await page.evaluateHandle(watchScreen);
    const { origin } = new URL(page.url());
    for (const isLost of [(url: string) => !url.startsWith(origin), () => true, () => false]) {
      this.cut(isLost);
      await this.poll(page);
      expect({ at: page.url(), lost: await screen.evaluate((listLost) => listLost()) }).toEqual({
        at: page.url(),
        lost: [],
      });
    }
  }

  /**
   * Runs a journey. The line flickers before each click and at the end, and each click is first made without a connection. If
   * that brings up an error, the click is repeated once with a connection, and with nothing typed again.
   */
  async follow(page: Page, journey: () => Promise<unknown>): Promise<void> {
    const locators = Object.getPrototypeOf(page.locator('body')) as Locator;
    const { click } = locators;
    const interrupt = this.#clickWithoutSignal.bind(this);
    locators.click = function (this: Locator, options) {
      const press = (target: Locator): Promise<void> => click.call(target, options);
      return this.page() === page ? interrupt(this, press) : press(this);
    };
    try {
      await journey();
    } catch (cause) {
      throw new Error(`${String(cause)}\nThe page shows:\n${await page.locator('body').innerText()}`, { cause });
    } finally {
      locators.click = click;
    }
    await this.flicker(page);
  }

  async #clickWithoutSignal(target: Locator, press: (target: Locator) => Promise<void>): Promise<void> {
    const page = target.page();
    await target.and(page.locator(':not(:disabled)')).waitFor();
    await this.flicker(page);
    const alerts = page.getByRole('alert').filter({ hasText: /UNREACHABLE|TOO_FEW_GUARDIANS/ });
    this.cut();
    await press(target);
    await this.#settle(page);
    // The action behind a dialog waits for the dialog.
    const front = page.locator('main').or(page.getByRole('dialog')).last();
    await expect(front.locator(BUSY).filter({ visible: true }).first()).toBeHidden();
    await expect(page.locator('main')).toBeVisible();
    await this.restore(page);
    const retry = page.getByRole('button', { name: RETRY });
    const again = target.or(retry).first();
    if ((await alerts.or(retry).count()) === 0 || !(await again.isVisible())) return;
    this.repeatedClicks += 1;
    await press(again);
  }

  async #settle(page: Page): Promise<void> {
    this.#activeAt = Date.now();
    do {
      await sleep(QUIET_MS / 2);
      // On a busy machine, the page may not have drawn the last response yet.
      await page.evaluate(() => new Promise(requestAnimationFrame));
    } while (this.#pending.size > 0 || Date.now() - this.#activeAt < QUIET_MS);
  }
}
