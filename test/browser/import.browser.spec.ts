// @tier full
/** Importing keys at the app's home: only by her own hand, after a preview, and beside the keys that are there. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { enrol, exportPlainState, exportState, type ClientContext } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { claimAs, enrolPerson, joinedDevice, newIdentity } from '../e2e/support/claims/index.js';
import { ownerWithOldKeyFile } from '../e2e/support/claims/old-key-file.js';
import * as steps from './harness/index.js';

const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let old: ClientContext;
let page: Page;
beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const { phone, request } = await ownerWithOldKeyFile(await joinedDevice(federation));
  await enrol(phone, {
    ...(await request('Savings')),
    inheritance: undefined,
    plan: undefined,
    mail: 'ada@example.org',
  });
  old = phone;
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const pasted = () => page.getByLabel('Or paste its contents');

/** What the browser has stored for the device, read from its database. */
const storedState = (): Promise<unknown> =>
  page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await done(indexedDB.open(name));
      const hasStore = database.objectStoreNames.contains('device');
      const state = hasStore
        ? await done(database.transaction('device').objectStore('device').get('state'))
        : undefined;
      database.close();
      if (state !== undefined) return 'keys';
    }
    return 'nothing';
  });

it('takes keys from no link and no message', async () => {
  const person = await steps.Person.with(browser, { viewport: steps.SIZES.phone });
  const keys = await exportPlainState((await enrolPerson(federation)).device);
  page = await person.open(`${federation.home}/#/move?import=${keys}&text=${keys}&state=${keys}`);
  await pasted().waitFor();
  await page.evaluate((text) => {
    for (const data of [text, { text }, { type: 'import', state: text }]) window.postMessage(data, '*');
  }, keys);
  expect(await pasted().inputValue()).toBe('');
  for (const path of [keys, `/move/${keys}`, `/move/scan?import=${keys}`, `/backups?import=${keys}`]) {
    await page.goto(`${federation.home}/#${path}`);
    await page.getByRole('heading').first().waitFor();
  }
  await steps.goToPath(page, '/move?import');
  expect([await pasted().inputValue(), await storedState()]).toEqual(['', 'nothing']);
});

it('shows what a file holds, and stores nothing until she agrees', async () => {
  const text = await exportState(old, 'legal winner thank year wave sausage');
  const buffer = Buffer.from(`\ufeff${text.replace(/.{76}/g, '$&\r\n')}\r\n`, 'utf16le');
  await page.locator('input[type=file]').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  await page.getByLabel('Passphrase of the file').fill('Legal, winner, thank, year, wave, sausage ');
  await press('Show what it holds');
  for (const fact of [/^Guardians of Valley mint/, /^Rolf Keller, born .*; Eva Keller/, 'ada@example.org', 'Saved on'])
    await expectText(fact);
  await expectText('Your new backups with these guardians will use the imported key');
  await reviewer.look(page, 'import-preview');
  await page.getByLabel('Language').selectOption('es');
  await expectText('¿Todo esto es suyo?');
  await page.getByLabel('Idioma').selectOption('en');
  await press('Do not import');
  expect(await storedState()).toBe('nothing');
});

it('calls the move done only once a check-up has succeeded', async () => {
  await page.context().route('**/v1/owner/check-up', (route) => route.abort());
  await steps.confirmImport(page);
  await expectText('Do not erase the old copy of your Wardkeep keys');
  await reviewer.look(page, 'import-unfinished');
  expect(await storedState()).toBe('keys');
  await page.context().unrouteAll();
  await press('Check again');
  await expectText('You can erase the keys on the old device or at the old address');
  await reviewer.look(page, 'import-done');
});

it('warns of other guardians and of a recovery, and keeps the keys that it has', async () => {
  const other = await RunningFederation.found({ inProcess: true, guardians: 3 });
  try {
    const { device } = await claimAs(other, newIdentity());
    await steps.goHome(page);
    await steps.goToPath(page, '/move?import');
    await pasted().fill(await exportPlainState(device));
    await press('Show what it holds');
    await expectText('These are not the guardians that this device knows');
    await expectText('This device will take it for yours');
    await reviewer.look(page, 'import-other-guardians');
    await press('Import keys');
    await expectText('The move is done');
    await steps.goToPath(page, '/backups');
    await expectText('Savings');
  } finally {
    await other.close();
  }
}, 120_000);

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
