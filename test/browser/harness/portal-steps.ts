import { exportPlainState, type ClientContext } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import type { RunningFederation } from '../../e2e/harness/index.js';
import { untilReplicated } from '../../e2e/support/claims/index.js';
import type { Person } from './tab.js';

/** Goes on to the next step. */
export const clickContinue = (page: Page): Promise<void> => page.getByRole('button', { name: 'Continue' }).click();

/** Goes to a screen of the portal without loading the page again. */
export async function goToPath(page: Page, path: string): Promise<void> {
  await page.goto(new URL(`#${path}`, page.url()).href);
}

/** Goes to the start page, so that the next screen starts afresh. */
export async function goHome(page: Page): Promise<void> {
  await goToPath(page, '/');
  await page.getByRole('heading', { name: 'What do you want to do?' }).waitFor();
}

/** Answers the welcome as someone who got her invite in person, and continues to the secret. */
export async function passWelcome(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByRole('radio', { name: 'A guardian, in person' }).check();
  await typeIdentity(page, identity);
  await clickContinue(page);
  await page.getByRole('heading', { name: 'What do you want to protect?' }).waitFor();
}

/** Enters an invite and the owner's name. */
export async function enterInvite(page: Page, text: string, identity: IdentityInput): Promise<void> {
  await page.getByLabel(/^Invite code/).fill(text);
  await clickContinue(page);
  await passWelcome(page, identity);
}

/** Types who somebody is. */
export async function typeIdentity(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByLabel('Surname').fill(identity.surname);
  await page.getByLabel('Given names').fill(identity.givenNames);
  await page.getByLabel('Date of birth').fill(identity.dateOfBirth);
}

/** Changes the owner's name on the last step of an enrolment. */
export async function correctName(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByRole('button', { name: 'Change your name or date of birth' }).click();
  await typeIdentity(page, identity);
  await clickContinue(page);
}

/** What somebody protects. */
interface Protected {
  readonly identity: IdentityInput;
  readonly memorable: string;
  readonly note: string;
}

/** Chooses a note to protect. */
export async function typeNote(page: Page, note: string): Promise<void> {
  await page.getByRole('radio', { name: 'Note' }).check();
  await page.getByRole('textbox', { name: 'Note' }).fill(note);
  await clickContinue(page);
}

/** Answers the last step's question with a sentence. */
export const chooseSentence = (page: Page): Promise<void> =>
  page.getByRole('radio', { name: 'With my name and a sentence' }).check();

/** Answers it with the name alone. */
export const chooseName = (page: Page): Promise<void> =>
  page.getByRole('radio', { name: 'With my name', exact: true }).check();

/** Says that she has no phone or email, unless the last step already has one. One that is typed later still counts. */
export async function passContact(page: Page): Promise<void> {
  await page.getByLabel('Phone or email').waitFor();
  const neither = page.getByRole('checkbox', { name: 'I have neither' });
  if (await neither.isVisible()) await neither.check();
}

/** Chooses a sentence on the last step, types it twice, and goes on as {@link passContact}. */
export async function typeMemorable(page: Page, memorable: string): Promise<void> {
  await chooseSentence(page);
  await passContact(page);
  await page.getByLabel('Memorable information', { exact: true }).fill(memorable);
  await page.getByLabel('Type it again, from memory').fill(memorable);
}

/** Submits the review of a renewal that changes something. Returns lines such as "Removed: “Seed passphrase”". */
export async function reviewRenewal(page: Page): Promise<string[]> {
  await page.getByRole('button', { name: 'Protect it now' }).click();
  const items = page.getByRole('region', { name: 'Check what changes' }).getByRole('listitem');
  await items.first().waitFor();
  return items.evaluateAll((all) =>
    all.map((item) => `${item.closest('section')?.querySelector('h3')?.textContent}: ${item.textContent}`),
  );
}

/** As {@link reviewRenewal}, and agrees to the differences. */
export async function confirmRenewal(page: Page): Promise<string[]> {
  const differences = await reviewRenewal(page);
  await page.getByRole('button', { name: 'Make these changes' }).click();
  return differences;
}

/** From the start page to the end of an enrolment. */
export async function enrolNote(page: Page, invite: string, { identity, memorable, note }: Protected): Promise<void> {
  await page.getByRole('link', { name: /^Protect a secret/ }).click();
  await enterInvite(page, invite, identity);
  await typeNote(page, note);
  await typeMemorable(page, memorable);
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await page.getByRole('heading', { name: 'Your backup is protected' }).waitFor();
}

/** Has the first guardian put a member on her list, and returns that member's slip. */
export async function slipFor(
  federation: RunningFederation,
  identity: IdentityInput,
  phone?: string,
): Promise<{ readonly code: string; readonly link: string }> {
  const { rows } = await federation.at(1).post('/admin/v1/member-list', { members: [{ ...identity, phone }] });
  const slip = await federation.at(1).post(`/admin/v1/member-list/${rows[0].memberId}/slip`, {});
  await untilReplicated(federation);
  return slip;
}

/** Continues from a slip to the secret. Without `code`, the page has just opened the slip's link. */
export async function enterSlip(page: Page, code?: string): Promise<void> {
  if (code !== undefined) {
    await page.getByLabel(/^Invite code/).fill(code);
    await clickContinue(page);
  }
  await page.getByRole('radio', { name: 'A guardian, in person' }).check();
  await clickContinue(page);
}

/** What a member enters when she enrols from her slip. */
interface FromSlip {
  readonly seed: string;
  /** For “Phone or email”, in place of the slip's number. */
  readonly contact?: string;
}

/**
 * Enrols a seed by name from a slip that has a number, or with `contact`, and ends on “Your backup is protected”.
 *
 * @param page - has just opened the slip's link, or shows the field for an invite if `code` is given
 */
export async function enrolFromSlip(page: Page, { seed, contact }: FromSlip, code?: string): Promise<void> {
  await enterSlip(page, code);
  await page.getByRole('textbox', { name: 'Wallet seed' }).fill(seed);
  await clickContinue(page);
  await chooseName(page);
  if (contact !== undefined) await page.getByLabel('Phone or email').fill(contact);
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await page.getByRole('heading', { name: 'Your backup is protected' }).waitFor();
}

/** From the end of an enrolment to the kit. */
export async function continueToKit(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Get your recovery kit' }).click();
  await page.getByRole('heading', { level: 1, name: 'Recovery kit' }).waitFor();
}

/** From the start page to the six words; returns the id of the claim. */
export async function openClaim(page: Page, invite: string, identity: IdentityInput): Promise<string> {
  await page.getByRole('link', { name: /^Recover/ }).click();
  await page.getByRole('textbox').fill(invite);
  await clickContinue(page);
  await page.getByRole('heading', { name: 'Recover your own backup' }).waitFor();
  await page.getByRole('checkbox', { name: /fingerprint|matches/ }).check();
  await typeIdentity(page, identity);
  await page.getByRole('button', { name: 'Start recovery' }).click();
  await page.getByRole('heading', { name: 'Call your guardians' }).waitFor();
  return page.url().split('/').at(-1) ?? '';
}

/**
 * Gives a browser everything that a device remembers.
 *
 * @param person - whose browser
 * @param url - of the guardian whose portal is used
 * @returns the tab, on the start page; going on in it is much cheaper than loading another
 */
export async function importDeviceState(
  person: Person,
  url: string,
  device: Pick<ClientContext, 'store'>,
): Promise<Page> {
  const page = await person.open(`${url}/#/move`);
  await page.getByLabel('Or paste its contents').fill(await exportPlainState(device));
  await confirmImport(page);
  await goHome(page);
  return page;
}

/** From the filled form of an import, through its preview, to “Keys imported”. The check-up may still run. */
export async function confirmImport(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Show what it holds' }).click();
  await page.getByRole('button', { name: 'Import keys' }).click();
  await page.getByText('Keys imported').waitFor();
}
