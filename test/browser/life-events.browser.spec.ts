// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  commitRenewal,
  enrol,
  previewBeneficiaryChange,
  recover,
  takeOverWills,
  fetchPolicy,
  nameExecutors,
  readState,
  type ClientContext,
  type EnrolRequest,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { claimAs, joinedDevice, untilApproved } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  BrowserTime,
  changeName,
  confirmRenewal,
  draftReplacement,
  EXECUTOR_PHRASE,
  findUntranslated,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  renewUnderNewName,
  Reviewer,
  saveBeneficiaries,
  typeMemorable,
  typeNote,
  chooseForItem,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa';
const NOTE = 'under the third stone';
const keller = (givenNames: string) => ({ surname: 'Keller', givenNames, dateOfBirth: '1980-02-02' });

let browser: Browser;
let federation: RunningFederation;
let device: ClientContext;
let owner: Person;
let page: Page;
let time: BrowserTime;
const reviewer = new Reviewer();

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

async function look(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByLabel('Language', { exact: true }).selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await page.getByLabel('Idioma', { exact: true }).selectOption('en');
}

async function leave(label: string, child: string, days: number, more: Partial<EnrolRequest> = {}): Promise<void> {
  const { named, told } = await nameExecutors(device, [{ identity: keller(child) }]);
  await enrol(device, {
    identity: keller('Anna'),
    remembersName: true,
    memorable: MEMORABLE,
    secrets: [{ label, kind: 'note', bytes: SecretBytes.from(utf8(NOTE)) }],
    inheritance: {
      phrase: EXECUTOR_PHRASE,
      policy: { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: days * 86_400 },
    },
    plan: { ...EMPTY_PLAN, executors: told },
    ...more,
  });
}

async function renew(label: string): Promise<void> {
  await renewUnderNewName(page, label);
  await typeNote(page, NOTE);
  await typeMemorable(page, MEMORABLE);
  await page.getByLabel('Secret phrase', { exact: true }).fill(EXECUTOR_PHRASE);
  await confirmRenewal(page);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  device = await joinedDevice(federation);
  await leave('savings', 'Ben', 30);
  await leave('photos', 'Ben', 60);
  await leave('pension', 'Eva', 90);
  owner = await Person.with(browser);
  page = await importDeviceState(owner, federation.home, device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('replaces one child, says when that counts, and keeps each item’s waiting period', async () => {
  await draftReplacement(page, 'Ben Keller', keller('Ida'));
  await expectText('Removed with immediate effect: Ben Keller.');
  await expectText(/^Added from .*: Ida Keller/);
  await look('beneficiaries');
  await saveBeneficiaries(page);
  await expectText('Change the secret phrase');
  await look('beneficiaries-saved');
  const policies = await Promise.all(
    (await readState(device)).backups.map(({ backupId }) => fetchPolicy(device, backupId)),
  );
  expect(
    policies.map(
      ({ plan, paths }) => `${plan!.executors[0]!.identity.givenNames} ${paths.inheritance!.waitingSeconds! / 86_400}`,
    ),
  ).toEqual(['Ida 30', 'Ida 60', 'Eva 90']);
});

it('rejects an unchanged name', async () => {
  await goToPath(page, '/backups');
  await chooseForItem(page, 'Change my name');
  await page.getByRole('button', { name: 'Continue' }).click();
  await expectText('These items already have this name.');
  await look('new-name');
});

it('keeps a half-done change of name across a reload, and prints a kit for each name', async () => {
  await changeName(page, 'Berg');
  await renew('savings');
  await expectText('new name: 1 of 3');
  await page.reload();
  await expectText('one recovery for each name');
  await look('name-halfway');
  await page.getByRole('link', { name: 'Print a new kit' }).click();
  for (const hasText of ['Berg', 'Keller']) await expect(page.getByRole('article').filter({ hasText })).toBeVisible();
});

it('asks for new papers after the last item', async () => {
  await goToPath(page, '/backups');
  await renew('photos');
  await renew('pension');
  await expectText('no longer finds these items');
  await page.getByRole('link', { name: 'Print new letters' }).click();
  await expect(page.getByRole('article').getByText('For Eva Keller')).toBeVisible();
  expect(await page.getByRole('article').filter({ hasText: 'Berg' }).count()).toBe(2);
  await goToPath(page, '/backups');
  await page.getByRole('button', { name: 'I have replaced them' }).click();
  await page.getByText('Changing your name').waitFor({ state: 'detached' });
});

it('asks to renew a will that a recovery brought back after her marriage, before it can name someone new', async () => {
  await page.close();
  time = new BrowserTime(federation);
  const identity = keller('Cleo');
  device = await time.device();
  await leave('savings', 'Eva', 30, { identity });
  await leave('will', 'Ben', 30, { identity, memorable: null });
  device = await time.device();
  await untilApproved(federation, await claimAs(federation, identity, { device, approvedBy: [1, 2] }), [1, 2, 3], 2);
  const { secrets } = await recover(device, { memorable: MEMORABLE });
  const { backupId } = (await readState(device)).backups[0]!;
  await commitRenewal(device, {
    backupId,
    secrets,
    identity: { ...identity, surname: 'Berg' },
    memorable: MEMORABLE,
    inheritance: null,
  });
  await time.pass(31 * 86_400_000);
  const [will] = await takeOverWills(device);
  expect(will?.status).toBe('taken-over');
  expect(
    await previewBeneficiaryChange(device, { backupId: will!.backupId, add: [{ identity: keller('Ida') }] }),
  ).toMatchObject({ needsRenewal: true });
  const newPhone = await Person.with(browser);
  await time.follow(newPhone);
  page = await importDeviceState(newPhone, federation.home, device);
  await draftReplacement(page, 'Ben Keller', keller('Ida'));
  await expectText('Renew your will first');
  expect(await page.getByRole('button', { name: 'Save changes' }).isDisabled()).toBe(true);
  await look('will-first');
  await page.getByRole('link', { name: 'Renew', exact: true }).click();
  await typeNote(page, NOTE);
  await expect(page.getByRole('region', { name: 'Summary' }).getByText(/Berg/i).first()).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Who gets this?' })).toBeVisible();
});

it('says on both phones’ plans which items a recovery has moved, and which it has not', async () => {
  await page.close();
  const identity = keller('Dora');
  device = await time.device();
  await leave('savings', 'Eva', 30, { identity, inheritance: null, plan: EMPTY_PLAN });
  await leave('will', 'Ben', 30, { identity, memorable: null });
  const next = await time.device();
  await untilApproved(
    federation,
    await claimAs(federation, identity, { device: next, approvedBy: [1, 2] }),
    [1, 2, 3],
    2,
  );
  await recover(next, { memorable: MEMORABLE });
  for (const [state, text, offers] of [
    [device, 'Recovered on another device', 0],
    [next, 'still to be restored: 1', 1],
  ] as const) {
    const phone = await Person.with(browser);
    await time.follow(phone);
    page = await importDeviceState(phone, federation.home, state);
    await goToPath(page, '/inheritance');
    await expectText('Add an heir');
    await expectText(text);
    expect(await page.getByRole('link', { name: 'Add to a plan' }).count()).toBe(offers);
  }
  await look('unrestored');
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});
