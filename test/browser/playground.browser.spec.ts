// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { DECEASED, HEIR, OWNER, SEEDS } from '../playground/sample-people.js';
import type { PlaygroundView } from '../playground/views.js';
import { RunningCommand } from '../support/running-command.js';
import { findAxeViolations, launchChromium, Person } from './harness/index.js';
import { overflowOf } from './harness/screens.js';

const MAX_CLICKS = 15;
const START_MS = 280_000;
const LAPTOP = { width: 1440, height: 760 };
/** What the visitor types in place of the sample. */
const OWN_MEMORABLE = 'the blue boat at Jinja sank in a dry winter';
const scratch = mkdtempSync(join(tmpdir(), 'play-'));
let program: RunningCommand;
let browser: Browser;
let visitor: Person;
let page: Page;
let clicks = 0;

beforeAll(async () => {
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, TMPDIR: scratch };
  program = new RunningCommand(['npm', 'start'], ROOT, env);
  browser = await launchChromium();
  await program.next(/Ctrl-C/, START_MS);
  visitor = await Person.with(browser, { viewport: LAPTOP });
  page = await visitor.open(/http\S+/.exec(program.output)![0]);
}, 300_000);
afterAll(async () => {
  await browser?.close();
  await program.interrupt();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

const frame = (role: string) => page.frameLocator(`#${role}`).locator('body');
const folders = () => readdirSync(scratch).filter((name) => name.startsWith('wardkeep-playground'));
const firstNode = () => JSON.parse(readFileSync(join(scratch, folders()[0]!, 'guardian-1/node.json'), 'utf8'));
const readView = async (): Promise<PlaygroundView> => (await fetch(new URL('/view', page.url()))).json();
const mailbox = () => page.getByRole('region', { name: 'Messages' });
async function click(part: Page | Locator, name: string | RegExp, role: 'button' | 'checkbox' | 'link' = 'button') {
  clicks += 1;
  await part.getByRole(role, { name, exact: true }).click();
}
const RECOVER = /^Recover my backup/;
const recoveryLink = (device: Locator) => device.getByRole('link', { name: RECOVER });
const chooseRecovery = (device: Locator) => click(device, RECOVER, 'link');
async function shortcut(name: string): Promise<string> {
  await click(page, name);
  return page.getByRole('status').filter({ hasNotText: '…' }).innerText();
}
async function expectSeed(device: Locator, seed: string) {
  await click(device, /^Show/);
  await expect(device.getByText(seed.split(' ').at(-1)!, { exact: true })).toBeVisible();
  expect((await device.innerText()).replaceAll(/[\s\d.]+/g, ' ')).toContain(seed);
  await click(device, 'I have saved everything', 'link');
}
/** Waits until the step is the only marked one. */
async function expectStep(text: string | RegExp) {
  await expect(page.locator('[aria-current=step]').filter({ hasText: text })).toBeVisible();
  expect(await page.locator('[aria-current]').count()).toBe(1);
}
async function expectEnd(text: string) {
  await expect(page.getByText(text)).toBeVisible();
  expect(await page.locator('[aria-current]').count()).toBe(0);
}
async function fingerprintOn(device: Locator): Promise<string> {
  const words = device.getByRole('list', { name: /fingerprint/i }).getByRole('listitem');
  await words.first().waitFor();
  expect(await words.count()).toBe(12);
  return (await words.allTextContents()).join(' ');
}
/** The letter must be all that its frame shows, and have the words that the device asks to compare. */
async function expectLetter(device: Locator, name: string) {
  const sheet = frame('letter').getByRole('article');
  await expect(sheet.getByText(name).first()).toBeVisible();
  expect((await sheet.innerText()).replaceAll(/[^a-z]+/g, ' ')).toContain(await fingerprintOn(device));
  expect(await frame('letter').getByRole('button').count()).toBe(0);
}

it('prints one link, to a page with the warning, an opened slip and the signed-in guardian', async () => {
  expect(program.output.match(/http\S+/g)).toEqual([expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/)]);
  await expect(page.getByText('No place for real secrets.')).toBeVisible();
  await expect(frame('owner').getByText(/Ada, Bruno, Chen/)).toBeVisible();
  await expect(frame('guardian').getByRole('heading', { name: 'Cases', exact: true })).toBeVisible();
  await expectStep('Meet her guardians');
  expect(await findAxeViolations(page)).toEqual([]);
  await page.setViewportSize({ width: 360, height: 740 });
  expect(await overflowOf(page)).toBe(0);
  await page.setViewportSize(LAPTOP);
});

it('fills in the enrolment, lets the visitor change it, and marks each of its steps', async () => {
  const owner = frame('owner');
  await owner.getByRole('radio', { name: /message/ }).check();
  await page.getByText('If it came in a message').click();
  await expect(page.getByRole('article').getByText(await fingerprintOn(owner))).toBeVisible();
  await owner.getByRole('checkbox', { name: /fingerprint/ }).check();
  await expect(owner.getByText(OWNER.identity.givenNames).first()).toBeVisible();
  await click(owner, 'Continue');
  await expectStep('Protect her wallet’s seed');
  await expect(owner.getByText(/Valid seed/)).toBeVisible();
  await click(owner, 'Continue');
  await owner.getByRole('radio', { name: 'With my name and a sentence' }).check();
  for (const label of [/^Memorable information/, /^Type it again/]) {
    const field = owner.getByRole('textbox', { name: label });
    expect(await field.inputValue()).toBe(OWNER.memorable);
    await field.fill(OWN_MEMORABLE);
  }
  await click(owner, 'Protect it now');
  await expectEnd('Her wallet is safe.');
});

it('recovers the backup that the visitor made, with the sentence that she chose', async () => {
  const phone = frame('phone');
  await click(page, 'New phone');
  expect(await shortcut('The other guardians approve')).toMatch(/^There is no claim/);
  expect(await shortcut('Skip the wait')).toMatch(/^No claim is waiting/);
  await chooseRecovery(phone);
  await expectStep(await fingerprintOn(phone));
  await click(phone, /matches/, 'checkbox');
  await click(phone, 'Start recovery');
  await expectStep('Let the other guardians approve');
  await expect(frame('guardian').getByText(OWNER.identity.givenNames).first()).toBeVisible();
  expect(await shortcut('The other guardians approve')).toBe('Bruno, Chen and Dara approved.');
  await page.reload();
  await click(page, 'New phone');
  await expectStep('Skip the wait');
  expect(await shortcut('Skip the wait')).toBe('7 days have passed.');
  await expectStep('Open her backup');
  const memorable = phone.getByRole('textbox', { name: /^Memorable information/ });
  expect(await memorable.inputValue()).toBe('');
  await memorable.fill(OWN_MEMORABLE);
  await click(phone, 'Open backup');
  await expectSeed(phone, SEEDS.owner);
  await expectEnd('She has her wallet back.');
});

it(
  'starts over with new guardians, the real time, no mail and erased devices',
  async () => {
    const before = await readView();
    expect(before.devices.flatMap(({ mail }) => mail)).not.toEqual([]);
    const traces = (device: string) => frame(device).evaluate(() => [localStorage.trace, sessionStorage.trace]);
    for (const device of ['owner', 'phone', 'guardian'])
      await frame(device).evaluate(() => void (localStorage.trace = sessionStorage.trace = 'left'));
    await shortcut('Switch a guardian off');
    await click(page, 'Start over');
    await page.getByText('Everything is back at the beginning.').waitFor({ timeout: START_MS });
    await expectStep('Meet her guardians');
    const after = await readView();
    expect(after).toMatchObject({ skippedMs: 0, stepsDone: { owner: 0, phone: 0, heir: 0 } });
    expect(after.fingerprint).not.toEqual(before.fingerprint);
    expect(after.guardians.filter(({ isUp }) => isUp)).toHaveLength(4);
    expect(after.devices.flatMap(({ mail }) => mail)).toEqual([]);
    const { headers } = await fetch(`http://127.0.0.1:${firstNode().public.port}/`);
    expect(Math.abs(Date.parse(headers.get('date')!) - Date.now())).toBeLessThan(60_000);
    await expect(frame('guardian').getByText('No cases yet')).toBeVisible();
    await frame('owner')
      .getByRole('radio', { name: /in person/ })
      .waitFor();
    // The visitor skips the enrolment this time, while a guardian is off.
    await shortcut('Switch a guardian off');
    for (const device of ['owner', 'guardian']) expect(await traces(device)).toEqual([undefined, undefined]);
    expect(await shortcut('New phone')).toBe('Amina has made her backup without you.');
    await expect(recoveryLink(frame('phone'))).toBeVisible();
    expect(await traces('phone')).toEqual([undefined, undefined]);
  },
  START_MS,
);

it('recovers the sample seed by name within 15 clicks and without typing, with one guardian switched off', async () => {
  clicks = 0;
  const phone = frame('phone');
  await click(page, 'New phone');
  await chooseRecovery(phone);
  await click(phone, /matches/, 'checkbox');
  const { WARDKEEP_STATES_FOLDER: pictures } = process.env;
  if (pictures !== undefined) await page.screenshot({ path: join(pictures, 'playground.png') });
  await click(phone, 'Start recovery');
  await expectStep('Let the other guardians approve');
  expect(await shortcut('The other guardians approve')).toBe('Bruno, Chen and Dara approved.');
  await click(page, 'Owner');
  await expect(mailbox().getByText('SMS from a guardian (3)')).toBeVisible();
  await expect(frame('owner').getByRole('button', { name: 'Stop this claim' })).toBeVisible();
  await click(page, 'New phone');
  expect(await shortcut('Skip the wait')).toBe('7 days have passed.');
  expect(await shortcut('Switch a guardian off')).toMatch(/^Dara is switched off/);
  await click(phone, 'Open backup');
  await expectSeed(phone, SEEDS.owner);
  expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
});

it('then inherits within 15 clicks, once enough guardians are on', async () => {
  clicks = 0;
  const heir = frame('heir');
  await click(page, 'Heir');
  await expectStep('Compare its words');
  await expectLetter(heir, HEIR.identity.givenNames);
  await click(heir, /matches/, 'checkbox');
  await click(heir, 'Continue');
  await click(heir, 'Send claim');
  await expect(heir.getByRole('heading', { name: 'Meet the guardians' })).toBeVisible();
  expect(await shortcut('The other guardians approve')).toMatch(/^Bruno and Chen approved. That is 1 too few/);
  await expectStep('Let the other guardians approve');
  expect(await shortcut('Switch them on again')).toBe('All guardians are on.');
  expect(await shortcut('The other guardians approve')).toBe('Bruno, Chen and Dara approved.');
  await expectStep('Skip the wait');
  expect(await shortcut('Skip the wait')).toMatch(/days have passed/);
  await expectStep('Open what she left');
  await click(heir, /^Open/);
  await expect(heir.getByText(DECEASED.message)).toBeVisible();
  await expectSeed(heir, SEEDS.deceased);
  await expectEnd('He has inherited her wallet');
  expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
  expect([...visitor.pageErrors, ...visitor.externalRequests]).toEqual([]);
});

it('refuses another site and another host name on each of its ports', async () => {
  const origins = [page.url(), ...(await readView()).devices.map(({ origin }) => origin)];
  expect(new Set(origins).size).toBe(6);
  for (const origin of origins) {
    const url = new URL('/skip', origin);
    expect((await fetch(url, { method: 'POST', headers: { origin: 'https://other.example' } })).status).toBe(403);
    const [response] = await once(get(url, { headers: { host: 'other.example' } }), 'response');
    expect(response.resume().statusCode).toBe(403);
  }
});

it('runs nodes on loopback that still forbid frames, and have no shortcut', async () => {
  const node = firstNode();
  for (const { host, port } of [node.public, node.admin]) {
    expect(host).toBe('127.0.0.1');
    const { headers } = await fetch(`http://${host}:${port}/`);
    expect(headers.get('content-security-policy')).toContain("frame-ancestors 'none'");
    expect((await fetch(`http://${host}:${port}/playground/setup`)).status).toBe(404);
  }
});

it('erases its guardians on Ctrl-C, and the page says that it has stopped', async () => {
  await program.interrupt();
  expect(folders()).toEqual([]);
  await expect(page.getByText(/does not respond/)).toBeVisible();
});
