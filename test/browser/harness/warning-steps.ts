import type { Page } from 'playwright-core';
import { holdSpaceOn } from './keyboard.js';
import type { Person } from './tab.js';

/**
 * Reaches the veto from a warning mail in at most two taps, and stops the only open claim.
 *
 * @param keyUrl - the address at which the owner's browser has her key
 */
export async function vetoFromMail(owner: Person, mailText: string, keyUrl: string): Promise<Page> {
  const link = /http\S+#\/backups/.exec(mailText)?.[0];
  if (link === undefined) throw new Error('the mail has no link to the backups');
  const page = await owner.open(link);
  const { host } = new URL(keyUrl);
  if (new URL(link).host !== host) await page.getByRole('link', { name: host }).click();
  await page.getByRole('button', { name: 'Stop this claim' }).waitFor();
  await holdSpaceOn(page, 'Stop this claim');
  await page.getByText('Claim stopped').waitFor();
  return page;
}
