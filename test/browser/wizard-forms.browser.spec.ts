// @tier full
/** The guardians' wizard drops nothing that was typed, unless the operator says so. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { Friend } from './harness/friend.js';
import { launchChromium, Reviewer } from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let root: string;
let inbox: MailInbox;
let ada: Friend;

const stored = async (channel: 'mail' | 'ntfy') => (await ada.node.get(`/admin/v1/${channel}`)).settings;

async function backToAlerts(): Promise<void> {
  await ada.sees('Choose your federation');
  await ada.tap('Back');
  await ada.sees('Get alerts');
}

beforeAll(async () => {
  [browser, inbox] = await Promise.all([launchChromium(), MailInbox.start()]);
  root = await mkdtemp(join(tmpdir(), 'wardkeep-wizard-'));
  ada = await Friend.install({ story: 'wizard', browser, root, reviewer, friends: [] }, 'Ada');
  await ada.createOperator();
  await ada.introduce();
  await ada.tap('Continue');
}, 120_000);
afterAll(async () => {
  await ada?.stop();
  await Promise.all([browser?.close(), inbox?.close()]);
  await rm(root, { recursive: true, force: true });
});

it('stays on a half-filled form until she gives it up, and turns on nothing that she left alone', async () => {
  await ada.tap('Set up email');
  await ada.field('Host').fill('127.0.0.1');
  await ada.tap('Continue');
  await ada.sees('What you entered is not saved');
  expect(await ada.field('Host').inputValue()).toBe('127.0.0.1');
  await ada.review('unsaved');
  await ada.tap('Leave without saving');
  await backToAlerts();
  expect([await stored('mail'), await stored('ntfy')]).toEqual([null, null]);
});

it('saves the mail server, her address and her topic on “Continue”', async () => {
  const topic = `${ada.url}/topic`;
  await ada.field('Topic address').fill(topic);
  await ada.tap('Set up email');
  await ada.field('Host').fill('127.0.0.1');
  await ada.field('Port').fill(String(inbox.port));
  await ada.page.getByLabel('Encryption').selectOption('none');
  await ada.field('Sender').fill('node@example.org');
  await ada.field('Your address for tasks').fill('ada@example.org');
  await ada.tap('Continue');
  await backToAlerts();
  expect(await stored('mail')).toMatchObject({ host: '127.0.0.1', port: inbox.port, from: 'node@example.org' });
  expect(await stored('ntfy')).toMatchObject({ url: topic });
  expect(await ada.field('Your address for tasks').inputValue()).toBe('ada@example.org');
});

it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));
