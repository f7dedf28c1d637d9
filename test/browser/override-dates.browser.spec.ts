// @tier full
/** Guardians in distant time zones date, correct, adopt and revoke an override. The phone was stolen on the day of the enrolment. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { changePolicy, nameExecutors, recover, veto, withdrawClaim } from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import {
  approveHeirs,
  caseOn,
  claimAs,
  enrolPerson,
  newIdentity,
  type Person as Owner,
  untilApproved,
} from '../e2e/support/claims/index.js';
import { claimRecentDeath } from '../e2e/support/claims/recent-death.js';
import { DAY, MEMORABLE, stealPhone } from '../e2e/support/claims/stolen-phone.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { DEAD, enrolEstate, HEIR } from './harness/estate.js';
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
  showDetails,
  signIn,
  stepUp,
  stepUpIfAsked,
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
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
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
  await followLink(page, 'Revoke or correct');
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
  await followLink(page, 'Revoke or correct');
  await page.getByLabel('never in other hands').check();
  await sign('Hold to revoke', 'override-revoke');
  await expectText('The override was revoked');
});

const expectTitle = (name: string): Promise<void> =>
  expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
const untilAsked = (id: string, count: number) =>
  waitFor('the questions', async () => ((await caseOn(federation, 1, id)).keyQuestions ?? []).length === count);
const postOverride = (index: number, id: string, identity: IdentityInput, body: object) =>
  federation
    .at(index)
    .post(`/admin/v1/cases/${id}/override`, { identity, method: 'in-person', documents: ['passport'], ...body });

async function dismiss(): Promise<void> {
  const answered = page.waitForResponse(
    (answer) => answer.request().method() === 'POST' && answer.url().includes('/cases/') && answer.ok(),
  );
  await hold(page, 'Hold to dismiss the question');
  await stepUpIfAsked(page, page.getByText('Question dismissed').first());
  await answered;
}

describe('when the owner reported a theft, recovered, and died before she chose her heirs again', () => {
  const heir = newIdentity();
  let theft: Awaited<ReturnType<typeof stealPhone>>;
  let heirsId: string;

  it('calls the claim disputed, and proposes her date with the heir that it makes', async () => {
    theft = await stealPhone(federation, time, { override: 'exact' });
    await recover(theft.device, { memorable: MEMORABLE, afterwards: 'install' });
    await time.pass(3 * DAY);
    heirsId = (await claimRecentDeath(federation, time, theft.renewal.identity, heir)).claimId;
    await untilAsked(heirsId, 1);
    await openAs(1, '/cases?show=vote');
    const row = page.getByRole('row').filter({ has: page.locator(`a[href$="${heirsId}"]`) });
    await expect(row.getByText('disputed', { exact: true })).toBeVisible();
    await expect(row.getByText('question about a key')).toBeVisible();
    await reviewer.look(page, 'question-inbox');
    await row.getByRole('link').click();
    await expectTitle('The owner reported this key stolen');
    await expectText(/goes to Cara \w+, born.*Removed: Thief \w+, born.*brought back: Cara \w+, born/);
    expect(await listed('What the device has done since')).toMatch(/^(?!.*Cara).*Thief/s);
    await reviewer.look(page, 'question-adopt');
  });

  it('signs that date, and then says when the dispute ends', async () => {
    await followLink(page, 'Override the key for this claim');
    await fillSecondMeeting(page, heir, { nextTitle: 'Since when?' });
    await page.getByRole('radio', { name: "from the owner's recovery" }).check();
    await expectText('tightened its conditions, the date is too early');
    await sign('Hold to sign override', 'question-adopt-sign');
    await postOverride(2, heirsId, heir, { backupId: theft.backupId, adopts: theft.claimId });
    await showDetails(page);
    await expectText('ends the dispute for this claim on');
    expect(await page.getByRole('main').innerText()).not.toMatch(/vetoed/i);
    await reviewer.look(page, 'disputed-details');
  });
});

describe('when a claim with an override has ended without opening anything', () => {
  let theft: Awaited<ReturnType<typeof stealPhone>>;

  it('asks whether the override should stay, and keeps it after a dismissal', async () => {
    theft = await stealPhone(federation, time, { override: 'too early' });
    await withdrawClaim(theft.device);
    await untilAsked(theft.claimId, 1);
    await openAs(1, `/cases/${theft.claimId}`);
    await expectTitle('Should this override stay?');
    await expect(page.getByRole('link', { name: 'Revoke or correct' })).toBeVisible();
    await expectText(/Thief \w+, born/);
    await reviewer.look(page, 'question-unused');
    await dismiss();
    expect(await caseOn(federation, 1, theft.claimId)).toMatchObject({
      progress: { tasks: [] },
      overriddenKeys: [{ standing: { since: expect.any(Number) } }],
    });
  });

  it('proposes nothing to the heirs’ guardians, and leads to the case in which to revoke', async () => {
    await time.pass(3 * DAY);
    const heirs = await claimRecentDeath(federation, time, theft.renewal.identity, newIdentity());
    await untilAsked(heirs.claimId, 1);
    await openAs(1, `/cases/${heirs.claimId}?show=overview`);
    await expectText('does not prove a theft');
    expect(await page.getByText('Override it here too').count()).toBe(0);
    await reviewer.look(page, 'question-overview');
    await followLink(page, 'Answer this question');
    await expectTitle('Was this key really stolen?');
    await followLink(page, 'Open that case');
    await followLink(page, 'Revoke or correct');
    await expectText('What is wrong with the override?');
  });
});

describe('when a key with two names changes a will after the death', () => {
  let heirsId: string;

  it('asks about former names in the override form', async () => {
    const { device, backupId } = await enrolEstate(federation);
    const married = await enrolPerson(federation, { device: { ...device, clock: time.clock } });
    await time.pass(3 * DAY);
    const since = time.clock.now();
    await time.pass(3 * DAY);
    const { named, told } = await nameExecutors(married.device, [{ identity: { ...HEIR, givenNames: 'Thief' } }]);
    const paths = { inheritance: { ...DEFAULT_INHERITANCE, executors: named } };
    await changePolicy(married.device, { backupId, paths, plan: { ...EMPTY_PLAN, executors: told } });
    const report = await claimAs(federation, married.identity, { device: await time.device(), approvedBy: [1, 2] });
    await untilApproved(federation, report, [1, 2, 3], 2);
    await postOverride(2, report.claimId, married.identity, { backupId: married.backupId, since });
    await openAs(1, `/cases/${report.claimId}`);
    await expectText('Ask about former names');
    await reviewer.look(page, 'override-other-names');
    await postOverride(1, report.claimId, married.identity, { backupId: married.backupId, since });
    heirsId = (await claimAs(federation, DEAD, { device: await time.device(), heir: { identity: HEIR } })).claimId;
    const diedOn = new Date(since).toISOString().slice(0, 10);
    await approveHeirs(federation, [1, 2], { claimId: heirsId, dead: DEAD, heir: HEIR, diedOn });
    await untilAsked(heirsId, 2);
  });

  it('asks each question in turn, and still warns of the other name before a match', async () => {
    await openAs(1, `/cases/${heirsId}`);
    await expectTitle('Who used the key after the death?');
    await expect(page.getByRole('link', { name: 'Override the key for this claim' })).toBeVisible();
    await expectText(/Thief \w+, born/);
    await reviewer.look(page, 'question-late');
    await dismiss();
    await expectTitle('This key was reported stolen under another name');
    await reviewer.look(page, 'question-other-name');
    await dismiss();
    await expectTitle('Check the backups');
    await expectText('Do not match anyone whom a thief named');
    await reviewer.look(page, 'match-other-name');
    await page.getByLabel('This backup belonged to the deceased').check();
    await nextStep(page, 'Identify the heirs');
    await expectText('Do not match anyone whom a thief named');
  });

  it('warns before the match of a will in a recovery', async () => {
    const claim = await claimAs(federation, DEAD, { device: await time.device(), approvedBy: [1, 2] });
    await untilAsked(claim.claimId, 1);
    await openAs(1, `/cases/${claim.claimId}?show=backups`);
    await followLink(page, 'Match this will');
    await fillSecondMeeting(page, DEAD);
    await expectText('Do not match anyone whom a thief named');
    await reviewer.look(page, 'will-match-other-name');
  });
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
