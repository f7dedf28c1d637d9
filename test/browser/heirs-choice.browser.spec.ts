import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { newIdentity } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  goOn,
  launchChromium,
  Person,
  pressOn,
  Reviewer,
  typeIdentity,
  typeInto,
  typeMemorable,
  typeNote,
} from './harness/index.js';

const SISTER = { surname: 'Sample', givenNames: 'Eva', dateOfBirth: '1990-01-02' };

const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';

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

describe('when somebody protects something for their family too', () => {
  const identity = newIdentity();
  let phrase = '';

  /** From the choice of the secret to the last look. */
  async function typeAll(): Promise<void> {
    await typeNote(page, 'under the third stone');
    await typeIdentity(page, identity);
    await goOn(page);
    await typeMemorable(page, MEMORABLE);
    await heading('Is everything right?');
  }

  async function protect(): Promise<void> {
    await press('Protect it now');
    await heading('It is protected');
  }

  it('says that the family gets nothing yet', async () => {
    const owner = await Person.with(browser);
    people.push(owner);
    page = await owner.open(`${federation.at(1).url}/#/protect`);
    await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
    await goOn(page);
    await page.getByRole('checkbox').check();
    await goOn(page);
    await typeAll();
    await says('your family has no way of its own to it');
  });

  it('offers a phrase that the device has made, and the plan afterwards', async () => {
    await press('Add a way for your family');
    await heading('For your family');
    phrase = await page.getByLabel('Phrase for your family').inputValue();
    expect(phrase.split(' ')).toHaveLength(6);
    expect(await page.getByRole('button', { name: 'Continue' }).isDisabled()).toBe(true);
    await pressOn(page, 'My family has this phrase', 'Space');
    await typeInto(page, 'A message to them', 'Be kind to each other.');
    await look('heirs-phrase');
    await pressOn(page, 'Continue');
    await says('your family can open it with the phrase');
  });

  it('shows the same phrase to whoever looks at it again', async () => {
    await press('Change this');
    expect(await page.getByLabel('Phrase for your family').inputValue()).toBe(phrase);
    expect(await page.getByLabel('A message to them').inputValue()).toBe('Be kind to each other.');
    await goOn(page);
    await says('your family can open it with the phrase');
  });

  it('leads to the plan once it is protected', async () => {
    await protect();
    await heading('And one day?');
    await follow('Who gets it');
    await heading(/^What becomes of/);
  });

  it('has the phrase typed again or given up when the backup is renewed', async () => {
    await follow('Back');
    await follow('Change or renew');
    await press('Begin');
    await typeAll();
    await says('Nobody keeps it: type it again, or choose something else.');
    expect(await page.getByRole('button', { name: 'Protect it now' }).isDisabled()).toBe(true);
    await press('Change this');
    expect(await page.getByLabel('Phrase for your family').inputValue()).toBe('');
    await page.getByLabel('Without a phrase').check();
    await says('2 guardians who plot together could open it while you live.');
    await look('heirs-quorum');
    await goOn(page);
    await typeIdentity(page, SISTER);
    await goOn(page);
    await says('the people whom you name get it from the guardians');
    await protect();
    await follow('Who gets it');
    await says('Eva Sample');
    await says('Your heirs need no phrase.');
  });

  it('makes a will of it, which its owner cannot open', async () => {
    await follow('Back');
    await follow('Change or renew');
    await press('Begin');
    await typeNote(page, 'under the third stone');
    await typeIdentity(page, identity);
    await goOn(page);
    await press(/make it a will$/);
    await heading('For your heirs only');
    await goOn(page);
    await says('none: only your heirs can open it');
    await protect();
    await follow('Who gets it');
    await says('Eva Sample');
  });

  it('makes one for the owner again, which no heir gets', async () => {
    await follow('Back');
    await follow('Change or renew');
    await press('Begin');
    await typeNote(page, 'under the third stone');
    await typeIdentity(page, identity);
    await goOn(page);
    await says('Only your heirs can open this');
    await look('was-a-will');
    await typeMemorable(page, MEMORABLE);
    await press('Change this');
    await page.getByLabel('Not at all').check();
    await goOn(page);
    await protect();
    await follow('Who gets it');
    await says('somebody whom a court or register has appointed could ask');
    await look('no-way');
    await press('Nobody shall get it');
    await says('You have told the guardians to hand it to no heir.');
    await press('Let somebody who is appointed ask');
    await says('somebody whom a court or register has appointed could ask');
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
