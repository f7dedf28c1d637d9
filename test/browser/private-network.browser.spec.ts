// @tier full
/** A public home calls guardians on a private network. Chromium is told that the home's port is public. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { launchFullChromium } from './harness/chromium.js';
import { goToPath, importDeviceState, Person, Reviewer, SIZES } from './harness/index.js';

const BLOCKED = 'Your browser blocks private networks';

let browser: Browser;
let federation: RunningFederation;

/** Answers the browser's question, as she would in its prompt or in the site's settings. */
async function answer(page: Page, setting: 'granted' | 'denied'): Promise<void> {
  const { targetInfo } = await (await page.context().newCDPSession(page)).send('Target.getTargetInfo');
  const site = { origin: new URL(federation.home).origin, browserContextId: targetInfo.browserContextId! };
  const devTools = await browser.newBrowserCDPSession();
  await devTools.send('Browser.setPermission', { ...site, permission: { name: 'loopback-network' }, setting });
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  browser = await launchFullChromium([`--ip-address-space-overrides=${new URL(federation.home).host}=public`]);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('says why an invite finds no guardians, and goes on once she allows it', async () => {
  const page = await (await Person.with(browser, { viewport: SIZES.phone })).open(federation.home);
  await answer(page, 'denied');
  await page.goto(`${federation.home}/#${(await federation.createInvite()).code}`);
  await expect(page.getByText(BLOCKED)).toBeVisible();
  const reviewer = new Reviewer();
  await reviewer.look(page, 'private-network');
  expect(reviewer.faults).toEqual([]);
  await answer(page, 'granted');
  await expect(page.getByText(BLOCKED)).toBeHidden();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('heading', { name: 'Valley mint' })).toBeVisible();
});

it('says why a check-up fails, and repeats it once she allows it', async () => {
  const person = await Person.with(browser);
  await answer(await person.open(federation.home), 'denied');
  const page = await importDeviceState(person, federation.home, (await enrolPerson(federation)).device);
  await goToPath(page, '/backups');
  await expect(page.getByText(BLOCKED)).toBeVisible();
  await answer(page, 'granted');
  await expect(page.getByText('Protected: 3 of 3 guardians confirmed')).toBeVisible();
});
