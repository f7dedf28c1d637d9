// @tier full
/** The admin app says what its node really holds. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { veto, withdrawClaim } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { caseOn, claimAs, enrolPerson, reject, untilKnown } from '../e2e/support/claims/index.js';
import { addOperator, goToPath, launchChromium, Person, Reviewer, signIn } from './harness/index.js';

const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let page: Page;

const expectText = (text: string) => expect(page.getByText(text).first()).toBeVisible();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1));
  page = await signIn(await Person.with(browser), federation.at(1), '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it("names a colleague's rejection, and keeps the owner's veto in view after a withdrawal", async () => {
  const owner = await enrolPerson(federation);
  const { claimId, device } = await claimAs(federation, owner.identity, { approvedBy: [1] });
  await untilKnown(federation, claimId, [1, 2, 3]);
  await reject(federation, 2, claimId);
  await waitFor('the rejection', async () => (await caseOn(federation, 1, claimId)).rejections === 1);
  await goToPath(page, `/cases/${claimId}`);
  await expectText('Another guardian rejected this claim');
  expect(await page.getByText(/objects|It may be the owner/).count()).toBe(0);
  await reviewer.look(page, 'case-rejection');
  await veto(owner.device, { claimId, backupId: owner.backupId });
  await withdrawClaim(device);
  await expectText('The claimant withdrew this claim');
  await expectText('An owner has vetoed this claim');
  await reviewer.look(page, 'case-withdrawn-veto');
});

it('is not green while no guardian can send mail and no backup is in a copy', async () => {
  await goToPath(page, '/conditions');
  await expectText('No guardian can email owners');
  await expectText('No backup is known to be safe from fire');
  expect(await page.getByText('No problems found').count()).toBe(0);
  await reviewer.look(page, 'health-shortfalls');
});

it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));
