// @tier full
/** What a second event does to the screens of a first backup. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { recover } from '@wardkeep/client/internal';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import * as claims from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';
import { leaveItem } from './harness/leave-item.js';

const JON = { surname: 'Okello', givenNames: 'Jon', dateOfBirth: '1988-03-14' };
const MEMORABLE = 'the blue boat at Jinja';
const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let page: Page;

const sees = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name }).click();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when her tab stays on the success, and someone else recovers her only backup', () => {
  let claim: claims.TestClaim;

  it('warns of the claim there', async () => {
    page = await (await steps.Person.with(browser)).open(federation.home);
    await steps.enrolNote(page, federation.plainInvite(), { identity: JON, memorable: MEMORABLE, note: 'a note' });
    claim = await claims.claimAs(federation, JON, { approvedBy: [1, 2] });
    await claims.untilReleasable(claim);
    await page.reload();
    await sees('Someone is trying to recover your backup');
    await reviewer.look(page, 'success-with-claim');
  });

  it('no longer calls the backup protected once it is opened', async () => {
    await recover(claim.device, { memorable: MEMORABLE, afterwards: 'nothing' });
    await claims.untilReplicated(federation);
    await page.reload();
    await sees('move your funds to a new wallet');
    await expect(page.getByText('Your backup is protected')).toBeDetached();
    await reviewer.look(page, 'opened-with-veto');
  });

  it('lets her stop the claim before it takes the backup over, and keeps the warning', async () => {
    await press('Stop this claim');
    await press('Yes, go ahead');
    await sees('Claim stopped');
    await claims.untilReplicated(federation);
    await expect(recover(claim.device, { memorable: MEMORABLE })).rejects.toMatchObject({ code: 'CLAIM_CLOSED' });
    await page.reload();
    await sees('move your funds to a new wallet');
    await sees('Opened on another device');
  });

  it('says in a renewal that the secret has been seen', async () => {
    await page.getByRole('link', { name: 'Change or renew' }).click();
    await press('Start');
    await sees('Renewing does not take it back.');
  });

  it('ends the warning once she says that she has moved her funds', async () => {
    await steps.goHome(page);
    await steps.goToPath(page, '/backups');
    await press('I have moved them');
    await expect(page.getByText('move your funds to a new wallet')).toBeDetached();
    await page.reload();
    await sees('My backups');
    await expect(page.getByText('move your funds to a new wallet')).toBeDetached();
  });

  it('says that a second backup under a corrected name leaves the first under the old one', async () => {
    await steps.goHome(page);
    await steps.goToPath(page, '/protect');
    await press('Valley mint');
    await page.getByRole('textbox', { name: 'Wallet seed' }).fill(`0x${'e8f32e723decf405'.repeat(4)}`);
    await sees('Compare them with your original.');
    await expect(page.getByRole('list', { name: 'Your seed words' })).toBeDetached();
    await steps.typeNote(page, 'another note');
    await steps.correctName(page, { ...JON, givenNames: 'John' });
    await sees('which are stored under Jon Okello');
  });
});

it('says who still inherits while the renewal that removes him waits for a guardian', async () => {
  const device = await claims.joinedDevice(federation);
  const people = [{ surname: 'Keller', givenNames: 'Ben', dateOfBirth: '1990-01-02' }];
  const owner = claims.newIdentity();
  const backupId = await leaveItem(device, { owner, people, label: 'Savings', remembersName: true });
  page = await steps.importDeviceState(await steps.Person.with(browser), federation.home, device);
  await page.context().route(`${federation.at(3).url}${PUBLIC_API.stage.path}`, (route) => route.abort());
  await steps.goToPath(page, `/backups/${backupId}/change`);
  await press('Start');
  await steps.typeNote(page, 'a note');
  await steps.typeMemorable(page, MEMORABLE);
  await page.getByRole('checkbox', { name: 'Ben Keller' }).uncheck();
  await steps.confirmRenewal(page);
  await sees('It is still left to Ben Keller.');
  await sees('before your changes take effect');
  await reviewer.look(page, 'removal-unfinished');
  await steps.goToPath(page, '/backups');
  await page.getByRole('heading', { name: 'My backups' }).waitFor();
  await sees('It is still left to Ben Keller.');
});

it('found no overflow or axe violation', () => expect(reviewer.faults).toEqual([]));
