/** A renewal shows its differences on the review, and signs only what the owner saw (ADR 63). */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PUBLIC_ROUTES } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  clickContinue,
  confirmRenewal,
  enterInvite,
  goToPath,
  launchChromium,
  Person,
  reviewRenewal,
  Reviewer,
  typeIdentity,
  typeMemorable,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SEED = 'video pause video deny peasant error assume trap tiger vibrant remind tumble';
const reviewer = new Reviewer();
const rehearsals = new Set<string | null>();
let browser: Browser;
let federation: RunningFederation;
let page: Page;

const press = (name: string): Promise<void> => page.getByRole('button', { name }).click();
const expectProtected = (): Promise<void> =>
  expect(page.getByRole('heading', { name: 'Your backup is protected' })).toBeVisible();

async function typeSeed(passphrase?: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
  if (passphrase !== undefined) {
    await page.locator('form summary').last().click();
    await page.getByLabel('Seed passphrase', { exact: true }).fill(passphrase);
  }
  await clickContinue(page);
}

async function startRenewal(query = ''): Promise<void> {
  rehearsals.clear();
  await goToPath(page, '/backups');
  const link = await page.getByRole('link', { name: 'Change or renew' }).getAttribute('href');
  await goToPath(page, `${link!.split('#')[1]}${query}`);
  await press('Start');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  page = await (await Person.with(browser)).open(federation.at(1).url);
  page.on('request', (request) => {
    if (request.url().endsWith(PUBLIC_ROUTES.ticketRehearsal.path)) rehearsals.add(request.postData());
  });
  await page.getByRole('link', { name: /^Protect a secret/ }).click();
  await enterInvite(page, (await federation.createInvite()).code);
  await typeSeed('otter-mill-47');
  await typeIdentity(page, { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' });
  await typeMemorable(page, MEMORABLE);
  await press('Protect it now');
  await expectProtected();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('asks nothing more if the seed, its passphrase and the memorable information are the same', async () => {
  await startRenewal();
  await expect(page.getByText('This backup now holds: Wallet seed and Seed passphrase.')).toBeVisible();
  await reviewer.look(page, 'renewal-secret');
  await typeSeed('otter-mill-47');
  await reviewer.look(page, 'renewal-owner');
  await typeMemorable(page, MEMORABLE);
  await press('Protect it now');
  await expectProtected();
  expect(rehearsals.size).toBe(1);
});

it('does not rehearse after "I forgot", and says why the passphrase cannot be compared', async () => {
  await startRenewal('?forgot');
  await typeSeed('otter-mill-47');
  await typeMemorable(page, 'seven herons over the weir');
  expect(await reviewRenewal(page)).toEqual([
    'Replaced: Your memorable information',
    'Cannot compare: “Seed passphrase”',
  ]);
  await expect(page.getByText('Comparing needs the memorable information that you had before.')).toBeVisible();
  await reviewer.look(page, 'renewal-differences');
  await press('Make these changes');
  await expectProtected();
  expect(rehearsals.size).toBe(0);
});

it('names a dropped passphrase and a typo, and compares again after a correction', async () => {
  await startRenewal();
  await typeSeed();
  await typeMemorable(page, 'seven herons over the wier');
  expect(await reviewRenewal(page)).toEqual(['Removed: “Seed passphrase”', 'Replaced: Your memorable information']);
  await page.goBack();
  await typeMemorable(page, 'seven herons over the weir');
  expect(await confirmRenewal(page)).toEqual(['Removed: “Seed passphrase”']);
  await expectProtected();
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
