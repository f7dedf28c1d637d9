// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ClientContext } from '@wardkeep/client/internal';
import { encodePaperCode, parseInvite } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import {
  approve,
  caseOn,
  claimAs,
  enrolPerson,
  findCase,
  newIdentity,
  RawClaimant,
  reject,
  untilKnown,
  type ClaimChoices,
  type Person as Enrolled,
} from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  BrowserTime,
  findUntranslated,
  goHome,
  goToPath,
  hold,
  Journey,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  importDeviceState,
  textOfDownload,
} from './harness/index.js';

const HOUR = 3_600_000;
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const QUORUM = [1, 2] as const;

let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
const people: Person[] = [];
const reviewer = new Reviewer();
/** The device that has opened all claims; a browser takes it over. */
let device: ClientContext;
let claimant: Person;
let claimantPage: Page;
/** The page that the tests go on with. */
let page: Page;

/** A browser that has taken over what a device remembers. The tests go on with its page. */
async function browserOf(context: ClientContext): Promise<Person> {
  const person = await Person.with(browser);
  people.push(person);
  await time.follow(person);
  page = await importDeviceState(person, federation.home, context);
  return person;
}

const claim = async (person: Pick<Enrolled, 'identity'>, choices: ClaimChoices = {}): Promise<string> =>
  (await claimAs(federation, person.identity, { device, ...choices })).claimId;
const enrolled = async (): Promise<Enrolled> => enrolPerson(federation, { device: await time.device(), seed: SEED });

const look = (name: string): Promise<void> => reviewer.look(page, name);
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();

/** Goes to a claim in the claimant's tab. */
async function show(claimId: string): Promise<void> {
  page = claimantPage;
  await goHome(page);
  await goToPath(page, `/claims/${claimId}`);
}

/** Opens a claim in a new tab, which has the present time and remembers no earlier answer. */
async function showInNewTab(claimId: string): Promise<void> {
  claimantPage = await claimant.replace(claimantPage, `${federation.home}/#/claims/${claimId}`);
  page = claimantPage;
}

async function guess(memorable: string): Promise<void> {
  await page.getByLabel('Memorable information').fill(memorable);
  await page.getByRole('button', { name: 'Open backup' }).click();
}

beforeAll(async () => {
  const policies = { recoveryDelaySeconds: 24 * 3600 };
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies }),
  ]);
  time = new BrowserTime(federation);
  device = await time.device();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a claimant follows a claim in the portal', () => {
  let person: Enrolled;
  let other: Enrolled;
  let approved: string;
  let guessed: string;
  let unknown: string;
  let open: string;
  let wrong: string;
  let slip: string;
  const untilWithdrawn = (claimId: string) =>
    waitFor('the guardians to close it', async () => {
      const cases = await Promise.all([1, 2, 3].map((index) => findCase(federation, index, claimId)));
      return cases.every((found) => found?.status === 'withdrawn');
    });

  it('shows the approval count of an open claim, and the reason for a rejected one', async () => {
    [person, other] = await Promise.all([enrolled(), enrolled()]);
    open = await claim(person, { approvedBy: [1] });
    approved = await claim(person, { approvedBy: QUORUM });
    guessed = await claim(other, { approvedBy: QUORUM });
    unknown = await claim({ identity: newIdentity() }, { approvedBy: QUORUM });
    wrong = await claim({ identity: newIdentity() });
    slip = await claim({ identity: newIdentity() });
    const rejected = await claim(person);
    await untilKnown(federation, rejected, QUORUM);
    for (const index of QUORUM) await reject(federation, index, rejected);
    claimant = await browserOf(device);
    claimantPage = page;
    await show(open);
    await expectText('1 of 2 approvals');
    await expectText('If you have memorable information, never tell anyone');
    await look('claim-votes');
    await show(rejected);
    await heading('Your guardians declined this recovery');
    await expectText('Ask them why.');
    await expectText('Your documents did not match the claim: “The photo is of somebody else”');
    await expectText('No decision');
    expect(await page.getByText('Pending').count()).toBe(0);
    await expect(page.getByRole('link', { name: 'Open a new claim' })).toBeVisible();
    await page.getByText('History').click();
    await expectText(/^You sent the claim\. Verification words: \w+( \w+){5}$/);
    await expectText('The claim was declined');
    await look('claim-rejected');
    await page.getByRole('link', { name: 'Wardkeep' }).click();
    await page.getByRole('link', { name: /^Your recovery was declined/ }).click();
    await heading('Your guardians declined this recovery');
  });

  it('removes a claim from the device on request', async () => {
    await page.getByText('Remove from this device').first().click();
    await expectText('or use its approvals.');
    await look('claim-forget');
    await hold(page, 'Remove from this device');
    await heading('What do you want to do?');
    expect(await page.getByRole('link', { name: /Continue your recovery/ }).count()).toBe(6);
  });

  it('shows the submitted details, and allows a correction only before the first vote', async () => {
    await show(open);
    await page.getByText('Details you sent').click();
    await expectText('A guardian has already decided.');
    await show(slip);
    await page.getByText('Details you sent').click();
    await look('claim-sent');
    await page.getByRole('link', { name: 'Correct these details' }).click();
    await heading('Correct your claim');
    await page.getByLabel('Given names').fill('Beatrix');
    await look('claim-correct');
  });

  it('keeps the first claim open and the form input when sending the correction fails', async () => {
    const send = page.getByRole('button', { name: 'Send corrected claim' });
    await claimant.context.route('**/v1/claims', (route) => route.abort());
    await send.click();
    await expect(page.getByRole('alert').getByText('Details', { exact: true })).toBeVisible();
    expect((await caseOn(federation, 1, slip)).status).toBe('open');
    await claimant.context.unroute('**/v1/claims');
    await page.reload();
    expect(await page.getByLabel('Given names').inputValue()).toBe('Beatrix');
  });

  it('reports that the first claim could not be withdrawn, and links to it', async () => {
    await claimant.context.route('**/v1/statements', (route) => route.abort());
    await page.getByRole('button', { name: 'Send corrected claim' }).click();
    await page.getByText('Details you sent').click();
    await expectText(/Beatrix/);
    await heading('Call your guardians');
    await expectText('Your first claim could not be withdrawn');
    await look('claim-corrected');
    await claimant.context.unroute('**/v1/statements');
    const first = page.getByRole('link', { name: 'Open the first claim' });
    await first.click();
    // Either claim can be withdrawn on its page.
    await expect(first).toBeHidden();
    await page.getByText('Withdraw claim').first().click();
    await hold(page, 'Withdraw claim');
    await heading('What do you want to do?');
    await untilWithdrawn(slip);
  });

  it('cancels a hold when the pointer moves off the button', async () => {
    await show(wrong);
    await page.getByText('Withdraw claim').first().click();
    await expectText('Your backup is not affected');
    await look('claim-withdraw');
    await page.getByRole('button', { name: 'Withdraw claim' }).hover();
    // Sent together, so that a stall of the test cannot complete the hold.
    await Promise.all([page.mouse.down(), page.mouse.move(0, 0)]);
    await page.waitForTimeout(3000);
    await page.mouse.up();
    expect((await caseOn(federation, 1, wrong)).status).toBe('open');
  });

  it('withdraws a claim at every guardian, even if the button moves during the hold', async () => {
    const button = page.getByRole('button', { name: 'Withdraw claim' });
    await button.evaluate((element) =>
      element.addEventListener('pointerdown', () => setTimeout(() => (element.style.marginTop = '200px'), 100)),
    );
    await hold(page, 'Withdraw claim');
    await heading('What do you want to do?');
    await untilWithdrawn(wrong);
  });

  it('uploads a document that is added after a guardian has approved the claim', async () => {
    await show(open);
    await page.getByText('Documents: none added').click();
    await expectText('The guardians can now receive documents.');
    const buffer = Buffer.from('%PDF-1.7 a passport\n%%EOF\n');
    await page.locator('input[type=file]').setInputFiles({ name: 'passport.pdf', mimeType: 'application/pdf', buffer });
    await page.getByRole('link', { name: 'Wardkeep' }).click();
    const question = page.getByRole('dialog', { name: 'Leave without sending your documents?' });
    await question.getByRole('button', { name: 'Stay on this page' }).click();
    let release!: () => void;
    const released = new Promise<void>((resolve) => (release = resolve));
    await claimant.context.route('**/v1/claims/evidence', (route) => released.then(() => route.continue()), {
      times: 1,
    });
    await page.getByRole('button', { name: 'Add to the claim' }).click();
    await expectText('Sending your documents…');
    await look('claim-documents-sending');
    release();
    await expectText('Received by 3 of 3 guardians');
    await expectText('Documents: delivered');
    await look('claim-documents');
  });

  it("shows the owner's veto, even when a quorum approves afterwards", async () => {
    const victim = await enrolled();
    const thief = await time.device();
    const { claimId } = await claimAs(federation, victim.identity, { device: thief });
    await untilKnown(federation, claimId, [1, 2, 3]);
    const [first, ...others] = QUORUM;
    await approve(federation, first, claimId, victim.identity);
    await browserOf(victim.device);
    await goToPath(page, '/backups');
    await hold(page.getByRole('alert', { name: 'Someone is claiming to be you' }), 'Stop this claim');
    await expectText('Claim stopped');
    for (const index of others) await approve(federation, index, claimId, victim.identity);
    await page.close();
    await browserOf(thief);
    await goToPath(page, `/claims/${claimId}`);
    await heading('This recovery was stopped');
    await expectText('they can block that device');
    await look('claim-vetoed');
    await page.close();
  });

  it('shows a countdown of the waiting period', async () => {
    await show(approved);
    await heading('Waiting period');
    expect(await page.getByRole('timer').innerText()).toMatch(/^23:\d\d:\d\d$/);
    await expectText(/^[A-Z][a-z]+day, .*\d:\d\d.*, your time$/);
    await expectText('You can close this page and return later.');
    await look('claim-delay');
  });

  it('says when no backup was found', async () => {
    await time.pass(25 * HOUR);
    await showInNewTab(unknown);
    await heading('No backup was found');
    await expectText('start again with that name,');
    await look('claim-nothing-found');
  });

  it('counts wrong guesses, and gives advice when no attempt is left', async () => {
    await show(guessed);
    await heading('Open your backup');
    await expectText('10 attempts left');
    await look('claim-guess');
    await guess('the red boat');
    await expectText('That does not match');
    await expectText('9 attempts left');
    await look('claim-wrong-guess');
    const raw = await RawClaimant.of(device, guessed);
    for (let attempt = 2; attempt < 10; attempt++) {
      await raw.ticketsOf(QUORUM, raw.attempt(other.manifestId, attempt, RawClaimant.guess().alpha));
    }
    await showInNewTab(guessed);
    await expectText('1 attempt left');
    await guess('the green boat');
    await expectText('No attempts left');
    await expectText('Ask to meet them again');
    expect(await page.getByRole('button', { name: 'Open backup' }).count()).toBe(0);
    await look('claim-locked');
  });

  it('hides the recovered secret until asked, and can copy or save it', async () => {
    await show(approved);
    await page.getByText('Options').click();
    await page.getByRole('checkbox', { name: /^Renew the backup/ }).uncheck();
    await guess(person.memorable);
    await heading('Backup recovered');
    await expectText('The backup was not renewed');
    const words = page.getByRole('list', { name: 'wallet' }).getByRole('listitem');
    expect(await words.count()).toBe(0);
    await look('claim-recovered');
    await page.clock.install();
    await page.getByRole('button', { name: 'Show' }).click();
    // Writing the words down takes a while.
    await page.clock.fastForward('15:00');
    await page.clock.setSystemTime(Date.now());
    expect(await words.allTextContents()).toEqual(person.seed.split(' '));
    await expectText('Choose “Hide” when you have finished.');
    await look('claim-shown');
    await page.getByRole('button', { name: 'Hide' }).click();
    expect(await words.count()).toBe(0);
    await claimant.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Copy' }).click();
    await expectText('tries to clear the clipboard in a minute');
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(person.seed);
    expect(await textOfDownload(page, 'Save as file')).toBe(person.seed);
  });

  it('shows the guess form in Spanish', async () => {
    await showInNewTab(approved);
    await page.getByLabel('Language').selectOption('es');
    await heading('Abra su copia');
    expect(await findUntranslated(page)).toEqual([]);
    await page.getByLabel('Idioma').selectOption('en');
  });

  it('shows an open and a released claim as expired after 30 days', async () => {
    await time.pass(31 * 24 * HOUR);
    await showInNewTab(open);
    await heading('This recovery has expired');
    await expectText('It was not completed in time.');
    await look('claim-expired');
    await showInNewTab(approved);
    await heading('This recovery has expired');
  });

  it('shows the claim pages in Spanish with no English left', async () => {
    await page.getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    await showInNewTab(guessed);
    await heading('Esta recuperación ha caducado');
    expect(await findUntranslated(page)).toEqual([]);
    await look('claim-expired-spanish');
    await page.getByRole('link', { name: 'Abrir una nueva solicitud' }).click();
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await heading('Recupere su propia copia');
    await page.getByText('Documentos o c\u00f3digo').click();
    expect(await findUntranslated(page)).toEqual([]);
    await look('claim-identity-spanish');
  });
});

describe('when an owner recovers with a recovery kit', () => {
  it('needs at most 5 screens, 4 fields and 450 words', async () => {
    const { identity, memorable, seed } = await enrolled();
    const kit = encodePaperCode({ invite: parseInvite(federation.plainInvite()), kind: 'kit', owner: identity });
    const owner = await Person.with(browser);
    people.push(owner);
    await time.follow(owner);
    page = await owner.open(`${federation.home}/#${kit}`);
    const journey = await Journey.start(page);
    await heading('Recover your own backup');
    await page.getByRole('checkbox', { name: /matches/ }).check();
    await page.getByLabel('How guardians can reach you').fill('ada@example.org');
    await page.getByRole('button', { name: 'Start recovery' }).click();
    await expectText('0 of 2 approvals');
    await expectText('This browser may forget you');
    await journey.read(page);
    const claimId = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, claimId, QUORUM);
    for (const index of QUORUM) await approve(federation, index, claimId, identity);
    await page.reload();
    await expect(page.getByRole('timer')).toBeVisible();
    await expectText('This browser may forget you');
    await journey.read(page);
    await time.pass(25 * HOUR);
    page = await owner.reopen(page);
    await page.setViewportSize(SIZES.phone);
    await guess(memorable);
    await page.getByRole('button', { name: 'Show', exact: true }).click();
    await expectText('This browser may forget you');
    expect(await page.getByRole('list', { name: 'wallet' }).getByRole('listitem').allTextContents()).toEqual(
      seed.split(' '),
    );
    const { screens, fields, words } = await journey.end(page);
    expect(screens).toBe(5);
    expect(fields).toBeLessThanOrEqual(4);
    expect(words).toBeLessThanOrEqual(450);
    await look('claim-renewed');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
