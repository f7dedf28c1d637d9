// @tier ci
/** A newcomer's first enrolment, from an invite link. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, BrowserContextOptions, Page, Route } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { untilReplicated } from '../e2e/support/claims/index.js';
import {
  clickContinue,
  Journey,
  launchChromium,
  continueToKit,
  passWelcome,
  Person,
  Reviewer,
  SIZES,
  typeIdentity,
  typeMemorable,
  typeNote,
  correctName,
} from './harness/index.js';

const AMINA = { surname: 'Okello', givenNames: 'Amina', dateOfBirth: '1988-03-14' };
const MEMORABLE = 'the blue boat at Jinja sank in a dry winter';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

let browser: Browser;
let federation: RunningFederation;
let page: Page;
let person: Person;
const reviewer = new Reviewer();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4 }),
  ]);
});
afterEach(async () => {
  await person.context.close();
  expect([...reviewer.faults, ...person.pageErrors, ...person.externalRequests]).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const heading = (name: string) => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const sees = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const fingerprint = () => page.getByRole('list', { name: 'Fingerprint' });

async function newcomer(options: BrowserContextOptions = {}): Promise<void> {
  person = await Person.with(browser, { viewport: SIZES.phone, ...options });
}

async function openInvite(code?: string): Promise<void> {
  const link = `${federation.home}/#${code ?? (await federation.createInvite()).code}`;
  page = await person.context.newPage();
  await page.goto(link, { waitUntil: 'commit' });
}

/** Holds back the files whose names start so, and returns the function that lets them through. */
async function holdBack(...names: string[]): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const wait = (route: Route) => released.then(() => route.continue());
  for (const name of names) await person.context.route(`**/assets/${name}*`, wait);
  return release;
}

async function look(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.setViewportSize(SIZES.phone);
}

describe('when a newcomer accepts every default', () => {
  it('takes three screens and the success, with half of 714 words and of nine phone heights', async () => {
    await newcomer();
    await openInvite();
    await heading('Valley mint');
    await page.getByRole('radio', { name: 'A guardian, in person' }).waitFor();
    const journey = await Journey.start(page);
    await passWelcome(page, AMINA);
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
    await sees(/Valid seed/);
    await look('first-seed');
    await clickContinue(page);
    await page.getByLabel('Phone or email').fill('amina@example.org');
    await typeMemorable(page, MEMORABLE);
    await sees('Strong');
    await press('Protect it now');
    await sees(/^You may get no email if someone asks for your backup. This browser may forget you/);
    const { words, heights } = await journey.end(page);
    expect(journey.screens.map(({ title }) => title)).toEqual([
      'Meet your guardians',
      'What do you want to protect?',
      'One last step',
      'Your backup is protected',
    ]);
    expect(await page.locator('main .mantine-Alert-root').count()).toBe(0);
    expect(await page.locator('main .mantine-Button-root').allInnerTexts()).toEqual(['Get your recovery kit']);
    await look('first-success');
    expect(words).toBeLessThanOrEqual(714 / 2);
    expect(heights).toBeLessThanOrEqual(9 / 2);
  });
});

describe('when the invite came in a message', () => {
  it('goes on only once she has compared the words, which the kit then shows', async () => {
    await newcomer();
    await openInvite();
    await sees(/each keep a locked part of your backup\. Any 3 can/);
    await typeIdentity(page, AMINA);
    await look('first-welcome');
    await clickContinue(page);
    await sees('Say where your invite is from.');
    await expect(fingerprint()).toBeHidden();
    await page.getByRole('radio', { name: 'A message, or anywhere else' }).check();
    const words = await fingerprint().getByRole('listitem').allTextContents();
    expect(words).toHaveLength(12);
    await page.getByLabel('Your surname').press('Enter');
    await sees('Compare the words with a guardian first.');
    await look('first-welcome-words');
    await page.getByLabel('A guardian read me this fingerprint').check();
    await clickContinue(page);
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(words.join(' '));
    await clickContinue(page);
    await expect(page.getByRole('alert').filter({ hasText: /public/ })).toBeVisible();
    await typeNote(page, 'the deed is in the tin box');
    await typeMemorable(page, MEMORABLE);
    await look('first-last-step');
    await press('Protect it now');
    await continueToKit(page);
    const sheet = await page.locator('.portal-sheet').first().innerText();
    expect(sheet.replace(/[^a-z]+/g, ' ')).toContain(words.join(' '));
  });
});

describe('on the last step', () => {
  async function reachLastStep(identity = AMINA): Promise<void> {
    await newcomer();
    await openInvite();
    await passWelcome(page, identity);
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
    await clickContinue(page);
    await typeMemorable(page, MEMORABLE);
  }

  it('she corrects her name and names an heir without typing anything again', async () => {
    await reachLastStep({ ...AMINA, givenNames: 'Dr Amna' });
    const summary = page.getByRole('region', { name: 'Summary' });
    await expect(summary.getByText('Stored as: Amna Okello, born March 14, 1988')).toBeVisible();
    await expect(summary.getByText(/Titles and suffixes/)).toBeVisible();
    await correctName(page, { ...AMINA, givenNames: 'Amina Grace' });
    await expect(summary.getByText('Amina Grace Okello, born March 14, 1988')).toBeVisible();
    await expect(summary.getByText('Stored as')).toBeHidden();
    await press('Leave it to someone');
    await typeIdentity(page, { surname: 'Okello', givenNames: 'Ben', dateOfBirth: '2001-01-02' });
    await page.locator('main button[type=submit]').click();
    const phrase = page.getByRole('list', { name: 'Secret phrase' }).getByRole('listitem');
    await phrase.first().waitFor();
    await page.getByLabel('Type it back').fill((await phrase.allTextContents()).join(' '));
    await look('first-last-step-with-heir');
    await press('Protect it now');
    await page.waitForURL(/inheritance\/letters/);
    await expect(page.locator('.portal-sheet').getByText('Amina Grace').first()).toBeVisible();
  });

  it('Enter commits nothing, and a second entry that differs is shown to her', async () => {
    await reachLastStep({ ...AMINA, givenNames: 'Zawadi' });
    const again = page.getByLabel('Type it again, from memory');
    await again.press('Enter');
    await again.fill('something else');
    await press('Protect it now');
    await sees('The two entries differ.');
    await page.locator('[aria-invalid=true]:focus').waitFor();
    await heading('One last step');
  });
});

describe('before the client has loaded', () => {
  it('she types her name, which stays in place and in focus, and nothing secret is asked for', async () => {
    await newcomer();
    const release = await holdBack('client.worker', 'links', 'text-en', 'rest');
    await openInvite();
    const surname = page.getByLabel('Your surname');
    await surname.pressSequentially('Oke');
    await surname.press('Enter');
    await expect(page.getByRole('button', { name: 'Continue', disabled: true })).toBeVisible();
    expect(await page.locator('main :is(textarea, [type=password])').count()).toBe(0);
    await page.mouse.wheel(0, 40);
    await page.waitForFunction(() => window.scrollY === 40);
    const before = await surname.boundingBox();
    release();
    await page.getByRole('radio', { name: 'A guardian, in person' }).waitFor();
    expect(await surname.boundingBox()).toEqual(before);
    await page.keyboard.type('llo');
    expect(await surname.inputValue()).toBe('Okello');
  });

  it('a dead invite is refused before the secret, and the next one finds her name', async () => {
    const { code, inviteId } = await federation.createInvite();
    await federation.at(1).post(`/admin/v1/invites/${inviteId}/revoke`);
    await untilReplicated(federation);
    await newcomer();
    const release = await holdBack('client.worker');
    await openInvite(code);
    await typeIdentity(page, AMINA);
    release();
    await sees('Ask a guardian for a new one');
    await heading('Enter your invite');
    await page.getByLabel(/^Invite code/).fill((await federation.createInvite()).code);
    await clickContinue(page);
    expect(await page.getByLabel('Your surname').inputValue()).toBe('Okello');
  });
});

describe('while the password lists are on their way', () => {
  it('warns without them, and stops loading them when she commits', async () => {
    await newcomer();
    await person.context.route('**/assets/optional-strength*', () => undefined);
    await openInvite();
    await passWelcome(page, { ...AMINA, givenNames: 'Neema' });
    await typeNote(page, 'the deed is in the tin box');
    await typeMemorable(page, 'neema okello');
    await sees('Very weak');
    await typeMemorable(page, `${MEMORABLE} with Neema`);
    await sees('Checking strength');
    await sees('It contains your name.');
    const cancelled = page.waitForEvent('requestfailed', (request) => request.url().includes('optional-strength'));
    await press('Protect it now');
    expect((await cancelled).failure()?.errorText).toBe('net::ERR_ABORTED');
    await heading('Your backup is protected');
  });
});
