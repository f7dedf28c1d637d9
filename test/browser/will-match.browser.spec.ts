// @tier full
/** A guardian matches the will of an owner who has nothing else. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { claimAs, untilApproved } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { DEAD as ADA, enrolEstate } from './harness/estate.js';
import {
  addOperator,
  fillSecondMeeting,
  hold,
  launchChromium,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';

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
  const panel = admin.getByRole('main');
  await expect(admin.getByText('Another guardian has confirmed that a will')).toBeVisible();
  await expect(panel.getByText('Bruno')).toBeVisible();
  await expect(panel.getByText('First enrolled, under another name')).toBeVisible();
  await expect(panel.getByText('Under this name since')).toBeVisible();
  await expect(admin.getByText(/, named on \w+ \d/)).toBeVisible();
  await fillSecondMeeting(admin, ADA);
  await reviewer.look(admin, 'wills-match');
  await hold(admin, 'Hold to sign match');
  await stepUp(admin);
  await showSigned(admin);
  await expect(panel.getByText('The former device can object until')).toBeVisible();
  expect(reviewer.faults).toEqual([]);
});
