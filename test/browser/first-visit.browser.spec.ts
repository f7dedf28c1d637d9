// @tier full
/** A new owner's first visit to "My backups": what is left after the kit comes one step at a time. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { enrol } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import * as steps from './harness/index.js';

const PASSPHRASE = 'four words on paper';
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let page: Page;

const press = (name: string) => page.getByRole('button', { name }).click();

async function visitAfterEnrolment(choices: { readonly mail?: string }): Promise<void> {
  const device = await joinedDevice(federation);
  const secrets = [{ label: 'Savings', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }];
  await enrol(device, { identity: newIdentity(), memorable: 'the blue boat at Arosa', secrets, ...choices });
  page = await steps.importDeviceState(await steps.Person.with(browser), federation.home, device);
  await steps.goToPath(page, '/backups');
}

/** The page has one box, which does not have the colour of a warning. */
async function expectCalmStep(kind: string): Promise<void> {
  await expect(page.getByText('Protected: 3 of 3 guardians')).toBeVisible();
  const boxes = page.locator('main .mantine-Alert-root:visible');
  await expect(page.locator(`[data-step=${kind}]`).locator('.mantine-Alert-root')).toBeVisible();
  expect(await boxes.count()).toBe(1);
  expect(await boxes.getAttribute('style')).not.toMatch(/color-(yellow|red)/);
  await reviewer.look(page, `first-visit-${kind}`);
}

async function saveKeyFile(): Promise<void> {
  await page.locator('[data-step=keyFile] summary').click();
  await page.getByLabel('Choose a passphrase').fill(PASSPHRASE);
  await page.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
  expect(await steps.textOfDownload(page, 'Save file')).toMatch(/^wardkeep/);
  await press('I have saved it');
}

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
  await inbox.serve(federation.at(2));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

it('asks for the mail code, and then for the key file', async () => {
  await visitAfterEnrolment({ mail: 'ada@example.org' });
  await expectCalmStep('mail');
  await press('Send me a code');
  await expect(page.getByText(/^Sent by Guardian 2/)).toBeVisible();
  const mail = inbox.mails.find(({ subject }) => subject.includes('code'));
  await page.getByLabel('Code from the email').fill(/\d{6}/.exec(mail?.subject ?? '')?.[0] ?? '');
  await press('Confirm');
  await expect(page.getByText('Email warnings are on')).toBeVisible();
  await press('Show the next step');
  await expectCalmStep('keyFile');
});

it('does not hide the key file behind an address that she chose not to give', async () => {
  await visitAfterEnrolment({});
  await expectCalmStep('keyFile');
  await saveKeyFile();
  await press('Show the next step');
  await expectCalmStep('warnings');
});

it('offers to add a backup', async () => {
  await page.getByRole('link', { name: 'Add a backup' }).click();
  await page.waitForURL(/#\/protect$/);
  await expect(page.getByRole('heading', { name: 'My backups' })).toBeDetached();
});

it('found no overflow or axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
