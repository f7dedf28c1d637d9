// @tier full
/** "My backups" on a phone, for an owner with three items and several things left to do. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changeState } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';
import { leaveItem } from './harness/leave-item.js';

/** An iPhone 7, which is shorter than the phone of the other specs. */
const PHONE = { width: 375, height: 667 };
const owner = newIdentity();
const BEN = { surname: 'Keller', givenNames: 'Ben', dateOfBirth: '2001-01-02' };
const EVA = { ...BEN, givenNames: 'Eva' };
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let person: steps.Person;
let page: Page;

async function look(name: string): Promise<void> {
  await reviewer.look(page, `my-backups-${name}`);
  await page.setViewportSize(PHONE);
}

async function speak(language: string): Promise<void> {
  await page.locator('header select').selectOption(language);
  await page.getByRole('heading', { name: language === 'en' ? 'My backups' : 'Mis copias' }).waitFor();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4 }),
  ]);
  const device = await new steps.BrowserTime(federation).device();
  for (const [label, ...people] of [
    ['Savings', BEN, EVA],
    ['Pension', EVA],
    ['Photos', EVA],
  ] as const)
    await leaveItem(device, { owner, label, people, remembersName: true });
  person = await steps.Person.with(browser, { viewport: PHONE });
  page = await steps.importDeviceState(person, federation.home, device);
  await page.clock.setFixedTime(Date.now() + 8 * 86_400_000);
  await steps.goToPath(page, '/backups');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('shows one status line, one next step, and who gets each item', async () => {
  await expect(page.getByText('Protected: 4 of 4 guardians confirmed')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Next step' })).toBeVisible();
  for (const name of ['Savings For Ben Keller and Eva Keller', 'Pension For Eva Keller', 'Photos For Eva Keller'])
    await expect(page.getByRole('button', { name, expanded: false })).toBeVisible();
  await look('list');
});

it.each(['es', 'en'])('fits two screens and 12 controls, without jargon, in %s', async (language) => {
  await speak(language);
  for (const kind of ['keyFile', 'warnings', 'rehearsal']) {
    await steps.showStep(page, kind);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(2 * PHONE.height);
    expect(await page.locator('main :is(a, button, input, summary):visible').count()).toBeLessThanOrEqual(12);
    expect(await steps.findJargon(page)).toEqual([]);
  }
});

it('remembers which steps she has put off', async () => {
  await page.reload();
  await expect(page.getByText('Do you still know your memorable information?')).toBeVisible();
});

it('keeps technical words folded away in an open row', async () => {
  const row = await steps.openItem(page, 'Pension');
  expect(await steps.findJargon(page)).toEqual([]);
  await look('open');
  await row.getByText('Technical details').click();
  expect(await steps.findJargon(page)).toContain('This is version 1 of the backup.');
});

it('adds a person to one item of a plan, without asking for its secret', async () => {
  await steps.chooseForItem(page, 'Who gets this?', 'Pension');
  await steps.addPerson(page, BEN);
  await page.getByRole('button', { name: 'Save changes' }).click();
  await expect(page.getByRole('heading', { name: 'Heirs changed' })).toBeVisible();
  await steps.goToPath(page, '/backups');
  for (const name of ['Pension For Eva Keller and Ben Keller', 'Photos For Eva Keller'])
    await expect(page.getByRole('button', { name, exact: true })).toBeVisible();
});

it('puts a claim and its veto before everything else, even with a row open', async () => {
  await steps.openItem(page, 'Photos');
  await claimAs(federation, owner, { approvedBy: [1] });
  await untilReplicated(federation);
  await page.getByRole('button', { name: 'Check again' }).click();
  await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeVisible();
  expect(await page.locator('main :is(a, button, summary)').first().innerText()).toContain('Stop this claim');
  expect(await page.getByText(/Protected:|Next step/).count()).toBe(0);
  await look('alarm');
});

it('only asks after a tap, a double tap or a key press, and lets her cancel', async () => {
  const veto = page.getByRole('button', { name: 'Stop this claim' });
  for (const slip of [() => veto.click(), () => veto.dblclick(), () => veto.press('Enter')]) {
    await slip();
    await expect(page.getByRole('button', { name: 'Yes, go ahead', disabled: false })).toBeVisible();
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect(page.getByText('Do you want to go ahead?')).toBeDetached();
    expect(await page.locator(':focus').innerText()).toBe('Stop this claim');
  }
});

it('stops the claim by bare clicks, as assistive tools send them', async () => {
  await page.reload();
  await page.getByRole('button', { name: 'Stop this claim' }).dispatchEvent('click');
  const yes = page.getByRole('button', { name: 'Yes, go ahead', disabled: false });
  await expect(yes).toBeVisible();
  expect(await page.locator(':focus').getAttribute('aria-label')).toBe('Stop this claim. Do you want to go ahead?');
  await look('question');
  await yes.dispatchEvent('click');
  await expect(page.getByText('Claim stopped')).toBeVisible();
});

it('confirms the veto on the screen, and again after a reload', async () => {
  const { y } = (await page.getByText('Claim stopped').boundingBox())!;
  expect(y > 0 && y < PHONE.height).toBe(true);
  await page.reload();
  await expect(page.getByText('Claim stopped')).toBeVisible();
});

it('ends the task to review her backups without fetching the federation', async () => {
  const { device } = await enrolPerson(federation);
  await changeState(device, (state) => ({
    ...state,
    federations: state.federations.map((each) => ({ ...each, checkedAt: Date.now() - 91 * 86_400_000 })),
  }));
  const person = await steps.Person.with(browser);
  const hers = await steps.importDeviceState(person, federation.home, device);
  await steps.goToPath(hers, '/');
  const paths: string[] = [];
  person.context.on('request', (request) => paths.push(new URL(request.url()).pathname));
  const task = hers.getByRole('link', { name: /^Review your backups/ });
  await task.click();
  await expect(hers.locator('[data-status=held]')).toBeVisible();
  await steps.goToPath(hers, '/');
  await expect(hers.getByText(/has no claims to warn you about/)).toBeVisible();
  await task.waitFor({ state: 'detached' });
  expect([paths.includes('/v1/owner/check-up'), paths.includes('/v1/federation')]).toEqual([true, false]);
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...person.pageErrors]).toEqual([]);
});
