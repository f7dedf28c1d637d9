// @tier full
/** Healthy guardians that limit requests are never shown as a bad connection. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page, Route } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';

const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  // One new claim a day from this address.
  for (const node of federation.nodes) {
    const path = join(node.folder, 'node.json');
    const file = JSON.parse(await readFile(path, 'utf8')) as object;
    const rateLimits = {
      default: { perMinute: 12_000, burst: 6000 },
      'claim-place': { perMinute: 1 / 1440, burst: 1 },
    };
    await writeFile(path, JSON.stringify({ ...file, rateLimits, loopbackRateFactor: 1 }));
    await node.stop();
    await node.start();
  }
  for (const node of federation.nodes) await node.untilReady();
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const expectText = (page: Page, text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const limitedFor = (seconds: number) => (route: Route) =>
  route.fulfill({
    status: 429,
    contentType: 'application/problem+json',
    headers: {
      'Retry-After': String(seconds),
      'Access-Control-Allow-Origin': '*',
      'Access-Control-Expose-Headers': '*',
    },
    json: { type: 'about:blank', title: 'Too Many Requests', status: 429, code: 'RATE_LIMITED' },
  });

it('tells a claimant the wait, and lets her in with an admission code', async () => {
  const invite = federation.plainInvite();
  await claimAs(federation, newIdentity());
  const page = await (await steps.Person.with(browser)).open(federation.home);
  await page.getByRole('link', { name: /^Recover/ }).click();
  await page.getByRole('textbox').fill(invite);
  await steps.clickContinue(page);
  await page.getByRole('checkbox', { name: /fingerprint|matches/ }).check();
  await steps.typeIdentity(page, newIdentity());
  await page.getByRole('button', { name: 'Start recovery' }).click();
  await expectText(page, 'You can try again in 1 day.');
  await expectText(page, 'ask a guardian for an admission code');
  await reviewer.look(page, 'claim-rate-limited');
  const { code } = await federation.at(2).post('/admin/v1/admission-codes');
  await page.getByRole('textbox', { name: 'Admission code' }).fill(code);
  await page.getByRole('button', { name: 'Start recovery' }).click();
  await expect(page.getByRole('heading', { name: 'Call your guardians' })).toBeVisible();
});

it('tells an owner why her check-up waits, and shows it once her turn has come', async () => {
  const { device } = await enrolPerson(federation);
  const person = await steps.Person.with(browser);
  await person.context.route('**/v1/owner/check-up', limitedFor(2));
  const page = await steps.importDeviceState(person, federation.home, device);
  await steps.goToPath(page, '/backups');
  await expectText(page, 'Many people are asking your guardians at once.');
  await reviewer.look(page, 'check-up-crowded');
  await person.context.unrouteAll();
  await expect(page.locator('[data-status=held]')).toBeVisible();
});

it('tells an owner why her guardians did not check for claims', async () => {
  const { device } = await enrolPerson(federation);
  const person = await steps.Person.with(browser);
  await person.context.route('**/v1/owner/check-up', limitedFor(600));
  const page = await steps.importDeviceState(person, federation.home, device);
  await steps.goToPath(page, '/backups');
  await expectText(page, 'You can try again in 10 minutes.');
  await reviewer.look(page, 'check-up-rate-limited');
  expect(await page.locator('main').textContent()).not.toMatch(/Too few guardians responded|connection|Offline/);
  expect(reviewer.faults).toEqual([]);
});
