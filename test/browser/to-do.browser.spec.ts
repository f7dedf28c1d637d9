// @tier full
/** The owner's to-do list: each task survives a reload, and ends when it is done. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changeOwnerContact, deleteBackup, finishRecovery, recover } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { claimAs, enrolPerson, untilApproved } from '../e2e/support/claims/index.js';
import {
  confirmRenewal,
  goHome,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  typeMemorable,
  typeNote,
} from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const follow = (name: string | RegExp): Promise<void> => page.getByRole('link', { name }).click();

async function reloadHome(): Promise<void> {
  await goHome(page);
  await page.reload();
  await expectText('has no claims to warn you about');
}

async function enrolTwo() {
  const first = await enrolPerson(federation, { remembersName: true });
  return [first, await enrolPerson(federation, { ...first, seed: 'another seed', remembersName: true })] as const;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('leads from new memorable information for one backup to the other', async () => {
  const [{ device, backupId }] = await enrolTwo();
  page = await importDeviceState(await Person.with(browser), federation.home, device);
  const renew = async (label: string): Promise<void> => {
    await page.getByRole('radio', { name: 'Note' }).waitFor();
    await typeNote(page, label);
    await typeMemorable(page, 'the green kite over Chur');
    await confirmRenewal(page);
    await page.getByRole('heading', { name: 'Your backup is protected' }).waitFor();
  };
  await goToPath(page, `/backups/${backupId}/change`);
  await page.getByRole('button', { name: 'Start' }).click();
  await renew('first');
  await expectText('needs your new memorable information');
  await reloadHome();
  await reviewer.look(page, 'change-task');
  await follow(/Finish your change/);
  await expectText('needs your new memorable information');
  await reviewer.look(page, 'change-step');
  await follow('Renew it now');
  await renew('second');
  await reloadHome();
  expect(await page.getByText('Finish your change').count()).toBe(0);
  expect(reviewer.faults).toEqual([]);
}, 120_000);

it('gives her items one address, after a change that reached only one', async () => {
  const [first, { device, backupId }] = await enrolTwo();
  await changeOwnerContact(device, { backupId: first.backupId, mail: 'old@example.org' });
  await changeOwnerContact(device, { backupId, mail: 'new@example.org' });
  page = await importDeviceState(await Person.with(browser), federation.home, device);
  await follow(/Finish your change/);
  await follow('Use one address for all');
  await expect(page.getByLabel('Use it for my other items too')).toBeVisible();
  expect(await page.getByLabel('Phone or email').inputValue()).toBe('new@example.org');
  await page.getByLabel('Phone or email').fill('third@example.org');
  await reviewer.look(page, 'address-for-all');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.waitForURL(/#\/backups$/);
  await reloadHome();
  expect(await page.getByText('Finish your change').count()).toBe(0);
  expect(reviewer.faults).toEqual([]);
}, 60_000);

it('calls a recovery complete although she has a deleted backup', async () => {
  const [kept, deleted] = await enrolTwo();
  await deleteBackup(kept.device, deleted.backupId);
  const claim = await claimAs(federation, kept.identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  await finishRecovery(claim.device, await recover(claim.device, { memorable: kept.memorable, backup: kept.backupId }));
  page = await importDeviceState(await Person.with(browser), federation.home, claim.device);
  await expectText('Your recovery is complete');
  expect(await page.getByText('Continue your recovery').count()).toBe(0);
  await follow(/Your recovery is complete/);
  await expectText('Deleted on');
}, 60_000);
