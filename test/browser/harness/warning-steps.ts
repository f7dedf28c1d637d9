import type { Page } from 'playwright-core';
import { holdSpaceOn } from './keyboard.js';
import type { Person } from './tab.js';

/** Opens the link in a warning mail, and stops the only open claim. */
export async function vetoFromMail(owner: Person, mailText: string): Promise<Page> {
  const link = /http\S+#\/backups\S*/.exec(mailText)?.[0];
  if (link === undefined) throw new Error('the mail has no link to the backups');
  const page = await owner.open(link);
  // Until the guardians are found, the page offers a veto of a claim that it cannot see, which is then replaced.
  await page
    .getByText(/^Someone is claiming/)
    .first()
    .waitFor();
  await holdSpaceOn(page, 'Stop this claim');
  // Earlier claims keep their notice.
  await page.getByText(/^Someone is claiming/).waitFor({ state: 'detached' });
  await page.getByText('Claim stopped').first().waitFor();
  return page;
}
