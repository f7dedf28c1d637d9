// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { approve, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  approveCase,
  enrolNote,
  goHome,
  hold,
  launchChromium,
  openClaim,
  Person,
  signIn,
  typeIdentity,
  continueToKit,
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
    const phone = await owner.open(federation.home);
    const { code } = await federation.createInvite();
    await enrolNote(phone, code, { identity: IDENTITY, memorable: MEMORABLE, note: NOTE });
    await continueToKit(phone);
    await expect(phone.getByText('a genuine copy of this app')).toBeVisible();
    await phone.close();
  });

  it('starts no recovery from a typed address before she has compared the fingerprint', async () => {
    claimant = await newPerson();
    page = await claimant.open(`${federation.home}/#/recover`);
    await page.getByLabel(/^Code or guardian/).fill(federation.at(1).url);
    await page.getByRole('button', { name: 'Continue' }).click();
    await expect(page.getByRole('heading', { name: 'Recover your own backup' })).toBeVisible();
    await expect(page.getByRole('heading', { name: 'Valley mint' })).toBeVisible();
    await typeIdentity(page, IDENTITY);
    expect(await page.getByRole('button', { name: 'Start recovery' }).isDisabled()).toBe(true);
    await expect(page.getByRole('link', { name: 'Claim an inheritance' })).toBeVisible();
    page = await claimant.replace(page, `${federation.home}/#/recover`);
    await page.getByRole('link', { name: 'Wardkeep' }).click();
  });

  it("opens a claim from one guardian's address, and shows a stopped guardian as offline", async () => {
    await federation.at(3).stop();
    claimId = await openClaim(page, federation.at(2).url, IDENTITY);
    await expect(page.getByText('0 of 2 approvals')).toBeVisible();
    await expect(page.getByText('Offline')).toBeVisible();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('resumes the claim from the start page after the tab was closed', async () => {
    const words = await page.getByRole('list', { name: 'Verification words' }).innerText();
    page = await claimant.replace(page, federation.home);
    await page.getByRole('link', { name: /Continue your recovery/ }).click();
    expect(await page.getByRole('list', { name: 'Verification words' }).innerText()).toBe(words);
  });

  it('lets two guardians approve the claim in the admin app', async () => {
    const words = await page.getByRole('list', { name: 'Verification words' }).innerText();
    const guardians = await newPerson();
    await untilKnown(federation, claimId, [1, 2]);
    await Promise.all(
      [1, 2].map(async (index) => {
        const tab = await signIn(guardians, federation.at(index), `/cases/${claimId}`);
        expect(await tab.getByRole('list', { name: 'Verification words' }).innerText()).toBe(words);
        expect(await tab.getByText(/^Recovery: Ada Maria L\u00f6we, born/).isVisible()).toBe(true);
        await approveCase(tab, IDENTITY);
        await tab.close();
      }),
    );
  });

  it('counts a wrong guess and says how many are left', async () => {
    page = await claimant.reopen(page);
    await page.getByLabel('Memorable information').fill('the red boat');
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByText('That does not match')).toBeVisible();
    await expect(page.getByText('9 attempts left', { exact: true })).toBeVisible();
    page = await claimant.reopen(page);
    await expect(page.getByText('9 attempts left', { exact: true })).toBeVisible();
  });

  it('recovers the secret, hides it until asked, and renews the backup', async () => {
    await federation.startAll([3]);
    page = await claimant.replace(page, federation.home);
    await page.getByRole('link', { name: /Continue your recovery/ }).click();
    await page.getByLabel('Memorable information').fill(`  ${MEMORABLE.toUpperCase()} `);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByRole('heading', { name: 'Backup recovered' })).toBeVisible();
    expect(await page.getByText(NOTE).count()).toBe(0);
    await expect(page.getByText('Backup renewed')).toBeVisible();
    const filled = page.getByRole('main').locator('.mantine-Button-root:not([data-variant]):visible');
    expect(await filled.allInnerTexts()).toEqual(['Show', 'Save as file']);
  });

  it('asks for confirmation on every way of leaving the unsaved secret', async () => {
    const question = page.getByRole('dialog', { name: 'Leave without saving your backup?' });
    for (const leave of [
      () => page.getByRole('link', { name: 'Recovery kit' }).click(),
      () => page.getByRole('link', { name: 'Wardkeep' }).click(),
      () => page.getByRole('link', { name: 'I have saved everything' }).click(),
      () => page.evaluate(() => window.history.back()),
    ]) {
      await leave();
      await expect(question).toBeVisible();
      await question.getByRole('button', { name: 'Stay on this page' }).click();
      await expect(page.getByRole('heading', { name: 'Backup recovered' })).toBeVisible();
      expect(page.url()).toContain(claimId);
    }
  });

  it('still asks after the secret is copied, because the clipboard will be cleared', async () => {
    await claimant.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Copy' }).click();
    await expect(page.getByText('tries to clear the clipboard in a minute')).toBeVisible();
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    const question = page.getByRole('dialog', { name: 'Leave without saving your backup?' });
    await question.getByRole('button', { name: 'Stay on this page' }).click();
    const asked = page.waitForEvent('dialog');
    await page.evaluate(() => setTimeout(() => window.location.reload()));
    const dialog = await asked;
    expect(dialog.type()).toBe('beforeunload');
    await dialog.accept();
  });

  it('recovers again after a reload with the memorable information, without a second renewal', async () => {
    await expect(page.getByLabel('Memorable information')).toBeVisible();
    await goHome(page);
    await page.getByRole('link', { name: /Continue your recovery/ }).click();
    await page.getByLabel('Memorable information').fill(MEMORABLE);
    expect(await page.getByRole('radio').count()).toBe(0);
    expect(await page.getByRole('checkbox').count()).toBe(0);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByRole('heading', { name: 'Backup recovered' })).toBeVisible();
    await expect(page.getByText('This device already manages the backup')).toBeVisible();
  });

  it('leaves without a prompt once the secret has been shown', async () => {
    await page.getByRole('button', { name: 'Show' }).click();
    expect(await page.locator('pre').innerText()).toBe(NOTE);
    await page.getByRole('link', { name: 'I have saved everything' }).click();
    await expect(page.getByRole('heading', { name: 'My backups' })).toBeVisible();
    expect(await page.getByText(NOTE).count()).toBe(0);
  });

  it("has erased the claim's keys, and offers the recovery no more", async () => {
    await page.goto(`${federation.home}/#/claims/${claimId}`);
    await page.waitForURL(/#\/backups$/);
    await goHome(page);
    expect(await page.getByRole('link', { name: /Continue your recovery/ }).count()).toBe(0);
  });

  it('tells the old phone that its key was replaced, and to call the guardians if unexpected', async () => {
    const phone = await owner.open(`${federation.home}/#/backups`);
    await expect(phone.getByText(/with the approval of 2 guardians/)).toBeVisible();
    await expect(phone.getByText('move your funds to a new wallet and call your guardians now')).toBeVisible();
    expect(await phone.getByText('guardians confirmed').count()).toBe(0);
    expect(await phone.getByRole('link', { name: 'Change or renew' }).count()).toBe(0);
    await phone.close();
  });

  it('warns of a second claim on the start page, and vetoes it', async () => {
    const thief = await newPerson();
    const theirs = await thief.open(federation.home);
    const second = await openClaim(theirs, federation.at(2).url, IDENTITY);
    await untilKnown(federation, second, [1, 2]);
    await approve(federation, 2, second, IDENTITY);
    page = await claimant.replace(page, federation.home);
    await page.getByRole('link', { name: /^Someone is trying to recover your backup/ }).click();
    await hold(page.getByRole('alert', { name: 'Someone is claiming to be you' }), 'Stop this claim');
    await expect(page.getByText('Claim stopped')).toBeVisible();
    await goHome(page);
    await expect(page.getByText('Valley mint has no claims to warn you about.')).toBeVisible();
    await page.getByRole('link', { name: /^My backups/ }).click();
    await expect(page.getByText('3 of 3 guardians confirmed that they hold their part')).toBeVisible();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
