// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { approveOn, claimAs, enrolPerson, untilApproved } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { BrowserTime, launchChromium, openClaim, Person, hold, importDeviceState, goToPath } from './harness/index.js';

const DAY = 86_400_000;

describe('when the clock of a phone is a day behind', () => {
  let browser: Browser;
  let federation: RunningFederation;
  let time: BrowserTime;
  beforeAll(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 3600 } }),
    ]);
    time = new BrowserTime(federation);
  });
  afterAll(async () => {
    await browser?.close();
    await federation?.close();
  }, 30_000);

  it('shows the owner a false claim with the time that is really left, and stops it', async () => {
    const { device, identity } = await enrolPerson(federation);
    await time.pass(DAY);
    await untilApproved(federation, await claimAs(federation, identity, { approvedBy: [1, 2] }), [1, 2, 3], 2);
    const owner = await Person.with(browser);
    const page = await importDeviceState(owner, federation.home, device);
    await goToPath(page, '/backups');
    expect(await page.getByRole('timer').innerText()).toMatch(/^0[01]:/);
    await hold(page, 'Stop this claim');
    await expect(page.getByText('Claim stopped')).toBeVisible();
    expect([...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
  });

  it('lets a claimant open a claim, counts down her real wait, and opens the backup', async () => {
    const { identity, memorable } = await enrolPerson(federation);
    const claimant = await Person.with(browser);
    const page = await claimant.open(federation.home);
    const claimId = await openClaim(page, federation.at(1).url, identity);
    await approveOn(federation.nodes, { claimId }, identity);
    expect(await page.getByRole('timer').innerText()).toMatch(/^0[01]:/);
    await time.pass(DAY);
    await page.getByLabel('Memorable information', { exact: true }).fill(memorable);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByRole('link', { name: 'I have saved everything' })).toBeVisible();
    expect([...claimant.pageErrors, ...claimant.externalRequests]).toEqual([]);
  });
});
