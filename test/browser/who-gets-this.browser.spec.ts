// @tier full
/** One wallet for two children: named once, enrolled once, and inherited by each. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { openClaim, recover } from '@wardkeep/client/internal';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { caseOn, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { type Answer, RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';

const DAY = 86_400_000;
const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };
const BEN = { ...ANNA, givenNames: 'Ben', dateOfBirth: '1998-06-07' };
const EVA = { ...ANNA, givenNames: 'Eva', dateOfBirth: '2004-08-09' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: steps.BrowserTime;
let owner: steps.Person;
let page: Page;
let walletPhrase: string;

const press = (name: string) => page.getByRole('button', { name }).click();
const tick = (name: string) => page.getByRole('checkbox', { name });

async function expectPlainPage(name: string): Promise<void> {
  await expect(page.getByRole('heading', { name, level: 1 })).toBeVisible();
  expect(await steps.findJargon(page)).toEqual([]);
  await page.locator('header select').selectOption('es');
  await expect(page.getByRole('heading', { name, level: 1 })).toBeDetached();
  expect(await steps.findJargon(page)).toEqual([]);
  await page.locator('header select').selectOption('en');
  await expect(page.getByRole('heading', { name, level: 1 })).toBeVisible();
}

async function copyPhrase(): Promise<string> {
  const phrase = (await page.getByRole('list', { name: 'Secret phrase' }).getByRole('listitem').allTextContents()).join(
    ' ',
  );
  await page.getByLabel('Type it back').fill(phrase);
  return phrase;
}

async function reviewNote(): Promise<void> {
  await steps.typeNote(page, 'under the third stone');
  await steps.typeMemorable(page, MEMORABLE);
  await expect(page.getByRole('heading', { name: 'Who gets this?' })).toBeVisible();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new steps.BrowserTime(federation);
  owner = await steps.Person.with(browser);
  page = await owner.open(federation.home);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('takes the seed and the memorable information once, and then both children', async () => {
  await expectPlainPage('What do you want to do?');
  await page.getByRole('link', { name: /^Protect a secret/ }).click();
  await expectPlainPage('Enter your invite');
  await steps.enterInvite(page, (await federation.createInvite()).code, ANNA);
  await expectPlainPage('What do you want to protect?');
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEED);
  await steps.clickContinue(page);
  await expectPlainPage('One last step');
  await steps.typeMemorable(page, MEMORABLE);
  await reviewer.look(page, 'who-nobody');
  for (const child of [BEN, { ...EVA, givenNames: 'Eve' }, BEN]) await steps.addPerson(page, child);
  await press('Edit Eve Keller');
  await expect(page.getByRole('button', { name: 'Protect it now' })).toBeDetached();
  await steps.typeIdentity(page, EVA);
  await press('Use these details');
  await expectPlainPage('One last step');
  expect(await tick('Keller').count()).toBe(2);
  await reviewer.look(page, 'who-two');
});

it('refuses so many guardians as beneficiaries that too few could vote', async () => {
  const selects = await page.getByLabel('one of your guardians?').all();
  for (const [at, select] of selects.entries()) await select.selectOption(String(at + 1));
  await expect(page.getByText('Too few guardians would be left')).toBeVisible();
  expect(await page.getByRole('button', { name: 'Protect it now' }).isDisabled()).toBe(true);
  for (const select of selects) await select.selectOption('');
});

it('finishes after a lost signal and a closed tab with nothing typed again, and prints two letters', async () => {
  walletPhrase = await copyPhrase();
  const stage = `**${PUBLIC_API.stage.path}`;
  await owner.context.route(stage, (route) => route.abort());
  await press('Protect it now');
  await expect(page.getByRole('button', { name: 'Finish now' })).toBeVisible();
  page = await owner.replace(page);
  await owner.context.unroute(stage);
  await page.goto(`${federation.home}/#/backups`);
  await page.getByRole('link', { name: /is protected now/ }).click();
  for (const name of ['Ben', 'Eva'])
    await expect(page.getByRole('article').getByText(`For ${name} Keller`)).toBeVisible();
  await expectPlainPage('Letters');
});

it('uses no technical words on the kit or the family pages', async () => {
  await steps.goToPath(page, '/backups');
  await page.getByRole('link', { name: 'Recovery kit' }).click();
  await expect(page.getByText('genuine copy of this app')).toBeVisible();
  await expectPlainPage('Recovery kit');
  for (const [link, title] of [
    ['Who gets this?', 'Who gets this?'],
    ['Inheritance conditions', 'Release conditions'],
    ['Change or renew', 'Change or renew'],
  ] as const) {
    await steps.goToPath(page, '/backups');
    await steps.chooseForItem(page, link);
    await expectPlainPage(title);
  }
  await steps.goToPath(page, '/inheritance');
  await expectPlainPage('Inheritance plan');
});

it('offers the children for the next item, keeps them over a reload, and asks for the phrase that they have', async () => {
  await steps.goToPath(page, '/protect');
  await press('Valley mint');
  await reviewNote();
  expect(await page.getByRole('checkbox', { name: 'Keller', checked: true }).count()).toBe(0);
  await tick('Eva Keller').check();
  await expect(page.getByText('you gave Eva Keller before will not open this item')).toBeVisible();
  await tick('Ben Keller').check();
  page.once('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await reviewNote();
  await page.getByLabel('Secret phrase', { exact: true }).fill(walletPhrase);
  await press('Protect it now');
  await expect(
    page.getByRole('region', { name: 'Ben Keller and Eva Keller' }).getByText('Note', { exact: true }),
  ).toBeVisible();
});

it('starts a plan with two people who must claim together', async () => {
  await page.getByRole('link', { name: 'Add an heir' }).click();
  await steps.typeIdentity(page, { ...BEN, givenNames: 'Tom' });
  await reviewer.look(page, 'who-first');
  await press('Add another person');
  await steps.typeIdentity(page, { ...EVA, givenNames: 'Ida' });
  await press('Use these details');
  await page.getByLabel('How many must claim together').selectOption('2');
  await steps.clickContinue(page);
  await press('Valley mint');
  await reviewNote();
  await copyPhrase();
  await press('Protect it now');
  await expect(page.getByRole('article').filter({ hasText: 'For Ida Keller' })).toBeVisible();
  await steps.goToPath(page, '/backups');
  await steps.chooseForItem(page, 'Who gets this?', 'For Tom Keller and Ida Keller');
  expect(await page.getByLabel('How many must claim together').inputValue()).toBe('2');
  await page.close();
});

it.each([BEN, EVA])('gives the wallet to $givenNames on a claim of their own, one after the other', async (heir) => {
  await time.pass(10 * DAY);
  const device = await time.device();
  const { claimId } = await openClaim(device, { identity: ANNA, heir: { identity: heir } });
  await untilKnown(federation, claimId, [1, 2, 3]);
  const date = new Date(Date.now() + 5 * DAY).toISOString().slice(0, 10);
  for (const index of [1, 2]) await steps.approveHeirs(federation, index, claimId, { dead: ANNA, heir, date });
  await untilReplicated(federation);
  const theirs = (await caseOn(federation, 1, claimId)).backups.flatMap(({ backupId, heirs }: Answer) =>
    heirs.named
      .filter(({ sameAs }: Answer) => sameAs === claimId)
      .map(({ digest }: Answer) => ({ backupId, executors: [digest] })),
  );
  for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, theirs, [claimId]);
  await untilReplicated(federation);
  await time.pass(61 * DAY);
  const texts = [];
  for (const { backupId } of theirs) {
    const { secrets } = await recover(device, { claimId, backup: backupId, memorable: walletPhrase });
    texts.push(...secrets.map(({ bytes }) => new TextDecoder().decode(bytes.reveal())));
  }
  expect(texts.sort()).toEqual([SEED, 'under the third stone']);
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});
