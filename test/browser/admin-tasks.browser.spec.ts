// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { join } from '@wardkeep/client/internal';
import { readFile } from 'node:fs/promises';
import Sqlite from 'libsql';
import type { Browser, Locator, Page } from 'playwright-core';
import { enrolPerson, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { ROOT } from '#scripts/processes.mjs';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import {
  addOperator,
  approveCase,
  hold,
  launchChromium,
  Person,
  Reviewer,
  showDetails,
  showSigned,
  signIn,
  stepUpIfAsked,
} from './harness/index.js';

const NAME = 'Valley mint';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of an admin of guardian 1. */
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const section = (name: string): Locator =>
  page.locator('section').filter({ has: page.getByRole('heading', { name, exact: true }) });

async function pageOf(index: number, name: string, path: string): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  return signIn(person, federation.at(index), path, name);
}

/** Goes to a screen by the navigation. */
async function goTo(name: string): Promise<void> {
  await page.getByRole('navigation').getByRole('link', { name }).click();
  await expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { openEnrolment: false, recoveryDelaySeconds: 3600 },
    }),
  ]);
  await addOperator(federation.at(1));
  await addOperator(federation.at(1), 'paul', 'case-officer');
  await addOperator(federation.at(2), 'nora', 'case-officer');
  page = await pageOf(1, 'maria', '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when two guardians practise', () => {
  it('opens a practice claim, which is marked as a drill', async () => {
    await page.getByRole('link', { name: 'Practise' }).click();
    await page.getByRole('button', { name: 'Open practice claim' }).click();
    await showDetails(page);
    await expect(page.getByRole('heading', { name: /^Penelope Practice, born January 1, 1970/ })).toBeVisible();
    await expectText('This is a drill');
    await expectText('A practice claim has no backup.');
    await page.goBack();
  });

  it('approves the practice claim like a real one, and shows the waiting period', async () => {
    const identity = { surname: 'Practice', givenNames: 'Penelope', dateOfBirth: '1970-01-01' };
    const claimId = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, claimId, [2]);
    const other = await pageOf(2, 'nora', `/cases/${claimId}`);
    await expect(other.getByText('This is a drill')).toBeVisible();
    await approveCase(other, identity);
    await other.close();
    await approveCase(page, identity);
    await showSigned(page);
    await expect(page.getByRole('timer')).toBeVisible();
    await reviewer.look(page, 'practice-approved');
    await goTo('Cases');
    await expect(page.getByRole('table', { name: 'Cases' }).getByText('PRACTICE', { exact: true })).toBeVisible();
  });
});

describe('when owners are invited', () => {
  it('shows a new invite code once, and counts its uses', async () => {
    await goTo('Members');
    await page.getByRole('link', { name: 'Open invites' }).click();
    await page.getByLabel('Number of people').fill('2');
    await page.getByRole('button', { name: 'Create invite' }).click();
    await expect(page.getByRole('heading', { name: `Invite to ${NAME}` })).toBeVisible();
    await expect(page.getByRole('img', { name: 'QR code of the invite' })).toBeVisible();
    await reviewer.look(page, 'invite-sheet');
    const code = await page.locator('.ward-mono').first().innerText();
    await page.getByRole('button', { name: 'Done' }).click();
    await expectText('0 of 2 used');
    expect(await page.getByText(code).count()).toBe(0);
    const device = federation.device();
    await join(device, code);
    await enrolPerson(federation, { device });
    await page.reload();
    await expectText('1 of 2 used');
  });

  it('revokes an invite after confirmation', async () => {
    await page.getByRole('button', { name: 'Revoke' }).click();
    await expectText('Nobody will be able to enrol with this invite.');
    await reviewer.look(page, 'invite-revoke');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'Revoke' }).click();
    await page.getByRole('button', { name: 'Revoke invite' }).click();
    await expect(page.locator('.admin-list').getByText('revoked')).toBeVisible();
    await reviewer.look(page, 'invites');
  });

  it('shows the number of backups on the Health page, and the figures at their own address', async () => {
    await goTo('Health');
    await expectText('1 backup of 1 person.');
    await expect(page.getByRole('main').getByRole('link', { name: 'See your share files' })).toBeVisible();
    await page.goto(page.url().replace('#/conditions', '#/usage'));
    await expect(section('Storage')).toBeVisible();
    const backups = page.locator('dl > div').filter({ hasText: /^Backups/ });
    expect(await backups.locator('dd').innerText()).toBe('1');
    await reviewer.look(page, 'usage');
  });

  it('finds damaged shares in a scrub, and lets the operator agree to a repair', async () => {
    await goTo('Health');
    await page.getByText('Backup checks').click();
    await page.getByRole('button', { name: 'Check now' }).click();
    await expectText('Every guardian held every backup intact.');
    await reviewer.look(page, 'health');
    const node = federation.at(2);
    await node.stop();
    const db = new Sqlite(`${node.folder}/guardian.db`);
    db.exec('UPDATE backup_parts SET sealed = zeroblob(length(sealed))');
    db.close();
    await node.start();
    await node.untilReady();
    await node.post('/admin/v1/backup-health/scrub', {});
    await waitFor('its scrub to end', async () => !(await node.get('/admin/v1/backup-health')).isChecking);
    await node.post('/admin/v1/backup-health/repair', {});
    await expectText('Guardian 2 has agreed to a repair, and is waiting for you.');
    await expectText('Guardian 2 lacks 1 backup version');
    await reviewer.look(page, 'health-proposed');
    await page.getByRole('button', { name: 'Agree to repair' }).click();
    const folded = section('After that').getByText('Repair agreed');
    await stepUpIfAsked(page, folded);
    await folded.click();
    await expectText('You have agreed to the repair.');
    await reviewer.look(page, 'health-agreed');
  });
});

describe('when an operator reads the log', () => {
  it('verifies it in the browser', async () => {
    await goTo('Log');
    await page.getByRole('button', { name: 'Verify in this browser' }).click();
    await expectText('The log is intact');
    await reviewer.look(page, 'log-verified');
  });

  it('finds entries by kind, signer and id', async () => {
    await page.getByLabel('Type').selectOption({ label: 'Invite' });
    await expectText(/^Showing 1 of/);
    await page.getByLabel('Type').selectOption({ label: 'All types' });
    await page.getByLabel('Signer (guardian number)').fill('2');
    const entries = page.locator('ol.admin-list > li');
    await expectText(/^Showing [1-9]\d* of/);
    await expect(page.getByText(/guardian 2$/).first()).toBeVisible();
    await expect(entries.filter({ hasText: 'guardian 1' }).first()).toBeDetached();
    const id = await entries.first().locator('.ward-mono').innerText();
    await page.getByLabel('Related ID').fill(id);
    await expectText(/^Showing 1 of/);
    await page.getByLabel('Related ID').fill('A'.repeat(43));
    await expectText('No matching entries');
    await reviewer.look(page, 'log-nothing');
  });

  it('exports the log as NDJSON, with as many entries as its header states', async () => {
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export' }).click();
    const saved = await saving;
    expect(saved.suggestedFilename()).toBe('wardkeep-log.ndjson');
    const [head = '', ...entries] = (await readFile(await saved.path(), 'utf8')).trimEnd().split('\n');
    expect((JSON.parse(head) as { size: number }).size).toBe(entries.length);
  });
});

describe('when an admin manages operators', () => {
  it('changes a role with immediate effect', async () => {
    const theirs = await pageOf(1, 'paul', '/account');
    await goTo('Operators');
    await page.getByLabel('Role of paul').selectOption('admin');
    await expectText('Role changed.');
    await expect(theirs.getByRole('navigation').getByRole('link', { name: 'Notifications' })).toBeVisible();
    await theirs.close();
  });

  it('ends a session, whose page then asks to sign in again', async () => {
    const theirs = await pageOf(1, 'paul', '/cases');
    const ends = section('Active sessions').getByRole('button', { name: 'End session of paul' });
    await waitFor('both logins to be listed', async () => (await ends.count()) === 2);
    await reviewer.look(page, 'operators');
    for (const left of [1, 0]) {
      await ends.first().click();
      await waitFor('it to be gone', async () => (await ends.count()) === left);
    }
    await expect(theirs.getByRole('dialog', { name: 'Your session has ended' })).toBeVisible();
    await reviewer.look(theirs, 'login-ended');
    await theirs.close();
  });

  it('matches usernames case-insensitively', async () => {
    await addOperator(federation.at(2), 'Ada');
    const theirs = await pageOf(2, 'ADA', '/account');
    await expect(theirs.getByRole('button', { name: 'Account: ada' })).toBeVisible();
    await theirs.close();
  });

  it('disables an account after confirmation', async () => {
    await page.getByRole('button', { name: 'Disable' }).click();
    await page.getByRole('button', { name: 'Disable account' }).click();
    await expect(section('Accounts').getByText('disabled', { exact: true })).toBeVisible();
    await expectText('operator reset NAME --dir');
  });

  it('has an account menu that passes the accessibility check', async () => {
    await page.getByRole('button', { name: 'Account: maria' }).click();
    await expect(page.getByRole('menuitem', { name: 'Your account' })).toBeVisible();
    await reviewer.look(page, 'account-menu');
    await page.keyboard.press('Escape');
  });
});

describe('when mail is set up', () => {
  let inbox: MailInbox;
  beforeAll(async () => void (inbox = await MailInbox.start()));
  afterAll(() => inbox.close());

  it('rejects a remote mail server without encryption', async () => {
    await goTo('Notifications');
    await page.getByLabel('Host').fill('mail.example.org');
    await page.getByLabel('Encryption').selectOption('none');
    await page.getByLabel('Sender').fill('node@example.org');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expectText('A remote mail server requires encryption');
  });

  it('rejects a malformed sender, and shows the expected format', async () => {
    const sender = page.getByLabel('Sender');
    await sender.fill('Ada <ada@example>');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expectText('Enter an email address, optionally with a name: Ada <ada@example.org>.');
    await sender.fill('Ada <ada@example.org>');
  });

  it('sends a test email, and reports a failed delivery', async () => {
    await page.getByLabel('Host').fill('127.0.0.1');
    await page.getByLabel('Port').fill(String(inbox.port));
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByLabel('Recipient', { exact: true }).fill('maria@example.org');
    await page.getByRole('button', { name: 'Send test email' }).click();
    await expectText('The mail server accepted the email.');
    expect(inbox.texts).toHaveLength(1);
    expect(inbox.texts[0]).toMatch(/^From: Ada <ada@example\.org>/m);
    await reviewer.look(page, 'mail-sent');
    await page.getByLabel('Port').fill('1');
    const saved = page.waitForResponse((answer) => answer.url().endsWith('/mail') && answer.ok());
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await saved;
    await page.getByLabel('Recipient', { exact: true }).fill('maria@example.org');
    await page.getByRole('button', { name: 'Send test email' }).click();
    await expectText('The email could not be sent');
    await reviewer.look(page, 'mail-refused');
  });
});

describe('when a webhook is configured', () => {
  it('requires an HTTPS URL, shows the signing secret, and resumes a disabled webhook', async () => {
    await goTo('Notifications');
    const address = page.getByLabel('Webhook URL');
    await address.fill('http://hooks.example.org');
    await page.getByRole('button', { name: 'Save webhook' }).click();
    await expectText('Enter an HTTPS address');
    await address.fill('https://hooks.example.org/wardkeep');
    await page.getByRole('button', { name: 'Save webhook' }).click();
    await expect(page.getByText(/^whsec_/)).toBeVisible();
    const disabled = {
      url: 'https://hooks.example.org/wardkeep',
      waiting: 2,
      lastError: null,
      stopped: 2,
      disabledAt: Date.now(),
    };
    await page.route('**/admin/v1/webhook', (route) =>
      route.request().method() === 'GET' ? route.fulfill({ json: disabled }) : route.continue(),
    );
    await expectText('2 messages are waiting and will not be retried.');
    await reviewer.look(page, 'webhook');
    const resumed = page.waitForResponse((response) => response.request().method() !== 'GET');
    await page.getByRole('button', { name: 'Resume delivery' }).click();
    expect((await resumed).ok()).toBe(true);
    await page.unrouteAll({ behavior: 'wait' });
    await expect(page.getByText('The webhook is disabled')).toBeDetached();
  });
});

describe('when the federation winds down', () => {
  it("requires the federation's exact name and a held button to declare it", async () => {
    await page.getByRole('navigation').getByRole('link', { name: 'Federation' }).click();
    await page.getByRole('button', { name: 'Wind down this federation' }).click();
    await page.getByLabel(`To confirm, type the federation’s name: ${NAME}`).fill('valley mint');
    expect(await page.getByRole('button', { name: 'Hold to wind down' }).isDisabled()).toBe(true);
    await page.getByLabel(`To confirm, type the federation’s name: ${NAME}`).fill(NAME);
    await reviewer.look(page, 'winding-down-form');
    await hold(page, 'Hold to wind down');
    await expectText('Declared by Guardian 1 (1 of 2 needed).');
  });

  it('takes effect once a quorum has declared it, and disables invites', async () => {
    await federation.at(2).post('/admin/v1/federation/wind-down', { name: NAME });
    await expectText('The federation is winding down');
    await reviewer.look(page, 'winding-down');
    await goTo('Members');
    await expectText('You cannot create invites');
    expect(await page.getByRole('link', { name: /^Invite / }).count()).toBe(0);
    await page.getByRole('link', { name: 'Open invites' }).click();
    await expectText('All open invites');
    expect(await page.getByRole('button', { name: 'Create invite' }).count()).toBe(0);
    await reviewer.look(page, 'invites-closed');
  });
});

describe('when an operator selects Spanish', () => {
  type Tree = { readonly [key: string]: string | Tree };
  const textsOf = (tree: Tree): string[] =>
    Object.values(tree).flatMap((value) => (typeof value === 'string' ? [value] : textsOf(value)));
  const messages = async (language: string): Promise<string[]> => {
    const files = ['', 'cases.', 'errors.', 'members.'].map(
      (part) => `${ROOT}/apps/admin/src/messages/${part}${language}.json`,
    );
    const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
    return texts.flatMap((text) => textsOf(JSON.parse(text) as Tree));
  };

  it('shows every screen with no English left', async () => {
    const spanish = new Set(await messages('es'));
    const english = new Set((await messages('en')).filter((text) => text.length > 3 && !spanish.has(text)));
    await page.getByLabel('Language').first().selectOption('es');
    await page.waitForFunction(() => document.documentElement.lang === 'es');
    await page.reload();
    const left: string[] = [];
    const paths =
      'cases practice members backup-health members/invites federation founding log operators account mail'.split(' ');
    await page.getByRole('navigation').getByRole('link', { name: 'Casos' }).click();
    const found = await page.locator('.admin-cases a').first().getAttribute('href');
    for (const path of [`${(found ?? '').slice(2)}?show=all`, ...paths]) {
      await page.evaluate((hash) => void (window.location.hash = hash), `#/${path}`);
      await page.waitForURL(({ hash }) => hash === `#/${path}`);
      await expect(page.getByRole('heading', { level: 2 }).or(page.getByRole('table')).first()).toBeVisible();
      await reviewer.look(page, `es-${path.replace(/\/.*/, '-one')}`);
      const lines = (await page.locator('body').innerText()).split('\n').map((line) => line.trim());
      left.push(...lines.filter((line) => english.has(line)).map((line) => `${path}: ${line}`));
    }
    expect(left).toEqual([]);
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
