// @tier full
/** Warning emails: the owner sets an address in the portal, and operators see why delivery fails. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { claimAs, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import {
  addOperator,
  findUntranslated,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  stepUpIfAsked,
  typeMemorable,
  typeNote,
  openItem,
  showStep,
  enterInvite,
} from './harness/index.js';

const identity = newIdentity();
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let page: Page;

const expectText = (text: string | RegExp, on = page): Promise<void> =>
  expect(on.getByText(text).first()).toBeVisible();
const press = (name: string, on = page): Promise<void> => on.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
  page = await (await Person.with(browser)).open(federation.home);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

describe('when an owner types an e-mail address while protecting a secret', () => {
  it('rejects a malformed address, and says that no guardian can send email yet', async () => {
    await follow(/Protect a secret/);
    await enterInvite(page, federation.plainInvite(), identity);
    await typeNote(page, 'a note');
    await page.getByLabel('Phone or email').fill('ada@example');
    await page.keyboard.press('Tab');
    await expectText('one email address such as name@example.org.');
    await reviewer.look(page, 'warnings-typed');
    await page.getByLabel('Phone or email').fill('ada@example.org');
    await typeMemorable(page, 'the blue boat at Arosa');
    await press('Protect it now');
    await page.getByRole('heading', { name: 'Your backup is protected' }).waitFor({ timeout: 60_000 });
    await expectText('You may get no email if someone asks for your backup.');
    await reviewer.look(page, 'warnings-no-sender');
    await page.goto(`${federation.home}/#/`);
    await expectText('has no claims to warn you about');
    await expectText('You may not be warned of a claim');
    await follow(/My backups/);
    await showStep(page, 'warnings');
    await expectText('Your guardians cannot email you');
  });

  it('shows operators the queued warning and the SMTP error, then delivers the warning', async () => {
    const node = federation.at(2);
    await addOperator(node);
    await claimAs(federation, identity, { approvedBy: [2] });
    const admin = await signIn(await Person.with(browser), node, '/mail');
    await expectText('1 message is waiting for a server.', admin);
    inbox.rejection = '554 5.7.1 <b>Relay</b> access denied for ada@example.org';
    await inbox.serve(node);
    await admin.reload();
    await expectText('RCPT TO: 554 5.7.1 <b>Relay</b> access denied for [recipient]', admin);
    await reviewer.look(admin, 'mail-failing');
    await page.reload();
    await showStep(page, 'mail');
    await press('Send me a code');
    await expectText('No guardian could send a code.');
    inbox.rejection = null;
    await press('Save', admin);
    await stepUpIfAsked(admin, admin.getByText('Saved.'));
    await waitFor('the warning', () => inbox.warned().length > 0);
    expect(inbox.warned()).toEqual(['ada@example.org']);
    await admin.close();
  });

  it('lets the owner remove the address, add another and confirm it', async () => {
    const save = async (link: string, address: string): Promise<void> => {
      await follow(link);
      await page.getByLabel('Phone or email').fill(address);
      await press('Save');
      await openItem(page);
    };
    await save('Change phone or email', '');
    await expectText('No message can warn you');
    await save('Add a phone or email', 'new@example.org');
    await expectText('Confirm your email address');
    await press('Send me a code');
    await expectText(/^Sent by Guardian 2/);
    await reviewer.look(page, 'mail-unconfirmed');
    const mail = inbox.mails.find(({ to, subject }) => to === 'new@example.org' && subject.includes('code'));
    await page.getByLabel('Code from the email').fill(/\d{6}/.exec(mail?.subject ?? '')?.[0] ?? '');
    await press('Confirm');
    await expectText('Email warnings are on');
    await expectText('Cannot email you: Guardian 1, Guardian 3.');
    await follow('Change phone or email');
    await expectText(/previous number or address keeps getting warnings for 30 days/);
    await reviewer.look(page, 'warnings-change');
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    expect(reviewer.faults).toEqual([]);
  });

  it('leads from an enrolment to the confirmation of the address', async () => {
    page = await (await Person.with(browser)).open(federation.home);
    await follow(/Protect a secret/);
    await enterInvite(page, federation.plainInvite(), newIdentity());
    await typeNote(page, 'another note');
    await page.getByLabel('Phone or email').fill('bea@example.org');
    await typeMemorable(page, 'the red boat at Arosa');
    await press('Protect it now');
    await expectText('Your email for warnings isn’t confirmed yet.');
    await follow(/My backups/);
    await press('Send me a code');
    await expectText(/^Sent by Guardian 2/);
    await reviewer.look(page, 'mail-offer');
    await page.reload();
    await expectText('You asked for a code.');
    await reviewer.look(page, 'mail-reloaded');
    await press('Send the code again');
    await expectText(/^Sent by Guardian 2/);
    const [mail, ...later] = inbox.mails.filter(({ to }) => to === 'bea@example.org');
    expect(later).toHaveLength(1);
    await page.getByLabel('Code from the email').fill(/\d{6}/.exec(mail?.subject ?? '')?.[0] ?? '');
    await press('Confirm');
    await expectText('Email warnings are on');
    expect(reviewer.faults).toEqual([]);
  });

  it('explains a broken link from the yearly email, in a browser without keys', async () => {
    page = await (await Person.with(browser)).open(`${federation.at(2).url}/v1/yearly-mail/unsubscribe?token=cut-off`);
    await press('Turn off the yearly email');
    await expectText('This link is incomplete or out of date.');
    await reviewer.look(page, 'yearly-mail');
    expect(reviewer.faults).toEqual([]);
  });
});
