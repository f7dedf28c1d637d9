// @tier full
/** An override on a claim that has opened one of two backups, and the recovery of the one that a thief replaced. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { commitRenewal, finishRecovery, recover, veto } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import {
  claimAs,
  enrolPerson,
  untilApproved,
  type Person as Owner,
  type TestClaim,
} from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  BrowserTime,
  fillSecondMeeting,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  nextStep,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
let replaced: Owner;
let claim: TestClaim;
let stolenAt: number;
let page: Page;

const expectText = (text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  await time.follow(person);
  return person;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new BrowserTime(federation);
  const first = await enrolPerson(federation, { device: await time.device() });
  replaced = await enrolPerson(federation, first);
  const { device, identity, memorable, backupId } = replaced;
  const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }];
  stolenAt = time.clock.now() + 30_000;
  await time.pass(60_000);
  await commitRenewal(device, { backupId, identity, memorable, secrets, contact: 'thief@example.org' });
  claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  await finishRecovery(
    claim.device,
    await recover(claim.device, { memorable, backup: first.backupId, afterwards: 'nothing' }),
  );
  await veto(device, { claimId: claim.claimId, backupId });
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('offers a second guardian one form for both backups, under a new name too, and none once it has signed', async () => {
  const { identity, backupId } = replaced;
  const body = { backupId, since: stolenAt, identity, method: 'in-person', documents: ['passport'] };
  await federation.at(2).post(`/admin/v1/cases/${claim.claimId}/override`, body);
  await addOperator(federation.at(1), 'paul', 'case-officer');
  page = await signIn(await newPerson(), federation.at(1), `/cases/${claim.claimId}`, 'paul');
  await expectText('This also overrides the key on backup');
  await expectText('First enrolled');
  await reviewer.look(page, 'override-evidence');
  await fillSecondMeeting(page, { ...identity, surname: 'Okafor' }, { former: identity, nextTitle: 'Since when?' });
  await page.getByRole('radio', { name: 'Guardian 2' }).check();
  await nextStep(page, 'Your signature');
  await reviewer.look(page, 'override-former-name');
  await hold(page, 'Hold to sign override');
  await stepUp(page);
  await showSigned(page);
  await expectText('Enough guardians have signed the override.');
  expect(await page.getByText('Override the owner key', { exact: true }).count()).toBe(0);
  await page.close();
});

it('renews the newer version only once the claimant says that she made it', async () => {
  await time.pass(8 * 86_400_000);
  const person = await newPerson();
  page = await importDeviceState(person, federation.home, claim.device);
  const open = async (): Promise<void> => {
    await page.getByLabel('Memorable information', { exact: true }).fill(replaced.memorable);
    await page.getByRole('button', { name: 'Open backup' }).click();
  };
  await goToPath(page, `/claims/${claim.claimId}`);
  await page
    .getByRole('radio', { name: /by device/ })
    .first()
    .check();
  await reviewer.look(page, 'claim-own-version');
  await open();
  await expectText('a thief may have made this version');
  await reviewer.look(page, 'claim-unconfirmed-version');
  page = await person.reopen(page);
  await page
    .getByRole('radio', { name: /by device/ })
    .first()
    .check();
  await page.getByLabel('I made this version myself').check();
  await open();
  await page.getByRole('radio', { name: /^Set / }).last().check();
  await page.getByRole('button', { name: 'Keep these conditions' }).click();
  await expectText('Backup renewed');
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
