// @tier full
/** A guardian loses the phone with her passkey, and does only what the screens say. */
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { callConsole } from '../e2e/harness/index.js';
import { launchChromium, Reviewer } from './harness/index.js';
import { install, INSTALLATIONS, type Installed } from './harness/installations.js';
import { openPhone, type Phone } from './harness/passkey-phone.js';

let browser: Browser;
let root: string;
let machine: Installed;
const reviewer = new Reviewer();

const sees = ({ page }: Phone, text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

async function runShown(phone: Phone): Promise<string> {
  const action = phone.page.getByText('run the action');
  await action.or(phone.page.locator('pre')).waitFor();
  if (await action.isVisible()) return machine.runAction(/“(.*)”/.exec(await action.innerText())![1]!);
  await phone.tap('Copy command');
  const command = await phone.page.evaluate(() => navigator.clipboard.readText());
  expect(command).toBe(await phone.page.locator('pre').innerText());
  return machine.type(command);
}

async function useCode(phone: Phone): Promise<void> {
  await phone.page.getByLabel('Setup code').fill(/\w{4}(-\w{4}){3}/.exec(await runShown(phone))![0]);
  await phone.tap('Create a passkey');
  await sees(phone, 'Introduce yourself');
}

async function setUp(kind: (typeof INSTALLATIONS)[number]): Promise<Phone> {
  machine = await install(kind, await mkdtemp(join(root, kind)));
  await machine.untilUp();
  const phone = await openPhone(browser, machine.url);
  await sees(phone, 'Welcome');
  await phone.page.getByLabel('Choose a username').fill('ana');
  await phone.page.getByText('Need a code?').tap();
  await useCode(phone);
  return phone;
}

beforeAll(async () => {
  [browser, root] = await Promise.all([launchChromium(), mkdtemp(join(tmpdir(), 'wardkeep-'))]);
});
afterEach(async () => {
  for (const context of browser.contexts()) await context.close();
  await machine?.stop();
});
afterAll(async () => {
  await browser?.close();
  await rm(root, { recursive: true, force: true });
});

it.each(INSTALLATIONS)('lets her back in to a sealed node, and signs the lost phone out (%s)', async (kind) => {
  const lost = await setUp(kind);
  await callConsole(join(machine.folder, 'node.sock'), 'POST', '/admin/v1/seal', {});
  const phone = await openPhone(browser, machine.url);
  await runShown(phone);
  await sees(phone, 'Lost phone?');
  await phone.tap('Use a setup code');
  await useCode(phone);
  await lost.page.reload();
  await sees(lost, 'Introduce yourself');

  await sees(phone, 'Did you lose a device?');
  await phone.tap(/^Remove the passkey/);
  await phone.tap('Remove passkey');
  await expect(phone.page.getByText('Did you lose a device?')).toBeDetached();
  await sees(lost, 'Your session has ended');
  await lost.page.reload();
  await lost.tap('Sign in with a passkey');
  await expect(lost.page.getByRole('alert')).toBeVisible();
  expect(await lost.page.evaluate(async () => (await fetch('/admin/v1/me')).status)).toBe(401);
});

it('offers a second passkey in the wizard, which signs in without the first', async () => {
  const phone = await setUp('package');
  await reviewer.look(phone.page, 'spare-passkey');
  await phone.plugInSecurityKey();
  await phone.tap('Add a second passkey');
  await sees(phone, 'Second passkey added');
  expect(await phone.page.getByText('Did you lose a device?').count()).toBe(0);
  await phone.losePasskeys();
  await phone.page.context().clearCookies();
  await phone.page.reload();
  await phone.tap('Sign in with a passkey');
  await sees(phone, 'Introduce yourself');
});

it('keeps the offer after a reload, and the other device if she still has it', async () => {
  const first = await setUp('package');
  const phone = await openPhone(browser, machine.url);
  await phone.tap('Use a setup code');
  await sees(phone, 'Copy command');
  await reviewer.look(phone.page, 'lost-phone-command');
  await useCode(phone);
  await phone.page.reload();
  await sees(phone, 'Did you lose a device?');
  await reviewer.look(phone.page, 'lost-phone-offer');
  await phone.tap('Keep my other passkeys');
  await expect(phone.page.getByText('Did you lose a device?')).toBeDetached();
  await first.page.reload();
  await sees(first, 'Introduce yourself');
});

it('found no overflow or axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
