import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Locator, Page } from 'playwright-core';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { hold, type Person } from './tab.js';

/** Of every operator in these tests. */
export const PASSWORD = 'a sentence is easier to remember';

/** The field for the password; fields of that kind have no role to be found by. */
export const passwordOf = (part: Page | Locator): Locator => part.locator('input[autocomplete$="password"]');

/** Gives a node an operator, as its console does. */
export async function addOperator(node: GuardianNode, name = 'maria', role = 'admin'): Promise<void> {
  await node.post('/admin/v1/operators', { name, role, password: PASSWORD });
}

/** Fills in the sign-in form that a page shows. */
export async function typeLogin(page: Page, name = 'maria'): Promise<void> {
  await page.getByRole('textbox', { name: 'Username', exact: true }).fill(name);
  await passwordOf(page).fill(PASSWORD);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
}

/**
 * Opens the admin app of a guardian and signs in.
 *
 * @param person - whose browser
 * @param node - the guardian
 * @param path - screen, such as `/cases`
 */
export async function signIn(person: Person, node: GuardianNode, path = '/', name = 'maria'): Promise<Page> {
  const page = await person.open(`${node.adminUrl}/#${path}`);
  await typeLogin(page, name);
  await page.getByRole('navigation', { includeHidden: true }).waitFor({ state: 'attached' });
  return page;
}

/** Proves to the dialog who sits there. */
export async function stepUp(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Confirm it’s you' });
  await passwordOf(dialog).fill(PASSWORD);
  await dialog.getByRole('button', { name: 'Confirm password' }).click();
  await dialog.waitFor({ state: 'hidden' });
}

/** Waits for the outcome of an action. The password is asked for once in five minutes, so perhaps before it. */
export async function stepUpIfAsked(page: Page, outcome: Locator): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Confirm it’s you' });
  await dialog.or(outcome).first().waitFor();
  if (await dialog.isVisible()) await stepUp(page);
  await outcome.waitFor();
}

/** Goes on to the next step of a case, which has this title. */
export async function nextStep(page: Page, title: string): Promise<void> {
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await page.getByRole('heading', { level: 1, name: title }).waitFor();
}

export const followLink = (page: Page, name: string): Promise<void> =>
  page.getByRole('link', { name, exact: true }).click();

/** Opens everything about the case that a page shows. */
export async function showDetails(page: Page): Promise<void> {
  await followLink(page, 'Details');
  await page.getByRole('heading', { name: 'Timeline' }).waitFor();
}

/** Waits until a signature has ended its steps, and opens the case's details. */
export async function showSigned(page: Page): Promise<void> {
  await page.waitForURL(({ hash }) => !hash.includes('?'));
  await showDetails(page);
}

async function fillPassport(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByLabel('Surname').fill(identity.surname);
  await page.getByLabel('Given names').fill(identity.givenNames);
  await page.getByLabel('Date of birth').fill(identity.dateOfBirth);
  await page.getByLabel('Passport').check();
}

/** Takes the first two steps of an approval. In a recovery, only the signature is left. */
export async function fillApproval(page: Page, identity: IdentityInput, nextTitle = 'Your vote'): Promise<void> {
  for (const label of ['Met in person', 'We spoke', 'They read me', 'neither pressured'])
    await page.getByLabel(label).check();
  await nextStep(page, 'Check their identity');
  await fillPassport(page, identity);
  await page.getByLabel('Their face').check();
  await nextStep(page, nextTitle);
}

/** Goes from the evidence for an override or a will's match to the step after the meeting. */
export async function fillSecondMeeting(
  page: Page,
  identity: IdentityInput,
  { former, nextTitle = 'Your signature' }: { readonly former?: IdentityInput; readonly nextTitle?: string } = {},
): Promise<void> {
  await nextStep(page, 'Meet the claimant again');
  await page.getByLabel('Met in person').check();
  await fillPassport(page, identity);
  if (former !== undefined) await fillFormerName(page, former);
  await nextStep(page, nextTitle);
}

/** Goes from the evidence for an override to its signature, for a theft of today that began with the named act. */
export async function fillOverride(page: Page, identity: IdentityInput, firstVoid: string): Promise<void> {
  await fillSecondMeeting(page, identity, { nextTitle: 'Since when?' });
  const today = await page.evaluate(() => new Date(Date.now()).toISOString().slice(0, 10));
  await page.getByLabel('First day in other hands').fill(today);
  await page.getByRole('radio', { name: firstVoid }).first().check();
  await nextStep(page, 'Your signature');
}

/** Approves the case that a page shows, up to the deliberate act and the step-up. */
export async function approveCase(page: Page, identity: IdentityInput): Promise<void> {
  await fillApproval(page, identity);
  await hold(page, 'Hold to approve');
  // The last approval that was needed takes the form away, so what the node answers counts.
  const signed = page.waitForResponse((answer) => answer.url().endsWith('/vote') && answer.ok());
  await stepUp(page);
  await signed;
}

/** Adds the claimant's name before her marriage to a form that has her present one. */
export async function fillFormerName(page: Page, { surname, givenNames }: IdentityInput): Promise<void> {
  await page.getByRole('button', { name: 'Their name has changed' }).click();
  const former = page.getByRole('group', { name: 'Former name', exact: true });
  await former.getByLabel('Surname').fill(surname);
  await former.getByLabel('Given names').fill(givenNames);
  await former.getByLabel('Marriage or partnership certificate').check();
}
