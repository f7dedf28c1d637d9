// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Locator, Page } from 'playwright-core';
import { caseOn, claimAs, newIdentity, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  goToPath,
  launchChromium,
  Person,
  Reviewer,
  showDetails,
  signIn,
  SIZES,
  textOfDownload,
} from './harness/index.js';

interface Notices {
  readonly shown: string[];
}

let browser: Browser;
let federation: RunningFederation;
let person: Person;
const reviewer = new Reviewer();
/** Of a case officer of guardian 1. */
let page: Page;
const claims: string[] = [];

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const rows = (): Locator => page.locator('.admin-cases tbody tr');
const section = (name: string): Locator =>
  page.locator('section').filter({ has: page.getByRole('heading', { name, exact: true }) });

/** Somebody claims to be a person of this surname. */
async function claim(surname: string): Promise<void> {
  const { claimId } = await claimAs(federation, { ...newIdentity(), surname });
  await untilKnown(federation, claimId, [1]);
  claims.push(claimId);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1), 'paul', 'case-officer');
  await addOperator(federation.at(1), 'nora', 'case-officer');
  await claim('Abel');
  await claim('Muñoz');
  person = await Person.with(browser);
  // Chromium without a window neither asks nor shows: this stands for it.
  await person.context.addInitScript(() => {
    const shown: string[] = [];
    class Notice {
      static permission = 'default';
      static requestPermission = async () => (Notice.permission = 'granted');
      readonly body: string;
      constructor(_: string, { body }: { body: string }) {
        this.body = body;
        shown.push(body);
      }
    }
    Object.assign(globalThis, { Notification: Notice, shown });
  });
  page = await signIn(person, federation.at(1), '/cases', 'paul');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an operator opens the inbox', () => {
  it('counts cases by state, and searches by name and by verification words', async () => {
    await expectText('Needs my action (2)');
    await expectText('Waiting for others (0)');
    await page.getByLabel('Search').fill('muñoz');
    await expectText('1 case');
    const words = await rows().locator('[translate=no]').innerText();
    await page.getByLabel('Search').fill('nobody');
    await expectText('No matching cases');
    await page.getByLabel('Search').fill(words);
    await expect(rows().getByRole('link', { name: /^Ada Maria Muñoz, born/ })).toBeVisible();
    await page.getByLabel('Search').fill('');
  });

  it('sorts cases by a column in both directions', async () => {
    const first = (name: RegExp): Promise<void> => expect(rows().first().getByRole('link', { name })).toBeVisible();
    await page.getByRole('button', { name: 'Name' }).click();
    await first(/^Ada Maria Abel/);
    await page.getByRole('button', { name: 'Name' }).click();
    await first(/^Ada Maria Muñoz, born/);
    expect(await page.getByRole('columnheader', { name: 'Name' }).getAttribute('aria-sort')).toBe('descending');
    await reviewer.look(page, 'inbox-table');
  });

  it('shows a browser notification for a new case once notifications are on', async () => {
    const shown = (): Promise<string[]> => page.evaluate(() => (globalThis as unknown as Notices).shown);
    await page.getByRole('button', { name: 'Turn on notifications' }).click();
    await waitFor('the first notice', async () => (await shown()).length === 1);
    await claim('Young');
    await waitFor('a notice of the case', async () => (await shown()).length === 2);
    expect((await shown())[1]).toBe('3 cases need your action');
  });
});

describe('when operators share a case', () => {
  it('assigns the case and adds a note, and shows both in the inbox', async () => {
    await page.getByRole('link', { name: /^Ada Maria Young/ }).click();
    await showDetails(page);
    await page.getByLabel('Assigned to').selectOption('nora');
    await page.getByLabel('New note').fill('Calls again at noon');
    await page.getByRole('button', { name: 'Save note' }).click();
    await expectText(/^paul · /);
    await reviewer.look(page, 'case-columns');
    await page.getByRole('link', { name: 'All cases' }).click();
    const row = rows().filter({ hasText: 'Young' });
    await expect(row.getByText('Calls again at noon')).toBeVisible();
    await expect(row.getByText('nora')).toBeVisible();
    await reviewer.look(page, 'inbox-notes');
    await row.getByRole('link').click();
    await showDetails(page);
  });

  it('deletes a note after confirmation', async () => {
    await section('Internal notes').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Delete note' }).click();
    await expect(page.getByText('Calls again at noon')).toBeDetached();
  });
});

describe('when an operator works on a case', () => {
  it('keeps the verification words in view while scrolling on a desktop, but not on a phone', async () => {
    const words = page.getByRole('list', { name: 'Verification words' });
    const isInView = (): Promise<boolean> =>
      words.evaluate((list) => {
        const { top, bottom } = list.getBoundingClientRect();
        return top >= 0 && bottom <= window.innerHeight;
      });
    const end = section('Timeline').getByRole('button').last();
    await page.setViewportSize(SIZES.desktop);
    await end.scrollIntoViewIfNeeded();
    expect(await isInView()).toBe(true);
    await page.setViewportSize(SIZES.phone);
    await end.scrollIntoViewIfNeeded();
    expect(await isInView()).toBe(false);
    await page.setViewportSize(SIZES.desktop);
  });

  it("saves an appointment as a calendar file without the claimant's name", async () => {
    await page.getByRole('button', { name: 'Save calendar file' }).click();
    await expectText('Enter a full date and time.');
    await page.getByLabel('Date and time (your time zone)').fill('2031-05-06T14:30');
    await page.getByLabel('Video link').fill('http://meet.example/room');
    await expectText('Enter a full link that starts with https:// and has no user name or password.');
    await page.getByLabel('Video link').fill('https://call_room.example/a');
    await page.getByLabel('Where to come, and what to bring').fill('Have your passport ready');
    const file = await textOfDownload(page, 'Save calendar file');
    expect(file).toMatch(/^BEGIN:VCALENDAR\r\n/);
    expect(file).toContain(`(${claims.at(-1)?.slice(0, 8) ?? '?'})`);
    expect(file).toContain('https://call_room.example/a');
    expect(file).not.toMatch(/young/i);
  });

  it('prints the claimant, words, votes and timeline in black on white, without the controls', async () => {
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    for (const name of ['Claimant', 'Verification words', 'Votes', 'Timeline'])
      expect(await page.getByRole('heading', { name, exact: true }).isVisible()).toBe(true);
    for (const name of ['Your vote', 'Internal notes', 'Appointment', 'Backups'])
      expect(await page.getByText(name, { exact: true }).isVisible()).toBe(false);
    expect(await page.locator('nav').isVisible()).toBe(false);
    const colours = await section('Verification words').evaluate((card) => {
      const { color, backgroundColor } = getComputedStyle(card);
      return [color, backgroundColor];
    });
    expect(colours).toEqual(['rgb(0, 0, 0)', 'rgb(255, 255, 255)']);
    await page.emulateMedia({ media: null });
  });
});

describe('when more guardians approve than are needed', () => {
  it('counts no further than the number that is needed', async () => {
    const identity = newIdentity();
    const { claimId } = await claimAs(federation, identity, { approvedBy: [1, 2, 3] });
    await waitFor('all three approvals', async () => (await caseOn(federation, 1, claimId)).approvals === 3);
    await goToPath(page, `/cases/${claimId}`);
    await expect(page.getByRole('heading', { name: `${identity.givenNames} ${identity.surname}, born` })).toBeVisible();
    await showDetails(page);
    await expectText('2 of 2');
    expect(await page.getByText('3 of 2').count()).toBe(0);
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect([...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
