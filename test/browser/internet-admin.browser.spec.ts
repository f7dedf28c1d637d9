// @tier full
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import type { Browser, Page } from 'playwright-core';
import { claimAs, newIdentity } from '../e2e/support/claims/index.js';
import { type GuardianNode, RunningFederation } from '../e2e/harness/index.js';
import { wardkeep } from '../e2e/support/wardkeep.js';
import { launchChromium, passwordOf, Person, Reviewer, SIZES } from './harness/index.js';

const SECRET = 'the passphrase of this very node';

let browser: Browser;
let federation: RunningFederation;
let node: GuardianNode;
let url: string;
let page: Page;
const people: Person[] = [];
const reviewer = new Reviewer();

const tap = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).tap();
const expectSignedIn = (name: string): Promise<void> =>
  expect(page.getByRole('button', { name: `Account: ${name}` })).toBeVisible();

async function openOnNewPhone(): Promise<void> {
  await people.at(-1)?.context.close();
  const person = await Person.with(browser, { viewport: SIZES.phone, hasTouch: true });
  people.push(person);
  page = await person.open(`${url}/#/account`);
  const session = await person.context.newCDPSession(page);
  await session.send('WebAuthn.enable');
  await session.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
}

async function enterNewCode(...options: string[]): Promise<void> {
  const { json } = await wardkeep(['operator', 'setup-code', '--dir', node.folder, ...options]);
  expect(json).toMatchObject({ ok: true, url });
  await page.getByLabel('Setup code').fill(String(json.code));
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  node = federation.at(1);
  const port = await findFreePort();
  url = `http://localhost:${port}`;
  const path = join(node.folder, 'node.json');
  const file = JSON.parse(await readFile(path, 'utf8')) as object;
  await writeFile(path, JSON.stringify({ ...file, internetAdmin: { host: '127.0.0.1', port, url } }));
  await node.stop();
  await node.start();
  await node.untilReady();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when operators use the internet listener', () => {
  it('creates the first admin with a setup code and a passkey, and never shows a password field', async () => {
    await openOnNewPhone();
    await enterNewCode();
    await page.getByLabel('Choose a username').fill('maria');
    expect(await passwordOf(page).count()).toBe(0);
    await reviewer.look(page, 'passkey-setup');
    await tap('Create a passkey');
    await expect(page.getByText('localhost', { exact: true })).toBeVisible();
    expect(await passwordOf(page).count()).toBe(0);
  });

  it('lands on a linked case after one tap', async () => {
    const identity = newIdentity();
    const { claimId } = await claimAs(federation, identity);
    await page.context().clearCookies();
    await page.goto(`${url}/#/cases/${claimId}`);
    await page.reload();
    await expect(page.getByRole('button', { name: 'Sign in with a passkey' })).toBeVisible();
    expect((await page.getByRole('main').innerText()).split(/\s+/).length).toBeLessThan(20);
    await reviewer.look(page, 'passkey-sign-in');
    await tap('Sign in with a passkey');
    await expect(page.getByText(identity.surname).filter({ visible: true }).first()).toBeVisible();
    expect(page.url()).toContain(`#/cases/${claimId}`);
  });

  it('gives a further operator a first passkey, and keeps the form while they switch apps', async () => {
    await openOnNewPhone();
    await tap('Use a setup code');
    await enterNewCode('--operator', 'paul', '--role', 'case-officer');
    await page.evaluate(() => window.dispatchEvent(new Event('visibilitychange')));
    await tap('Create a passkey');
    await expectSignedIn('paul');
  });

  it('lets the admin back in on a new phone', async () => {
    await openOnNewPhone();
    await tap('Use a setup code');
    await enterNewCode();
    await page.getByLabel('Username').fill('mara');
    await tap('Create a passkey');
    await expect(page.getByText('The code is right, but the username is not')).toBeVisible();
    await reviewer.look(page, 'passkey-by-code');
    await page.getByRole('textbox', { name: 'Username' }).clear();
    await tap('Create a passkey');
    await expectSignedIn('maria');
  });

  it('tells the new passkey from the lost one, and signs the lost phone out with its removal', async () => {
    const rows = page.getByRole('listitem').filter({ hasText: 'localhost' });
    await expect(rows.nth(1).getByText('used on this device')).toBeVisible();
    const session = page.getByRole('listitem').filter({ hasText: 'maria' }).getByRole('button').first();
    await expect(session).toBeVisible();
    await rows.filter({ hasNotText: 'used on this device' }).getByRole('button').tap();
    await reviewer.look(page, 'passkey-lost');
    await tap('Remove passkey');
    await expect(session).toBeDetached();
    await expectSignedIn('maria');
  });

  it('unseals the node after a restart', async () => {
    const { change } = await node.post('/admin/v1/key-source', { next: { kind: 'passphrase', passphrase: SECRET } });
    await node.post('/admin/v1/key-source/verify', { nonce: change.nonce, secret: SECRET });
    await node.stop();
    await node.start();
    await page.reload();
    await page.locator('input[type=password]').fill(SECRET);
    await page.keyboard.press('Enter');
    await expectSignedIn('maria');
  });

  it('downloads a share file with the passkey, or with the node’s passphrase', async () => {
    await page.goto(`${url}/#/share-files`);
    const form = page.locator('form').filter({ hasText: 'The file contains this node’s key' });
    const download = async (): Promise<string> => {
      const [file] = await Promise.all([page.waitForEvent('download'), form.locator('[type=submit]').tap()]);
      return readFile(await file.path(), 'utf8');
    };
    await form.getByRole('checkbox').check();
    expect(await download()).toContain('"share-file"');
    await tap('Continue without a passkey');
    await page.getByLabel('The node’s own passphrase').fill(SECRET);
    await reviewer.look(page, 'share-file-proof');
    expect(await download()).toContain('"share-file"');
  });

  it('asks for the passkey before a change, once the sign-in is five minutes old', async () => {
    await page.goto(`${url}/#/account`);
    node.shiftClock(6 * 60_000);
    await page.locator('input[autocomplete=email]').fill('maria@example.org');
    await tap('Save');
    await expect(page.getByRole('dialog', { name: 'Confirm it’s you' })).toBeVisible();
    expect(await passwordOf(page).count()).toBe(0);
    await Promise.all([
      page.waitForResponse((each) => each.url().endsWith('/me/mail') && each.ok()),
      tap('Use a passkey'),
    ]);
  });

  it('marks its polls as activity only after an input', async () => {
    await page.clock.install();
    await page.reload();
    await expectSignedIn('maria');
    const pollsWith = async (active: string | undefined, afterMs: number): Promise<void> => {
      const polled = page.waitForResponse(
        (each) => each.url().includes('/v1/conditions') && each.request().headers()['wardkeep-active'] === active,
      );
      await page.clock.fastForward(afterMs);
      expect((await polled).status()).toBe(200);
    };
    await pollsWith(undefined, 120_000);
    await page.keyboard.press('Shift');
    await pollsWith('1', 25_000);
  });

  it('shows the way back in to a sealed node on a phone without a passkey', async () => {
    await node.post('/admin/v1/seal', {});
    await openOnNewPhone();
    await page.locator('input[type=password]').fill(SECRET);
    await page.keyboard.press('Enter');
    await expect(page.getByText(/guardian unseal --dir .* &&\s.* operator setup-code --dir /)).toBeVisible();
    await reviewer.look(page, 'unseal-lost-passkey');
  });

  it('found no overflow, axe violation, browser error or external request', () => {
    expect(reviewer.faults).toEqual([]);
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
