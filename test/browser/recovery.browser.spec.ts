import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { approve, untilKnown } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  approveCase,
  enrolNote,
  hold,
  launchChromium,
  openClaim,
  Person,
  signIn,
} from './harness/index.js';

const IDENTITY = { surname: 'L\u00f6we', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa';
const NOTE = 'the key of the boat is under the third stone';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  people.push(person);
  return person;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await Promise.all([1, 2].map((index) => addOperator(federation.at(index))));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when somebody loses a device and recovers on another, all in browsers', () => {
  let owner: Person;
  let claimant: Person;
  let page: Page;
  let claimId: string;

  it('protects a note', async () => {
    owner = await newPerson();
    const phone = await owner.open(federation.at(1).url);
    const { code } = await federation.createInvite();
    await enrolNote(phone, code, { identity: IDENTITY, memorable: MEMORABLE, note: NOTE });
    await expect(phone.getByText('Digest of the portal')).toBeVisible();
    await phone.close();
  });

  it('offers the guardians at whose address the page is', async () => {
    claimant = await newPerson();
    page = await claimant.open(`${federation.at(1).url}/#/recover`);
    await page.getByRole('button', { name: `Guardians of ${new URL(federation.at(1).url).host}` }).click();
    await expect(page.getByRole('heading', { name: 'Are these your guardians?' })).toBeVisible();
    await expect(page.getByRole('heading', { name: 'Valley mint' })).toBeVisible();
    await page.getByRole('link', { name: 'Wardkeep' }).click();
  });

  it('opens a claim from the address of a guardian alone, and shows one that is off as offline', async () => {
    await federation.at(3).kill9();
    claimId = await openClaim(page, federation.at(2).url, IDENTITY);
    await expect(page.getByText('0 of 2 approvals')).toBeVisible();
    await expect(page.getByText('offline now')).toBeVisible();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('goes on from the start page after the tab was closed', async () => {
    const words = await page.getByRole('list', { name: 'Your six words' }).innerText();
    page = await claimant.replace(page, federation.at(1).url);
    await page.getByRole('link', { name: /Go on with your recovery/ }).click();
    expect(await page.getByRole('list', { name: 'Your six words' }).innerText()).toBe(words);
  });

  it('is approved by two guardians in their own pages', async () => {
    const words = await page.getByRole('list', { name: 'Your six words' }).innerText();
    const guardians = await newPerson();
    await untilKnown(federation, claimId, [1, 2]);
    await Promise.all(
      [1, 2].map(async (index) => {
        const tab = await signIn(guardians, federation.at(index), `/cases/${claimId}`);
        expect(await tab.getByRole('list', { name: 'The six words' }).innerText()).toBe(words);
        expect(await tab.getByText('L\u00f6we').first().isVisible()).toBe(true);
        await approveCase(tab, IDENTITY);
        await tab.close();
      }),
    );
  });

  it('counts a wrong guess and says how many are left', async () => {
    page = await claimant.reopen(page);
    await page.getByLabel('Memorable information').fill('the red boat');
    await page.getByRole('button', { name: 'Try it' }).click();
    await expect(page.getByText('That was not it')).toBeVisible();
    await expect(page.getByText('9 tries left')).toBeVisible();
    page = await claimant.reopen(page);
    await expect(page.getByText('9 tries left')).toBeVisible();
  });

  it('has the secret back, hidden until asked for, and renews it with all guardians back', async () => {
    await federation.startAll([3]);
    page = await claimant.replace(page, federation.at(1).url);
    await page.getByRole('link', { name: /Go on with your recovery/ }).click();
    await page.getByLabel('Memorable information').fill(`  ${MEMORABLE.toUpperCase()} `);
    await page.getByRole('button', { name: 'Try it' }).click();
    await expect(page.getByRole('heading', { name: 'You have it back' })).toBeVisible();
    expect(await page.getByText(NOTE).count()).toBe(0);
    await expect(page.getByText('The backup is renewed')).toBeVisible();
    const filled = page.getByRole('main').locator('.mantine-Button-root:not([data-variant]):visible');
    expect(await filled.allInnerTexts()).toEqual(['Show', 'Save as a file']);
  });

  it('asks before the secret is left behind, whichever way', async () => {
    const question = page.getByRole('dialog', { name: 'You have not saved it yet' });
    for (const leave of [
      () => page.getByRole('link', { name: "Owner's kit" }).click(),
      () => page.getByRole('link', { name: 'Wardkeep' }).click(),
      () => page.getByRole('link', { name: 'I have it, leave this page' }).click(),
      () => page.evaluate(() => window.history.back()),
    ]) {
      await leave();
      await expect(question).toBeVisible();
      await question.getByRole('button', { name: 'Stay here' }).click();
      await expect(page.getByRole('heading', { name: 'You have it back' })).toBeVisible();
      expect(page.url()).toContain(claimId);
    }
  });

  it('still asks once it is copied, for the clipboard is emptied again', async () => {
    await claimant.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Copy' }).click();
    await expect(page.getByText('The clipboard is emptied in a minute')).toBeVisible();
    await page.getByRole('link', { name: "Owner's kit" }).click();
    const question = page.getByRole('dialog', { name: 'You have not saved it yet' });
    await question.getByRole('button', { name: 'Stay here' }).click();
    const asked = page.waitForEvent('dialog');
    await page.evaluate(() => setTimeout(() => window.location.reload()));
    const dialog = await asked;
    expect(dialog.type()).toBe('beforeunload');
    await dialog.accept();
  });

  it('brings it back after a reload for the memorable information alone, and renews nothing twice', async () => {
    await page.getByLabel('Memorable information').fill(MEMORABLE);
    expect(await page.getByRole('radio').count()).toBe(0);
    expect(await page.getByRole('checkbox').count()).toBe(0);
    await page.getByRole('button', { name: 'Try it' }).click();
    await expect(page.getByRole('heading', { name: 'You have it back' })).toBeVisible();
    await expect(page.getByText('The backup is renewed')).toBeVisible();
  });

  it('lets go who has seen or saved it', async () => {
    await page.getByRole('button', { name: 'Show' }).click();
    expect(await page.locator('pre').innerText()).toBe(NOTE);
    await page.getByRole('link', { name: 'I have it, leave this page' }).click();
    await expect(page.getByRole('heading', { name: 'My backup' })).toBeVisible();
    expect(await page.getByText(NOTE).count()).toBe(0);
  });

  it('tells the phone that was replaced, and whom to call if that was somebody else', async () => {
    const phone = await owner.open(`${federation.at(1).url}/#/backups`);
    await expect(phone.getByText(/by a claim that 2 guardians had approved/)).toBeVisible();
    await expect(phone.getByText('If that was not you, call your guardians now')).toBeVisible();
    expect(await phone.getByText('guardians have proven').count()).toBe(0);
    expect(await phone.getByRole('link', { name: 'Change or renew' }).count()).toBe(0);
    await phone.close();
  });

  it("says at another guardian's address where the backup may be", async () => {
    const phone = await owner.open(`${federation.at(2).url}/#/backups`);
    await expect(phone.getByText('No backup on this device')).toBeVisible();
    await expect(phone.getByText(`This one is ${new URL(federation.at(2).url).host}.`)).toBeVisible();
    await phone.close();
  });

  it('warns of a second claim under My backup, and stops it', async () => {
    const thief = await newPerson();
    const theirs = await thief.open(federation.at(2).url);
    const second = await openClaim(theirs, federation.at(2).url, IDENTITY);
    await untilKnown(federation, second, [1, 2]);
    await approve(federation, 2, second, IDENTITY);
    page = await claimant.reopen(page);
    await hold(page.getByRole('alert', { name: 'Somebody is claiming to be you' }), 'Stop this claim');
    await expect(page.getByText('The claim is stopped')).toBeVisible();
    await page.reload();
    await expect(page.getByText('3 of 3 guardians have proven that they hold their part')).toBeVisible();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('has complained about nothing and asked nobody but guardians', () => {
    expect(people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers])).toEqual([]);
  });
});
