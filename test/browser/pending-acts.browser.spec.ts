// @tier full
/** An owner deletes her backup, and changes her address, while two of her four guardians are down. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';

const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let page: Page;
let backupId: string;

const shown = (): Promise<string> => page.getByRole('main').innerText();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4 }),
  ]);
  const owner = await enrolPerson(federation, { device: await new steps.BrowserTime(federation).device() });
  ({ backupId } = owner);
  page = await steps.importDeviceState(await steps.Person.with(browser), federation.home, owner.device);
  await federation.stopAll([3, 4]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('keeps a new address pending, and offers to go back', async () => {
  await steps.goToPath(page, `/backups/${backupId}/warnings`);
  await page.locator('input[inputmode=email]').fill('new@example.org');
  await page.locator('button[type=submit]').click();
  await expect(page.getByText('can still take effect')).toBeVisible();
  await page.reload();
  await expect(page.getByText('Your change of conditions, heirs or address is not confirmed yet')).toBeVisible();
  await federation.startAll([3, 4]);
  await page.getByRole('button', { name: 'Go back to how it was' }).click();
  await expect(page.getByText('Your guardians have confirmed that you took it back.')).toBeVisible();
  await federation.stopAll([3, 4]);
});

it('says that the deletion may still take effect, also after a reload', async () => {
  await steps.goToPath(page, `/backups/${backupId}/delete`);
  await steps.holdSpaceOn(page, 'Delete this backup');
  await expect(page.getByText('can still take effect')).toBeVisible();
  expect(await shown()).not.toMatch(/nothing is lost/i);
  await reviewer.look(page, 'pending-deletion');
  for (const path of ['/', '/backups']) {
    await steps.goToPath(page, path);
    await page.reload();
    await expect(page.getByText('Your deletion is not confirmed yet')).toBeVisible();
    await expect(page.getByRole('link', { name: 'Keep the backup: renew it' })).toBeVisible();
  }
  await reviewer.look(page, 'pending-deletion-listed');
});

it('calls the deletion hers once it has spread', async () => {
  await federation.startAll([3, 4]);
  await untilReplicated(federation);
  await page.reload();
  await expect(page.getByText('Deleted by you, but not erased')).toBeVisible();
  expect(await shown()).not.toMatch(/another device|A backup was deleted|not confirmed/);
  expect(reviewer.faults).toEqual([]);
});
