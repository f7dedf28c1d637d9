// @tier ci
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { launchChromium } from '../browser/harness/chromium.js';
import { plantState } from '../browser/harness/leave-steps.js';
import { serveFolder, type ServedFolder } from '../browser/harness/serve-folder.js';
import { frozenExport, OWNERS, readFixture } from './early-format/fixture.js';

let browser: Browser;
let portal: ServedFolder;
beforeAll(async () => {
  browser = await launchChromium();
  portal = await serveFolder(join(ROOT, 'apps/portal/dist'), []);
}, 60_000);
afterAll(async () => {
  await browser.close();
  await portal.close();
});

describe('the early format in a browser', () => {
  it('opens on the offline emergency page, even for a name that is no longer accepted', async () => {
    const page = await (await browser.newContext({ offline: true })).newPage();
    await page.goto(pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href);
    const files = [1, 3].map((index) => {
      return { name: `${String(index)}-early.wkshare`, mimeType: 'text/plain', buffer: frozenExport(index) };
    });
    await page.locator('input[type=file]').setInputFiles(files);
    await page.getByLabel('Surname').fill(OWNERS.testator.surname);
    await page.getByLabel('Given names').fill(OWNERS.testator.givenNames);
    await page.getByLabel('Date of birth').fill(OWNERS.testator.dateOfBirth);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await page.getByLabel("Owner's memorable information").fill('words of the owner', { timeout: 100_000 });
    await page.getByRole('button', { name: 'Open backup' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: 100_000 }),
      page.getByRole('button', { name: 'Save as file' }).click({ timeout: 100_000 }),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toBe('the will');
  }, 120_000);

  it('is reported by the portal when it is found in browser storage', async () => {
    const page = await browser.newPage();
    await page.goto(portal.url);
    await plantState(page, readFixture('device-state.json.gz').toString());
    await page.reload();
    await expect(page.getByText('This was saved by an early version of Wardkeep')).toBeVisible();
  }, 60_000);
});
