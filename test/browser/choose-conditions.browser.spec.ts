// @tier full
/** After an override whose date is too early, the owner picks her own beneficiary, for a backup and for a will. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { MEMORABLE, stealPhone } from '../e2e/support/claims/stolen-phone.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  BrowserTime,
  finishRestoring,
  goToPath,
  holdSpaceOn,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
} from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true, recoveryDelaySeconds: 0 } }),
  ]);
  time = new BrowserTime(federation);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

async function afterTheft(isWill: boolean) {
  const { device, claimId } = await stealPhone(federation, time, { override: 'too early', isWill });
  const person = await Person.with(browser);
  await time.follow(person);
  return { claimId, page: await importDeviceState(person, federation.home, device) };
}

async function chooseCara(page: Page, screen: string): Promise<void> {
  const keep = page.getByRole('button', { name: 'Keep these conditions' });
  for (const name of [/^Ben /, /^Cara /, /^Thief /]) await expect(page.getByText(name)).toBeVisible();
  expect(await keep.isDisabled()).toBe(true);
  await reviewer.look(page, screen);
  await page.getByRole('radio', { name: /^Set / }).nth(1).check();
  await keep.click();
  await keep.waitFor({ state: 'detached' });
}

it('shows the secret and every policy, and renews the backup with the one that she picks', async () => {
  const { page, claimId } = await afterTheft(false);
  await goToPath(page, `/claims/${claimId}`);
  await page.getByLabel('Memorable information', { exact: true }).fill(MEMORABLE);
  await page.getByRole('button', { name: 'Open backup' }).click();
  await expect(page.getByRole('button', { name: 'Save as file' })).toBeVisible();
  await chooseCara(page, 'claim-choose-conditions');
  await expect(page.getByText('Backup renewed')).toBeVisible();
  await finishRestoring(page);
  await goToPath(page, '/inheritance');
  await expect(page.getByText(/Cara /).first()).toBeVisible();
  await page.close();
});

it('leads from the start page to the choice for a will, and then still asks for a renewal', async () => {
  const { page } = await afterTheft(true);
  await goToPath(page, '/');
  await expect(page.getByText('Your heirs may be blocked')).toBeVisible();
  await page.getByText('Choose your conditions').click();
  await chooseCara(page, 'will-choose-conditions');
  await expect(page.getByText('can block your heirs until you renew')).toBeVisible();
});

it('tells the overridden device so, and that its veto has not stopped the claim', async () => {
  const { staleCopy } = await stealPhone(federation, time, { override: 'exact', days: 0 });
  const person = await Person.with(browser);
  await time.follow(person);
  const page = await importDeviceState(person, federation.home, staleCopy);
  await goToPath(page, '/');
  await page.getByText('If it is yours, call them now.').click();
  await expect(page.getByText('they can withdraw the report')).toBeVisible();
  await holdSpaceOn(page, 'Stop this claim');
  await expect(page.getByText('The claim is not stopped')).toBeVisible();
  expect(await page.getByText('they can withdraw the report').count()).toBe(1);
  await expect(page.getByRole('button', { name: 'Stop this claim' })).toBeVisible();
  await reviewer.look(page, 'backups-overridden');
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
