// @tier full
/** A renewal shows its differences on the review, and signs only what the owner saw (docs/adr/versions.md). */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  clickContinue,
  confirmRenewal,
  enterInvite,
  goToPath,
  hold,
  launchChromium,
  Person,
  reviewRenewal,
  Reviewer,
  typeMemorable,
  openItem,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SEED = 'video pause video deny peasant error assume trap tiger vibrant remind tumble';
const reviewer = new Reviewer();
const rehearsals = new Set<string>();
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

async function openBackupPage(name: string): Promise<void> {
  await goToPath(page, '/backups');
  await openItem(page);
  const link = await page.getByRole('link', { name: 'Change or renew' }).getAttribute('href');
  await goToPath(page, link!.split('#')[1]!.replace(/change$/, name));
}

async function startRenewal(query = ''): Promise<void> {
  rehearsals.clear();
  await openBackupPage(`change${query}`);
  await press('Start');
}

async function interruptRenewal(): Promise<void> {
  await page.context().route(`${federation.at(3).url}${PUBLIC_API.stage.path}`, (route) => route.abort());
  await startRenewal();
  await typeSeed();
  await typeMemorable(page, 'seven herons over the weir');
  await press('Protect it now');
  await expect(page.getByRole('button', { name: 'Finish now' })).toBeVisible();
}

async function lookAt(text: string, name: string): Promise<void> {
  await expect(page.getByText(text)).toBeVisible();
  await reviewer.look(page, name);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  page = await (await Person.with(browser)).open(federation.home);
  page.on('request', (request) => {
    if (request.url().endsWith(PUBLIC_API.ticketRehearsal.path)) rehearsals.add(request.postDataJSON().request);
  });
  await page.getByRole('link', { name: /^Protect a secret/ }).click();
  await enterInvite(page, (await federation.createInvite()).code, {
    surname: 'Sample',
    givenNames: 'Ada Maria',
    dateOfBirth: '1984-02-29',
  });
  await typeSeed('otter-mill-47');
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
  await typeMemorable(page, 'seven herons over the weir');
  expect(await confirmRenewal(page)).toEqual(['Removed: “Seed passphrase”']);
  await expectProtected();
});

it('warns that a change ends an unfinished renewal', async () => {
  await interruptRenewal();
  await openBackupPage('warnings');
  await lookAt('Saving ends your unfinished renewal', 'renewal-at-stake');
  await openBackupPage('family');
  await press('Block all claims after my death');
  await lookAt('Your unfinished renewal of this backup', 'renewal-consent');
  await expect(page.getByText('An appointed person can no longer claim')).toBeVisible();
  await press('Make these changes');
  await expect(page.getByText('Nobody can claim this backup')).toBeVisible();
});

it('offers only to discard the ended renewal', async () => {
  await goToPath(page, '/backups');
  await lookAt('ended its unfinished renewal', 'renewal-ended-list');
  await goToPath(page, '/');
  await page.getByRole('link', { name: /Review an unfinished renewal/ }).click();
  await lookAt('This renewal can’t be finished', 'renewal-ended');
  await press('Discard this attempt');
  await expect(page.getByRole('heading', { name: 'What do you want to do?' })).toBeVisible();
});

it('says that finishing a renewal cancels a later deletion', async () => {
  await interruptRenewal();
  await openBackupPage('delete');
  await hold(page, 'Delete this backup');
  await page.getByRole('link', { name: 'Continue' }).click();
  await lookAt('Finishing its renewal', 'renewal-deleted-list');
  await page.getByRole('link', { name: 'Review this renewal' }).click();
  await lookAt('This device forgets the unfinished backup', 'renewal-deleted');
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
