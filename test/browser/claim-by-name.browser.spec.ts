// @tier full
/** Guardians match claims to backups that are locked by a name, and claimants open them without words. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type ClientContext, enrol, nameExecutors, previewRenewal, renew } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type IdentityInput, kitIdOf } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { approve, caseOn, claimAs, joinedDevice, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  approveAndMatch,
  approveHeirAndMatch,
  fillApproval,
  fillGrounds,
  followLink,
  goHome,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  nextStep,
  openBackups,
  openByName,
  openClaim,
  Person,
  Reviewer,
  showDetails,
  signCase,
  signIn,
  stepUpIfAsked,
  typeIdentity,
} from './harness/index.js';
import { daysAgo, DIED, inHerLifetime } from './harness/lifetime.js';

const person = (givenNames: string): IdentityInput => ({ surname: 'Otieno', givenNames, dateOfBirth: '1970-01-01' });
const NUMBER = '+254712345678';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const OTHER_SEED = 'letter advice cage absurd amount doctor acoustic avoid letter advice cage above';
const WORDS = /memorable information|secret phrase|attempt|guess/i;
const DEAD = person('Joseph');
const ROBBED = person('Rose');

let browser: Browser;
let federation: RunningFederation;
let admin: Page;
let robbed: Awaited<ReturnType<typeof enrolByName>>;
const people: Person[] = [];
const reviewer = new Reviewer();

const expectText = (page: Page, text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const expectTitle = (page: Page, name: string) => expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();
const secretsOf = (seed: string) => [{ label: 'Savings', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];

async function newPerson(): Promise<Person> {
  const made = await Person.with(browser);
  people.push(made);
  return made;
}

async function enrolByName(identity: IdentityInput, known?: ClientContext) {
  const device = known ?? (await joinedDevice(federation));
  const { backupId } = await enrol(device, { identity, lock: 'name', contact: NUMBER, secrets: secretsOf(SEED) });
  return { device, backupId };
}

async function showCase(claimId: string): Promise<void> {
  await untilKnown(federation, claimId, [1, 2]);
  await goToPath(admin, `/cases/${claimId}`);
}

async function claimInPortal(identity: IdentityInput): Promise<{ page: Page; claimId: string }> {
  const page = await (await newPerson()).open(federation.home);
  const claimId = await openClaim(page, federation.at(1).url, identity);
  await showCase(claimId);
  return { page, claimId };
}

const matchAt2 = (claimId: string, ground: object): Promise<unknown> =>
  federation.at(2).post(`/admin/v1/cases/${claimId}/backup-match`, { grounds: [ground], lostAt: null });

/** Reloads until the guardians have heard of each other's signatures. */
async function untilTitle(page: Page, title: string): Promise<void> {
  await waitFor(
    `the page “${title}”`,
    async () => {
      await page.reload();
      await page.getByText('History').or(page.getByText('Record of the estate')).first().waitFor();
      return page.getByRole('heading', { level: 1, name: title }).isVisible();
    },
    60_000,
  );
}

beforeAll(async () => {
  await inHerLifetime(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { inheritanceWaitingSeconds: 1 } }),
    ]);
    await enrolByName(DEAD);
    robbed = await enrolByName(ROBBED);
  });
  await addOperator(federation.at(1));
  admin = await signIn(await newPerson(), federation.at(1), '/cases');
  admin.on('dialog', (dialog) => void dialog.accept());
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('a member who enrolled and lost her phone today', () => {
  const identity = person('Mary');
  let backupId: string;
  let claimId: string;
  let page: Page;

  it('is told what to bring', async () => {
    ({ backupId } = await enrolByName(identity));
    ({ page, claimId } = await claimInPortal(identity));
    await expectText(page, 'Bring your kit, or know your backup’s phone number');
    await reviewer.look(page, 'by-name-claim');
  });

  it('shows her guardian neither the number nor the id, and preselects no ground', async () => {
    await approve(federation, 2, claimId, identity);
    await fillApproval(admin, identity);
    await expect(admin.getByRole('button', { name: 'Hold to approve without a match' })).toBeVisible();
    expect(await admin.getByRole('checkbox', { checked: true }).count()).toBe(0);
    await reviewer.look(admin, 'by-name-vote');
    const vote = await textOf(admin);
    await showDetails(admin);
    for (const text of [vote, await textOf(admin)]) {
      for (const hidden of ['712', backupId.slice(0, 8), kitIdOf(backupId)]) expect(text).not.toContain(hidden);
      expect(text).not.toMatch(WORDS);
    }
    await admin.goBack();
  });

  it('signs nothing for a wrong number, and keeps all that was typed', async () => {
    await fillGrounds(admin, { contact: '0712 000111' });
    await expectText(admin, 'On it alone, the claimant must move the money');
    await hold(admin, 'Hold to approve and match');
    await stepUpIfAsked(admin, admin.getByText('That was not enrolled'));
    await reviewer.look(admin, 'by-name-misfit');
    expect(await admin.getByRole('textbox', { name: 'Number or email' }).inputValue()).toBe('0712 000111');
    expect(await admin.getByRole('radio', { name: /^After / }).isChecked()).toBe(true);
    expect((await caseOn(federation, 1, claimId)).ownDecision).toBeNull();
  });

  it('records two grounds with the approval', async () => {
    await fillGrounds(admin, { contact: '0712 345 678', member: true });
    await signCase(admin, 'Hold to approve and match');
    await expectText(admin, /Guardian 1 (?=.*was told the number)(?=.*knows the member)/);
    await expectText(admin, 'stays closed until enough guardians match it');
    await reviewer.look(admin, 'by-name-overview');
  });

  it('tells her that a backup awaits its match', async () => {
    await untilTitle(page, 'Your guardians need one more thing');
    await expectText(page, 'You need no new claim');
    await reviewer.look(page, 'by-name-unmatched');
  });

  it('opens and renews it without words or a doubt', async () => {
    await matchAt2(claimId, { kind: 'kit', code: kitIdOf(backupId) });
    await untilTitle(page, 'Open your backup');
    expect(await textOf(page)).not.toMatch(WORDS);
    await reviewer.look(page, 'by-name-open');
    expect(await openByName(page)).toBe(SEED);
    expect(await textOf(page)).not.toMatch(WORDS);
    // Until she has saved it, a finder of this phone can open it again, and a later claim must doubt it.
    const versions = async () =>
      (await caseOn(federation, 1, claimId)).backups.map((each: { backupVersion: number }) => each.backupVersion);
    expect(await versions()).toEqual([1]);
    await followLink(page, 'I have saved everything');
    await expectTitle(page, 'My backups');
    expect(await versions()).toContain(2);
    await goHome(page);
    await page.getByText('Continue your recovery').waitFor({ state: 'hidden' });
  });
});

it('asks about her heir only once she has saved the seed, and renews after her answer', async () => {
  const [identity, device] = [person('Lydia'), await joinedDevice(federation)];
  const { named, told } = await nameExecutors(device, [{ identity: person('Eva') }]);
  const inheritance = { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } };
  const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact: NUMBER }, executors: told };
  const { backupId } = await enrol(device, { identity, lock: 'name', secrets: secretsOf(SEED), inheritance, plan });
  const { page, claimId } = await claimInPortal(identity);
  await approve(federation, 2, claimId, identity);
  await matchAt2(claimId, { kind: 'member', backupId });
  await approveAndMatch(admin, identity, { member: true });
  await untilTitle(page, 'Open your backup');
  expect(await openByName(page)).toBe(SEED);
  const keep = page.getByRole('button', { name: 'Keep these conditions' });
  expect(await keep.count()).toBe(0);
  await reviewer.look(page, 'by-name-unsaved');
  await followLink(page, 'I have saved everything');
  await expectText(page, 'Are these your conditions?');
  await reviewer.look(page, 'by-name-saved');
  await keep.click();
  await expectTitle(page, 'My backups');
  expect((await caseOn(federation, 1, claimId)).backups).toContainEqual(expect.objectContaining({ backupVersion: 2 }));
});

describe('a member whom guardians match later, on her number alone', () => {
  const identity = person('Ruth');
  let page: Page;

  it('is approved without a match, and then matched from a task', async () => {
    await enrolByName(identity);
    let claimId: string;
    ({ page, claimId } = await claimInPortal(identity));
    await approve(federation, 2, claimId, identity);
    await fillApproval(admin, identity);
    await signCase(admin, 'Hold to approve without a match');
    await expectTitle(admin, 'Match the backup');
    await fillGrounds(admin, { contact: NUMBER, lost: 'never' });
    await reviewer.look(admin, 'by-name-task');
    await signCase(admin, 'Hold to sign match');
    await matchAt2(claimId, { kind: 'contact', stated: NUMBER });
    await expectText(admin, 'The claimant is told to move the money');
  });

  it('sees the seed only to move its money, also after a reload', async () => {
    for (let visit = 1; visit <= 2; visit += 1) {
      await untilTitle(page, 'Open your backup');
      await expectText(page, 'The guardians went by a phone number');
      expect(await openByName(page)).toBe(SEED);
      await expectTitle(page, 'Move your money to a new wallet');
      expect(await textOf(page)).not.toMatch(/renew|Recovery kit|Keep these/i);
      page.once('dialog', (dialog) => void dialog.accept());
    }
    await reviewer.look(page, 'by-name-doubt');
  });

  it('is led to a new seed until she closes the backup', async () => {
    page = await people.at(-1)!.replace(page, federation.home);
    await page.getByRole('link', { name: /to a new wallet/ }).click();
    await followLink(page, 'Protect my new seed');
    await reviewer.look(page, 'by-name-new-seed');
    await page.getByRole('button', { name: /^Valley mint, for Ruth/ }).click();
    await expect(page.getByRole('textbox', { name: 'Wallet seed' })).toBeVisible();
    await goToPath(page, '/backups');
    await hold(page, 'I have moved it all');
    await page.getByRole('link', { name: 'Protect my new seed' }).waitFor({ state: 'hidden' });
    await goHome(page);
    await expectText(page, 'What do you want to do?');
    await page.getByText(/Checking .* for claims/).waitFor({ state: 'hidden' });
    expect(await textOf(page)).not.toMatch(/to a new wallet|Continue your recovery/);
  });
});

it('shows a version from after the loss, and leads to the override', async () => {
  const { device, backupId } = robbed;
  const his = { backupId, identity: ROBBED, lock: 'name', secrets: secretsOf(OTHER_SEED) } as const;
  await renew(device, { ...his, consent: (await previewRenewal(device, his)).consent });
  await showCase((await claimAs(federation, ROBBED)).claimId);
  await fillApproval(admin, ROBBED);
  await fillGrounds(admin, { kit: kitIdOf(backupId).toLowerCase(), lost: daysAgo(3) as `${number}-${string}` });
  await expectText(admin, 'Saved after the loss');
  await reviewer.look(admin, 'by-name-later');
  await signCase(admin, 'Hold to approve and match');
  await reviewer.look(admin, 'by-name-later-overview');
  await followLink(admin, 'Override the owner key');
  await expectTitle(admin, 'Override the owner key');
});

it('records the name that she enrolled under as a former name, on a ground', async () => {
  const [enrolled, present] = [person('Achieng'), person('Grace Achieng')];
  await enrolByName(enrolled);
  const { claimId } = await claimAs(federation, enrolled);
  await showCase(claimId);
  for (const label of ['Met in person', 'We spoke', 'They read me', 'neither pressured'])
    await admin.getByLabel(label).check();
  await nextStep(admin, 'Check their identity');
  await typeIdentity(admin, present);
  for (const label of ['Passport', 'Their face']) await admin.getByLabel(label).check();
  await admin.getByRole('button', { name: 'Their name has changed' }).click();
  const former = admin.getByRole('group', { name: 'Former name', exact: true });
  await former.getByLabel('Surname').fill(enrolled.surname);
  await former.getByLabel('Given names').fill(enrolled.givenNames);
  await former.getByLabel('None: the backup shows').check();
  await reviewer.look(admin, 'by-name-former');
  await nextStep(admin, 'Your vote');
  await expectText(admin, 'tick what shows whose backup this is');
  await fillGrounds(admin, { contact: NUMBER });
  await signCase(admin, 'Hold to approve and match');
  expect((await caseOn(federation, 1, claimId)).votes[0].documents).toContain('former name: contact');
});

it('opens a backup by name, and then asks for the sentence of another', async () => {
  const identity = person('Naomi');
  const memorable = 'the blue boat on the lake';
  const { device, backupId } = await enrolByName(identity);
  await enrol(device, { identity, memorable, secrets: secretsOf(OTHER_SEED) });
  const { page, claimId } = await claimInPortal(identity);
  await approve(federation, 2, claimId, identity);
  await matchAt2(claimId, { kind: 'member', backupId });
  await approveAndMatch(admin, identity, { member: true });
  await untilTitle(page, 'Open your backup');
  await page.getByRole('radio').last().check();
  await reviewer.look(page, 'by-name-mixed');
  expect(await openByName(page)).toBe(SEED);
  await expectText(page, '10 attempts left');
  await openBackups(page, memorable);
  await expectText(page, '2 of 2 restored');
});

it('matches an executor in the meeting of his approval, and tells him to move the money', async () => {
  const heir = person('Peter');
  const { claimId, device } = await claimAs(federation, DEAD, { heir: { identity: heir } });
  await untilKnown(federation, claimId, [2]);
  const death = { names: [DEAD], date: DIED, check: 'register', independent: true };
  const approval = { decision: 'approve', identity: heir, method: 'video', documents: ['passport'], death };
  await federation.at(2).post(`/admin/v1/cases/${claimId}/vote`, approval);
  await showCase(claimId);
  await approveHeirAndMatch(admin, { heir, dead: DEAD, diedOn: DIED }, { contact: NUMBER });
  await expectText(admin, 'Guardian 1 was told the number');
  const page = await importDeviceState(await newPerson(), federation.home, device);
  await goToPath(page, `/heirs/${claimId}`);
  await untilTitle(page, 'The guardians need one more thing');
  await reviewer.look(page, 'by-name-heir-unmatched');
  await matchAt2(claimId, { kind: 'contact', stated: NUMBER });
  await expectTitle(admin, 'Check the backups');
  await admin.getByLabel('This backup belonged').check();
  await nextStep(admin, 'Identify the heirs');
  expect(await textOf(admin)).not.toMatch(WORDS);
  for (const kind of ['identity', 'death', 'appointment']) await admin.getByLabel(`On paper: proof of ${kind}`).check();
  await reviewer.look(admin, 'by-name-heirs');
  await signCase(admin, 'Hold to sign match');
  const [{ seen, backups }] = (await caseOn(federation, 1, claimId)).heirs.matches;
  await federation.at(2).post(`/admin/v1/cases/${claimId}/match`, { seen, backups });
  await untilTitle(page, 'Ready to open');
  expect(await textOf(page)).not.toMatch(WORDS);
  expect(await openByName(page)).toBe(SEED);
  await expectText(page, 'Move any money to a new wallet now');
  await reviewer.look(page, 'by-name-heir-doubt');
});

it('has no fault on any screen', () => {
  expect([...reviewer.faults, ...people.flatMap(({ pageErrors }) => pageErrors)]).toEqual([]);
});
