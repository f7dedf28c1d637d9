// @tier full
/** Members with a phone and no mailbox enrol with nothing to remember. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { enrol, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { backupIdField, type IdentityInput, kitIdOf, parsePaperCode } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import * as claims from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';

const GRACE = { surname: 'Otieno', givenNames: 'Grace Achieng', dateOfBirth: '1971-01-01' };
const JUMA = { surname: 'Mwangi', givenNames: 'Juma', dateOfBirth: '1968-05-09' };
const NEEMA = { surname: 'Wanjiru', givenNames: 'Neema', dateOfBirth: '1990-07-21' };
const BEN = { surname: 'Otieno', givenNames: 'Ben', dateOfBirth: '1995-03-04' };
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const OTHER_SEED = `${'abandon '.repeat(11)}about`;
const ASKS_FOR_WORDS = /memorable|secret phrase|test my memory/i;

let browser: Browser;
let federation: RunningFederation;
let page: Page;
const people: steps.Person[] = [];
const reviewer = new steps.Reviewer();

const sees = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string) => expect(page.getByRole('heading', { name, exact: true }).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const reach = () => page.getByLabel('Phone or email');
const shownText = () => page.locator('main').innerText();

async function look(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.setViewportSize(steps.SIZES.phone);
}

const slipFor = (identity: IdentityInput, phone?: string) => steps.slipFor(federation, identity, phone);

async function newPhone(link: string): Promise<void> {
  // Cheap phones are often set to American English, wherever they are.
  const person = await steps.Person.with(browser, { viewport: steps.SIZES.phone, locale: 'en-US' });
  people.push(person);
  page = await person.open(link);
}

async function typeSeed(seed: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(seed);
  await steps.clickContinue(page);
}

async function openProtect(): Promise<void> {
  await steps.goHome(page);
  await steps.goToPath(page, '/protect');
}

async function firstBackupId() {
  await steps.goToPath(page, '/backups');
  const href = await (await steps.openItem(page)).getByRole('link', { name: 'Change or renew' }).getAttribute('href');
  return backupIdField.parse(href?.split('/').at(-2));
}

async function startRenewal(seed: string): Promise<void> {
  await steps.goToPath(page, '/backups');
  await steps.chooseForItem(page, 'Change or renew');
  await press('Start');
  await typeSeed(seed);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a member opens her slip', () => {
  it('types only her seed, and must answer the question herself', async () => {
    await newPhone((await slipFor(GRACE, '+254712345678')).link);
    await page.getByRole('radio', { name: 'A guardian, in person' }).check();
    await sees(/^Grace Achieng Otieno, born/);
    expect(await page.getByRole('textbox').count()).toBe(0);
    await look('slip-welcome');
    await steps.clickContinue(page);
    await typeSeed(SEED);
    await sees('Your number: +254 712 345678 (Kenya)');
    expect(await page.getByRole('radio', { checked: true }).count()).toBe(0);
    await press('Protect it now');
    await sees('Choose one of the two.');
    await look('lock-unchosen');
    await steps.chooseName(page);
    expect(await shownText()).not.toMatch(ASKS_FOR_WORDS);
    await press('Protect it now');
    await heading('Your backup is protected');
    expect(await shownText()).not.toMatch(/warn|no email/);
  });

  it('is told that guardians warn her by phone, and gets a kit with the backup’s id', async () => {
    const backupId = await firstBackupId();
    await sees('Guardians warn you by phone');
    await steps.showStep(page, 'kit');
    expect(await shownText()).not.toMatch(ASKS_FOR_WORDS);
    await look('list-by-name');
    await steps.continueToKit(page);
    expect(await page.locator('[data-kit-id]').allInnerTexts()).toEqual([kitIdOf(backupId)]);
    const code = await page.locator('.portal-paper-note code').first().innerText();
    expect(parsePaperCode(code)).toMatchObject({ kind: 'kit', backupIds: [backupId] });
    expect(await shownText()).not.toMatch(ASKS_FOR_WORDS);
    await look('kit-by-name');
    await steps.textOfDownload(page, 'Download');
    await steps.goToPath(page, '/backups');
    await steps.showStep(page, 'keyFile');
    expect(await shownText()).not.toContain('Other things to do');
  });

  it('changes her number as she dials it at home', async () => {
    await steps.chooseForItem(page, 'Change phone or email');
    await reach().fill('0722 0001');
    await press('Save');
    await sees('Check this number.');
    await reach().fill('0722 000111');
    await sees('Your number: +254 722 000111 (Kenya)');
    await look('number-changed');
    await press('Save');
    await steps.openItem(page);
    await sees('They have this number for you: +254722000111');
  });

  it('names an heir, who needs no phrase', async () => {
    await startRenewal(SEED);
    await steps.addPerson(page, BEN);
    await sees('Ben Otieno, born');
    expect(await shownText()).not.toMatch(ASKS_FOR_WORDS);
    await look('heir-by-name');
    await steps.confirmRenewal(page);
    await sees('Bring my recovery kit if you can find it.');
    await sees('On the same device, open what I left you.');
  });
});

describe('when her neighbour uses the same phone', () => {
  it('gets nothing of hers, and is sent to a guardian for a slip of his own', async () => {
    await openProtect();
    await sees('Valley mint, for Grace Achieng Otieno');
    await look('whose-backup');
    await press('For someone else');
    await typeSeed(OTHER_SEED);
    expect(await page.getByLabel('Your surname').inputValue()).toBe('');
    await steps.typeIdentity(page, JUMA);
    await steps.clickContinue(page);
    expect(await reach().inputValue()).toBe('');
    expect(await shownText()).not.toMatch(/Otieno|254/);
    await steps.chooseName(page);
    await reach().fill('+254 733 000222');
    await press('Protect it now');
    await page.getByText('I have a new slip').click();
    await look('needs-own-slip');
    await page.getByLabel('Slip from your guardian').fill((await slipFor(JUMA)).code);
    await press('Use this slip');
    await heading('Your backup is protected');
  });

  it('takes a third person’s pasted slip, and says whose each backup is', async () => {
    const { code } = await slipFor(NEEMA, '+254744000333');
    await openProtect();
    await steps.enrolFromSlip(page, { seed: `${'zoo '.repeat(11)}wrong` }, code);
    await steps.continueToKit(page);
    const sheet = page.locator('.portal-paper');
    expect(await sheet.innerText()).toContain('Wanjiru');
    const ids = await page.locator('[data-kit-id]').allInnerTexts();
    expect(ids).toHaveLength(1);
    await page.getByLabel('Whose kit?').selectOption({ label: 'Juma Mwangi' });
    expect(await sheet.innerText()).toContain('Mwangi');
    expect(await sheet.innerText()).not.toContain(ids[0]);
    await steps.goToPath(page, '/backups');
    for (const name of ['Grace Achieng Otieno', 'Juma Mwangi', 'Neema Wanjiru']) await sees(`Belongs to ${name}`);
    await look('shared-list');
  });
});

describe('when a member changes her name', () => {
  it('takes the new name from a new slip, and renews without words', async () => {
    const halima = { surname: 'Ali', givenNames: 'Halima', dateOfBirth: '1999-09-09' };
    await newPhone((await slipFor(halima, '+254755000444')).link);
    await steps.enrolFromSlip(page, { seed: SEED });
    await steps.goToPath(page, '/backups');
    await steps.chooseForItem(page, 'Change my name');
    await page.getByText('I have a new slip').click();
    await page.getByLabel('Slip from your guardian').fill(federation.plainInvite());
    await press('Use this slip');
    await sees('This is not a slip from your guardians');
    await page.getByLabel('Slip from your guardian').fill((await slipFor({ ...halima, surname: 'Hassan' })).code);
    await press('Use this slip');
    await sees('This slip is for Halima Hassan.');
    await look('new-name-slip');
    await steps.clickContinue(page);
    await steps.renewUnderNewName(page, 'Wallet seed');
    await typeSeed(SEED);
    expect(await steps.confirmRenewal(page)).toEqual([expect.stringContaining('Your name')]);
    await sees('Items with your new name: 1 of 1');
  });
});

describe('when an owner has no slip, phone or email', () => {
  it('goes on only once she says so, and guesses no country for a number', async () => {
    await newPhone((await federation.createInvite()).link);
    await steps.passWelcome(page, { ...NEEMA, givenNames: 'Zawadi' });
    await typeSeed(SEED);
    await steps.chooseName(page);
    await reach().fill('202 555 0143');
    await press('Protect it now');
    await sees('Start the number with +');
    await reach().fill('');
    await press('Protect it now');
    await sees('or say that you have neither');
    await page.getByLabel('I have neither').check();
    await look('neither');
    await press('Protect it now');
    await heading('Save your kit to finish');
    await look('kit-required');
  });

  it('is not called protected until she has saved her kit', async () => {
    await steps.goHome(page);
    await sees('Save your recovery kit');
    await steps.goToPath(page, '/backups');
    await sees('1 backup needs your attention.');
    await look('list-needs-kit');
    await page.getByRole('link', { name: 'Get your recovery kit' }).click();
    await steps.textOfDownload(page, 'Download');
    await sees('Your backup is protected');
    await steps.goToPath(page, '/backups');
    await sees(/^Protected: 3 of 3/);
  });

  it('is told that a sentence protects only a new seed, and that dropping it is less strict', async () => {
    await startRenewal(OTHER_SEED);
    await steps.typeMemorable(page, 'the blue boat at Kisumu sank in a dry winter');
    await sees('A sentence protects only a new seed');
    await look('sentence-added');
    expect(await steps.confirmRenewal(page)).toContain('Added: Your memorable information');
    await heading('Your backup is protected');
    await startRenewal(OTHER_SEED);
    await steps.chooseName(page);
    await reach().fill('zawadi@example.org');
    expect(await steps.reviewRenewal(page)).toContainEqual(
      expect.stringMatching(/^Less strict: No sentence is needed/),
    );
    await look('sentence-dropped');
  });
});

describe('when a recovery rested on her number alone', () => {
  const identity = { ...GRACE, givenNames: 'Rehema' };

  it('shows the task to move her funds, and leaves the backup off the kit', async () => {
    const contact = '+254766000555';
    const secrets = [{ label: 'Old wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SEED)) }];
    await enrol(await claims.joinedDevice(federation), { identity, lock: 'name', contact, secrets });
    const claim = await claims.claimAs(federation, identity, { approvedBy: [1, 2] });
    const match = { grounds: [{ kind: 'contact', stated: contact }], lostAt: null };
    await claims.untilReplicated(federation);
    for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claim.claimId}/backup-match`, match);
    await claims.untilReleasable(claim);
    expect(await recover(claim.device, {})).toMatchObject({ doubt: 'contact-only' });
    const person = await steps.Person.with(browser, { viewport: steps.SIZES.phone });
    people.push(person);
    page = await steps.importDeviceState(person, federation.home, claim.device);
    await page.getByRole('link', { name: /^Move your funds to a new wallet/ }).click();
    await sees('1 backup needs your attention.');
    expect(await shownText()).not.toMatch(/Protected|Change or renew/);
    await look('doubted');
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await heading('Recovery kit');
    expect(await page.locator('[data-kit-id]').count()).toBe(0);
  });

  it('backs up her new seed with nothing from the old one, which she then closes', async () => {
    await steps.goToPath(page, '/backups');
    await steps.chooseForItem(page, 'Protect my new seed');
    await page.getByRole('button', { name: /^Valley mint, for Rehema/i }).click();
    await typeSeed(OTHER_SEED);
    expect(await reach().inputValue()).toBe('');
    await steps.chooseName(page);
    await reach().fill('+254777000666');
    await press('Protect it now');
    await heading('Your backup is protected');
    await steps.goToPath(page, '/backups');
    await steps.hold(page, 'I have moved it all');
    await sees(/^Protected: 3 of 3/);
  });
});

it('found no overflow, axe violation, browser error or external request', () => {
  const complaints = people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests]);
  expect([...reviewer.faults, ...complaints]).toEqual([]);
});
