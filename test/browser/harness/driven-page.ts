import { expect } from '@jest/globals';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Key, type WebDriver, type WebElement } from 'selenium-webdriver';
import type { Engine } from './engines.js';
import { HELD_MS, TIMEOUT_MS } from './tab.js';

/**
 * Runs in a page. Finds the first usable element with a text, or the field of such a label, and scrolls to it. WebDriver
 * clicks a position, so the page must have kept its height since the last look.
 */
const FIND = `
  const [selector, text, filter] = arguments;
  const found = [...document.querySelectorAll(selector)]
    .filter((element) => element.getClientRects().length > 0 && element.innerText.toLowerCase().includes(text))
    .map((element) => element.control ?? element)
    .find((element) => element.matches(filter));
  found?.scrollIntoView({ block: 'center', behavior: 'instant' });
  const before = window.lastFound;
  window.lastFound = { found, text, height: document.body.scrollHeight };
  const isSettled = before?.found === found && before?.text === text && before.height === document.body.scrollHeight;
  return isSettled ? found : null;`;

/** A page in a WebDriver session, used through its visible texts, with real clicks and keys. */
export class DrivenPage {
  constructor(
    readonly driver: WebDriver,
    private readonly engine: Engine,
  ) {}

  text(): Promise<string> {
    return this.driver.executeScript('return document.body.innerText');
  }

  async sees(text: string): Promise<void> {
    await this.#find('body', text);
  }

  async press(text: string): Promise<void> {
    await (await this.#find('button, a, summary', text)).click();
  }

  async check(label: string): Promise<void> {
    await (await this.#find('label', label)).click();
  }

  async type(label: string, text: string): Promise<void> {
    await (await this.#find('label', label, ':read-write')).sendKeys(text);
  }

  async hold(text: string): Promise<void> {
    const origin = await this.#find('button', text);
    await this.driver.actions().move({ origin }).press().pause(HELD_MS).release().perform();
  }

  async typeIdentity({ surname, givenNames, dateOfBirth }: IdentityInput): Promise<void> {
    await this.type('surname', surname);
    await this.type('given names', givenNames);
    const [year, month, day] = dateOfBirth.split('-');
    const field = await this.#find('label', 'date of birth');
    // Drivers disagree on sending text to a date field, so press the keys for an American date. WebKit starts a part anew
    // after a second between two digits, and each digit of a complete date makes the page render. So the year comes first.
    for (const keys of [`${Key.TAB}${Key.TAB}${year}`, [month, day].join(this.engine.dateSeparator)]) {
      await this.driver.executeScript('arguments[0].blur(); arguments[0].focus()', field);
      await this.driver.actions().sendKeys(keys).perform();
    }
    expect(await this.driver.executeScript('return arguments[0].value', field)).toBe(dateOfBirth);
  }

  async #find(selector: string, text: string, filter = ':not(:disabled)'): Promise<WebElement> {
    try {
      return await this.driver.wait(
        () => this.driver.executeScript<WebElement>(FIND, selector, text.toLowerCase(), filter),
        TIMEOUT_MS,
      );
    } catch (cause) {
      throw new Error(`found no ${selector} with "${text}" in:\n${await this.text()}`, { cause });
    }
  }
}
