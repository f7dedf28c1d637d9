/** Both sides of a claim on a backup that is locked by a name. */
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import { fillApproval, nextStep, stepUpIfAsked } from './admin-steps.js';
import { typeIdentity } from './portal-steps.js';
import { hold } from './tab.js';

/** What a guardian records besides papers. */
export interface Grounds {
  /** The kit's code, or the backup's id on it. */
  readonly kit?: string;
  /** The number or address that the claimant states. */
  readonly contact?: string;
  /** The guardian knows the member. A number chooses among several backups, from 1. */
  readonly member?: true | number;
  /**
   * Recoveries only: when she lost her phone. `just-now` is today, after every version that was saved before the claim.
   * A day, as YYYY-MM-DD, counts from its first moment. Defaults to `just-now`.
   */
  readonly lost?: 'never' | 'just-now' | `${number}-${string}`;
}

async function fillLoss(page: Page, lost: NonNullable<Grounds['lost']>): Promise<void> {
  await page.getByLabel(lost === 'never' ? 'Yes, and nobody else' : 'No, it is lost').check();
  if (lost === 'never') return;
  const today = await page.evaluate(() => new Date(Date.now()).toLocaleDateString('sv'));
  await page.getByLabel('Day of the loss').fill(lost === 'just-now' ? today : lost);
  const time = page.getByRole('radio', { name: lost === 'just-now' ? /^After / : /^Before / });
  if (await time.isVisible()) await time.check();
}

/** Fills in the grounds on the last step of an approval, or on "Match the backup". */
export async function fillGrounds(page: Page, { kit, contact, member, lost = 'just-now' }: Grounds): Promise<void> {
  if (kit !== undefined) {
    await page.getByLabel('They showed me the recovery kit').check();
    await page.getByLabel('Backup id on the kit').fill(kit);
  }
  if (contact !== undefined) {
    await page.getByLabel('They told me the enrolled').check();
    await page.getByLabel('Number or email, as they say it').fill(contact);
  }
  if (member !== undefined)
    await page.getByLabel(`the member who enrolled backup ${member === true ? '' : String(member)}`).check();
  if (await page.getByText('Do they still have their phone?').isVisible()) await fillLoss(page, lost);
}

/** Holds a button of a case, and waits until the signature has ended its steps. */
export async function signCase(page: Page, button: string): Promise<void> {
  await hold(page, button);
  await stepUpIfAsked(page, page.getByText(/^(Vote|Match) signed\.$/).first());
  await page.waitForURL(({ hash }) => !hash.includes('?'));
}

/** Approves the recovery that a page shows, and matches its backup with the same signature. */
export async function approveAndMatch(page: Page, identity: IdentityInput, grounds: Grounds): Promise<void> {
  await fillApproval(page, identity);
  await fillGrounds(page, grounds);
  await signCase(page, 'Hold to approve and match');
}

interface Estate {
  readonly heir: IdentityInput;
  readonly dead: IdentityInput;
  /** YYYY-MM-DD. */
  readonly diedOn: string;
}

/** The same for an admitted inheritance claim. */
export async function approveHeirAndMatch(page: Page, { heir, dead, diedOn }: Estate, grounds: Grounds): Promise<void> {
  await fillApproval(page, heir, 'Verify the death');
  await typeIdentity(page, dead);
  await page.getByLabel('Date of death').fill(diedOn);
  for (const label of ['I saw the original', 'I verified this myself']) await page.getByLabel(label).check();
  await nextStep(page, 'Your vote');
  await fillGrounds(page, grounds);
  await signCase(page, 'Hold to approve and match');
}

/** Opens the backup on "Open your backup", or an heir's item on "Ready to open", and returns the words of its seed. */
export async function openByName(page: Page): Promise<string> {
  await page.getByRole('button', { name: /^Open (backup|the item)$/ }).click();
  await page.getByRole('button', { name: 'Show', exact: true }).first().click();
  const words = page.locator('main [translate="no"] li');
  await words.first().waitFor();
  return (await words.allInnerTexts()).map((word) => word.replace(/^[\d.\s]+/, '').trim()).join(' ');
}
