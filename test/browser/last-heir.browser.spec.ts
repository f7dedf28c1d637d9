// @tier full
/** An owner removes her only heir, and afterwards he really gets nothing. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { recover } from '@wardkeep/client/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { approveHeirs, dayOf } from '../e2e/support/claims/heirs.js';
import { caseOn, claimAs, failureOf, type TestClaim, untilReplicated } from '../e2e/support/claims/index.js';
import { type Answer, RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';
import { leaveItem } from './harness/leave-item.js';

const DAY = 86_400_000;
const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };
const BEN = { ...ANNA, givenNames: 'Ben', dateOfBirth: '1968-06-07' };
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: steps.BrowserTime;
let owner: steps.Person;
let page: Page;
let savings: BackupId;
let will: BackupId;
/** Stays Ben's, which shows that his claims would otherwise succeed. */
let photos: BackupId;
let earlierClaim: TestClaim;

const button = (name: string) => page.getByRole('button', { name });
const expectText = (text: string) => expect(page.getByText(text)).toBeVisible();

/** The guardians believe him, and match everything of hers that their nodes offer. */
async function claimAsBen(): Promise<TestClaim> {
  const claim = await claimAs(federation, ANNA, { device: await time.device(), heir: { identity: BEN } });
  const { claimId } = claim;
  await approveHeirs(federation, [1, 2], { claimId, dead: ANNA, heir: BEN, diedOn: dayOf(time.clock.now()) });
  await untilReplicated(federation);
  const offered = (await caseOn(federation, 1, claimId)).backups
    .filter(({ isSuperseded }: Answer) => !isSuperseded)
    .map(({ backupId, heirs }: Answer) => ({ backupId, executors: [heirs.named[0]?.digest ?? null] }));
  for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, offered, [claimId]);
  await untilReplicated(federation);
  return claim;
}

const open = ({ device, claimId }: TestClaim, backup: BackupId) =>
  recover(device, { claimId, backup, memorable: steps.EXECUTOR_PHRASE });

async function reviewRenewal(): Promise<void> {
  await steps.typeNote(page, 'under the third stone');
  await steps.typeMemorable(page, 'the blue boat at Arosa');
  await page.getByRole('heading', { name: 'Who gets this?' }).waitFor();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new steps.BrowserTime(federation);
  const device = await time.device();
  const item = { owner: ANNA, people: [BEN], remembersName: true };
  savings = (await leaveItem(device, { ...item, label: 'Savings' })) as BackupId;
  photos = (await leaveItem(device, { ...item, label: 'Photos' })) as BackupId;
  will = (await leaveItem(device, { ...item, label: 'Will', isWill: true })) as BackupId;
  owner = await steps.Person.with(browser);
  page = await steps.importDeviceState(owner, federation.home, device);
  page.on('dialog', (dialog) => void dialog.accept());
  earlierClaim = await claimAsBen();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('gives a person who takes his entry none of his details, and warns her of her own name', async () => {
  await steps.goToPath(page, `/backups/${savings}/who`);
  const mail = page.getByLabel(/^Email/);
  await button('Edit Ben Keller').click();
  await page.getByText('Their contact details').click();
  await mail.fill('ben@example.org');
  await button('Use these details').click();
  await button('Edit Ben Keller').click();
  await page.getByText('Their contact details').click();
  expect(await mail.inputValue()).toBe('ben@example.org');
  await steps.typeIdentity(page, ANNA);
  expect(await mail.inputValue()).toBe('');
  await button('Use these details').click();
  await expectText('You have named yourself');
  await reviewer.look(page, 'own-heir');
  await button('Discard changes').click();
});

it('refuses “anyone” in his place in a renewal', async () => {
  await steps.goToPath(page, `/backups/${savings}/change`);
  await button('Start').click();
  await reviewRenewal();
  await page.getByRole('checkbox', { name: 'Ben Keller' }).uncheck();
  await expectText('They are still named in: Photos and Will.');
  await page.getByRole('checkbox', { name: 'Anyone with the secret phrase' }).check();
  expect(await button('Protect it now').isDisabled()).toBe(true);
  await expectText('would include the people you removed');
  await page.reload();
});

it('removes him from a backup and a will without their secrets', async () => {
  for (const backupId of [savings, will]) {
    await steps.goToPath(page, `/backups/${backupId}/who`);
    await button('Remove Ben Keller').click();
    await expectText('Removed with immediate effect: Ben Keller.');
    await expectText('It could be a former heir.');
    await reviewer.look(page, 'last-heir');
    await steps.saveBeneficiaries(page);
  }
  await steps.goToPath(page, '/inheritance');
  await page.getByRole('heading', { name: 'No heir' }).first().waitFor();
  await page.close();
});

it('shuts him out at once, and also in a claim that he opens after 30 days', async () => {
  await time.pass(31 * DAY);
  const laterClaim = await claimAsBen();
  await time.pass(61 * DAY);
  for (const claim of [earlierClaim, laterClaim]) {
    // An heir is not told of items that are meant for someone else, or for nobody.
    for (const backupId of [savings, will])
      expect(await failureOf(open(claim, backupId))).toBe('InputError BACKUP_NOT_FOUND');
    expect(await failureOf(open(claim, photos))).toBe('ok');
  }
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});
