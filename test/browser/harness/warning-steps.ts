import type { Page } from 'playwright-core';
import { holdSpaceOn } from './keyboard.js';
import { type Person, textOfDownload } from './tab.js';

/** Reaches the veto from a warning mail in at most two taps, without knowing where the key is, and stops the only open claim. */
export async function vetoFromMail(owner: Person, mailText: string): Promise<Page> {
  const link = /http\S+#\/backups\S*/.exec(mailText)?.[0];
  if (link === undefined) throw new Error('the mail has no link to the backups');
  const page = await owner.open(link);
  const veto = page.getByRole('button', { name: 'Stop this claim' });
  // The search is the page's main action only if no key here is in use.
  const search = page.getByRole('button', { name: 'Find my Wardkeep keys' }).and(page.locator('[data-variant=filled]'));
  await veto.or(search).waitFor();
  if (await search.isVisible()) await search.click();
  await veto.waitFor();
  await holdSpaceOn(page, 'Stop this claim');
  await page.getByText('Claim stopped').waitFor();
  return page;
}

/** From the start page or “My backups” of a guardian that has left, to “Keys imported” at a current one. */
export async function moveKeysTo(page: Page, url: string, beforeLeaving?: () => Promise<void>): Promise<void> {
  const passphrase = 'four words on paper';
  await page.getByRole('link', { name: /^Take your Wardkeep keys to a new address/ }).click();
  await page.getByRole('heading', { name: '1. Save a key file' }).waitFor();
  for (const field of await page.locator('input[autocomplete=new-password]').all()) await field.fill(passphrase);
  const buffer = Buffer.from(await textOfDownload(page, 'Save file'));
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await beforeLeaving?.();
  await page.getByRole('link', { name: new URL(url).host }).click();
  await page.locator('input[type=file]').setInputFiles({ name: 'wardkeep-device.txt', mimeType: 'text/plain', buffer });
  await page.getByLabel('Passphrase of the file').fill(passphrase);
  await page.getByRole('button', { name: 'Import keys' }).click();
  await page.getByText('Keys imported').waitFor();
}
