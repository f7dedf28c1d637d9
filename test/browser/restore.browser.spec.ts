// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { RESTORE_PIECE_BYTES } from '@wardkeep/operator';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { World } from '../e2e/harness/index.js';
import { addOperator, findUntranslated, launchChromium, Person, Reviewer, typeLogin } from './harness/index.js';

let browser: Browser;
let world: World;

beforeAll(async () => {
  world = new World({ inProcess: true });
  browser = await launchChromium();
});
afterAll(async () => {
  await browser?.close();
  await world?.close();
}, 30_000);

describe('when a fresh node is restored on its setup page', () => {
  it('explains a bad file, uploads a good one in pieces, and lets the old operator sign in', async () => {
    const [old, fresh] = [await world.makeNode({ name: 'Notary Ada' }), await world.makeNode()];
    await Promise.all([old.start(), fresh.start()]);
    await addOperator(old);
    const file = world.path('ada.wkshare');
    const program = join(ROOT, 'apps/guardian/dist/bundle/wardkeep-guardian.js');
    await old.stop();
    execFileSync(process.execPath, [program, 'backup', '--dir', old.folder, '--out', file], { input: '' });
    const share = readFileSync(file, 'utf8');
    // Trailing spaces are ignored, and make the file two pieces long.
    writeFileSync(file, `${share.trimEnd()}${' '.repeat(RESTORE_PIECE_BYTES)}\n`);

    const reviewer = new Reviewer();
    const page = await (await Person.with(browser)).open(fresh.adminUrl);
    const offer = page.getByRole('button', { name: 'Restore from a share file' });
    await expect(offer).toBeVisible();
    await reviewer.look(page, 'restore-offer');
    await offer.click();
    await page.getByLabel('Setup code').fill((await fresh.post('/admin/v1/setup/code')).code);
    await page.getByRole('button', { name: 'Continue' }).click();
    await expect(page.getByRole('button', { name: 'Choose file' })).toBeVisible();
    const submit = async (chosen: string | { name: string; mimeType: string; buffer: Buffer }) => {
      await page.locator('input[type=file]').last().setInputFiles(chosen);
      await page.getByRole('button', { name: 'Restore this guardian' }).click();
    };
    await submit({ name: 'cut.wkshare', mimeType: 'text/plain', buffer: Buffer.from(share.slice(0, -50)) });
    await expect(page.getByText('The share file is incomplete')).toBeVisible();
    await reviewer.look(page, 'restore-failed');

    // The second piece is lost until the progress screen has been checked.
    let [pieces, isCut] = [0, true];
    await page.route('**/setup/restore', (route) =>
      route.request().method() === 'PUT' && ++pieces > 1 && isCut ? route.abort() : route.continue(),
    );
    await submit(file);
    await expect(page.getByText('Waiting for the node to respond')).toBeVisible();
    await reviewer.look(page, 'restore-running');
    isCut = false;
    await expect(page.getByRole('heading', { name: 'Notary Ada is restored' })).toBeVisible();
    await page.getByRole('combobox', { name: 'Language' }).selectOption('es');
    expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
    await reviewer.look(page, 'restore-done-es');
    await page.getByRole('combobox', { name: 'Idioma' }).selectOption('en');
    await page.getByRole('button', { name: 'Continue' }).click();
    await typeLogin(page);
    await expect(page.getByRole('button', { name: 'Account: maria' })).toBeVisible();
    expect(reviewer.faults).toEqual([]);
  });
});
