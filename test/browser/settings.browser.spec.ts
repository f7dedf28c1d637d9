// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Locator, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  findUntranslated,
  clickContinue,
  hold,
  launchChromium,
  PASSWORD,
  Person,
  Reviewer,
  signIn,
  stepUp,
} from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of admins of guardians 1 and 2. */
let page: Page;
let other: Page;

const section = (of: Page, name: string): Locator =>
  of.locator('section').filter({ has: of.getByRole('heading', { name, exact: true }) });

async function pageOf(index: number, path: string): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  return signIn(person, federation.at(index), path);
}

/** Goes to a screen by the navigation. */
async function goTo(of: Page, name: string): Promise<void> {
  await of.getByRole('navigation').getByRole('link', { name }).click();
}

/** Looks at the page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(of: Page, name: string): Promise<void> {
  await reviewer.look(of, name);
  await of.getByRole('combobox', { name: 'Language' }).selectOption('es');
  expect(await findUntranslated(of, 'apps/admin')).toEqual([]);
  await reviewer.look(of, `${name}-es`);
  await of.getByRole('combobox', { name: 'Idioma' }).selectOption('en');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await Promise.all([1, 2].map((index) => addOperator(federation.at(index))));
  [page, other] = await Promise.all([pageOf(1, '/members/invites'), pageOf(2, '/federation')]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an invite has a label', () => {
  it('shows the label in the list, but not on the invite sheet', async () => {
    await page.getByLabel('Label (optional)').fill('for Anna');
    await page.getByRole('button', { name: 'Create invite' }).click();
    await expect(page.getByRole('img', { name: 'QR code of the invite' })).toBeVisible();
    expect(await page.getByText('for Anna').count()).toBe(0);
    await page.getByRole('button', { name: 'Done' }).click();
    await expect(page.locator('.admin-row').filter({ hasText: 'for Anna' }).getByText('0 of 1 used')).toBeVisible();
    await reviewInBothLanguages(page, 'invites-labelled');
  });
});

describe('when operators change their own password', () => {
  const chosen = `${PASSWORD}, and so is another`;
  const change = async (current: string, next = chosen, again = next): Promise<void> => {
    const own = section(page, 'Password');
    await own.getByLabel('Current password').fill(current);
    await own.getByLabel(/^New password( \*)?$/).fill(next);
    await own.getByLabel('Repeat new password').fill(again);
    await own.getByRole('button', { name: 'Change password' }).click();
  };

  it('rejects a mismatched repetition and a wrong current password', async () => {
    await page.goto(`${federation.at(1).adminUrl}/#/account`);
    await change(PASSWORD, chosen, `${chosen}!`);
    await expect(page.getByText('The new passwords do not match.')).toBeVisible();
    await change('not the password');
    await expect(page.getByText('Your identity was not confirmed')).toBeVisible();
    await reviewInBothLanguages(page, 'own-password');
  });

  it('ends the other sessions, and accepts only the new password afterwards', async () => {
    const elsewhere = await pageOf(1, '/cases');
    await change(PASSWORD);
    await expect(page.getByText('Password changed.')).toBeVisible();
    await expect(elsewhere.getByRole('dialog', { name: 'Your session has ended' })).toBeVisible();
    await elsewhere.close();
    await change(PASSWORD);
    await expect(page.getByText('Your identity was not confirmed')).toBeVisible();
    // Back to the one that proves who sits there below.
    const changed = page.waitForResponse((answer) => answer.url().endsWith('/me/password') && answer.ok());
    await change(chosen, PASSWORD);
    await changed;
  });
});

describe("when guardians view and change the federation's settings", () => {
  it('shows the fault tolerance', async () => {
    const bears = other.getByRole('region', { name: 'Fault tolerance' });
    const numbers = await bears.locator('dd:nth-of-type(1)').allInnerTexts();
    // Two of three open a backup; its enrolment needs one more, and no liar is borne.
    expect(numbers).toEqual(['1 of 3', '1 of 3', '0 of 3', '0 of 3']);
  });

  it("changes the federation's name once a quorum has signed", async () => {
    const changes = section(other, 'Change the name or policies');
    await changes.getByRole('button', { name: 'Propose a change' }).click();
    await changes.getByLabel('Federation name').fill('Harbour mint');
    await changes.getByLabel('Recovery waiting period').fill('2');
    await reviewInBothLanguages(other, 'terms-propose');
    await changes.getByRole('button', { name: 'Sign and propose' }).click();
    await stepUp(other);
    await expect(changes.getByText('Your guardian has signed.')).toBeVisible();
    await goTo(page, 'Federation');
    const proposed = section(page, 'Change the name or policies').locator('.admin-row');
    await expect(proposed.getByText('Proposed by Guardian 2')).toBeVisible();
    const text = await proposed.innerText();
    for (const part of ['Harbour mint', 'Currently: ', '2 days', 'Currently: 0 seconds', '1 of 2 needed']) {
      expect(text).toContain(part);
    }
    expect(text).not.toContain('Maximum backup size');
    await reviewInBothLanguages(page, 'terms-sign');
    await hold(proposed, 'Hold to sign the change');
    await stepUp(page);
    for (const each of [page, other])
      await expect(each.getByRole('heading', { level: 1, name: 'Harbour mint' })).toBeVisible();
    await expect(proposed).toBeDetached();
  });

  it("shows owners the new name and a guardian's new contact details", async () => {
    await other.getByLabel('Contact details').fill('+41 44 000 00 00, ask for Nora');
    await other.getByRole('button', { name: 'Publish changes' }).click();
    await expect(section(page, 'Other guardians').getByText('+41 44 000 00 00, ask for Nora')).toBeVisible();
    const owner = await Person.with(browser);
    people.push(owner);
    const portal = await owner.open(`${federation.home}/#/`);
    await portal.getByRole('link', { name: /^Recover a backup/ }).click();
    await portal.getByRole('textbox').fill((await federation.createInvite()).code);
    await clickContinue(portal);
    await expect(portal.getByText('Harbour mint').first()).toBeVisible();
    await expect(portal.getByText('+41 44 000 00 00, ask for Nora')).toBeVisible();
  });

  it('found no overflow, axe violation, browser error or external request', () => {
    expect(reviewer.faults).toEqual([]);
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
