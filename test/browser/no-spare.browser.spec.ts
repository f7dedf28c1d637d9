// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  enterInvite,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  typeMemorable,
  typeNote,
} from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let page: Page;
const reviewer = new Reviewer();
const advice = () => page.getByText(/^Keep your own copy of/);

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4 }),
  ]);
  await addOperator(federation.at(1));
  await federation.stopAll([4]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when one guardian of four is down', () => {
  it('finishes a new backup once its owner agrees to keep her own copy', async () => {
    page = await (await Person.with(browser)).open(`${federation.home}/#/protect`);
    await enterInvite(page, federation.plainInvite(), newIdentity());
    await expect(page.getByText('or finish now and keep your own copy')).toBeVisible();
    await typeNote(page, 'a note');
    await typeMemorable(page, 'the blue boat at Arosa sank in a dry winter');
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await expect(page.getByText('Or finish without a spare')).toBeVisible();
    await reviewer.look(page, 'no-spare-offer');
    await page.getByRole('button', { name: 'Finish, I’ll keep my copy' }).click();
    await expect(advice()).toBeVisible();
    await reviewer.look(page, 'no-spare-kit');
  });

  it('advises her, and shows it under Health, until the part has arrived', async () => {
    await page.goto(`${federation.home}/#/backups`);
    await expect(page.getByText('3 of 4 guardians').first()).toBeVisible();
    await expect(advice()).toBeVisible();
    await reviewer.look(page, 'no-spare-backups');
    const admin = await signIn(await Person.with(browser), federation.at(1), '/conditions');
    const problem = admin.getByText('Some new backups have no spare');
    await problem.click();
    await reviewer.look(admin, 'no-spare-health');

    await federation.startAll([4]);
    await expect(problem).toBeHidden();
    await page.getByRole('button', { name: 'Check again' }).click();
    await expect(page.getByText('4 of 4 guardians').first()).toBeVisible();
    await expect(advice()).toBeHidden();
    expect(reviewer.faults).toEqual([]);
  });
});
