/** Steps on the admin app's “Members” page. */
import type { Locator, Page } from 'playwright-core';

/** A row of the table, with the texts that it shows in English. */
export interface MemberRow {
  /** Given names first. */
  readonly name: string;
  readonly born: string;
  readonly phone: string;
  readonly slip: string;
  readonly isProtected: boolean;
  readonly hasHeir: boolean;
  readonly canBeWarned: boolean;
}

export interface SlipLink {
  /** Given names first. */
  readonly name: string;
  readonly link: string;
}

/** Goes to the table from any screen of the admin app, and loads it anew. */
export async function openMembers(page: Page): Promise<void> {
  await page.goto(page.url().replace(/#.*|$/, '#/members'));
  await page.reload();
  await page.getByRole('heading', { level: 1, name: 'Members' }).waitFor();
}

/** Pastes a list, and waits for the page that shows what was understood. */
export async function pasteMembers(page: Page, list: string): Promise<void> {
  await openMembers(page);
  await page.getByRole('link', { name: 'Invite from a list' }).click();
  const [field, another] = [page.getByLabel('Your list'), page.getByRole('button', { name: 'Start another list' })];
  await field.or(another).waitFor();
  if (await another.isVisible()) await another.click();
  await field.fill(list);
  await page.getByRole('button', { name: 'Check the list' }).click();
  await page.getByRole('heading', { level: 1, name: 'Check your list' }).waitFor();
}

/** Reads this page of a list, and each later one. */
async function readPages<Item>(page: Page, read: () => Promise<Item[]>): Promise<Item[]> {
  const next = page.getByRole('button', { name: 'Next', exact: true, disabled: false });
  const range = page.getByText(/^\d+–\d+ of \d+$/);
  const items = await read();
  while (await next.isVisible()) {
    const before = await range.innerText();
    await next.click();
    await range.filter({ hasNotText: before }).waitFor();
    items.push(...(await read()));
  }
  return items;
}

/** Presses a slip's “Copy link”, and returns what the page gave the clipboard. */
export function copySlipLink(slip: Locator): Promise<string> {
  return slip.getByRole('button', { name: /^Cop(y link|ied)/ }).evaluate(
    (button: HTMLElement) =>
      new Promise<string>((resolve) => {
        navigator.clipboard.writeText = async (text) => resolve(text);
        button.click();
      }),
  );
}

/** Waits for the slips of the page “Slips”, and returns them in their order. */
export function readSlips(page: Page): Promise<SlipLink[]> {
  const read = async (): Promise<SlipLink[]> => {
    // Each slip may take the node a second, so each gets the whole time limit.
    const [ready, slips] = [page.getByText(/slips? (is|are) ready/), page.getByRole('article')];
    for (let at = 0; !(await ready.isVisible()); at += 1) await slips.nth(at).or(ready).first().waitFor();
    const links: SlipLink[] = [];
    for (const slip of await slips.all())
      links.push({ name: await slip.getByRole('heading').innerText(), link: await copySlipLink(slip) });
    return links;
  };
  return readPages(page, read);
}

/**
 * Invites the people of a list that raises no question, as one with a header, ISO dates and numbers with a country code.
 *
 * @param page - of an admin, on any screen
 * @returns the slips in the order of the list, without those of members who are already protected
 */
export async function inviteMembers(page: Page, list: string): Promise<SlipLink[]> {
  await pasteMembers(page, list);
  await page.getByRole('button', { name: /^Invite \d+ (person|people)$/ }).click();
  return readSlips(page);
}

/** Loads the table anew, and reads all its pages. It must have a row. */
export async function readMembers(page: Page): Promise<MemberRow[]> {
  await openMembers(page);
  const table = page.getByRole('table', { name: 'Members' });
  await table.waitFor();
  return readPages(page, () =>
    table.locator('tbody tr').evaluateAll((rows: HTMLTableRowElement[]) =>
      rows.map((row) => {
        const [, phone = '', slip = '', ...standings] = [...row.cells].map((cell) => cell.textContent);
        const [name = '', born = ''] = [...(row.cells[0]?.children ?? [])].map((part) => part.textContent);
        const [isProtected = false, hasHeir = false, canBeWarned = false] = standings.map((text) => text === 'Yes');
        return { name, born, phone, slip, isProtected, hasHeir, canBeWarned };
      }),
    ),
  );
}
