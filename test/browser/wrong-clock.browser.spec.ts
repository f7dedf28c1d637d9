// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { enrolPerson, newIdentity } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  BrowserTime,
  launchChromium,
  openClaim,
  Person,
  Reviewer,
  importDeviceState,
  typeIdentity,
} from './harness/index.js';

const DAY = 86_400_000;

describe('when the clock of a phone is a day behind', () => {
  let browser: Browser;
  let federation: RunningFederation;
  let time: BrowserTime;
  beforeAll(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3 }),
    ]);
    time = new BrowserTime(federation);
  });
  afterAll(async () => {
    await browser?.close();
    await federation?.close();
  }, 30_000);

  it('warns the owner of the wrong clock, and that the check for claims failed', async () => {
    const reviewer = new Reviewer();
    const owner = await Person.with(browser);
    const page = await importDeviceState(owner, federation.at(1).url, (await enrolPerson(federation)).device);
    await time.pass(DAY);
    await page.reload();
    await page.getByRole('link', { name: /^Could not check for claims/ }).click();
    const notice = page.getByRole('alert', { name: "This device's clock is wrong" });
    await expect(notice).toBeVisible();
    expect(await notice.innerText()).toMatch(/they refused the check for claims/);
    expect(await page.getByText('confirmed that they hold their part').count()).toBe(0);
    await reviewer.look(page, 'wrong-clock');
    expect([...reviewer.faults, ...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
  });

  it('warns a claimant, both on an open claim and when opening one', async () => {
    const claimant = await Person.with(browser);
    await time.follow(claimant);
    const page = await claimant.open(federation.at(1).url);
    await openClaim(page, federation.at(1).url, newIdentity());
    await expect(page.getByText('0 of 2 approvals')).toBeVisible();
    await time.pass(DAY);
    const notice = page.getByRole('alert', { name: "This device's clock is wrong" });
    await expect(notice).toBeVisible();
    expect(await page.getByText('cannot be reached').count()).toBe(0);
    await page.goto(`${federation.at(1).url}/#/recover`);
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await typeIdentity(page, newIdentity());
    await page.getByRole('button', { name: 'Start recovery' }).click();
    await expect(notice).toBeVisible();
    expect([...claimant.pageErrors, ...claimant.externalRequests]).toEqual([]);
  });
});
