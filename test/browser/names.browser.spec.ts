// @tier full
/** A married owner's recovery, and an inheritance under her former name. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Locator, Page } from 'playwright-core';
import { caseOn, claimAs, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { DEAD as MAIDEN, enrolEstate, HEIR } from './harness/estate.js';
import {
  addOperator,
  approveHeirs,
  fillApproval,
  fillFormerName,
  followLink,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  nextStep,
  openClaim,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
  stepUpIfAsked,
} from './harness/index.js';
import { DIED, inHerLifetime } from './harness/lifetime.js';

const MARRIED = { ...MAIDEN, surname: 'Okafor' };

let browser: Browser;
let federation: RunningFederation;
let admin: Page;
const reviewer = new Reviewer();
const text = (page: Page, wanted: string): Locator => page.getByText(wanted).first();

beforeAll(async () => {
  await inHerLifetime(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
    ]);
    await enrolEstate(federation);
  });
  await addOperator(federation.at(1));
  admin = await signIn(await Person.with(browser), federation.at(1), '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('leads a guardian from a married claimant’s passport to her former name', async () => {
  const { url } = federation.at(1);
  const portal = await (await Person.with(browser)).open(federation.home);
  const claimId = await openClaim(portal, url, MAIDEN);
  await expect(text(portal, 'any proof of a new name')).toBeVisible();
  await reviewer.look(portal, 'names-owner');
  await portal.close();
  await goToPath(admin, `/cases/${claimId}`);
  await fillApproval(admin, MARRIED);
  await hold(admin, 'Hold to approve');
  await stepUp(admin);
  await expect(text(admin, 'choose “Their name has changed”')).toBeVisible();
  await followLink(admin, 'Back');
  await fillFormerName(admin, MAIDEN);
  await reviewer.look(admin, 'names-former');
  await nextStep(admin, 'Your vote');
  await hold(admin, 'Hold to approve');
  await showSigned(admin);
  await expect(text(admin, 'Ada Maria Sample → Ada Maria Okafor')).toBeVisible();
  expect((await caseOn(federation, 1, claimId)).ownDecision).toBe('approve');
  expect(reviewer.faults).toEqual([]);
});

it('tells the heir which name needs proof, and finds the will once guardians confirm it', async () => {
  const { claimId, device } = await claimAs(federation, MARRIED, { heir: { identity: HEIR, otherNames: [MAIDEN] } });
  await untilKnown(federation, claimId, [1, 2, 3]);
  await approveHeirs(federation, 2, claimId, { dead: MARRIED, heir: HEIR, date: DIED });
  await goToPath(admin, `/cases/${claimId}`);
  await fillApproval(admin, HEIR, 'Verify the death');
  await expect(admin.getByRole('group', { name: 'Name 2', exact: true })).toBeVisible();
  await reviewer.look(admin, 'names-vote');
  await approveHeirs(federation, 1, claimId, { dead: MARRIED, heir: HEIR, date: DIED });

  const portal = await importDeviceState(await Person.with(browser), federation.home, device);
  await goToPath(portal, `/heirs/${claimId}`);
  await expect(portal.getByRole('heading', { name: 'A name needs proof' })).toBeVisible();
  await expect(text(portal, 'Not searched yet: Ada Maria Sample')).toBeVisible();
  await reviewer.look(portal, 'names-heir');

  await expect(text(admin, 'Ask the claimant for proof')).toBeVisible();
  await nextStep(admin, 'Copy the name');
  const panel = admin.getByRole('main');
  await panel.getByLabel('Surname').fill(MAIDEN.surname);
  await panel.getByLabel('Given names').fill(MAIDEN.givenNames);
  await panel.getByLabel('Date of birth').fill(MAIDEN.dateOfBirth);
  await panel.getByLabel('Marriage or partnership certificate').check();
  await reviewer.look(admin, 'names-confirm');
  await hold(admin, 'Hold to confirm name');
  await stepUpIfAsked(admin, text(admin, 'Name confirmed'));
  await showSigned(admin);
  await expect(text(admin, 'Not searched: confirmed by 1 of 2')).toBeVisible();
  await admin.goBack();
  await federation
    .at(2)
    .post(`/admin/v1/cases/${claimId}/name-confirmation`, { identity: MAIDEN, proof: 'civil-record' });
  await expect(admin.getByLabel('This backup belonged to the deceased')).toBeVisible();
  await portal.reload();
  await expect(portal.getByRole('heading', { name: 'Your claim is approved' })).toBeVisible();
  expect(reviewer.faults).toEqual([]);
});
