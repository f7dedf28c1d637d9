// @tier full
/** The guardians' and claimants' screens after an owner has changed the beneficiary or deleted a backup. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { changePolicy, deleteBackup, nameExecutors, recover, withdrawClaim } from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { approveHeirs, matchHeirs } from '../e2e/support/claims/heirs.js';
import { claimAs, type TestClaim } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { DEAD, enrolEstate } from './harness/estate.js';
import {
  addOperator,
  BrowserTime,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  signIn,
} from './harness/index.js';

const FRIEND = { surname: 'Keller', givenNames: 'Emil', dateOfBirth: '1950-03-04' };
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
let estate: Awaited<ReturnType<typeof enrolEstate>>;

const expectText = (page: Page, text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  await time.follow(person);
  return person;
}

/** The owner dies three days later. The friend claims, two guardians approve, and one of them opens the case. */
async function openCase(operator: string): Promise<[TestClaim, Page]> {
  await time.pass(3 * 86_400_000);
  const diedOn = new Date(time.clock.now()).toISOString().slice(0, 10);
  const claim = await claimAs(federation, DEAD, { heir: { identity: FRIEND }, device: await time.device() });
  await approveHeirs(federation, [1, 2], { claimId: claim.claimId, dead: DEAD, heir: FRIEND, diedOn });
  await addOperator(federation.at(1), operator, 'case-officer');
  return [claim, await signIn(await newPerson(), federation.at(1), `/cases/${claim.claimId}`, operator)];
}

async function openPortal({ device, claimId }: TestClaim): Promise<Page> {
  const page = await importDeviceState(await newPerson(), federation.home, device);
  await goToPath(page, `/heirs/${claimId}`);
  return page;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
  ]);
  time = new BrowserTime(federation);
  const { device, backupId } = await enrolEstate(federation);
  estate = { device: { ...device, clock: time.clock }, backupId };
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('shows guardians a pending change, and tells the new beneficiary when to claim again', async () => {
  const { device, backupId } = estate;
  const { named, told } = await nameExecutors(device, [{ identity: FRIEND, contact: '' }]);
  const paths = { inheritance: { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: 3600 } };
  await changePolicy(device, { backupId, paths, plan: { ...EMPTY_PLAN, executors: told } });
  const [claim, admin] = await openCase('paul');
  await expectText(admin, 'Emil Keller, born March 4, 1950 (named too recently for this claim)');
  await expectText(admin, 'Bruno Sample, born May 1, 1960 (no longer named)');
  await reviewer.look(admin, 'case-pending-change');
  await admin.close();

  await matchHeirs(federation, [1, 2], claim.claimId, [backupId]);
  const portal = await openPortal(claim);
  await expectText(portal, 'This claim came too early');
  await expectText(portal, 'start a new claim on or after');
  await reviewer.look(portal, 'heirs-too-early');
  await portal.close();
  await withdrawClaim(claim.device);
});

it('shows a deletion to guardians, who can override it, to the owner’s other device, and to the heir', async () => {
  const owner = await importDeviceState(await newPerson(), federation.home, estate.device);
  await deleteBackup(estate.device, estate.backupId);
  await owner.goto(federation.home);
  await expectText(owner, 'received a request to delete it');
  await reviewer.look(owner, 'start-deleted');
  await goToPath(owner, '/backups');
  await expectText(owner, 'The guardians were asked to delete this backup');
  await reviewer.look(owner, 'backups-deleted');
  await owner.close();
  await time.pass(31 * 86_400_000);
  const [claim, admin] = await openCase('rita');
  await admin.getByText('More actions').click();
  await admin.getByRole('main').getByRole('link', { name: 'Backups', exact: true }).click();
  await expectText(admin, 'Deleted with the owner key on');
  await expect(admin.getByRole('link', { name: 'Override the owner key' })).toBeVisible();
  await reviewer.look(admin, 'case-deleted');

  const portal = await openPortal(claim);
  await expectText(portal, 'A backup was deleted');
  await reviewer.look(portal, 'heirs-deleted');
  await expect(recover(claim.device, {})).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND', unavailable: 'deleted' });
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
