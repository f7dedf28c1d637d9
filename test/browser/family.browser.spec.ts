import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { newIdentity } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  englishOn,
  EXECUTOR_PHRASE,
  goToPath,
  launchChromium,
  ownerWithHeirs,
  type Person,
  pressOn,
  Reviewer,
  seriousFaults,
  textOfDownload,
  typeInto,
} from './harness/index.js';

/** Day and month alike: which of them a date field asks for first depends on the browser. */
const SISTER = { surname: 'Sample', givenNames: 'Eva', dateOfBirth: '1990-02-02' };

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;

const says = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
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

describe('when an owner says who gets a backup one day', () => {
  it('shows what holds, and that silence alone opens nothing', async () => {
    const home = await ownerWithHeirs(browser, federation, newIdentity());
    people.push(home.owner);
    ({ page } = home);
    await goToPath(page, '/backups');
    await says('Your guardians heard from you last');
    await follow('Who gets it');
    await heading('What becomes of “wallet” one day');
    await says('Silence alone opens nothing');
    expect(await page.getByRole('button', { name: 'Tell the guardians' }).isDisabled()).toBe(true);
    await look('family');
  });

  it('names somebody, by the keyboard alone', async () => {
    await pressOn(page, 'Name somebody');
    await heading('Who shall get it?');
    await typeInto(page, 'Surname', SISTER.surname);
    await typeInto(page, 'Given names', SISTER.givenNames);
    await typeInto(page, 'Date of birth', SISTER.dateOfBirth.split('-').reverse().join(''));
    await typeInto(page, 'How guardians reach this person', '+41 44 123 45 67');
    await look('family-person');
    await pressOn(page, 'Name this person');
    await says('Eva Sample');
  });

  it('says from when on a change holds', async () => {
    await page.getByLabel('Waiting time').selectOption({ label: '60 days' });
    await page.getByLabel('You must also have been silent for').selectOption({ label: '90 days' });
    await page.getByLabel('Begin with an example').selectOption({ label: 'Call somebody first' });
    await page.getByLabel(/^What sets you apart/).fill('born in Arosa');
    await page.getByLabel('E-mail for notices (optional)').fill('ada@example.org');
    await press('Add somebody');
    await says('Somebody who is to be told has no name yet.');
    await page.getByLabel('Name of the person who is told').fill('Carl the lawyer');
    await heading('When this holds');
    expect(await page.getByText(/^This holds from/).count()).toBe(0);
  });

  it('keeps it when the page is loaded again, then tells the guardians', async () => {
    await page.reload();
    await says('Eva Sample');
    await press('Tell the guardians');
    await says('Your guardians know it.');
    await heading('For Eva Sample');
    await says('60 days');
    await says('It is not on this letter, and no guardian knows it.');
    expect(await page.getByText(EXECUTOR_PHRASE).count()).toBe(0);
    await look('letters');
  });

  it('prints letters, or saves them as a page of their own', async () => {
    await page.getByLabel(/^Your name, as your family/).fill('Ada from the mill');
    const saved = await textOfDownload(page, 'Save as a page');
    expect(saved).toContain('Ada from the mill has left you something');
    expect(saved).not.toContain('<script');
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    expect(await seriousFaults(page)).toEqual([]);
    await page.emulateMedia({ media: null, colorScheme: null });
  });

  it('shows it again, and lets what is looser wait', async () => {
    await follow('To my backup');
    await says('None of your guardians can send e-mail to ada@example.org');
    await look('mail-no-sender');
    await follow('Who gets it');
    await says(/^You told your guardians this on/);
    await press('Remove Eva Sample');
    await page.getByLabel('Waiting time').selectOption({ label: '30 days' });
    await says(/^This holds from .* on:$/);
    await says('the shorter waiting time');
    await press('Undo my changes');
    await says('Eva Sample');
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    expect(await englishOn(page)).toEqual([]);
    await page.getByLabel('Idioma', { exact: true }).selectOption('en');
  });

  it('asks for a sign of life once a year, and gives a calendar something to say', async () => {
    await page.goto(page.url().replace(/family$/, 'review'));
    await heading('Two minutes, once a year');
    await look('yearly-review');
    expect(await textOfDownload(page, 'Save for my calendar')).toContain('RRULE:FREQ=DAILY;INTERVAL=45');
    await press('I am here');
    await says('Your guardians know that you were here');
  });
});

describe('when all were shown', () => {
  it('has found no fault with any state', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('has complained about nothing and asked nobody but guardians', () => {
    expect(people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers])).toEqual([]);
  });
});
