import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { overflowOf, findAxeViolations, setDisplay } from './screens.js';

/** Each state is looked at on a phone in light colours and on a desktop in dark ones. */
const LOOKS = [
  ['phone', 'light'],
  ['desktop', 'dark'],
] as const;

/** Looks at what a page shows now, and remembers what is wrong with it. */
export class Reviewer {
  /** One line for each fault: too wide for its window, or found by axe. */
  readonly faults: string[] = [];

  /**
   * @param folder - where to leave a picture of each state; none when left out
   * @param isWhole - whether a picture shows the whole page, or as much as the window does first
   */
  constructor(
    private readonly folder = process.env.WARDKEEP_STATES_FOLDER,
    private readonly isWhole = process.env.WARDKEEP_STATES_TOP === undefined,
  ) {}

  /**
   * Looks at a page at both sizes, and leaves it on the desktop.
   *
   * @param name - of the state, for faults and pictures
   */
  async look(page: Page, name: string): Promise<void> {
    for (const [size, colorScheme] of LOOKS) {
      await setDisplay(page, size, colorScheme);
      if (this.folder !== undefined) await this.#picture(page, this.folder, `${name}-${size}`);
      if (this.folder !== undefined && this.isWhole && size === 'phone')
        await this.#pictureInSpanish(page, this.folder, name);
      let overflow = await overflowOf(page);
      // What floats, such as an open menu, finds its new place a moment after the window has changed.
      for (let tries = 0; overflow > 0 && tries < 20; tries += 1) {
        await page.waitForTimeout(50);
        overflow = await overflowOf(page);
      }
      if (overflow > 0) this.faults.push(`${name} on a ${size}: ${String(overflow)} px too wide`);
      this.faults.push(...(await findAxeViolations(page)).map((fault) => `${name} on a ${size}: ${fault}`));
    }
  }

  /** Does nothing on a page that is not in English or has no language selector. */
  async #pictureInSpanish(page: Page, folder: string, name: string): Promise<void> {
    // On a phone, the admin app's selectors are hidden in its header and its menu.
    const selector = page.locator('select[aria-label="Language"]').first();
    if ((await selector.count()) === 0) return;
    await selector.selectOption('es', { force: true });
    await page.locator('html[lang=es]').waitFor();
    await this.#picture(page, folder, `${name}-phone-es`);
    await page.locator('select[aria-label="Idioma"]').first().selectOption('en', { force: true });
    await selector.waitFor({ state: 'attached' });
  }

  async #picture(page: Page, folder: string, name: string): Promise<void> {
    await mkdir(folder, { recursive: true });
    if (!this.isWhole) await page.evaluate(() => window.scrollTo(0, 0));
    await page.screenshot({ path: join(folder, `${name}.png`), fullPage: this.isWhole, animations: 'disabled' });
  }
}
