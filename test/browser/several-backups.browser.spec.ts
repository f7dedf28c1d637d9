// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  claimStatus,
  deleteBackup,
  enrol,
  nameExecutors,
  recover,
  RefusedError,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity, untilApproved } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  BrowserTime,
  EXECUTOR_PHRASE,
  finishRestoring,
  goHome,
  goToPath,
  holdSpaceOn,
  importDeviceState,
  Journey,
  keepConditions,
  launchChromium,
  openBackups,
  Person,
  Reviewer,
} from './harness/index.js';

const DAY = 86_400_000;
const TEXT = 'the blue boat at Arosa';
const LOCKED_OUT = 'Your old device is locked out';
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new BrowserTime(federation);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const continueRecovery = (page: Page) => page.getByRole('link', { name: /Continue your recovery/ }).click();

/** Opens the page of an approved claim. */
async function newPhone(identity: IdentityInput) {
  const claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  const owner = await Person.with(browser);
  await time.follow(owner);
  const page = await importDeviceState(owner, federation.home, claim.device);
  await continueRecovery(page);
  return { owner, page, claimId: claim.claimId };
}

/** Without memorable information, the item is a will. */
async function leaveToEva(device: ClientContext, identity: IdentityInput, memorable: string | null) {
  const { named, told } = await nameExecutors(device, [
    { identity: { surname: 'Lind', givenNames: 'Eva', dateOfBirth: '2004-05-06' } },
  ]);
  return enrol(device, {
    identity,
    memorable,
    label: 'Savings',
    secrets: [{ label: 'words', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }],
    inheritance: {
      phrase: EXECUTOR_PHRASE,
      policy: { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: 40 * 86_400 },
    },
    plan: { ...EMPTY_PLAN, executors: told },
  });
}

it('recovers three backups with three texts in at most one screen more than one backup', async () => {
  const screensFor = async (texts: readonly string[]): Promise<number> => {
    const [identity, device] = [newIdentity(), await time.device()];
    for (const memorable of texts) await enrolPerson(federation, { identity, device, memorable });
    const { page } = await newPhone(identity);
    const journey = await Journey.start(page);
    for (const text of texts.toReversed()) {
      expect(await page.getByText(LOCKED_OUT).count()).toBe(0);
      await openBackups(page, text);
    }
    await expect(page.getByText(LOCKED_OUT)).toBeVisible();
    await finishRestoring(page);
    const { screens } = await journey.end(page);
    await page.close();
    return screens;
  };
  const one = await screensFor([TEXT]);
  expect(one).toBe(3);
  expect(await screensFor([TEXT, 'seven herons', 'a green door'])).toBeLessThanOrEqual(one + 1);
}, 240_000);

it("opens two backups with one text, again after a reload, and counts the third but not a stranger's", async () => {
  const { device, identity } = await enrolPerson(federation, {
    device: await time.device(),
    memorable: 'seven herons',
  });
  await enrolPerson(federation, { identity, device });
  await enrolPerson(federation, { identity, device, policy: { approvals: 2 } });
  await enrolPerson(federation, { identity, device: await time.device() });
  const { owner, page: first } = await newPhone(identity);
  await first.getByLabel('Memorable information', { exact: true }).fill(TEXT);
  expect(await first.getByRole('button', { name: 'Open backup' }).isDisabled()).toBe(true);
  await first.getByRole('radio').nth(1).check();
  await expect(first.getByText('Approvals for a recovery')).toBeVisible();
  await reviewer.look(first, 'restore-choice');
  await openBackups(first, TEXT);
  await expect(first.getByText('9 attempts left')).toBeVisible();
  await reviewer.look(first, 'restore-partly');
  const page = await owner.reopen(first);
  await expect(page.getByText('Already on this device').first()).toBeVisible();
  await expect(page.getByText('One recovery was left halfway')).toBeVisible();
  expect(await page.getByRole('radio', { checked: true }).count()).toBe(0);
  await expect(page.getByText('It may not be yours')).toBeVisible();
  await reviewer.look(page, 'restore-choice-reloaded');
  await page.getByRole('radio').nth(1).check();
  await openBackups(page, TEXT);
  expect(await page.getByRole('button', { name: 'Save as file' }).count()).toBe(2);
  await page.getByRole('button', { name: 'Not mine' }).click();
  await expect(page.getByText('2 of 3 restored')).toBeVisible();
  await finishRestoring(page);
  await goHome(page);
  await continueRecovery(page);
  await expect(page.getByText('9 attempts left')).toBeVisible();
  await openBackups(page, 'seven herons');
  await expect(page.getByText('3 of 3 restored')).toBeVisible();
  await page.close();
}, 240_000);

it('warns before restoring a deleted backup', async () => {
  const { device, identity, backupId } = await enrolPerson(federation, { device: await time.device() });
  await deleteBackup(device, backupId);
  const { page } = await newPhone(identity);
  await expect(page.getByText('Deleted on').first()).toBeVisible();
  await page.getByRole('radio').check();
  await expect(page.getByRole('alert').getByText('cancels the deletion')).toBeVisible();
  await reviewer.look(page, 'restore-deleted');
  await page.close();
});

it('shows the beneficiary before renewing, and says that the old device is locked out only once the will has moved', async () => {
  const [identity, lost] = [newIdentity(), await time.device()];
  await leaveToEva(lost, identity, TEXT);
  const will = await leaveToEva(lost, identity, null);
  const { owner, page: first } = await newPhone(identity);
  await openBackups(first, TEXT);
  await expect(first.getByText('Eva Lind, born May 6, 2004')).toBeVisible();
  expect(await first.getByText('Backup renewed').count()).toBe(0);
  await reviewer.look(first, 'restore-conditions');
  await keepConditions(first);
  await finishRestoring(first);
  await goHome(first);
  await continueRecovery(first);
  await expect(first.getByRole('heading', { name: 'Your recovery' })).toBeVisible();
  await expect(first.getByText('It can move to this device on')).toBeVisible();
  await expect(first.getByText('1 of 2 restored')).toBeVisible();
  expect(await first.getByText(LOCKED_OUT).count()).toBe(0);
  await reviewer.look(first, 'restore-will-waits');
  await time.pass(41 * DAY);
  const page = await owner.reopen(first);
  await expect(page.getByText('2 of 2 restored')).toBeVisible();
  await expect(page.getByText(LOCKED_OUT)).toBeVisible();
  await reviewer.look(page, 'restore-will-moved');
  await expect(deleteBackup(lost, will.backupId)).rejects.toBeInstanceOf(RefusedError);
  await goToPath(page, '/inheritance');
  await expect(page.getByRole('heading', { name: /Eva Lind/ })).toBeVisible();
  await expect(page.getByText('Savings', { exact: true })).toBeVisible();
  await expect(page.getByText('Will', { exact: true })).toBeVisible();
  await reviewer.look(page, 'restore-plan');
  await page.close();
}, 240_000);

it("stops a lost phone's recovery that has opened one backup and can still reach another", async () => {
  const memorable = 'seven herons';
  const { device, identity, backupId } = await enrolPerson(federation, { device: await time.device(), memorable });
  await enrolPerson(federation, { identity, device });
  const lost = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, lost, [1, 2, 3], 2);
  await recover(lost.device, { memorable: TEXT });
  const { page } = await newPhone(identity);
  await page.getByRole('radio').first().check();
  await openBackups(page, TEXT);
  await finishRestoring(page);
  await goHome(page);
  await page.getByRole('link', { name: /^Someone is trying to recover your backup/ }).click();
  await expect(page.getByText('It can reach a backup or will')).toBeVisible();
  await reviewer.look(page, 'alarm-other-item');
  await holdSpaceOn(page, 'Stop this claim');
  await expect(page.getByText('including those that are not on this device yet')).toBeVisible();
  await reviewer.look(page, 'alarm-other-item-stopped');
  await page.getByRole('button', { name: 'That was me' }).click();
  await expect(page.getByRole('button', { name: 'That was me' })).toBeHidden();
  await goHome(page);
  await expect(page.getByText('has no claims to warn you about')).toBeVisible();
  await expect(recover(lost.device, { memorable, backup: backupId })).rejects.toMatchObject({
    code: 'CLAIM_CLOSED',
    message: expect.stringContaining('vetoed'),
  });
  await continueRecovery(page);
  await openBackups(page, memorable);
  await expect(page.getByText('2 of 2 restored')).toBeVisible();
  await page.close();
}, 240_000);

it('keeps a backup that is left in view when it expires, and when someone else opens it', async () => {
  const memorable = 'seven herons';
  const { device, identity, backupId } = await enrolPerson(federation, { device: await time.device(), memorable });
  await enrolPerson(federation, { identity, device });
  await leaveToEva(device, identity, null);
  const { owner, page: first } = await newPhone(identity);
  await openBackups(first, TEXT);
  await finishRestoring(first);
  await goHome(first);
  await continueRecovery(first);
  await expect(first.getByText(/After .* it needs a new claim/)).toBeVisible();
  await reviewer.look(first, 'left-deadline');
  await time.pass(41 * DAY);
  let page = await owner.reopen(first);
  await expect(page.getByText('2 of 3 restored')).toBeVisible();
  expect(await page.getByLabel('Memorable information', { exact: true }).count()).toBe(0);
  await goHome(page);
  await time.pass(34 * DAY);
  page = await owner.reopen(page);
  await expect(page.getByText('has no claims to warn you about')).toBeVisible();
  await page.getByRole('link', { name: /Your recovery has expired/ }).click();
  await expect(page.getByText('2 of 3 restored')).toBeVisible();
  await reviewer.look(page, 'left-expired');

  const thief = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, thief, [1, 2, 3], 2);
  await recover(thief.device, { memorable, backup: backupId });
  await goHome(page);
  await page.getByRole('link', { name: /^An heir or another device has received/ }).click();
  await expect(page.getByText('A claim has opened or taken over')).toBeVisible();
  await reviewer.look(page, 'left-released');
  await page.close();
}, 240_000);

it('counts a backup that the lost phone deletes, until a later claim has restored it', async () => {
  const memorable = 'seven herons';
  const {
    device: lost,
    identity,
    backupId,
  } = await enrolPerson(federation, { device: await time.device(), memorable });
  await enrolPerson(federation, { identity, device: lost });
  const device = await time.device();
  const restore = async (input: { memorable: string; backup?: string }) => {
    const claim = await claimAs(federation, identity, { device, approvedBy: [1, 2] });
    await untilApproved(federation, claim, [1, 2, 3], 2);
    await recover(device, input);
    return claim.claimId;
  };
  const claimId = await restore({ memorable: TEXT });
  await deleteBackup(lost, backupId);
  expect((await claimStatus(device, claimId)).progress).toMatchObject({ restored: 1, total: 2, isLockedOut: false });
  await restore({ memorable, backup: backupId });
  expect((await claimStatus(device, claimId)).progress).toMatchObject({ unavailable: [], isLockedOut: true });
}, 240_000);

it('leads an owner with only a will through a second meeting and 90 days', async () => {
  const identity = newIdentity();
  const { backupId } = await leaveToEva(await time.device(), identity, null);
  const { owner, page: first, claimId } = await newPhone(identity);
  await expect(first.getByText('ask your guardians to meet you again')).toBeVisible();
  await reviewer.look(first, 'restore-only-will');
  for (const index of [1, 2])
    await federation.at(index).post(`/admin/v1/cases/${claimId}/will-match`, {
      backupId,
      identity,
      method: 'in-person',
      documents: ['passport'],
    });
  await expect(first.getByText('It can move to this device on')).toBeVisible();
  await time.pass(91 * DAY);
  const page = await owner.reopen(first);
  await expect(page.getByText(LOCKED_OUT)).toBeVisible();
}, 240_000);

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
