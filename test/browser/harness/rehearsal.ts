import type { Page } from 'playwright-core';
import { chooseForItem } from './backups-steps.js';
import { goToPath } from './portal-steps.js';

/** Submits a text on the rehearsal page of one of the device's backups. */
export async function rehearseInPortal(page: Page, text: string, nth = 0): Promise<void> {
  await goToPath(page, '/backups');
  await chooseForItem(page, 'Test my memory', nth);
  await page.getByRole('heading', { name: 'Test my memory' }).waitFor();
  await page.locator('form input').fill(text);
  await page.getByRole('button', { name: 'Test it' }).click();
}
