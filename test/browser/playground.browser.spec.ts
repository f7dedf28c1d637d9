// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { DECEASED, SEEDS } from '../playground/sample-people.js';
import { RunningCommand } from '../support/running-command.js';
import { launchChromium, Person } from './harness/index.js';

const MAX_CLICKS = 15;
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
  await program.next(/Ctrl-C/, 280_000);
  visitor = await Person.with(browser, { viewport: { width: 1440, height: 760 } });
  page = await visitor.open(/http\S+/.exec(program.output)![0]);
}, 300_000);
afterAll(async () => {
  await browser?.close();
  await program.interrupt();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

const frame = (role: string) => page.frameLocator(`#${role}`).locator('body');
const mailbox = () => page.getByRole('region', { name: 'Mailbox' });
async function click(part: Page | Locator, name: string | RegExp, role: 'button' | 'checkbox' | 'link' = 'button') {
  clicks += 1;
  await part.getByRole(role, { name, exact: true }).click();
}
async function shortcut(name: string): Promise<string> {
  await click(page, name);
  return page.getByRole('status').filter({ hasNotText: 'Working' }).innerText();
}
async function expectSeed(device: Locator, seed: string) {
  await click(device, /^Show/);
  await expect(device.getByText(seed.split(' ').at(-1)!, { exact: true })).toBeVisible();
  expect((await device.innerText()).replaceAll(/[\s\d.]+/g, ' ')).toContain(seed);
  await click(device, 'I have saved everything', 'link');
}

it('prints one link, to a page with the warning, the owner’s backup and the signed-in guardian', async () => {
  expect(program.output.match(/http\S+/g)).toEqual([expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/)]);
  await expect(page.getByText('No place for real secrets.')).toBeVisible();
  await expect(
    frame('owner')
      .getByText(/4 of 4 guardians confirmed/)
      .first(),
  ).toBeVisible();
  await expect(frame('guardian').getByRole('heading', { name: 'Cases', exact: true })).toBeVisible();
  expect(await shortcut('The other guardians approve')).toMatch(/^There is no claim/);
  expect(await shortcut('Skip the wait')).toMatch(/^No claim is waiting/);
});

it('recovers the seed within 15 clicks and without typing, with one guardian switched off', async () => {
  clicks = 0;
  const phone = frame('phone');
  await click(page, 'New phone');
  await click(phone, /matches/, 'checkbox');
  await click(phone, 'Start recovery');
  await expect(phone.getByRole('heading', { name: 'Call your guardians' })).toBeVisible();
  expect(await shortcut('The other guardians approve')).toBe('Bruno, Chen and Dara approved.');
  await expect(
    mailbox()
      .getByText(/recover/i)
      .first(),
  ).toBeVisible();
  const { WARDKEEP_STATES_FOLDER: pictures } = process.env;
  if (pictures !== undefined) {
    await phone.getByRole('timer').waitFor();
    await page.screenshot({ path: join(pictures, 'playground.png') });
  }
  await click(page, 'Owner');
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
  await click(heir, /matches/, 'checkbox');
  await click(heir, 'Continue');
  await click(heir, 'Send claim');
  await expect(heir.getByRole('heading', { name: 'Meet the guardians' })).toBeVisible();
  expect(await shortcut('The other guardians approve')).toMatch(/^Bruno and Chen approved. That is 1 too few/);
  expect(await shortcut('Switch them on again')).toBe('All guardians are on.');
  expect(await shortcut('The other guardians approve')).toBe('Bruno, Chen and Dara approved.');
  expect(await shortcut('Skip the wait')).toMatch(/days have passed/);
  await click(heir, /^Open/);
  await expect(heir.getByText(DECEASED.message)).toBeVisible();
  await expectSeed(heir, SEEDS.deceased);
  expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
  expect([...visitor.pageErrors, ...visitor.externalRequests]).toEqual([]);
});

it('refuses another site and another host name on each of its ports', async () => {
  expect(page.frames()).toHaveLength(5);
  for (const each of page.frames()) {
    const url = new URL('/skip', each.url());
    expect((await fetch(url, { method: 'POST', headers: { origin: 'https://other.example' } })).status).toBe(403);
    const [response] = await once(get(url, { headers: { host: 'other.example' } }), 'response');
    expect(response.resume().statusCode).toBe(403);
  }
});

const folders = () => readdirSync(scratch).filter((name) => name.startsWith('wardkeep-playground'));

it('runs nodes on loopback that still forbid frames, and have no shortcut', async () => {
  const node = JSON.parse(readFileSync(join(scratch, folders()[0]!, 'guardian-1/node.json'), 'utf8'));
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
