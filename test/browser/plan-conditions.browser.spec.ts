// @tier full
/** The plan and the letters say who can claim and from when, and a will is renewed and read as what it is. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';
import { leaveItem } from './harness/leave-item.js';

const heir = (givenNames: string) => ({ surname: 'Keller', givenNames, dateOfBirth: '1990-02-02' });
const YEAR = new Date().getFullYear() + 2;
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let person: steps.Person;
let page: Page;
let will: string;

const sees = (text: string | RegExp): Promise<void> => expect(page.getByText(text)).toBeVisible();
const letterTo = (name: string): Promise<string> =>
  page
    .getByRole('article')
    .filter({ hasText: `For ${name} Keller` })
    .innerText();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const device = await joinedDevice(federation);
  will = await leaveItem(device, {
    ...{ owner: newIdentity(), remembersName: true, label: 'Will', isWill: true, people: [heir('Ben'), heir('Eva')] },
    conditions: { together: 2, notBefore: Date.UTC(YEAR, 4, 15, 12) },
  });
  person = await steps.Person.with(browser);
  page = await steps.importDeviceState(person, federation.home, device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('keeps “together” while an heir is replaced, and saves nothing with too few', async () => {
  await steps.goToPath(page, `/backups/${will}/beneficiaries`);
  await page.getByRole('button', { name: 'Remove Eva Keller' }).click();
  await sees('More heirs must claim together than you have named');
  expect(await page.getByRole('button', { name: 'Save changes' }).isDisabled()).toBe(true);
  await reviewer.look(page, 'plan-too-few-together');
  await steps.addPerson(page, heir('Ida'));
  expect(await page.getByLabel('How many must claim together').inputValue()).toBe('2');
  await steps.saveBeneficiaries(page);
});

it('shows the conditions in the plan, and the heir who does not count yet, also after a reload', async () => {
  await steps.goToPath(page, '/inheritance');
  await page.reload();
  await sees(new RegExp(`2 heirs must claim together\\. Not released before May 1\\d, ${YEAR}\\.`));
  await sees('Ida Keller does not count as an heir yet');
  expect(await page.getByText(/Ben Keller does not count|stricter conditions/).count()).toBe(0);
  await reviewer.look(page, 'plan-conditions');
});

it('prints them in the letters', async () => {
  await steps.goToPath(page, '/inheritance/letters');
  const [ben, ida] = [await letterTo('Ben'), await letterTo('Ida')];
  for (const letter of [ben, ida]) expect(letter).toMatch(/Nothing is released before May[^]*At least 2 heirs/);
  expect([ben, ida].map((letter) => letter.includes('only in a claim started after'))).toEqual([false, true]);
  await reviewer.look(page, 'letter-conditions');
});

it('renews a written will in the form for a note, which hides no line of a long one', async () => {
  await steps.goToPath(page, `/backups/${will}/change`);
  await page.getByRole('button', { name: 'Start' }).click();
  const field = page.getByRole('textbox', { name: 'Note' });
  await field.fill('I leave the boat to Ben.\n'.repeat(60));
  expect(await field.evaluate((each) => each.scrollHeight - each.clientHeight)).toBeLessThanOrEqual(1);
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...person.pageErrors]).toEqual([]);
});
