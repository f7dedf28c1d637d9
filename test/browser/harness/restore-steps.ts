import type { Page } from 'playwright-core';

/** Types a correct text on "Open your backup" or "Backup recovered", and waits for the secrets that it opens. */
export async function openBackups(page: Page, memorable: string): Promise<void> {
  await page.getByLabel('Memorable information', { exact: true }).fill(memorable);
  const secrets = page.getByRole('button', { name: 'Save as file' });
  const before = await secrets.count();
  await page.getByRole('button', { name: 'Open backup' }).click();
  await secrets.nth(before).waitFor();
}

/** Confirms the beneficiaries and conditions of the opened backups, which renews them. */
export async function keepConditions(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Keep these conditions' }).click();
  await page.getByText('Backup renewed').waitFor();
}

/** Shows every recovered text, and goes on to "My backups". */
export async function finishRestoring(page: Page): Promise<void> {
  const hidden = await page.getByRole('button', { name: 'Show', exact: true }).all();
  for (const button of hidden.reverse()) await button.click();
  await page.getByRole('link', { name: 'I have saved everything' }).click();
  await page.getByRole('heading', { name: 'My backups' }).waitFor();
}
