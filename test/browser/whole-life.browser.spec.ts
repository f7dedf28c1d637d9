// @tier full
/** One owner's life in one federation with default waiting periods. She and her heirs use only the portal. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { caseOn, claimAs, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor, type Answer, type GuardianNode } from '../e2e/harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import * as steps from './harness/index.js';
import { scanCode } from './harness/scan.js';

const DAY = 86_400_000;
const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };
const MARRIED = { ...ANNA, surname: 'Berg' };
const BROTHER = { surname: 'Keller', givenNames: 'Tom', dateOfBirth: '1972-04-05' };
const BEN = { surname: 'Keller', givenNames: 'Ben', dateOfBirth: '1998-06-07' };
const EVA = { surname: 'Keller', givenNames: 'Eva', dateOfBirth: '2004-08-09' };
const MAIL = 'anna@example.org';
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SAVINGS = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const PENSION = 'letter advice cage absurd amount doctor acoustic avoid letter advice cage above';
const WILL = 'The house goes to Ben.';
const LOCKED_OUT = 'Your old device is locked out';

let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;
let time: steps.BrowserTime;
let phone: steps.Person;
let lostPhone: steps.Person;
let page: Page;
const people: steps.Person[] = [];
const reviewer = new steps.Reviewer();
/** By the beneficiary's given name. */
const phrases: Record<string, string> = {};
const letters: Record<string, string> = {};

const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string | RegExp) => expect(page.getByRole('heading', { name }).first()).toBeVisible();
const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
const follow = (name: string | RegExp) => page.getByRole('link', { name }).first().click();
const typePhrase = (name: string) => page.getByLabel('Secret phrase', { exact: true }).fill(phrases[name]!);
const look = (name: string) => reviewer.look(page, `life-${name}`);

async function newPhone(url: string): Promise<void> {
  await page?.close();
  phone = await steps.Person.with(browser, { viewport: steps.SIZES.phone });
  people.push(phone);
  await time.follow(phone);
  page = await phone.open(url);
}

async function passDays(days: number): Promise<void> {
  await time.pass(days * DAY);
  page = await phone.reopen(page);
}

async function typeSeed(seed: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(seed);
  await expectText(/^Valid/);
  await steps.clickContinue(page);
  await heading('One last step');
}

async function typeWill(): Promise<void> {
  await page.getByRole('radio', { name: 'Note' }).check();
  await page.getByRole('textbox', { name: 'Note' }).fill(WILL);
}

async function copyPhrase(name: string): Promise<void> {
  const words = page.getByRole('list', { name: 'Secret phrase' }).getByRole('listitem');
  await words.first().waitFor();
  phrases[name] = (await words.allTextContents()).join(' ');
  await page.getByLabel('Type it back').fill(phrases[name]);
}

async function itemsOf(name: string): Promise<string[]> {
  await steps.goToPath(page, '/inheritance');
  const plan = page.getByRole('region', { name, exact: true });
  await plan.waitFor();
  return (await plan.locator('li > :first-child').allInnerTexts()).sort();
}

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
  for (const node of federation.nodes) await inbox.serve(node);
  time = new steps.BrowserTime(federation);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

it('leaves a seed and a will to her son', async () => {
  await newPhone(federation.home);
  await follow(/^Plan your inheritance/);
  await steps.typeIdentity(page, BEN);
  await steps.clickContinue(page);
  await steps.enterInvite(page, (await federation.createInvite()).code, ANNA);
  await typeSeed(SAVINGS);
  await page.getByLabel('Phone or email').fill(MAIL);
  await steps.typeMemorable(page, MEMORABLE);
  await copyPhrase('Ben');
  await press('Protect it now');
  await page.waitForURL(/letters/);
  await steps.goToPath(page, '/inheritance');
  await follow('Add a will');
  await typeWill();
  await typePhrase('Ben');
  await press('Protect the will');
  await expectText('“Will” is protected.');
});

it('leaves a second seed to her brother, under a name of its own', async () => {
  await follow('Add an heir');
  await steps.typeIdentity(page, BROTHER);
  await steps.clickContinue(page);
  await press('Valley mint');
  await typeSeed(PENSION);
  await steps.typeMemorable(page, MEMORABLE);
  await copyPhrase('Tom');
  await press('Protect it now');
  await page.waitForURL(/letters/);
  expect(await itemsOf('Tom Keller')).toEqual(['Wallet seed 2']);
});

it('rehearses her memorable information a week later', async () => {
  await passDays(8);
  await steps.rehearseInPortal(page, MEMORABLE);
  await heading('That is right');
});

it('replaces her brother with her second child', async () => {
  await steps.draftReplacement(page, 'Tom Keller', EVA);
  await expectText(/^Added from .*: Eva Keller/);
  await steps.saveBeneficiaries(page);
  await expectText('Change the secret phrase');
});

it('marries, loses her phone, and recovers both seeds with one claim and her new passport', async () => {
  lostPhone = phone;
  await newPhone(federation.home);
  const claimId = await steps.openClaim(page, federation.plainInvite(), ANNA);
  await untilKnown(federation, claimId, [1, 2]);
  const formerName = { identity: ANNA, proof: 'marriage-certificate' };
  const vote = { decision: 'approve', identity: MARRIED, formerName, method: 'in-person', documents: ['passport'] };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
  await steps.openBackups(page, MEMORABLE);
  await expectText('Ben Keller, born June 7, 1998');
  await expectText('Eva Keller, born August 9, 2004');
  await look('recovered');
  // She replaced her brother only days ago, as a thief might have.
  await page.getByRole('radio', { name: /^Set / }).last().check();
  await page.getByRole('button', { name: 'Keep these conditions' }).first().click();
  await page.getByText('Which conditions are yours?').waitFor({ state: 'detached' });
  await steps.keepConditions(page);
  await expectText('2 of 3 restored');
  expect(await page.getByText(LOCKED_OUT).count()).toBe(0);
  await steps.finishRestoring(page);
});

it('gets the will after its waiting period, which locks the lost phone out', async () => {
  await steps.goHome(page);
  await follow(/Continue your recovery/);
  await expectText('It can move to this device on');
  await passDays(31);
  await expectText('3 of 3 restored');
  await expectText(LOCKED_OUT);
  expect([await itemsOf('Ben Keller'), await itemsOf('Eva Keller')]).toEqual([
    ['Wallet seed', 'Will'],
    ['Wallet seed 2'],
  ]);
  const found = await lostPhone.open(`${federation.home}/#/backups`);
  await expect(found.getByText('Taken over by another device').nth(2)).toBeVisible();
  await reviewer.look(found, 'life-lost-phone');
  expect(await found.getByRole('link', { name: 'Delete backup' }).count()).toBe(0);
  await found.close();
});

it('puts all three items under her married name, and gives her daughter a new phrase', async () => {
  await steps.changeName(page, MARRIED.surname);
  await steps.renewUnderNewName(page, 'Wallet seed');
  await typeSeed(SAVINGS);
  await steps.typeMemorable(page, MEMORABLE);
  await typePhrase('Ben');
  expect(await steps.confirmRenewal(page)).toEqual([expect.stringContaining('Your name')]);

  await steps.renewUnderNewName(page, 'Wallet seed 2');
  await typeSeed(PENSION);
  await steps.typeMemorable(page, MEMORABLE);
  await page.getByText('More options', { exact: true }).click();
  await page.getByLabel('With a new secret phrase').check();
  await copyPhrase('Eva');
  expect(await steps.confirmRenewal(page)).toContainEqual(expect.stringMatching(/secret phrase/i));

  await steps.renewUnderNewName(page, 'Will');
  await typeWill();
  await steps.clickContinue(page);
  await typePhrase('Ben');
  await steps.reviewRenewal(page);
  await look('will-renewal');
  await press('Make these changes');
  await follow('Print new letters');
  for (const name of ['Ben', 'Eva'])
    letters[name] = await scanCode(
      page
        .getByRole('article')
        .filter({ hasText: `For ${name}` })
        .getByRole('img'),
    );
});

it('keeps her items when a fourth guardian joins', async () => {
  const { nodes, cards } = await startNewcomers(federation.world, ['Guardian 4'], { inProcess: true });
  const founders = [...federation.nodes];
  (federation.nodes as GuardianNode[]).push(...nodes);
  await time.pass(0);
  const reshareId = await agreeAll(founders, { reason: 'more-guardians', joining: cards });
  await acceptAll(nodes, reshareId);
  await untilStage(federation.nodes, reshareId, 'done');
  await inbox.serve(federation.at(4));
  await steps.goToPath(page, '/backups');
  page = await phone.reopen(page);
  await expect(page.getByText('Protected: 4 of 4 guardians confirmed')).toBeVisible();
  await look('backups');
});

it.each([1, 2, 3, 4])('stops a false claim from the mail of guardian %i', async (index) => {
  await page.close();
  await time.pass(2 * DAY);
  const counts = () => federation.nodes.map((node) => inbox.warningsFrom(node, MAIL).length);
  const expected = counts().map((count) => count + 1);
  const { claimId } = await claimAs(federation, MARRIED, { device: await time.device(), approvedBy: [index] });
  await waitFor("each guardian's warning", () => counts().every((count, at) => count >= expected[at]!));
  page = await steps.vetoFromMail(phone, inbox.warningsFrom(federation.at(index), MAIL).at(-1)!);
  await untilReplicated(federation);
  expect(counts()).toEqual(expected);
  expect((await caseOn(federation, index, claimId)).status).toBe('vetoed');
});

/** Three guardians approve the heir, and match the items whose plan names the heir. */
async function approveAndMatch(claimId: string, heir: IdentityInput): Promise<void> {
  const date = new Date(Date.now() + 100 * DAY).toISOString().slice(0, 10);
  await untilKnown(federation, claimId, [2, 3, 4]);
  for (const index of [2, 3, 4]) await steps.approveHeirs(federation, index, claimId, { dead: MARRIED, heir, date });
  await untilReplicated(federation);
  const { backups } = await caseOn(federation, 4, claimId);
  const own = backups.flatMap(({ backupId, heirs }: Answer) =>
    heirs.named
      .filter(({ sameAs }: Answer) => sameAs === claimId)
      .map(({ digest }: Answer) => ({ backupId, executors: [digest] })),
  );
  for (const index of [2, 3, 4]) await steps.matchHeirs(federation, index, claimId, own, [claimId]);
}

it.each([
  ['Ben', BEN, [SAVINGS, WILL]],
  ['Eva', EVA, [PENSION]],
])('gives %s exactly what she left, after her death', async (name, heir, secrets) => {
  await time.pass(200 * DAY);
  await newPhone(`${federation.home}/#/letter/${letters[name]}`);
  await heading('Check the guardians');
  await page.getByRole('checkbox').check();
  await steps.clickContinue(page);
  await steps.typeHeir(page, heir);
  await press('Send claim');
  await expectText('Call one guardian by');
  await approveAndMatch(page.url().split('/').at(-1)!, heir);
  await expectText('Opens on');
  await passDays(61);
  await typePhrase(name);
  await press(/^Open/);
  const files = page.getByRole('button', { name: 'Save as file' });
  await files.nth(secrets.length - 1).waitFor();
  await expectText(`${secrets.length} of ${secrets.length} opened`);
  await look(`inherited-${name}`);
  const saved = [];
  for (const file of await files.all()) {
    const [download] = await Promise.all([page.waitForEvent('download'), file.click()]);
    saved.push(readFileSync(await download.path(), 'utf8').trim());
  }
  expect(saved.sort()).toEqual(secrets.toSorted());
});

it('found no overflow, axe violation, browser error or external request', () => {
  expect([...reviewer.faults, ...people.flatMap((each) => [...each.pageErrors, ...each.externalRequests])]).toEqual([]);
});
