// @tier full
/** A community bank with 30 members, the default waits, and no mail server. Nobody has anything to remember. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { claimStatus, clientContext, enrol, join, memoryStore, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { type IdentityInput, LIMITS } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { caseOn, claimAs, type TestClaim, untilKnown } from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';

const DAY = 86_400_000;
const SEEDS = {
  mary: 'legal winner thank year wave sausage worth useful legal winner thank yellow',
  joseph: 'letter advice cage absurd amount doctor acoustic avoid letter advice cage above',
  ruth: 'ozone drill grab fiber curtain grace pudding thank cruise elder eight picnic',
  planted: 'scheme spot photo card baby mountain device kick cradle pact join borrow',
  fresh: 'cat swing flag economy stadium alone churn speed unique patch report train',
};
const MEMBERS = ['Otieno', 'Wanjiru', 'Kamau', 'Njeri', 'Mutua', 'Chebet']
  .flatMap((surname) => ['Mary', 'Joseph', 'Ruth', 'Esther', 'Peter'].map((givenNames) => ({ surname, givenNames })))
  .map((name, at) => ({
    identity: { ...name, dateOfBirth: `${1960 + at}-01-01` },
    phone: `+2547123456${String(at).padStart(2, '0')}`,
  }));
type Member = (typeof MEMBERS)[number];
const [MARY, JOSEPH, RUTH, ESTHER, NEIGHBOUR] = MEMBERS as [Member, Member, Member, Member, Member];
const EXECUTOR = { surname: 'Otieno', givenNames: 'Grace', dateOfBirth: '1966-05-04' };
const WORDS = /memorable information|secret phrase|sentence|guess/i;

let browser: Browser;
let federation: RunningFederation;
let time: steps.BrowserTime;
let slips: steps.SlipLink[];
let admin: Page;
const people: steps.Person[] = [];
const reviewer = new steps.Reviewer();

const expectText = (page: Page, text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const expectTitle = (page: Page, name: string) => expect(page.getByRole('heading', { level: 1, name })).toBeVisible();
const slipOf = (member: Member): string => slips[MEMBERS.indexOf(member)]!.link;
const secretsOf = (seed: string) => [{ label: 'Savings', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
const asDialled = ({ phone }: Member): string => phone.replace('+254', '0');
const today = (): string => new Date(time.clock.now()).toISOString().slice(0, 10);

async function newPhone(): Promise<steps.Person> {
  const phone = await steps.Person.with(browser, { viewport: steps.SIZES.phone });
  people.push(phone);
  await time.follow(phone);
  return phone;
}

/** Guardian 1 signs in again afterwards. */
async function passDays(days: number): Promise<void> {
  await admin?.close();
  await time.pass(days * DAY);
  admin = await steps.signIn(await newPhone(), federation.at(1), '/cases');
}

async function enrolFromSlip(member: Member, seed: string): Promise<steps.Person> {
  const phone = await newPhone();
  const page = await phone.open(slipOf(member));
  await steps.enrolFromSlip(page, { seed });
  await page.close();
  return phone;
}

async function showCase(claimId: string): Promise<void> {
  await untilKnown(federation, claimId, [1, 2, 3]);
  await steps.goToPath(admin, `/cases/${claimId}`);
}

/** Guardians 2 and 3 meet the claimant, who states a number if she has one to state. */
async function othersApprove(claimId: string, identity: IdentityInput, stated?: string, more = {}): Promise<void> {
  const match = stated && { grounds: [{ kind: 'contact', stated }], lostAt: 'death' in more ? null : time.clock.now() };
  const approval = { decision: 'approve', identity, method: 'in-person', documents: ['ID card'], match, ...more };
  for (const index of [2, 3]) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, approval);
}

/** Claims on an empty phone, and states her number to three guardians. */
async function claimByNumber(member: Member) {
  const phone = await newPhone();
  const page = await phone.open(federation.home);
  const claimId = await steps.openClaim(page, federation.at(1).url, member.identity);
  const url = page.url();
  await page.close();
  await showCase(claimId);
  await steps.approveAndMatch(admin, member.identity, { contact: asDialled(member) });
  await othersApprove(claimId, member.identity, asDialled(member));
  await waitFor('the wait to begin', async () => (await caseOn(federation, 1, claimId)).progress.stage === 'waiting');
  return { phone, url, claimId };
}

async function expectNothingFor({ device }: TestClaim, outlook: string): Promise<void> {
  expect((await claimStatus(device)).outlook).toBe(outlook);
  await expect(recover(device, {})).rejects.toHaveProperty('code');
}

beforeAll(async () => {
  const policies = { recoveryDelaySeconds: LIMITS.recoveryDelaySeconds };
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4, policies }),
  ]);
  time = new steps.BrowserTime(federation);
  await steps.addOperator(federation.at(1));
  await passDays(0);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('a community without mailboxes', () => {
  let ruthsPhone: steps.Person;
  let marys: Awaited<ReturnType<typeof claimByNumber>>;
  let esthers: typeof marys;
  let namesake: TestClaim;
  let impostor: TestClaim;
  let executor: TestClaim;

  it('gets a slip for each of 30 pasted members', async () => {
    const rows = MEMBERS.map(({ identity, phone }) => [
      identity.givenNames,
      identity.surname,
      identity.dateOfBirth,
      phone,
    ]);
    const list = [['Given names', 'Surname', 'Date of birth', 'Phone'], ...rows].map((row) => row.join('\t'));
    slips = await steps.inviteMembers(admin, list.join('\r\n'));
    expect(slips.map(({ name }) => name)).toEqual(rows.map(([given, surname]) => `${given} ${surname}`));
  });

  it('protects three who type only their seed, and shows that in the table', async () => {
    await enrolFromSlip(MARY, SEEDS.mary);
    await enrolFromSlip(JOSEPH, SEEDS.joseph);
    ruthsPhone = await enrolFromSlip(RUTH, SEEDS.ruth);
    const rows = await steps.readMembers(admin);
    expect(rows).toHaveLength(30);
    const protectedRows = rows.filter(({ isProtected }) => isProtected);
    expect(protectedRows.map(({ name }) => name).sort()).toEqual(['Joseph Otieno', 'Mary Otieno', 'Ruth Otieno']);
    expect(protectedRows).toMatchObject(Array(3).fill({ hasHeir: false, canBeWarned: true }));
  });

  it('lets a neighbour plant a seed under Esther’s name with an open invite, but not with his slip', async () => {
    const planted = { identity: ESTHER.identity, lock: 'name', contact: ESTHER.phone } as const;
    const neighbour = clientContext({ store: memoryStore() });
    await join(neighbour, slipOf(NEIGHBOUR));
    await expect(enrol(neighbour, { ...planted, secrets: secretsOf(SEEDS.planted) })).rejects.toMatchObject({
      code: 'INVITE_OTHER_NAME',
    });
    await enrol(await time.device(), { ...planted, secrets: secretsOf(SEEDS.planted) });
    expect((await steps.readMembers(admin)).find(({ name }) => name === 'Esther Otieno')?.isProtected).toBe(false);
    await passDays(10);
  });

  it('approves a namesake of Mary on her true papers, and matches nothing', async () => {
    namesake = await claimAs(federation, MARY.identity, { device: await time.device() });
    await showCase(namesake.claimId);
    await expect(othersApprove(namesake.claimId, MARY.identity, '0722 000111')).rejects.toThrow('GROUND');
    await othersApprove(namesake.claimId, MARY.identity);
    await steps.fillApproval(admin, MARY.identity);
    await steps.signCase(admin, 'Hold to approve without a match');
  });

  it('matches Mary, who has lost her phone and has no kit, and Esther, on their ID and number', async () => {
    marys = await claimByNumber(MARY);
    esthers = await claimByNumber(ESTHER);
    const { progress } = await caseOn(federation, 1, marys.claimId);
    expect(Math.round((progress.waitEndsAt - time.clock.now()) / DAY)).toBe(7);
  });

  it('lets Ruth stop an impostor who knows her number, after a guardian’s SMS', async () => {
    impostor = await claimAs(federation, RUTH.identity, { device: await time.device() });
    await showCase(impostor.claimId);
    await steps.approveAndMatch(admin, RUTH.identity, { contact: RUTH.phone });
    await othersApprove(impostor.claimId, RUTH.identity, RUTH.phone);
    const task = admin.getByRole('region', { name: 'Tell the owner' });
    const sms = new URL((await task.getByRole('link', { name: /^SMS/ }).getAttribute('href')) ?? '');
    expect(sms.pathname).toBe(RUTH.phone);
    await reviewer.look(admin, 'community-tell');
    await task.getByRole('button', { name: 'I have told them' }).click();
    await task.waitFor({ state: 'detached' });

    const message = sms.searchParams.get('body') ?? '';
    expect(message).toContain('Someone has asked for your backup');
    const link = await ruthsPhone.open(/http\S+$/.exec(message)?.[0] ?? '');
    await link.getByRole('button', { name: 'Pause the claim' }).click();
    await expectText(link, 'The claim is paused');
    const app = await ruthsPhone.open(`${federation.home}/#/backups`);
    await expectText(app, /^Someone is claiming/);
    await steps.hold(app, 'Stop this claim');
    await expectText(app, 'Claim stopped');
  });

  it('matches the appointed executor of Joseph, who has died without a plan', async () => {
    executor = await claimAs(federation, JOSEPH.identity, {
      device: await time.device(),
      heir: { identity: EXECUTOR },
    });
    const { claimId } = executor;
    await untilKnown(federation, claimId, [1, 2, 3]);
    const death = { names: [JOSEPH.identity], date: today(), check: 'register', independent: true };
    await othersApprove(claimId, EXECUTOR, JOSEPH.phone, { death });
    await showCase(claimId);
    const estate = { heir: EXECUTOR, dead: JOSEPH.identity, diedOn: today() };
    await steps.approveHeirAndMatch(admin, estate, { contact: asDialled(JOSEPH) });
    const seen = ['death', 'identity', 'appointment'].map((kind) => ({ kind, digest: null }));
    for (const index of [1, 2, 3]) {
      const { backupId } = await waitFor(
        'the lookup',
        async () => (await caseOn(federation, index, claimId)).backups[0],
      );
      const backups = [{ backupId, persons: [{ personId: claimId, executorDigest: null }] }];
      await federation.at(index).post(`/admin/v1/cases/${claimId}/match`, { seen, backups });
    }
    await waitFor('the wait to begin', async () => (await caseOn(federation, 1, claimId)).progress.stage === 'waiting');
    await expect(recover(executor.device, {})).rejects.toMatchObject({ code: 'NOT_APPROVED' });
  });

  it('gives the namesake and the impostor nothing after the wait and the pause', async () => {
    await passDays(15);
    await expectNothingFor(namesake, 'unmatched');
    expect(await claimStatus(namesake.device)).toMatchObject({ hasUnmatched: true, backups: [] });
    await expectNothingFor(impostor, 'stopped');
  });

  it('gives Mary her seed, and asks her for no words', async () => {
    const page = await marys.phone.open(marys.url);
    await expectTitle(page, 'Open your backup');
    expect(await page.getByRole('textbox').count()).toBe(0);
    expect(await steps.openByName(page)).toBe(SEEDS.mary);
    expect(await page.getByRole('main').innerText()).not.toMatch(WORDS);
    await reviewer.look(page, 'community-recovered');
  });

  it('never adopts the planted seed, and protects Esther’s new one', async () => {
    const page = await esthers.phone.open(esthers.url);
    expect(await steps.openByName(page)).toBe(SEEDS.planted);
    await expectTitle(page, 'Move your money to a new wallet');
    await expectText(page, 'never put money into it');
    await steps.followLink(page, 'I have saved everything');
    await steps.followLink(page, 'Protect my new seed');
    await page.getByRole('button', { name: /^Valley mint, for Esther/i }).click();
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(SEEDS.fresh);
    await steps.clickContinue(page);
    await steps.chooseName(page);
    await page.getByLabel('Phone or email').fill(ESTHER.phone);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await expectTitle(page, 'Your backup is protected');
    const { backups } = await caseOn(federation, 1, esthers.claimId);
    expect(backups.map(({ backupVersion }: { backupVersion: number }) => backupVersion)).not.toContain(2);
  });

  it('gives the executor Joseph’s seed, and asks her for no words', async () => {
    await passDays(50);
    const page = await steps.importDeviceState(await newPhone(), federation.home, executor.device);
    await steps.goToPath(page, `/heirs/${executor.claimId}`);
    await expectTitle(page, 'Ready to open');
    expect(await page.getByRole('textbox').count()).toBe(0);
    expect(await steps.openByName(page)).toBe(SEEDS.joseph);
    await reviewer.look(page, 'community-inherited');
  });

  it('has no fault on any screen', () => {
    expect([...reviewer.faults, ...people.flatMap(({ pageErrors }) => pageErrors)]).toEqual([]);
  });
});
