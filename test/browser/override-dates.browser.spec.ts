// @tier full
/** Guardians in distant time zones date, correct, adopt and revoke an override. The phone was stolen on the day of the enrolment. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { veto } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import {
  caseOn,
  claimAs,
  enrolPerson,
  newIdentity,
  type Person as Owner,
  untilApproved,
} from '../e2e/support/claims/index.js';
import { claimRecentDeath } from '../e2e/support/claims/recent-death.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  BrowserTime,
  fillSecondMeeting,
  followLink,
  hold,
  launchChromium,
  nextStep,
  Person,
  Reviewer,
  signIn,
  stepUp,
} from './harness/index.js';

const HOUR = 3_600_000;
const ZONES = ['America/Los_Angeles', 'Pacific/Auckland', 'UTC'];
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
let owner: Owner;
let claimId: string;
let day: string;
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const listed = (name: string): Promise<string> => page.getByRole('group', { name }).innerText();

async function openAs(index: number, path = `/cases/${claimId}`): Promise<void> {
  await page?.close();
  const person = await Person.with(browser, { timezoneId: ZONES[index - 1]! });
  await time.follow(person);
  page = await signIn(person, federation.at(index), path, 'paul');
}

async function sign(label: string, picture?: string): Promise<void> {
  await nextStep(page, 'Your signature');
  if (picture !== undefined) await reviewer.look(page, picture);
  await hold(page, label);
  await stepUp(page);
  await page.waitForURL(({ hash }) => !hash.includes('?'));
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new BrowserTime(federation);
  for (const index of [1, 2, 3]) await addOperator(federation.at(index), 'paul', 'case-officer');
  owner = await enrolPerson(federation, { device: await time.device() });
  await enrolPerson(federation, owner);
  day = new Date(time.clock.now()).toISOString().slice(0, 10);
  await time.pass(4 * HOUR);
  ({ claimId } = await claimAs(federation, owner.identity, { device: await time.device(), approvedBy: [1, 2] }));
  await untilApproved(federation, { claimId }, [1, 2, 3], 2);
  await veto(owner.device, { claimId, backupId: owner.backupId });
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('asks which act of that day was the thief’s, and shows what the answer voids', async () => {
  await openAs(1, `/cases/${claimId}?show=backups`);
  await page.getByRole('link', { name: 'Override the owner key' }).first().click();
  await fillSecondMeeting(page, owner.identity, { nextTitle: 'Since when?' });
  expect(await page.getByLabel('First day in other hands').inputValue()).toBe('');
  await page.getByLabel('First day in other hands').fill(day);
  await page.getByRole('button', { name: 'Continue' }).click();
  await expectText('say when someone else could first have used the device');
  await page.getByRole('radio', { name: 'None:' }).check();
  await expectText('a veto of this claim stands');
  await page.getByRole('radio', { name: 'Vetoed this claim' }).first().check();
  expect(await listed('Stands as')).toMatch(/Made backup.*Made backup/s);
  expect(await listed('Becomes void')).toContain('Vetoed this claim');
  await reviewer.look(page, 'override-date');
  await page.getByRole('radio', { name: 'Made backup' }).first().check();
  await expectText('the date is too early');
  await sign('Hold to sign override');
  await expectText('Too few guardians have signed');
});

it('offers the next guardian that date, without choosing it', async () => {
  await openAs(2);
  await expectText('Guardian 1 signed: in other hands since');
  await fillSecondMeeting(page, owner.identity, { nextTitle: 'Since when?' });
  expect(await page.getByRole('radio', { checked: true }).count()).toBe(0);
  await page.getByRole('radio', { name: 'Guardian 1' }).check();
  await sign('Hold to sign override');
  await expectText('Enough guardians have signed');
  await reviewer.look(page, 'override-standing');
});

it('keeps the override when a signer rejects the claim as given up', async () => {
  await openAs(1);
  await page.getByText('More actions').click();
  await followLink(page, 'Revoke your approval');
  await expectText('Rejecting does not end this claim’s override');
  await reviewer.look(page, 'override-reject');
  await page.getByLabel('The theft was real').check();
  await hold(page, 'Hold to revoke');
  await stepUp(page);
  await page.waitForURL(({ hash }) => !hash.includes('?'));
  expect(await caseOn(federation, 1, claimId)).toMatchObject({
    ownDecision: 'reject',
    overriddenKeys: [{ standing: { since: expect.any(Number) } }],
  });
});

it('moves the date after the claim has ended, with a task for a guardian who never voted', async () => {
  await time.pass(100 * 24 * HOUR);
  await openAs(2);
  await followLink(page, 'Revoke or correct');
  await page.getByLabel('Its date is too early').check();
  await page.getByLabel('First day in other hands').fill(day);
  await page.getByRole('radio', { name: 'Vetoed this claim' }).first().check();
  await sign('Hold to move the date', 'override-move');
  const [{ since }] = (await caseOn(federation, 2, claimId)).overriddenKeys[0].revocations;
  await openAs(3, '/cases');
  await page.getByRole('row').filter({ hasText: 'override in doubt' }).getByRole('link').click();
  await page.getByLabel('Its date is too early').check();
  await page.getByRole('radio', { name: 'Guardian 2' }).check();
  await reviewer.look(page, 'override-doubt');
  await sign('Hold to move the date');
  expect((await caseOn(federation, 3, claimId)).overriddenKeys[0].standing.since).toBe(since);
});

it('lets an inheritance adopt the date', async () => {
  const heir = newIdentity();
  const heirs = await claimRecentDeath(federation, time, owner.identity, heir);
  await openAs(1, `/cases/${heirs.claimId}`);
  await expectText('A key was reported stolen');
  await reviewer.look(page, 'override-other');
  await followLink(page, 'Override it here too');
  await expectText('90 days after');
  await fillSecondMeeting(page, heir, { nextTitle: 'Since when?' });
  await page.getByRole('radio', { name: "from the owner's recovery" }).check();
  await sign('Hold to sign override');
  const { since } = (await caseOn(federation, 1, claimId)).overriddenKeys[0].standing;
  expect((await caseOn(federation, 1, heirs.claimId)).overrides).toMatchObject([{ since }, { since }]);
});

it('revokes the override with the signature that completes the quorum', async () => {
  await federation.at(1).post(`/admin/v1/cases/${claimId}/override-revocation`, {});
  await openAs(3);
  await expectText('Guardian 1 asks to revoke it.');
  await page.getByLabel('never in other hands').check();
  await sign('Hold to revoke');
  await expectText('The override was revoked');
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
