// @tier full
/** From the owner's deletion to the erasure by her guardians, and the task that a full allowance gives them. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { checkUp, commitRenewal, join } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { enrolPerson, type Person as Owner } from '../e2e/support/claims/index.js';
import {
  addOperator,
  BrowserTime,
  chooseForItem,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  openItem,
  Person,
  Reviewer,
  signIn,
  stepUpIfAsked,
  typeIdentity,
} from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
let owner: Owner;
let portal: Page;

const expectText = (page: Page, text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  await time.follow(person);
  return person;
}

async function openErasures(index: number): Promise<Page> {
  const page = await signIn(await newPerson(), federation.at(index), '/cases');
  await page.getByRole('link', { name: /^Erasures/ }).click();
  return page;
}

async function fillMeeting(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByRole('button', { name: 'I am meeting the owner' }).click();
  await typeIdentity(page, identity);
  await page.getByLabel('I have met this person').check();
  await page.getByLabel('They deleted it themselves').check();
}

async function sign(page: Page, outcome = 'You have signed the erasure'): Promise<void> {
  await hold(page, 'Sign the erasure');
  await stepUpIfAsked(page, page.getByText(outcome));
}

async function reopenRow(): Promise<void> {
  await portal.reload();
  await openItem(portal);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { payloadBytes: 16_384 } }),
  ]);
  for (const node of federation.nodes) await addOperator(node);
  time = new BrowserTime(federation);
  owner = await enrolPerson(federation, { device: await time.device() });
  portal = await importDeviceState(await newPerson(), federation.home, owner.device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('tells the owner that deleting only closes the backup, and lets her ask for its erasure', async () => {
  await goToPath(portal, '/backups');
  await chooseForItem(portal, 'Delete backup');
  await expectText(portal, 'It doesn’t erase it');
  await reviewer.look(portal, 'erasure-delete');
  await hold(portal, 'Delete this backup');
  await expectText(portal, 'It is closed, not erased');
  await goToPath(portal, '/backups');
  await openItem(portal);
  await expectText(portal, 'Deleted by you, but not erased');
  await reviewer.look(portal, 'erasure-closed');
  await portal.getByRole('button', { name: 'Ask guardians to erase it' }).click();
  await expectText(portal, '0 of 2 guardians have signed');
  await expectText(portal, `the reference ${owner.backupId.slice(0, 8)}`);
  await reviewer.look(portal, 'erasure-asked');
});

it('takes a guardian’s signature only with the owner’s own papers, and erases nothing on one', async () => {
  const page = await openErasures(1);
  await expectText(page, `Backup ${owner.backupId.slice(0, 8)}`);
  await expectText(page, 'A thief could have done that');
  await fillMeeting(page, { ...owner.identity, surname: 'Thief' });
  await sign(page, 'Check the name and the date of birth');
  await reviewer.look(page, 'erasure-meeting');
  await typeIdentity(page, owner.identity);
  await sign(page);
  await expectText(page, 'Signed by');
  await reviewer.look(page, 'erasure-signed');
  await page.close();
  await waitFor('the signature', async () => (await checkUp(owner.device)).backups[0]?.closed?.signatures === 1);
  await reopenRow();
  await expectText(portal, '1 of 2 guardians have signed');
});

it('erases it on the second signature, and tells the owner', async () => {
  const page = await openErasures(2);
  await fillMeeting(page, owner.identity);
  await sign(page);
  await page.close();
  await waitFor('the signature', async () => (await checkUp(owner.device)).backups[0]?.closed?.signatures === 2);
  // A node erases after its hourly comparison of records, and looks every minute whether that is due.
  await time.pass(2 * 3_600_000);
  await waitFor('the erasure', async () => (await checkUp(owner.device)).backups[0]?.healthy === 0, 90_000);
  await reopenRow();
  await expectText(portal, 'Your guardians have erased this backup');
  await reviewer.look(portal, 'erasure-done');
}, 180_000);

it('gives guardians a task when an owner has no room to renew, and she can once they have raised it', async () => {
  const device = await time.device();
  const { code } = await federation.createInvite({ quotaBytes: 20_000 });
  for (const node of federation.nodes)
    await waitFor('the invite', async () => (await node.get('/admin/v1/invites')).invites.length > 0);
  await join(device, code);
  const { backupId, identity, memorable, seed } = await enrolPerson(federation, { device, seed: 'x'.repeat(9000) });
  const secrets = [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8(seed)) }];
  const renew = () => commitRenewal(device, { backupId, identity, memorable, secrets });
  await expect(renew()).rejects.toMatchObject({ code: 'QUOTA_EXCEEDED' });
  for (const index of [1, 2, 3]) {
    const page = await openErasures(index);
    await expectText(page, 'An owner has run out of storage');
    if (index === 1) await reviewer.look(page, 'erasure-allowance');
    await page.getByRole('button', { name: /^Raise from/ }).click();
    await stepUpIfAsked(page, page.getByText('Nothing to erase'));
    await page.close();
  }
  await expect(renew()).resolves.toMatchObject({ backupId });
  expect(reviewer.faults).toEqual([]);
});
