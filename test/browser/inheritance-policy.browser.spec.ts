// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addPerson,
  findUntranslated,
  EXECUTOR_PHRASE,
  clickContinue,
  goToPath,
  launchChromium,
  ownerWithHeirs,
  type Person,
  pressOn,
  Reviewer,
  textOfDownload,
  typeIdentity,
  typeInto,
  typeNote,
  showStep,
} from './harness/index.js';

/** Day and month alike: which of them a date field asks for first depends on the browser. */
const SISTER = { surname: 'Sample', givenNames: 'Eva', dateOfBirth: '1990-02-02' };

const identity = newIdentity();

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string | RegExp): Promise<void> =>
  expect(page.getByRole('heading', { name }).first()).toBeVisible();
const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner edits an inheritance plan', () => {
  it('shows the release conditions, and that nothing is released without proof of death', async () => {
    const home = await ownerWithHeirs(browser, federation, identity);
    people.push(home.owner);
    ({ page } = home);
    await goToPath(page, '/backups');
    await expectText('Last activity from this device');
    await goToPath(page, '/inheritance');
    await heading('Anyone with the secret phrase');
    expect(await page.getByRole('link', { name: 'Add a will' }).count()).toBe(0);
    await follow('Release conditions');
    await expectText('Nothing is released without proof of death');
    expect(await page.getByRole('button', { name: 'Save changes' }).isDisabled()).toBe(true);
    await look('family');
  });

  it('adds a beneficiary using only the keyboard', async () => {
    await pressOn(page, 'Add a person');
    await heading('Who is your heir?');
    await typeInto(page, 'Heir’s given names', SISTER.givenNames);
    await typeInto(page, 'Heir’s surname', SISTER.surname);
    await typeInto(page, 'Heir’s date of birth', SISTER.dateOfBirth.split('-').reverse().join(''));
    await pressOn(page, 'Their contact details');
    await typeInto(page, 'Phone number', '+41 44 123 45 67');
    await look('family-person');
    await pressOn(page, 'Use these details');
    await expectText('Eva Sample');
  });

  it('requires a name for a person to notify, and announces no delay for stricter conditions', async () => {
    await page.getByLabel('Waiting period', { exact: true }).selectOption({ label: '60 days' });
    await page.getByLabel('Also require that I was inactive for').selectOption({ label: '90 days' });
    await page.getByLabel('Start from an example').selectOption({ label: 'Call someone first' });
    await page.getByLabel('Details that identify you').fill('born in Arosa');
    await press('Add someone to notify');
    await expectText('Enter a name for each person to notify.');
    await page.getByLabel('Name of the person to notify').fill('Carl the lawyer');
    await heading('When changes take effect');
    expect(await page.getByText(/^These changes take effect/).count()).toBe(0);
  });

  it('keeps the draft across a reload, then saves the plan', async () => {
    await page.reload();
    await expectText('Eva Sample');
    await press('Save changes');
    await expectText('Plan saved.');
    await expectText('For Eva Sample');
    await expectText(/Wait at least 60 days/);
    expect(await page.getByText(EXECUTOR_PHRASE).count()).toBe(0);
  });

  it("asks for the owner's name when adding a will on a device with imported keys", async () => {
    await follow('Done');
    await follow('Add a will');
    await typeNote(page, 'all to Eva');
    await heading('About you');
    expect(await page.getByLabel('Your surname').inputValue()).toBe('');
    await typeIdentity(page, identity);
    await clickContinue(page);
    await expectText('Carl the lawyer');
    await page.getByLabel('Secret phrase', { exact: true }).fill(EXECUTOR_PHRASE);
    await page.getByLabel('Phone or email').fill('ada@example.org');
    await press('Protect it now');
    await expectText('“Will” is protected.');
    await expectText('Waiting period: 60 days.');
    expect(await page.getByText('may still have the earlier secret phrase').count()).toBe(0);
  });

  it('shows the saved plan, and announces a delay for looser conditions', async () => {
    await goToPath(page, '/backups');
    await showStep(page, 'warnings');
    await follow('Add a phone or email');
    await page.getByLabel('Phone or email').fill('ada@example.org');
    await press('Save');
    await page.waitForURL(/#\/backups$/);
    await showStep(page, 'warnings');
    await expectText(/ada@example\.org/);
    await look('mail-no-sender');
    await goToPath(page, '/inheritance');
    await follow('Release conditions');
    await expectText(/^Last saved on/);
    await page.getByLabel('Waiting period', { exact: true }).selectOption({ label: '30 days' });
    await expectText(/^These changes take effect on .*:$/);
    await expectText('Shorter waiting period');
    await press('Discard changes');
    await expectText('Eva Sample');
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    await page.getByLabel('Idioma', { exact: true }).selectOption('en');
  });

  it('offers a yearly review with a check-in and a calendar reminder', async () => {
    await page.goto(page.url().replace(/family$/, 'review'));
    await heading('Yearly review');
    await look('yearly-review');
    expect(await textOfDownload(page, 'Add to calendar')).toContain('RRULE:FREQ=DAILY;INTERVAL=45');
    await press('Check in');
    await expectText('You checked in on');
  });

  it('says what replacing the beneficiary means, and asks for consent', async () => {
    await goToPath(page, '/inheritance');
    await follow('Release conditions');
    await press('Remove Eva Sample');
    await addPerson(page, { surname: 'Sample', givenNames: 'Ida', dateOfBirth: '1994-05-06' });
    await expectText('Removed with immediate effect: Eva Sample.');
    await press('Save changes');
    await expectText('Heir: Eva Sample');
    await expectText('These changes are not saved yet. They apply to:');
    await expectText('Heir: Ida Sample');
    await look('family-consent');
    await press('Make these changes');
    await expectText('Plan saved.');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
