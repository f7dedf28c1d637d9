// @tier full
/** A backup made on a Persian keyboard, and claimed on an Arabic one. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { enrol } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { approve, caseOn, claimAs, joinedDevice, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { HEIR } from './harness/estate.js';
import {
  addOperator,
  fillApproval,
  goToPath,
  hold,
  launchChromium,
  openClaim,
  Person,
  Reviewer,
  showSigned,
  signIn,
  stepUp,
} from './harness/index.js';

const PERSIAN = { surname: '\u06A9اظم', givenNames: 'حسن', dateOfBirth: '1971-06-09' };
const ARABIC = { ...PERSIAN, surname: '\u0643اظم' };

let browser: Browser;
let federation: RunningFederation;
let admin: Page;
const reviewer = new Reviewer();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true, recoveryDelaySeconds: 0 } }),
  ]);
  await addOperator(federation.at(1));
  const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }];
  await enrol(await joinedDevice(federation), { identity: PERSIAN, memorable: 'the blue boat', secrets });
  admin = await signIn(await Person.with(browser), federation.at(1), '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('approves her spellings in one meeting, but not an impostor’s, and leads her to the backup', async () => {
  const { url } = federation.at(1);
  const portal = await (await Person.with(browser)).open(federation.home);
  const claimId = await openClaim(portal, url, ARABIC);
  await expect(portal.getByText('Read out these words too')).toBeVisible();
  await reviewer.look(portal, 'spellings-words');
  const own = (await caseOn(federation, 1, claimId)).otherSpellings![0]!.claimId;
  const impostor = await claimAs(federation, PERSIAN);
  await untilKnown(federation, impostor.claimId, [1]);

  await goToPath(admin, `/cases/${claimId}`);
  await expect(admin.getByLabel('Approve this too').nth(1)).toBeVisible();
  await admin.getByLabel('Approve this too').first().check();
  await reviewer.look(admin, 'spellings-meeting');
  await fillApproval(admin, ARABIC);
  await hold(admin, 'Hold to approve');
  await stepUp(admin);
  await showSigned(admin);
  const cases = await Promise.all([claimId, own, impostor.claimId].map((id) => caseOn(federation, 1, id)));
  expect(cases.map(({ ownDecision }) => ownDecision)).toEqual(['approve', 'approve', null]);

  await approve(federation, 2, claimId, ARABIC);
  await approve(federation, 2, own, PERSIAN);
  await expect(portal.getByRole('button', { name: 'End this search' })).toBeVisible();
  expect(portal.url()).toContain(own);
  await reviewer.look(portal, 'spellings-found');
  expect(reviewer.faults).toEqual([]);
});

it('claims the other spelling again when she corrects her date of birth', async () => {
  const { url } = federation.at(1);
  const portal = await (await Person.with(browser)).open(federation.home);
  const wrong = await openClaim(portal, url, { ...ARABIC, dateOfBirth: '1972-01-01' });
  await goToPath(portal, `/claims/${wrong}/correct`);
  await portal.getByLabel('Date of birth').fill('1972-01-02');
  await portal.locator('button[type=submit]').click();
  await expect(portal.getByText('Read out these words too')).toBeVisible();
  const corrected = await caseOn(federation, 1, portal.url().split('/').at(-1)!);
  expect(corrected.otherSpellings).toMatchObject([{ identity: { ...PERSIAN, dateOfBirth: '1972-01-02' } }]);
});

it('asks for the name of a deceased once, and offers its other spelling unticked', async () => {
  const { claimId } = await claimAs(federation, ARABIC, { heir: { identity: HEIR, otherNames: [PERSIAN] } });
  await untilKnown(federation, claimId, [1, 2]);
  await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`, {});
  await goToPath(admin, `/cases/${claimId}`);
  await fillApproval(admin, HEIR, 'Verify the death');
  const form = admin.getByRole('main');
  await form.getByLabel('Surname').fill(ARABIC.surname);
  await form.getByLabel('Given names').fill(ARABIC.givenNames);
  await form.getByLabel('Date of birth').fill(ARABIC.dateOfBirth);
  expect(await form.getByLabel('This spelling in the claim').isChecked()).toBe(false);
  await reviewer.look(admin, 'spellings-death');
  expect(reviewer.faults).toEqual([]);
});
