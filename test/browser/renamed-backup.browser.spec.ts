// @tier full
/** The lost phone renames the second of two backups while the owner recovers the first. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { claimStatus, commitRenewal, confirmOwnClaim, finishRecovery, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser } from 'playwright-core';
import {
  caseOn,
  claimAs,
  enrolPerson,
  untilApproved,
  type Person as Owner,
  type TestClaim,
} from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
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

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let time: BrowserTime;
let second: Owner;
let claim: TestClaim;
let stolenAt: number;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  time = new BrowserTime(federation);
  const first = await enrolPerson(federation, { device: await time.device() });
  second = await enrolPerson(federation, first);
  const { device, identity, memorable, backupId } = second;
  claim = await claimAs(federation, identity, { device: await time.device(), approvedBy: [1, 2] });
  stolenAt = time.clock.now();
  await untilApproved(federation, claim, [1, 2, 3], 2);
  const recovered = await recover(claim.device, { memorable, backup: first.backupId });
  const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }];
  await confirmOwnClaim(device, claim.claimId);
  await commitRenewal(device, { backupId, identity: { ...identity, surname: 'Okafor' }, memorable, secrets });
  await finishRecovery(claim.device, recovered);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('keeps the claim, still counts the backup, and tells her to call a guardian', async () => {
  expect((await claimStatus(claim.device)).progress).toMatchObject({ restored: 1, total: 2, isLockedOut: false });
  const page = await importDeviceState(await Person.with(browser), federation.home, claim.device);
  await goToPath(page, `/claims/${claim.claimId}`);
  await expect(page.getByText('A backup was moved to another name')).toBeVisible();
  await reviewer.look(page, 'claim-renamed');
  await page.close();
});

it('shows a guardian the date of the renaming, and offers an override', async () => {
  await addOperator(federation.at(1), 'paul', 'case-officer');
  const page = await signIn(
    await Person.with(browser),
    federation.at(1),
    `/cases/${claim.claimId}?show=backups`,
    'paul',
  );
  const row = page.getByRole('listitem').filter({ hasText: 'Moved to another name' });
  await expect(row.getByText('Override the owner key', { exact: true })).toBeVisible();
  await reviewer.look(page, 'case-renamed');
  await page.close();
});

it('restores her version after an override', async () => {
  const { identity, memorable, backupId } = second;
  const body = { backupId, identity, since: stolenAt, method: 'in-person', documents: ['passport'] };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claim.claimId}/override`, body);
  for (const index of [1, 2, 3])
    await waitFor('the overrides', async () => (await caseOn(federation, index, claim.claimId)).overrides.length >= 2);
  await time.pass(8 * 86_400_000);
  const recovered = await recover(claim.device, { memorable, backup: backupId, afterwards: 'install' });
  expect(recovered).toMatchObject({ backupId, backupVersion: 1 });
  expect((await claimStatus(claim.device)).progress).toMatchObject({ restored: 2, total: 2, isLockedOut: true });
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
