// @tier full
/** Guardians accept a backup for two children, but their responses are lost. The owner then removes one child. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { enrol, nameExecutors } from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { dropResponse } from '@wardkeep/testing';
import type { Browser } from 'playwright-core';
import { joinedDevice, newIdentity } from '../e2e/claims/index.js';
import { COMMIT, fails, faulty, memorable, secretOf } from '../e2e/claims/wallets.js';
import { RunningFederation } from '../e2e/harness/index.js';
import * as steps from './harness/index.js';
import { saveBeneficiaries } from './harness/life-event-steps.js';

const CHILDREN = ['Ben', 'Eva'].map((givenNames) => ({
  identity: { surname: 'Keller', givenNames, dateOfBirth: '1998-06-07' },
}));
const reviewer = new steps.Reviewer();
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

it('says that the unfinished backup still names the child, and lets her change it', async () => {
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
  await fails(enrol(faulty(device, dropResponse(COMMIT)), request('Savings')), 'TOO_FEW_GUARDIANS');
  const owner = await steps.Person.with(browser);
  await owner.context.route('**/enrolments/commit', (route) => route.abort());
  const page = await steps.importDeviceState(owner, federation.at(1).url, device);
  const removeEva = async () => {
    await page.getByRole('button', { name: 'Remove Eva Keller' }).click();
    await saveBeneficiaries(page);
  };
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
  expect([...reviewer.faults, ...owner.pageErrors]).toEqual([]);
});
