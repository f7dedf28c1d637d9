/** Assertions on locators, named as in Playwright Test. Each waits for its state, up to the page's timeout. */
import { expect } from '@jest/globals';
import type { Locator } from 'playwright-core';

type State = 'visible' | 'hidden' | 'attached' | 'detached';

declare module 'expect' {
  interface Matchers<R extends void | Promise<void>, T = unknown> {
    toBeVisible(): Promise<void>;
    /** Invisible, or not in the document. */
    toBeHidden(): Promise<void>;
    toBeAttached(): Promise<void>;
    toBeDetached(): Promise<void>;
  }
}

/** A timeout is thrown as Playwright reports it, with the locator and its call log. */
const reaching = (state: State) => async (locator: Locator) => {
  await locator.waitFor({ state });
  return {
    pass: true,
    message: () => `${String(locator)} is ${state}; assert the opposite state instead of using .not`,
  };
};

expect.extend({
  toBeVisible: reaching('visible'),
  toBeHidden: reaching('hidden'),
  toBeAttached: reaching('attached'),
  toBeDetached: reaching('detached'),
});
