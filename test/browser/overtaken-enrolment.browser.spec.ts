// @tier full
/** An owner changes her plans while an item is unfinished, or is not on her device. */
import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import {
  enrol,
  nameExecutors,
  changePolicyChecked,
  previewBeneficiaryChange,
  type ClientContext,
} from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { drop, dropResponse, type Fault } from '@wardkeep/testing';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice, newIdentity } from '../e2e/support/claims/index.js';
import { COMMIT, fails, faulty, memorable, secretOf, STAGE } from '../e2e/support/claims/wallets.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';
import { saveBeneficiaries } from './harness/life-event-steps.js';
import { agreeAll, untilStage } from '../e2e/harness/reshares.js';

const CHILDREN = ['Ben', 'Eva'].map((givenNames) => ({
  identity: { surname: 'Keller', givenNames, dateOfBirth: '1998-06-07' },
}));
const reviewer = new steps.Reviewer();
let owner: steps.Person;
let page: Page;
let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

afterEach(async () => {
  await owner.context.close();
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});

async function newOwner() {
  const [device, identity] = [await joinedDevice(federation), newIdentity()];
  const { named, told } = await nameExecutors(device, CHILDREN);
  const request = (label: string) => ({
    identity,
    memorable,
    label,
    inheritance: { phrase: 'four lamps on a quay', policy: { ...DEFAULT_INHERITANCE, executors: named } },
    plan: { ...EMPTY_PLAN, executors: told },
    secrets: [secretOf(label, 'note', 'text')],
  });
  const { backupId } = await enrol(device, request('Passwords'));
  const interrupt = (label: string, fault: Fault) =>
    fails(enrol(faulty(device, fault), request(label)), 'TOO_FEW_GUARDIANS');
  return { device, backupId, request, interrupt };
}

/** No enrolment gets through until the test removes the route. */
async function openPortal(device: ClientContext): Promise<void> {
  owner = await steps.Person.with(browser);
  await owner.context.route('**/v1/enrolments/*', (route) => route.abort());
  page = await steps.importDeviceState(owner, federation.home, device);
}

const press = (name: string) => page.getByRole('button', { name }).click();
const follow = (name: string) => page.getByRole('link', { name }).click();
const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const removeEva = async () => {
  await page.getByRole('button', { name: 'Remove Eva Keller' }).click();
  await saveBeneficiaries(page);
};

it('says that the unfinished backup still names the child, and lets her change it', async () => {
  const { device, backupId, interrupt } = await newOwner();
  await interrupt('Savings', dropResponse(COMMIT));
  await openPortal(device);
  await steps.goToPath(page, `/backups/${backupId}/beneficiaries`);
  await removeEva();
  await expect(page.getByText('They are still named in: Savings')).toBeVisible();
  await reviewer.look(page, 'overtaken-removed');

  await owner.context.unrouteAll();
  await steps.goToPath(page, '/backups');
  await page.getByRole('link', { name: 'Finish now' }).click();
  await expect(page.getByText('It is left to Ben Keller and Eva Keller')).toBeVisible();
  await expect(page.getByText('it finishes by itself')).toBeDetached();
  await reviewer.look(page, 'overtaken-unfinished');
  await page.getByRole('button', { name: 'Finish now' }).click();
  await expect(page.getByRole('heading', { name: 'Letters', level: 1 })).toBeVisible();
  await steps.goToPath(page, '/backups');
  await steps.chooseForItem(page, 'Who gets this?', 'For Ben Keller and Eva Keller');
  await removeEva();
  await expect(page.getByText('They are still named in')).toBeDetached();
});

it('holds back a change of name, and offers an item the conditions that it missed', async () => {
  const { device, backupId, interrupt } = await newOwner();
  await interrupt('Savings', drop(STAGE));
  await openPortal(device);
  await steps.goToPath(page, `/backups/${backupId}/name`);
  await expectText('“Savings” is not finished');
  expect(await page.getByRole('button', { name: 'Continue' }).isDisabled()).toBe(true);
  await steps.goToPath(page, `/backups/${backupId}/family`);
  await page.getByLabel('How many must claim together').selectOption('2');
  await expectText('“Savings” is not finished');
  await press('Save changes');
  await expectText('Plan saved');
  await owner.context.unrouteAll();
  await steps.goToPath(page, '/backups');
  await follow('Finish now');
  await expectText('under the conditions from when you began');
  await expect(page.getByText('it finishes by itself')).toBeDetached();
  await press('Finish now');
  await expectText('This item has your earlier conditions');
  await reviewer.look(page, 'overtaken-conditions');
  await press('Keep its earlier conditions');
  await expectText('Some items need up to 2 heirs');
  await page.reload();
  await follow('Review the new conditions');
  await expectText('These items have different settings: Savings');
  await press('Save changes');
  await expectText('At least 2 heirs must take part');
});

it('shows an old key file the current heirs, and that it lacks an item', async () => {
  const { device, backupId, request } = await newOwner();
  await openPortal(device);
  await enrol(device, request('Savings'));
  const { change, consent } = await previewBeneficiaryChange(device, { backupId, remove: [CHILDREN[1]!.identity] });
  await changePolicyChecked(device, { ...change, consent });
  await steps.goToPath(page, '/inheritance');
  await expectText('this device lacks: 1.');
  await steps.goToPath(page, '/backups');
  await expectText(/^For Ben Keller$/);
  await expectText('this device lacks: 1.');
  await reviewer.look(page, 'overtaken-key-file');
});

it('says after a reshare which attempts have ended, and finishes the one that had arrived', async () => {
  const { device, interrupt } = await newOwner();
  await interrupt('Unsigned', drop(STAGE));
  await interrupt('Undelivered', drop(COMMIT));
  await interrupt('Arrived', dropResponse(COMMIT));
  await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
  await openPortal(device);
  await steps.goToPath(page, '/backups');
  await expect(page.getByRole('button', { name: /^Arrived/ })).toBeVisible();
  const review = (name: string) =>
    page.getByRole('region', { name }).getByRole('link', { name: 'Review this attempt' }).click();
  await review('Undelivered');
  await press('Ask whether they have it');
  await press('Discard this attempt');
  await expectText('What do you want to do?');
  await steps.goToPath(page, '/backups');
  await review('Unsigned');
  await expect(page.getByRole('button', { name: 'Discard this attempt' })).toBeVisible();
  await expectText('this attempt cannot be finished');
  await reviewer.look(page, 'overtaken-reshared');
}, 240_000);
