// @tier full
/** The portal undoes another device's deletion only when the owner asks (docs/adr/devices.md). */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { commitRenewal, deleteBackup, enrol, fetchPolicy, memoryStore } from '@wardkeep/client/internal';
import { drop } from '@wardkeep/testing';
import type { Browser } from 'playwright-core';
import { newIdentity, SharedTime } from '../e2e/support/claims/index.js';
import { fails, faulty, memorable, secretOf, STAGE } from '../e2e/support/claims/wallets.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { goToPath, importDeviceState, launchChromium, Person, Reviewer } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('leaves a deleted backup out of her plans, and finishes its renewal only after telling her', async () => {
  const [device, reviewer] = [await new SharedTime(federation).device(), new Reviewer()];
  const request = {
    identity: newIdentity(),
    memorable,
    secrets: [secretOf('Safe', 'note', '1234')],
    inheritance: { phrase: 'a red kite over Chur' },
  };
  const { backupId } = await enrol(device, request);
  const copy = { ...device, store: memoryStore(await device.store.load()) };
  await fails(commitRenewal(faulty(device, drop(STAGE)), { ...request, backupId }), 'TOO_FEW_GUARDIANS');
  await deleteBackup(copy, backupId);

  const page = await importDeviceState(await Person.with(browser), federation.home, device);
  await goToPath(page, '/inheritance');
  await expect(page.getByRole('heading', { name: 'A backup was deleted' })).toBeVisible();
  expect(await page.getByRole('main').getByText('Safe', { exact: true }).count()).toBe(1);
  await reviewer.look(page, 'deleted-elsewhere-plans');
  await goToPath(page, '/backups');
  await expect(page.getByText('were asked to delete this backup')).toBeVisible();
  await reviewer.look(page, 'deleted-elsewhere');
  await page.getByRole('link', { name: 'Finish now' }).click();
  await page.getByRole('button', { name: 'Finish now' }).click();
  await expect(page.getByText('This backup was deleted')).toBeVisible();
  await reviewer.look(page, 'deleted-elsewhere-renewal');
  expect((await fetchPolicy(copy, backupId)).gone).toBe('deleted');

  await page.getByRole('button', { name: 'Finish and keep the backup' }).click();
  await page.waitForURL(/letters/);
  expect((await fetchPolicy(copy, backupId)).gone).toBeUndefined();
  expect(reviewer.faults).toEqual([]);
});
