// @tier full
/** An inheritance claim in the admin app, from admission to the waiting period. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Locator, Page } from 'playwright-core';
import { caseOn, findCase, type TestClaim } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import {
  addOperator,
  fillApproval,
  followLink,
  hold,
  launchChromium,
  nextStep,
  Person,
  Reviewer,
  showDetails,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';
import { claimEstate, DEAD, enrolEstate, HEIR, joinEstate, MARRIED, sendEstateEvidence } from './harness/estate.js';
import { DIED, inHerLifetime } from './harness/lifetime.js';

let browser: Browser;
let federation: RunningFederation;
let person: Person;
const reviewer = new Reviewer();
/** Of a case officer of guardian 1. */
let page: Page;
let claim: TestClaim;
let inbox: MailInbox;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const section = (name: string | RegExp): Locator =>
  page.locator('section').filter({ has: page.getByRole('heading', { name, exact: true }) });
const group = (name: string): Locator => page.getByRole('group', { name, exact: true });

async function typeIdentity(part: Locator, identity: typeof DEAD): Promise<void> {
  await part.getByLabel('Surname').fill(identity.surname);
  await part.getByLabel('Given names').fill(identity.givenNames);
  await part.getByLabel('Date of birth').fill(identity.dateOfBirth);
}

/** Requires that a control shows in a 1280×800 window without any scrolling, and lies in no inner scroller. */
async function expectAtTop(control: Locator): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect(control).toBeVisible();
  const { bottom, scrollers } = await control.evaluate((element) => {
    let count = 0;
    for (let parent = element.parentElement; parent !== null; parent = parent.parentElement)
      if (/auto|scroll/.test(getComputedStyle(parent).overflowY)) count += 1;
    return { bottom: element.getBoundingClientRect().bottom + window.scrollY, scrollers: count };
  });
  expect(scrollers).toBe(0);
  expect(bottom).toBeLessThanOrEqual(800);
}

/** What the page asks the node to sign, until the node has. */
async function signed(route: string, act: () => Promise<void>): Promise<void> {
  const answer = page.waitForResponse((response) => response.url().endsWith(`/${route}`) && response.ok());
  await act();
  await answer;
}

beforeAll(async () => {
  await inHerLifetime(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
    ]);
    await enrolEstate(federation);
  });
  await addOperator(federation.at(1), 'paul', 'case-officer');
  inbox = await MailInbox.start();
  await inbox.serve(federation.at(1));
  claim = await claimEstate(federation, HEIR);
  person = await Person.with(browser);
  page = await signIn(person, federation.at(1), '/cases', 'paul');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

describe('when heirs open a claim', () => {
  it('lists it as not yet admitted, and offers admission at the top of the case', async () => {
    await expect(section('Inheritance claims not yet admitted').getByRole('table')).toBeVisible();
    await expectText('Needs my action (1)');
    await expectText('Waiting for others (0)');
    await page.goto(`${federation.at(1).adminUrl}/#/cases/${claim.claimId}`);
    await expectAtTop(page.getByRole('button', { name: 'Admit claim' }));
    await expectText('Never ask for the secret phrase');
    await showDetails(page);
    await expect(section('Deceased').getByText(DEAD.givenNames, { exact: true })).toBeVisible();
    await expect(section('Claimant').getByText(HEIR.givenNames, { exact: true })).toBeVisible();
    await expect(section('Claimant').getByText('+41 44 111 11 11')).toBeVisible();
  });

  it('asks for a vote after admission, and shows the documents by kind', async () => {
    await page.goBack();
    await page.getByRole('button', { name: 'Admit claim' }).click();
    await expectAtTop(page.getByLabel('Met in person'));
    await showDetails(page);
    await expectText('needs your vote');
    await sendEstateEvidence(claim);
    await expect(page.getByRole('button', { name: 'View' }).nth(1)).toBeVisible();
    const kinds = section('Documents')
      .locator('li')
      .getByText(/^(proof of death|other document)$/);
    expect(await kinds.allInnerTexts()).toEqual(['proof of death', 'other document']);
  });

  it('shows a joined heir with their own verification words', async () => {
    await joinEstate(federation, claim);
    await expect(page.getByRole('list', { name: `Verification words of ${MARRIED.givenNames}` })).toBeVisible();
  });
});

describe('when guardians vote on a death', () => {
  it("shows the country's checklist with a link to its source", async () => {
    await page.getByLabel('Country').selectOption('CH');
    const source = page.getByRole('link', { name: 'ZGB Art. 33' });
    expect(await source.getAttribute('href')).toMatch(/^https:\/\/www\.fedlex\.admin\.ch\//);
  });

  it("requires the claimant's and the deceased's identity, and how the death was verified", async () => {
    await followLink(page, 'Check and approve');
    await fillApproval(page, HEIR, 'Verify the death');
    await expectText('This file does not match its type');
    await page.getByRole('button', { name: 'Continue' }).click();
    await expectText('enter who died and when, and confirm how you verified it');
    await typeIdentity(group('Copy from the death certificate'), DEAD);
    await page.getByLabel('Date of death').fill(DIED);
    await page.getByLabel('I checked the register').check();
    await page.getByRole('button', { name: 'Continue' }).click();
    await expectText('enter who died and when');
    await page.getByLabel('I verified this myself').check();
    await nextStep(page, 'Your vote');
    await signed('vote', async () => {
      await hold(page, 'Hold to approve');
      await stepUp(page);
    });
    await showSigned(page);
    const vote = section('Votes').locator('li');
    await expect(vote.getByText(/^Date of death: .*\d{4}.*I checked the register$/)).toBeVisible();
    await expect(vote.getByText('signature verified')).toBeVisible();
  });
});

describe('when a quorum has approved', () => {
  /** As guardian 2 says it, which has seen the same. */
  const other = (path: string, body: object) => federation.at(2).post(`/admin/v1/cases/${claim.claimId}/${path}`, body);

  it('asks for the match in the inbox and the navigation, and first warns that the owner may be alive', async () => {
    const death = { names: [DEAD], date: DIED, check: 'copy', independent: true };
    await other('vote', { decision: 'approve', identity: HEIR, method: 'video', documents: ['passport'], death });
    await page.getByRole('link', { name: 'All cases' }).click();
    await expectText('needs your match');
    await expectText('In waiting period (0)');
    // The other is to tell the owner.
    await expect(page.getByRole('navigation').getByLabel('2 tasks wait for you')).toBeVisible();
    await reviewer.look(page, 'inbox-match');
    await page.goto(`${federation.at(1).adminUrl}/#/waiting`);
    await expectAtTop(page.getByText('The owner may be alive'));
  });

  it("shows the owner's plan, preselects the executor of the same name, and signs the match", async () => {
    await expectText('Anyone can enrol under any name');
    await expectText('Call my sister first');
    await expectText('Dora, her sister: +41 44 000 00 03');
    await expectText('none known');
    await showDetails(page);
    await expectText('More guardians must match this backup to the deceased.');
    await followLink(page, 'Match backups');
    await page.getByLabel('This backup belonged to the deceased').check();
    await nextStep(page, 'Identify the heirs');
    await expect(page.getByRole('list', { name: `Verification words of ${MARRIED.givenNames}` })).toBeVisible();
    const chosen = page.getByLabel('Who is Bruno Sample').locator('option:checked');
    expect(await chosen.innerText()).toMatch(/^Bruno Sample/);
    await page.getByLabel('Who is Clara Newman').selectOption({ index: 2 });
    await page.getByLabel('On paper: proof of identity').check();
    await page.getByLabel('Document 2: proof of death').check();
    await reviewer.look(page, 'heirs-match');
    await signed('match', () => hold(page, 'Hold to sign match'));
    await showSigned(page);
    await expectText('Guardian 1 matched 1 backup');
  });

  it('leaves the page without a prompt once the match is signed', async () => {
    await page.getByRole('link', { name: 'All cases' }).click();
    await expectText('documents to check');
    await page.goBack();
  });

  it('says which condition is missing, and starts the waiting period after a corrected match', async () => {
    const { heirs } = await caseOn(federation, 1, claim.claimId);
    const [{ seen, backups }] = (heirs as { matches: [{ seen: { kind: string; digest: null }[]; backups: object[] }] })
      .matches;
    await other('match', { seen: [...seen, { kind: 'appointment', digest: null }], backups });
    await expectText('More guardians must see all required documents.');
    await followLink(page, 'Match backups');
    await nextStep(page, 'Identify the heirs');
    expect(await page.getByLabel('On paper: proof of identity').isChecked()).toBe(true);
    await page.getByLabel('On paper: proof of appointment').check();
    await signed('match', () => hold(page, 'Hold to sign again'));
    await showSigned(page);
    await expectText('All conditions are met. The waiting period is running.');
    await expectText(/^Until /);
    await expectText('no notification has reached the owner');
    await expect(page.getByRole('navigation').getByLabel(/your action/)).toBeDetached();
    await reviewer.look(page, 'heirs-waiting');
  });

  it('records that the mail to the owner bounced', async () => {
    await page.getByRole('button', { name: 'Record a bounce' }).click();
    await reviewer.look(page, 'heirs-bounce');
    await hold(page, 'Hold to record the bounce');
    await expectText('An email to the owner bounced.');
    await expectText('This affects only your node');
  });

  it('puts the claim on hold for two weeks, once, with a reason', async () => {
    await page.getByLabel('Reason for the hold').fill('The sister is away until Monday');
    await signed('hold', () => hold(page, 'Hold to delay by two weeks'));
    await expectText('A guardian has put the claim on hold.');
    await expectText(/^Guardian 1, until .*: The sister is away until Monday$/);
    await expect(page.getByRole('button', { name: 'Hold to delay by two weeks' })).toBeDetached();
    await waitFor('guardian 2 to know', async () => {
      return (await findCase(federation, 2, claim.claimId))?.heirs.holds.length === 1;
    });
  });
});

describe('when there is a rival claim on the same person', () => {
  it('lists both claims once the rival is admitted', async () => {
    const rival = await claimEstate(federation, { surname: 'Rival', givenNames: 'Rolf', dateOfBirth: '1970-01-02' });
    await federation.at(2).post(`/admin/v1/cases/${rival.claimId}/admission`);
    const isSeen = async () => {
      const { heirs } = await caseOn(federation, 1, claim.claimId);
      return (heirs as { rivals: unknown[] }).rivals.length === 1;
    };
    await waitFor('guardian 1 to have compared the names', isSeen);
    await page.reload();
    const rivals = section('Other claims on this person');
    await expect(rivals.getByRole('link', { name: /^Rolf Rival/ })).toBeVisible();
    await expect(rivals.getByText('this claim')).toBeVisible();
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect([...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
