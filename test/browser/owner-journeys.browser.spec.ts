// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { generateSecretPhrase } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  findUntranslated,
  goHome,
  clickContinue,
  goToPath,
  Journey,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  enterSlip,
  slipFor,
  typeIdentity,
  typeMemorable,
  typeNote,
  addPerson,
} from './harness/index.js';

const OWNER = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const BEN = { surname: 'Sample', givenNames: 'Ben', dateOfBirth: '1990-01-02' };
const EVA = { surname: 'Example', givenNames: 'Eva', dateOfBirth: '1992-03-04' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SEED = `${'abandon '.repeat(11)}about`;
const WILL = { name: 'will.pdf', mimeType: 'application/pdf', buffer: Buffer.from('all to Ben') };

let browser: Browser;
let federation: RunningFederation;
let owner: Person;
let page: Page;
let phrase = '';
const reviewer = new Reviewer();

/** Returns to the phone, at which journeys are counted. */
async function look(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.setViewportSize(SIZES.phone);
}
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string | RegExp): Promise<void> =>
  expect(page.getByRole('heading', { name }).first()).toBeVisible();
const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();
const typePhrase = (text: string): Promise<void> => page.getByLabel('Secret phrase', { exact: true }).fill(text);
const planOf = (name: string) => page.getByRole('region', { name, exact: true });
const itemsOf = (name: string): Promise<string[]> => planOf(name).locator('li > :first-child').allInnerTexts();

async function openPlans(): Promise<void> {
  await goToPath(page, '/inheritance');
  await heading('Inheritance plan');
}

async function protect(destination: RegExp): Promise<void> {
  await press('Protect it now');
  await page.waitForURL(destination);
}

async function confirmRenewal(destination: RegExp): Promise<void> {
  await press('Protect it now');
  await heading('Check what changes');
  await look('differences');
  await press('Make these changes');
  await page.waitForURL(destination);
}

/** Renews the backup "Note" as far as the last step. */
async function renewNote(): Promise<void> {
  await goToPath(page, `/backups/${noteId}/change`);
  await press('Start');
  await typeNote(page, 'under the third stone');
  await heading('One last step');
}
let noteId = '';

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
  ]);
  owner = await Person.with(browser);
  page = await owner.open(federation.home);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner leaves a seed and a will to one person', () => {
  it('reaches the letter within 8 screens, 12 fields and 800 words', async () => {
    const { code } = await slipFor(federation, OWNER, '+254712345678');
    const journey = await Journey.start(page);
    await follow(/^Plan your inheritance/);
    await heading('Who is your heir?');
    await typeIdentity(page, BEN);
    await look('beneficiary');
    await clickContinue(page);
    await enterSlip(page, code);
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
    await clickContinue(page);
    await typeMemorable(page, MEMORABLE);
    await expectText('Ada Maria Sample, born February 29, 1984');
    await expectText('Ben Sample, born January 2, 1990');
    phrase = (await page.getByRole('list', { name: 'Secret phrase' }).getByRole('listitem').allTextContents()).join(
      ' ',
    );
    await look('review-with-phrase');
    await press('Protect it now');
    await expectText('Write the secret phrase down, then type it back.');
    await page.getByLabel('Type it back').fill(generateSecretPhrase());
    await press('Protect it now');
    await expectText('This differs from the secret phrase above.');
    await page.getByLabel('Type it back').fill(phrase);
    await protect(/inheritance\/letters/);
    await expect(page.getByRole('button', { name: /^Print/ })).toBeVisible();
    await expectText(/Ben Sample/);
    const { screens, fields, words } = await journey.end(page);
    expect(screens).toBeLessThanOrEqual(8);
    expect(fields).toBeLessThanOrEqual(12);
    expect(words).toBeLessThanOrEqual(800);
    expect(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state]))).not.toContain(
      phrase,
    );
  });

  it('adds a will within 3 screens, 3 fields and 250 words', async () => {
    await goHome(page);
    // The check-up's result has more words than the text that precedes it.
    await expectText(/has no claims/);
    const journey = await Journey.start(page);
    await follow(/^Plan your inheritance/);
    await follow('Add a will');
    await expectText('It does not replace a legal will.');
    await page.locator('input[type=file]').setInputFiles(WILL);
    await expectText(/^will\.pdf/);
    await typePhrase(phrase);
    await look('will');
    await press('Protect the will');
    await expectText('“Will” is protected.');
    const { fields } = await journey.end(page);
    // The journey ends back on the plan, which counts once, in its fuller state.
    const [start, plan, form, planAgain, ...more] = journey.screens;
    expect([planAgain?.title, more]).toEqual([plan?.title, []]);
    expect(fields).toBeLessThanOrEqual(3);
    expect(start!.words + form!.words + Math.max(plan!.words, planAgain!.words)).toBeLessThanOrEqual(250);
    expect(await itemsOf('Ben Sample')).toEqual(['Wallet seed', 'Will']);
    await look('plan');
  });

  it('refuses a mistyped or different phrase, and keeps the file', async () => {
    await follow('Add a will');
    await page.locator('input[type=file]').setInputFiles(WILL);
    await expectText(/^will\.pdf/);
    await typePhrase(phrase.replace(/^\w+/, 'xqzt'));
    await press('Protect the will');
    await expectText('This secret phrase has a mistake.');
    await typePhrase(generateSecretPhrase());
    await press('Protect the will');
    await expectText('This is not the secret phrase of this plan.');
    await expectText(/^will\.pdf/);
    await look('will-wrong-phrase');
    await page.getByRole('link', { name: 'Wardkeep' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Leave' }).click();
    await heading('What do you want to do?');
  });
});

describe('when the owner has further backups', () => {
  it('protects another secret without a second fingerprint check or typing their name', async () => {
    await follow(/^Protect a secret/);
    await press('Valley mint');
    await typeNote(page, 'under the third stone');
    await expectText(/Ada Maria/i);
    await typeMemorable(page, MEMORABLE);
    expect(await page.getByLabel('Ben Sample').isChecked()).toBe(false);
    await protect(/#\/kit\//);
  });

  it('adds that backup to the plan, under the same phrase', async () => {
    await openPlans();
    await follow('Add to a plan');
    await heading('Add “Note” to a plan');
    noteId = page.url().split('/').at(-1) ?? '';
    await page.getByLabel('Ben Sample').check();
    await look('include');
    await clickContinue(page);
    await typeNote(page, 'under the third stone');
    await typeMemorable(page, MEMORABLE);
    await typePhrase(phrase.toUpperCase());
    await confirmRenewal(/#\/inheritance$/);
    await expectText('“Note” is protected.');
    expect(await itemsOf('Ben Sample')).toEqual(['Wallet seed', 'Will', 'Note']);
  });

  it('edits the conditions of several items at once, and shows when they differ', async () => {
    await follow('Release conditions');
    await page.getByLabel('Waiting period', { exact: true }).selectOption({ label: '60 days' });
    await page.getByLabel('Will', { exact: true }).uncheck();
    await press('Save changes');
    await expectText('Plan saved.');
    await openPlans();
    await expectText('These items have different release conditions.');
    await follow('Release conditions');
    await expectText('These items have different settings: Will.');
    await look('conditions-differ');
    await press('Save changes');
    await expectText('Plan saved.');
    await openPlans();
    await expectText('Waiting period: 60 days.');
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    await heading('Plan de herencia');
    // A backup keeps the name that it was given in English.
    expect(await findUntranslated(page)).toEqual(['Wallet seed']);
    await page.getByLabel('Idioma', { exact: true }).selectOption('en');
  });

  it('warns that a new phrase leaves the other items with the earlier one', async () => {
    await renewNote();
    await typeMemorable(page, MEMORABLE);
    await page.getByText('More options', { exact: true }).click();
    await page.getByLabel('With a secret phrase I choose').check();
    await typePhrase('seven green lamps');
    await page.getByLabel('Message to your heir').fill('Be kind to each other.');
    await page.getByLabel('Type it back').fill('Seven green lamps');
    await look('review-own-phrase');
    await confirmRenewal(/#\/inheritance$/);
    await expectText('“Wallet seed” may still have the earlier secret phrase');
    await page.reload();
    await expectText('“Will” may still have the earlier secret phrase');
    await look('phrase-unfinished');
  });

  it('tests a phrase later, and names the items that it does and does not open', async () => {
    await follow('Test the phrase');
    await typePhrase(phrase);
    await press('Test it');
    await expectText('This phrase opens: Wallet seed and Will.');
    await expectText('This phrase does not open: Note.');
    await look('test-phrase');
  });

  it('makes a backup a will for a second beneficiary, without a phrase', async () => {
    await renewNote();
    await page.getByText('More options', { exact: true }).click();
    await page.getByLabel('Release only after my death').check();
    await expectText('You cannot recover a will.');
    await page.getByLabel('Ben Sample').uncheck();
    await addPerson(page, EVA);
    await page.getByLabel('Without a secret phrase').check();
    await expectText('2 guardians acting together could open this while you are alive.');
    const guardian = page.getByLabel('Is your heir one of your guardians?');
    await guardian.selectOption('2');
    await confirmRenewal(/letters/);
    await openPlans();
    expect([await itemsOf('Ben Sample'), await itemsOf('Eva Example')]).toEqual([['Wallet seed', 'Will'], ['Note']]);
    await expect(planOf('Eva Example').getByText('Needs no secret phrase.')).toBeVisible();
    await planOf('Eva Example').getByRole('link', { name: 'Release conditions' }).click();
    await press('Edit Eva Example');
    expect(await guardian.inputValue()).toBe('2');
    await openPlans();
  });

  it('removes the beneficiary from a backup, and can block every claim after the death', async () => {
    await renewNote();
    await page.getByLabel('Release only after my death').uncheck();
    await look('about-you');
    await typeMemorable(page, MEMORABLE);
    await page.getByLabel('Eva Example').uncheck();
    await confirmRenewal(/#\/kit\//);
    await goToPath(page, `/backups/${noteId}/family`);
    await press('Block all claims after my death');
    await expectText('Nobody can claim this backup after your death.');
    await look('no-inheritance');
    await press('Allow an appointed person to claim');
    await expectText('An appointed person can claim it after your death');
    await press('Make these changes');
    await expectText('Someone appointed by a court or registry can claim this backup');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    expect([...reviewer.faults, ...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
  });
});
