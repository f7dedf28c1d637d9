import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { approve, enrolPerson, untilKnown } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { goHome, launchChromium, openClaim, Person } from './harness/index.js';

const identity = { surname: 'Lind', givenNames: 'Ada', dateOfBirth: '1984-02-29' };
let browser: Browser;
let federation: RunningFederation;
beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('opens two backups with one text, again after a reload, and leads to the third', async () => {
  const { device } = await enrolPerson(federation, { identity, memorable: 'seven herons' });
  await enrolPerson(federation, { identity, device });
  const { memorable } = await enrolPerson(federation, { identity, device, policy: { approvals: 2 } });
  const owner = await Person.with(browser);
  let page = await owner.open(federation.at(1).url);
  const claimId = await openClaim(page, federation.at(1).url, identity);
  await untilKnown(federation, claimId, [1, 2]);
  for (const index of [1, 2]) await approve(federation, index, claimId, identity);
  const open = async (text: string, progress: string) => {
    await page.getByLabel('Memorable information', { exact: true }).fill(text);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await page.getByRole('heading', { name: 'Backup recovered' }).waitFor({ timeout: 90_000 });
    await expect(page.getByText(progress)).toBeVisible();
  };
  page = await owner.reopen(page);
  await expect(page.getByText('Approvals needed: 2.')).toBeVisible();
  await open(memorable, '2 of 3 restored');
  page = await owner.reopen(page);
  await open(memorable, '2 of 3 restored');
  const show = page.getByRole('button', { name: 'Show', exact: true });
  await show.nth(1).click();
  await show.click();
  await page.getByRole('button', { name: 'Open the next backup' }).click();
  await expect(page.getByRole('heading', { name: 'Open your backup' })).toBeVisible();
  await goHome(page);
  await page.getByRole('link', { name: /Continue your recovery/ }).click();
  await open('seven herons', '3 of 3 restored');
}, 240_000);
