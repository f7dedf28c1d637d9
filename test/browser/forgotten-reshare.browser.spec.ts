// @tier full
/** The portal's advice to an owner and a claimant whose devices saw a reshare that a restore has forgotten. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { checkUp } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { agreeAll, RunningFederation, untilStage } from '../e2e/harness/index.js';
import { claimAs, enrolPerson } from '../e2e/support/claims/index.js';
import { forgetInFire } from '../e2e/support/forget-in-fire.js';
import { findUntranslated, goToPath, importDeviceState, launchChromium, Person, Reviewer } from './harness/index.js';

const reviewer = new Reviewer();
const pages = {} as Record<'owner' | 'claimant', Page>;
let browser: Browser;
let federation: RunningFederation;
let impostorId: string;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const { nodes } = federation;
  const owner = await enrolPerson(federation);
  ({ claimId: impostorId } = await claimAs(federation, owner.identity, { approvedBy: [1] }));
  await forgetInFire(federation, async () => {
    await untilStage(nodes, await agreeAll(nodes, { reason: 'routine' }), 'done');
    await checkUp(owner.device);
    const { device, claimId } = await claimAs(federation, owner.identity);
    pages.owner = await importDeviceState(await Person.with(browser), federation.home, owner.device);
    pages.claimant = await importDeviceState(await Person.with(browser), federation.home, device);
    await goToPath(pages.owner, '/backups');
    await goToPath(pages.claimant, `/claims/${claimId}`);
  });
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it.each([
  ['owner', 'you cannot see claims here'],
  ['claimant', 'Start a new one in another browser'],
] as const)('tells the %s to call a guardian, and does not blame the connection', async (reader, advice) => {
  const page = pages[reader];
  await page.reload();
  const notice = page.getByRole('alert', { name: 'This device does not recognise the guardians' });
  await expect(notice.getByText(advice)).toBeVisible();
  expect(await page.getByRole('main').textContent()).not.toMatch(/your connection|Nothing is lost/);
  await reviewer.look(page, `forgotten-reshare-${reader}`);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  expect(reviewer.faults).toEqual([]);
});

it('sends her veto from the link in a warning, and calls it unconfirmed also after a reload', async () => {
  const page = pages.owner;
  await page.getByLabel('Idioma').selectOption('en');
  await goToPath(page, `/backups?claim=${impostorId}&from=warning`);
  await page.getByRole('button', { name: 'Stop this claim' }).click();
  await page.getByRole('button', { name: 'Yes, go ahead' }).click();
  await expect(page.getByText('Sent, but not confirmed.')).toBeVisible();
  expect((await federation.at(2).get(`/admin/v1/cases/${impostorId}`)).status).toBe('vetoed');
  await page.reload();
  await expect(page.getByText('A claim may not be stopped yet')).toBeVisible();
  await reviewer.look(page, 'forgotten-reshare-veto');
  expect(reviewer.faults).toEqual([]);
});
