// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { openClaim, recover, sendEvidence, veto } from '@wardkeep/client/internal';
import { cryptoReady, utf8 } from '@wardkeep/crypto/internal';
import { type IdentityInput, verificationWords } from '@wardkeep/protocol/internal';
import type { Browser, Locator, Page } from 'playwright-core';
import {
  approve,
  caseOn,
  claimAs,
  type ClaimChoices,
  enrolPerson,
  newIdentity,
  type Person as Owner,
  RawClaimant,
  reject,
  SharedTime,
  type TestClaim,
  untilKnown,
} from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  fillApproval,
  fillOverride,
  followLink,
  hold,
  launchChromium,
  Person,
  Reviewer,
  showDetails,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';

/** Longer than the tests that look at the delay may take, and shorter than a login. */
const DELAY_SECONDS = 600;
const XSS_SCRIPT = 'for (const each of [globalThis, parent, top, opener]) if (each) each.evidenceHasRun = true';
const XSS_HTML = `<!doctype html><script>${XSS_SCRIPT}</script><h1>Passport</h1>`;
const XSS_SVG = `<svg xmlns="http://www.w3.org/2000/svg"><script>${XSS_SCRIPT}</script><text>Passport</text></svg>`;

let browser: Browser;
let federation: RunningFederation;
let time: SharedTime;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of a case officer of guardian 1. */
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const section = (name: string): Locator =>
  page.locator('section, .ward-card').filter({ has: page.getByRole('heading', { name, exact: true }) });

const enrolled = async (): Promise<Owner> => enrolPerson(federation, { device: await time.device() });
const claimOf = async (identity: IdentityInput, choices: ClaimChoices = {}): Promise<TestClaim> =>
  claimAs(federation, identity, { device: await time.device(), ...choices });

/** Opens a case on the page that is there. */
async function show(claimId: string): Promise<void> {
  await untilKnown(federation, claimId, [1]);
  await page.evaluate((hash) => void (window.location.hash = hash), `#/cases/${claimId}?show=all`);
  await page.waitForURL(({ hash }) => hash.includes(claimId));
  // Until the case is there, the page may still show the one before.
  const words = new RegExp(verificationWords(claimId).join('.*'));
  await expect(
    page.getByRole('list', { name: 'Verification words', exact: true }).filter({ hasText: words }),
  ).toBeVisible();
}

/** Opens a page of an operator of guardian 1 in a browser of their own. */
async function pageOf(name: string, path: string): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  await person.context.clock.install({ time: time.clock.now() });
  return signIn(person, federation.at(1), path, name);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: DELAY_SECONDS } }),
    cryptoReady(),
  ]);
  time = new SharedTime(federation);
  await addOperator(federation.at(1), 'paul', 'case-officer');
  await addOperator(federation.at(1), 'vera', 'viewer');
  page = await pageOf('paul', '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when claims are approved', () => {
  let owner: Owner;
  let locked: Owner;
  let claim: TestClaim;
  let lockedClaim: TestClaim;

  beforeAll(async () => {
    [owner, locked] = [await enrolled(), await enrolled()];
    lockedClaim = await claimOf(locked.identity, { approvedBy: [1, 2] });
    claim = await claimOf(owner.identity);
    await show(claim.claimId);
  });

  it('shows live that guardians approve, and counts the delay down', async () => {
    await expectText('No guardian has voted.');
    for (const index of [1, 2]) {
      await untilKnown(federation, claim.claimId, [index]);
      await approve(federation, index, claim.claimId, owner.identity);
    }
    const timer = page.getByRole('timer');
    await expect(timer).toBeVisible();
    const first = await timer.innerText();
    await waitFor('a second to pass', async () => (await timer.innerText()) < first);
    await expectText('2 of 2');
    await expectText('shard stored here');
    await reviewer.look(page, 'case-delay');
  });

  it('offers to revoke an approval during the waiting period', async () => {
    await followLink(page, 'Revoke your approval');
    await expect(page.getByRole('radio', { name: 'My approval was a mistake' })).toBeVisible();
    await showDetails(page);
  });

  it("updates live when the delay ends and on release, and verifies the timeline's signatures", async () => {
    await time.pass(DELAY_SECONDS * 1000);
    await page.clock.fastForward(DELAY_SECONDS * 1000);
    await expectText('The claimant can collect a backup.');
    await recover(claim.device, { memorable: owner.memorable, afterwards: 'nothing' });
    await expectText('A backup has been released to the claimant.');
    expect(await page.getByRole('heading', { name: 'Your vote' }).count()).toBe(0);
    // A guardian that was not asked for its parts does not know that the guess was right.
    await expect(section('Backups').getByText(/^[01] of 10$/)).toBeVisible();
    await expect(section('Timeline').getByText('Approval quorum reached')).toBeVisible();
    const timeline = section('Timeline').locator('ol > li').filter({ hasText: 'Show statement' });
    await expect(timeline.filter({ hasText: 'Release' }).first()).toBeVisible();
    const texts = await timeline.allInnerTexts();
    for (const kind of ['Claim', 'Vote', 'Guess ticket', 'Release']) {
      expect(texts.some((text) => text.startsWith(kind))).toBe(true);
    }
    await waitFor('all signatures to be checked', async () =>
      (await timeline.allInnerTexts()).every((text) => text.toLowerCase().includes('signature verified')),
    );
    await timeline.first().getByRole('button', { name: 'Show statement' }).click();
    await expectText('"type":"claim"');
    await reviewer.look(page, 'case-released');
  });

  it('shows a locked path, and raises the guess limit once a quorum unlocks it', async () => {
    const raw = await RawClaimant.of(lockedClaim.device, lockedClaim.claimId);
    const { alpha } = RawClaimant.guess();
    for (let attempt = 1; attempt <= 10; attempt++) {
      await raw.ticketsOf([1, 2], raw.attempt(locked.manifestId, attempt, alpha));
    }
    await show(lockedClaim.claimId);
    await expect(section('Backups').getByText('10 of 10')).toBeVisible();
    await expectText('locked');
    await reviewer.look(page, 'case-locked');
    await page.getByRole('link', { name: 'Allow more guesses' }).click();
    expect(await page.getByLabel('Total guesses').inputValue()).toBe('15');
    await reviewer.look(page, 'case-unlock');
    await hold(page, 'Hold to allow');
    await stepUp(page);
    await showSigned(page);
    await expectText(/Guardian 1 allowed up to 15 guesses/);
    await federation.at(2).post(`/admin/v1/cases/${lockedClaim.claimId}/unlock`, {
      manifestId: locked.manifestId,
      limit: 15,
    });
    await expect(section('Backups').getByText('10 of 15')).toBeVisible();
    await reviewer.look(page, 'case-unlocked');
  });
});

describe('when a claim comes with evidence', () => {
  let evidence: Locator;

  it('shows an image, offers a PDF as a download, and rejects files of a false type', async () => {
    const picture = await page.screenshot({ clip: { x: 0, y: 0, width: 600, height: 400 } });
    const documents = [
      { mediaType: 'image/png', bytes: picture },
      { mediaType: 'application/pdf', bytes: utf8(`%PDF-1.7\n${XSS_HTML}`) },
      { mediaType: 'application/pdf', bytes: utf8(XSS_HTML) },
      { mediaType: 'image/png', bytes: utf8(XSS_SVG) },
    ] as const;
    const device = await time.device();
    const { claimId } = await openClaim(device, { identity: newIdentity(), evidence: documents });
    await show(claimId);
    evidence = section('Documents');
    await expect(evidence.getByText('No guardian has requested documents')).toBeVisible();
    await reviewer.look(page, 'case-evidence-waits');
    await evidence.getByRole('button', { name: 'Request documents' }).click();
    await expect(evidence.getByText('No guardian has requested documents')).toBeDetached();
    await sendEvidence(device);
    const pieces = evidence.getByRole('listitem');
    await waitFor('all to be here', async () => (await pieces.getByRole('button').count()) === documents.length);
    for (let at = 0; at < documents.length; at++) await pieces.nth(at).getByRole('button').click();
    const shown = pieces.nth(0).getByRole('img', { name: 'Document 1' });
    await expect(shown).toBeVisible();
    await waitFor('the picture', () => shown.evaluate((image) => (image as HTMLImageElement).naturalWidth === 600));
    await expect(pieces.nth(1).getByText('PDFs are not shown here')).toBeVisible();
    for (const at of [2, 3]) await expect(pieces.nth(at).getByText('This file does not match its type')).toBeVisible();
    await reviewer.look(page, 'case-evidence');
  });

  it('saves a file with the extension of its declared type', async () => {
    const saving = page.waitForEvent('download');
    await evidence.getByRole('listitem').nth(1).getByRole('button', { name: 'Save file' }).click();
    expect((await saving).suggestedFilename()).toMatch(/^evidence-.{8}\.pdf$/);
  });

  it('runs no script from the evidence', async () => {
    expect(await evidence.locator('iframe, object, embed, svg script').count()).toBe(0);
    for (const frame of page.frames()) expect(await frame.evaluate(() => 'evidenceHasRun' in globalThis)).toBe(false);
    expect(page.context().pages()).toHaveLength(1);
  });
});

describe('when guardians disagree with a claim', () => {
  it('rejects an approval whose document shows another name, and asks before leaving', async () => {
    const identity = newIdentity();
    const { claimId } = await claimOf(identity);
    await show(claimId);
    await followLink(page, 'Check and approve');
    await fillApproval(page, { ...identity, surname: 'Somebody' });
    await hold(page, 'Hold to approve');
    await expectText('The document does not match the claim');
    await reviewer.look(page, 'case-papers-differ');
    await showDetails(page);
    await page.getByRole('link', { name: 'All cases' }).click();
    await expect(page.getByRole('dialog', { name: 'Leave this page?' })).toBeVisible();
    await reviewer.look(page, 'case-leave');
    await page.getByRole('button', { name: 'Leave page', exact: true }).click();
  });

  it('shows a rejection with its reason, and that it closed the case', async () => {
    const { claimId } = await claimOf(newIdentity());
    await show(claimId);
    await followLink(page, 'Reject');
    await page.getByLabel('The verification words do not match').check();
    await page.getByLabel('Comment (optional)').fill('they read <b>five</b> words');
    await reviewer.look(page, 'case-reject');
    await hold(page, 'Hold to reject');
    await expectText('You rejected this claim.');
    await showSigned(page);
    await untilKnown(federation, claimId, [2]);
    await reject(federation, 2, claimId);
    await expectText('Too many guardians rejected this claim.');
    await expect(
      section('Votes').getByText('The verification words do not match: they read <b>five</b> words'),
    ).toBeVisible();
    await reviewer.look(page, 'case-rejected');
  });

  it('shows a veto, and lets an approving guardian sign an override of the owner key', async () => {
    const person = await enrolled();
    const { claimId } = await claimOf(person.identity);
    await show(claimId);
    await veto(person.device, { claimId, backupId: person.backupId });
    await expectText('An owner has vetoed this claim');
    await reviewer.look(page, 'case-vetoed');
    expect(await page.getByRole('link', { name: 'Override the owner key' }).count()).toBe(0);
    await followLink(page, 'Check and approve');
    await expect(page.getByRole('heading', { name: 'Meet the claimant' })).toBeVisible();
    await expectText('An owner has vetoed this claim');
    await fillApproval(page, person.identity);
    await hold(page, 'Hold to approve');
    await expectText('You approved this claim.');
    await showSigned(page);
    await page.getByRole('link', { name: 'Override the owner key' }).click();
    await fillOverride(page, person.identity, 'Vetoed this claim');
    await reviewer.look(page, 'case-override');
    await hold(page, 'Hold to sign');
    await showSigned(page);
    await expectText(/Guardian 1 signed: in other hands since/);
    await reviewer.look(page, 'case-overridden');
  });

  it("shows a guardian's equivocation, and does not count its approvals", async () => {
    const identity = newIdentity();
    const claim = await claimOf(identity, { approvedBy: [2] });
    await show(claim.claimId);
    await expect(section('Votes').getByText('approved')).toBeVisible();
    const liar = await federation.corrupt(2);
    const { votes } = await caseOn(federation, 1, claim.claimId);
    const [yes] = votes as [{ text: string }];
    const again = liar.resign(yes.text, 'vote', (body) => ({ ...body, method: 'video' }));
    const no = liar.resign(yes.text, 'vote', (body) => ({ ...body, decision: 'reject', documents: [] }));
    expect(await (await RawClaimant.of(claim.device, claim.claimId)).carry(1, again, no)).toEqual(['ok', 'ok']);
    await expectText('Conflicting statements');
    const taken = section('Votes').getByText('does not count');
    await waitFor('no approval to count', async () => (await taken.count()) === 2);
    await reviewer.look(page, 'case-equivocation');
  });
});

describe('when the inbox has many cases', () => {
  it('filters them by state', async () => {
    await page.getByRole('link', { name: 'All cases' }).click();
    const expected = {
      Released: 1,
      Closed: 2,
      'Vetoed or disputed': 1,
      'Ready to collect': 1,
      'Waiting for others': 0,
      'Needs my action': 3,
      All: 7,
    };
    for (const [name, count] of Object.entries(expected)) {
      await page.getByText(new RegExp(`^${name}( \\(\\d+\\))?$`)).click();
      await expectText(new RegExp(`^${String(count)} cases?$`));
      expect(await page.locator('.admin-cases tbody tr').count()).toBe(count);
    }
    await reviewer.look(page, 'inbox');
    await page.getByText(/^Closed \(2\)$/).click();
    await expectText(/^2 cases$/);
    await reviewer.look(page, 'inbox-closed');
  });

  it('lets a viewer read a case but not vote', async () => {
    const tab = await pageOf('vera', '/cases?show=vote');
    await tab.locator('.admin-cases a').first().click();
    await expect(tab.getByText('You have view-only access.')).toBeVisible();
    await showDetails(tab);
    for (const name of ['Your vote', 'Hold to approve']) {
      expect(await tab.getByRole('heading', { name }).or(tab.getByRole('button', { name })).count()).toBe(0);
    }
    await reviewer.look(tab, 'case-viewer');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
