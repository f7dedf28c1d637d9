// @tier full
import { expect, test } from '@jest/globals';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import { launchChromium, Person } from './harness/index.js';

test('a masked field keeps every pasted line, joined as a person would type them', async () => {
  const browser = await launchChromium();
  try {
    const person = await Person.with(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
    const page = await person.open(pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href);
    const field = page.locator('input[type=password]');
    await field.fill('the ');
    await page.evaluate(() => navigator.clipboard.writeText('red canoe \r\n\r\nof Uncle Ben\n'));
    await field.press('ControlOrMeta+v');
    // React writes the attribute from its state, so this also shows that the page received the text.
    await expect(page.locator('input[value="the red canoe of Uncle Ben"]')).toBeVisible();
  } finally {
    await browser.close();
  }
});
