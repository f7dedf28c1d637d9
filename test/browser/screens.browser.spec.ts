// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { launchChromium, type Person } from './harness/index.js';
import {
  overflowOf,
  prepareScreens,
  type Screen,
  findAxeViolations,
  setDisplay,
  showScreen,
} from './harness/screens.js';

let browser: Browser;
let federation: RunningFederation;
let screens: readonly Screen[];
let people: readonly Person[];

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  ({ screens, people } = await prepareScreens(browser, federation));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe.each([
  ['phone', 'light'],
  ['phone', 'dark'],
  ['desktop', 'light'],
  ['desktop', 'dark'],
] as const)('when every screen is shown on a %s in %s mode', (size, colorScheme) => {
  it('finds no horizontal overflow and no serious axe violation', async () => {
    const faults: string[] = [];
    for (const screen of screens) {
      await setDisplay(screen.page, size, colorScheme);
      await showScreen(screen);
      const overflow = await overflowOf(screen.page);
      if (overflow > 0) faults.push(`${screen.name}: ${String(overflow)} px too wide`);
      faults.push(...(await findAxeViolations(screen.page)).map((fault) => `${screen.name}: ${fault}`));
    }
    expect(faults).toEqual([]);
  });
});

describe('after all screens were shown', () => {
  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
