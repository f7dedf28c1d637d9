// @tier full
/** The portal of a phone whose key is reported stolen, and of the claimants whom that key holds up. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { approveHeirs } from '../e2e/support/claims/heirs.js';
import { claimAs, enrolPerson, newIdentity, untilApproved, untilReleasable } from '../e2e/support/claims/people.js';
import { enrolWill, robbedOwner, secretsOf } from '../e2e/support/claims/reported-phone.js';
import { DAY, MEMORABLE as memorable } from '../e2e/support/claims/stolen-phone.js';
import { forgetInFire } from '../e2e/support/forget-in-fire.js';
import {
  BrowserTime,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  typeIdentity,
  typeMemorable,
  typeNote,
  clickContinue,
} from './harness/index.js';
import { finishRestoring, openBackups } from './harness/restore-steps.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true, recoveryDelaySeconds: 0 } }),
  ]);
  time = new BrowserTime(federation);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

async function open(device: client.ClientContext, path: string): Promise<Page> {
  const person = await Person.with(browser);
  await time.follow(person);
  const page = await importDeviceState(person, federation.home, device);
  await goToPath(page, path);
  return page;
}

async function expectScreen(page: Page, text: RegExp, name: string): Promise<void> {
  await expect(page.getByText(text)).toBeVisible();
  await reviewer.look(page, name);
  expect(reviewer.faults).toEqual([]);
}

it('tells an owner and an heir that their claims are disputed, and what comes next', async () => {
  const her = await robbedOwner(federation, time);
  const { phone, identity, backupId } = her;
  const [claim, device, heir] = [await her.claim(), await time.device(), newIdentity()];
  await client.veto(phone, { claimId: claim.claimId, backupId });
  await her.report(claim);
  await time.pass(2 * DAY);
  const { claimId } = await client.openClaim(device, { identity, heir: { identity: heir } });
  const diedOn = new Date(time.clock.now()).toISOString().slice(0, 10);
  await approveHeirs(federation, [1, 2], { claimId, dead: identity, heir, diedOn });
  await client.veto(phone, { claimId, backupId });
  await expectScreen(await open(claim.device, `/claims/${claim.claimId}`), /your claim goes on from/, 'claim-disputed');
  await expectScreen(await open(device, `/heirs/${claimId}`), /override the stolen key.*90 days/, 'heirs-disputed');
}, 120_000);

it('says that a refused backup changed nothing, and saves it with a new key', async () => {
  const her = await robbedOwner(federation, time);
  await client.checkIn(her.phone, her.backupId);
  const claim = await her.claim();
  await her.report(claim);
  await client.confirmOwnClaim(her.phone, claim.claimId);
  const page = await open(her.phone, '/backups');
  await expectScreen(page, /key is reported stolen/, 'backups-reported');
  await goToPath(page, '/protect');
  await page.getByRole('button', { name: 'Valley mint' }).click();
  await typeNote(page, 'a new seed');
  await typeIdentity(page, her.identity);
  await clickContinue(page);
  await typeMemorable(page, memorable);
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await expectScreen(page, /^Nothing was changed/, 'protect-reported');
  await page.getByRole('button', { name: 'Save with a new key' }).click();
  await page.waitForURL(/#\/kit\//);
}, 120_000);

it('moves a will with a void deletion only when its owner asks', async () => {
  const her = await robbedOwner(federation, time, enrolWill);
  await client.deleteBackup(her.phone, her.more);
  const claim = await her.claim();
  const { device, claimId } = claim;
  await her.report(claim, her.more);
  await time.pass(8 * DAY);
  await untilReleasable(claim);
  await client.finishRecovery(device, await client.recover(device, { memorable }));
  const { readyAt } = await waitFor('its wait', async () =>
    (await client.claimStatus(device)).wills?.find(({ status }) => status === 'waiting'),
  );
  await time.pass(readyAt! - time.clock.now() + DAY);
  const page = await open(device, `/claims/${claimId}`);
  await expectScreen(page, /when someone else may have had your device/, 'claim-void-deletion');
  await page.getByRole('button', { name: 'Restore this will' }).click();
  await expect(page.getByText(/This device manages it now/)).toBeVisible();
}, 120_000);

it('takes over the items of a key file whose key is reported, and the one that the file lacks', async () => {
  const her = await robbedOwner(federation, time, async (phone, identity) => {
    await enrolWill(phone, identity);
    const keyFile = (await phone.store.load()) ?? undefined;
    await client.enrol(phone, { identity, memorable, secrets: secretsOf('second seed') });
    return time.device({ store: client.memoryStore(keyFile) });
  });
  const { identity, backupId, more: laptop } = her;
  await client.checkIn(her.phone, backupId);
  const claim = await claimAs(federation, identity, { device: laptop, approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  await her.report(claim);
  await time.pass(8 * DAY);
  await untilReleasable(claim);

  const person = await Person.with(browser);
  await time.follow(person);
  let page = await importDeviceState(person, federation.home, laptop);
  await goToPath(page, `/claims/${claim.claimId}`);
  await openBackups(page, memorable);
  await expect(page.getByText('2 of 3 restored')).toBeVisible();
  await expect(page.getByText('Backup renewed')).toBeVisible();
  await finishRestoring(page);
  await expect(page.getByText('still to be restored: 1')).toBeVisible();
  await page
    .getByText(/guardians confirmed/)
    .first()
    .waitFor({ state: 'attached' });
  expect(await page.getByText('blocked this device').count()).toBe(0);

  const { wills } = await federation.at(1).get(`/admin/v1/cases/${claim.claimId}`);
  await time.pass(wills[0].readyAt - time.clock.now() + DAY);
  page = await person.reopen(page);
  await waitFor('the phone to lose all three items', async () => {
    const { backups } = await client.checkUp(her.phone);
    return backups.length === 3 && backups.every(({ takenOver }) => takenOver !== null);
  });
  page = await person.reopen(page);
  await page
    .getByText(/guardians confirmed/)
    .first()
    .waitFor({ state: 'attached' });
  expect(await page.getByText(/blocked this device|recovery is not finished/).count()).toBe(0);
}, 240_000);

it('asks for a new recovery after a fire that forgot the first', async () => {
  const her = await enrolPerson(federation, { device: await time.device() });
  const device = await time.device();
  await forgetInFire(federation, async () => {
    await untilReleasable(await claimAs(federation, her.identity, { device, approvedBy: [1, 2] }));
    await client.finishRecovery(device, await client.recover(device, { memorable: her.memorable }));
  });
  const page = await open(device, '/backups');
  await expectScreen(page, /files older than your recovery/, 'backups-recovery-forgotten');
  await expect(page.getByRole('link', { name: 'Recover it again' })).toBeVisible();
}, 180_000);
