/** Steps on "My backups". */
import type { Locator, Page } from 'playwright-core';

/** Until the guardians have responded, rows move and may open by themselves. */
const untilChecked = (page: Page): Promise<void> =>
  page.locator('.portal-status:not([data-status=pending])').first().waitFor();

/** Opens an item's row, by its label or its place in the list, and returns the row. */
export async function openItem(page: Page, item: string | number = 0): Promise<Locator> {
  await untilChecked(page);
  const rows = page.locator('.portal-items > li');
  const row = typeof item === 'number' ? rows.nth(item) : rows.filter({ has: page.getByText(item, { exact: true }) });
  const toggle = row.getByRole('button').first();
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  return row;
}

/** Opens an item's row, and follows one of its links. */
export async function chooseForItem(page: Page, name: string, item: string | number = 0): Promise<void> {
  await (await openItem(page, item)).getByRole('link', { name }).click();
}

/** Puts off other steps until the next one is of this kind, such as `keyFile`. */
export async function showStep(page: Page, kind: string): Promise<void> {
  await untilChecked(page);
  const seen = new Set<string | null>();
  for (;;) {
    const shown = await page.locator('[data-step]').getAttribute('data-step');
    if (shown === kind) return;
    if (seen.has(shown)) throw new Error(`${kind} is not among the steps: ${[...seen].join(', ')}`);
    seen.add(shown);
    await page.locator('[data-step] > button').click();
  }
}
