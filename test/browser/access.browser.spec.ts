// @tier full
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { claimAs, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  fillApproval,
  clickContinue,
  hold,
  launchChromium,
  PASSWORD,
  passwordOf,
  Person,
  pressTabTo,
  signIn,
  stepUp,
  typeLogin,
} from './harness/index.js';

const SCRIPT = '<img src=x onerror="document.title=1">';
/** Files that would run or lie if a page took them for what they say. */
const MALICIOUS_EVIDENCE = [
  ['passport.svg', '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'],
  ['passport.html', '<!doctype html><script>alert(1)</script>'],
  ['passport.pdf', '<html>%PDF-1.7</html>'],
] as const;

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
  await addOperator(federation.at(1));
  await addOperator(federation.at(1), 'paul', 'case-officer');
  await addOperator(federation.at(2));
  await addOperator(federation.at(3));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when operators sign in and vote', () => {
  // An open page reloads its data at every event of its node.
  afterEach(() => Promise.all(people.map(({ context }) => context.close())));

  it.each([
    ['passkeys for one name on two nodes', true, [2, 1]],
    ['a non-resident key', false, [3]],
  ])('registers %s, and logs in', async (_, hasResidentKey, guardians) => {
    const person = await newPerson();
    // Passkeys need a name: addresses have none.
    const accountAt = (index: number) => `${federation.at(index).adminUrl.replace('127.0.0.1', 'localhost')}/#/account`;
    const page = await person.open(accountAt(guardians[0]!));
    const authenticator = await person.context.newCDPSession(page);
    await authenticator.send('WebAuthn.enable');
    await authenticator.send('WebAuthn.addVirtualAuthenticator', {
      options: {
        protocol: 'ctap2',
        transport: 'internal',
        hasResidentKey,
        hasUserVerification: true,
        isUserVerified: true,
        automaticPresenceSimulation: true,
      },
    });
    for (const index of guardians) {
      await page.goto(accountAt(index));
      await typeLogin(page);
      await page.getByLabel('Device name').fill('my phone');
      await page.getByRole('button', { name: 'Add a passkey' }).click();
      await stepUp(page);
      await expect(page.getByText('my phone', { exact: true })).toBeVisible();
      await page.getByRole('button', { name: 'Account: maria' }).click();
      await page.getByRole('menuitem', { name: 'Sign out' }).click();
      await expect(page.getByRole('button', { name: 'Sign in with a passkey' })).toBeVisible();
    }
    await page.goto(accountAt(guardians[0]!));
    await page.getByRole('button', { name: 'Sign in with a passkey' }).click();
    await expect(page.getByText('my phone', { exact: true })).toBeVisible();
  });

  it('signs in, finds the case and approves it using only the keyboard', async () => {
    // Day and month alike: which of them a date field asks for first depends on the browser.
    const identity = { ...newIdentity(), dateOfBirth: '1984-02-02' };
    const { claimId } = await claimAs(federation, identity);
    const person = await newPerson();
    const page = await person.open(`${federation.at(2).adminUrl}/#/cases/${claimId}`);
    const tabTo = (name: string): Promise<void> => pressTabTo(page, name);
    await expect(passwordOf(page)).toBeVisible();
    await tabTo('Username');
    await page.keyboard.type('maria');
    await tabTo('Password');
    await page.keyboard.type(PASSWORD);
    await page.keyboard.press('Enter');
    const press = async (...names: string[]): Promise<void> => {
      for (const name of names) {
        await tabTo(name);
        await page.keyboard.press('Space');
      }
    };
    await expect(page.getByRole('heading', { name: 'Meet the claimant' })).toBeVisible();
    await press('Met in person', 'We spoke', 'They read me', 'They seemed', 'Continue');
    await expect(page.getByRole('heading', { name: 'Check their identity' })).toBeVisible();
    await tabTo('Surname');
    await page.keyboard.type(identity.surname);
    await tabTo('Given names');
    await page.keyboard.type(identity.givenNames);
    await tabTo('Date of birth');
    await page.keyboard.type(identity.dateOfBirth.split('-').reverse().join(''));
    await press('Passport', 'Their face', 'Continue');
    await expect(page.getByRole('heading', { name: 'Your vote' })).toBeVisible();
    await press('Hold to approve');
    await expect(page.getByRole('button', { name: 'Yes, go ahead', disabled: false })).toBeVisible();
    await press('Yes, go ahead');
    await expect(page.getByRole('dialog', { name: 'Confirm it’s you' })).toBeVisible();
    await tabTo('Password');
    await page.keyboard.type(PASSWORD);
    await page.keyboard.press('Enter');
    await expect(page.getByText('You approved this claim.')).toBeVisible();
  });

  it('keeps the form input when the session ends while a case is open', async () => {
    const identity = newIdentity();
    const { claimId } = await claimAs(federation, identity);
    const person = await newPerson();
    const page = await signIn(person, federation.at(1), `/cases/${claimId}`, 'paul');
    await fillApproval(page, identity);
    await person.context.clearCookies();
    await hold(page, 'Hold to approve');
    const dialog = page.getByRole('dialog', { name: 'Your session has ended' });
    await dialog.getByRole('textbox', { name: 'Username', exact: true }).fill('paul');
    await passwordOf(dialog).fill(PASSWORD);
    await dialog.getByRole('button', { name: 'Sign in', exact: true }).click();
    await expect(dialog).toBeHidden();
    await page.goBack();
    expect(await page.getByLabel('Surname').inputValue()).toBe(identity.surname);
  });

  it('records one vote when two operators of one guardian vote at the same time', async () => {
    const identity = newIdentity();
    const { claimId } = await claimAs(federation, identity);
    const pages: Page[] = [];
    for (const name of ['maria', 'paul']) {
      pages.push(await signIn(await newPerson(), federation.at(1), `/cases/${claimId}`, name));
    }
    for (const page of pages) {
      await fillApproval(page, identity);
      await hold(page, 'Hold to approve');
      await expect(page.getByRole('dialog', { name: 'Confirm it’s you' })).toBeVisible();
    }
    await Promise.all(
      pages.map(async (page) => {
        const answered = page.waitForResponse((answer) => answer.url().endsWith('/vote') && answer.ok());
        await stepUp(page);
        await answered;
      }),
    );
    const { votes } = await federation.at(1).get(`/admin/v1/cases/${claimId}`);
    expect(votes.filter((vote: { guardian: number }) => vote.guardian === 1)).toHaveLength(1);
  });
});

describe('when a page gets invalid or hostile input', () => {
  let page: Page;

  it('rejects a URL or a truncated code as an invite', async () => {
    page = await (await newPerson()).open(`${federation.home}/#/protect`);
    const invite = page.getByLabel('Invite code');
    await invite.fill('https://example.org/');
    await clickContinue(page);
    expect(await page.getByRole('alert').innerText()).toMatch(/invite/);
    await invite.fill(federation.plainInvite().slice(0, 40));
    await clickContinue(page);
    expect(await page.getByRole('alert').innerText()).toMatch(/invite/);
  });

  it('rejects evidence whose content is not the declared file type', async () => {
    await page.goto(`${federation.home}/#/recover`);
    await page.getByRole('textbox').fill(federation.plainInvite());
    await clickContinue(page);
    await page.getByText('Documents or admission code').click();
    for (const [name, text] of MALICIOUS_EVIDENCE) {
      await page
        .locator('input[type=file]')
        .setInputFiles({ name, mimeType: 'application/pdf', buffer: Buffer.from(text) });
      await expect(page.getByText('This file is not a PDF, PNG or JPEG')).toBeVisible();
      expect(await page.getByText(name).count()).toBe(0);
    }
  });

  it("shows HTML in a claimant's contact details as plain text", async () => {
    const identity = newIdentity();
    const { claimId } = await claimAs(federation, identity, { contact: SCRIPT });
    const tab = await signIn(await newPerson(), federation.at(1), `/cases/${claimId}`);
    await expect(tab.getByText(SCRIPT)).toBeVisible();
    expect(await tab.title()).not.toBe('1');
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
