/** A guardian matches the will of an owner who has nothing else. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { claimAs, untilApproved } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { DEAD as ADA, enrolEstate } from './harness/estate.js';
import { addOperator, hold, launchChromium, Person, Reviewer, signIn, stepUpIfAsked } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
  ]);
  await addOperator(federation.at(1));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('shows whom the will names and that it was renamed, and starts its wait with the second match', async () => {
  const reviewer = new Reviewer();
  const { backupId } = await enrolEstate(federation, { ...ADA, surname: 'Muster' });
  const claim = await claimAs(federation, ADA, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  const met = { backupId, identity: ADA, method: 'in-person', documents: ['passport'] };
  await federation.at(2).post(`/admin/v1/cases/${claim.claimId}/will-match`, met);
  const admin = await signIn(await Person.with(browser), federation.at(1), `/cases/${claim.claimId}`);
  const panel = admin.locator('[data-panel=match-will]');
  await expect(admin.getByText('Another guardian has confirmed that a will')).toBeVisible();
  await expect(panel.getByText('Bruno')).toBeVisible();
  await expect(panel.getByText('First enrolled, under another name')).toBeVisible();
  await expect(panel.getByText('Under this name since')).toBeVisible();
  await panel.getByRole('button', { name: 'Match this will' }).click();
  await panel.getByLabel('Surname').fill(ADA.surname);
  await panel.getByLabel('Given names').fill(ADA.givenNames);
  await panel.getByLabel('Date of birth').fill(ADA.dateOfBirth);
  await panel.getByLabel('Met in person').check();
  await panel.getByLabel('Passport').check();
  await reviewer.look(admin, 'wills-match');
  await hold(admin, 'Hold to sign match');
  await stepUpIfAsked(admin, panel.getByText('The former device can object until'));
  expect(reviewer.faults).toEqual([]);
});
