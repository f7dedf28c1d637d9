/** Kits and letters whose printed addresses may be dead. */
import { appLink, encodeInvite, encodePaperCode, type IdentityInput, parseInvite } from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import { clickContinue } from './portal-steps.js';
import type { Person } from './tab.js';

/** The code on an owner's kit, as printed when `invite` was a plain invite of the federation. */
export const kitCode = (invite: string, owner: IdentityInput): string =>
  encodePaperCode({ kind: 'kit', invite: parseInvite(invite), owner });

/** The code on a letter to a beneficiary, as {@link kitCode}. */
export const letterCode = (invite: string, owner: IdentityInput, beneficiary: IdentityInput): string =>
  encodePaperCode({ kind: 'letter', invite: parseInvite(invite), owner, beneficiary });

/** The `guardians` parameter of a link that names only `url`. */
export function guardiansAt(invite: string, url: string): string {
  const { federationId, epoch, configHash } = parseInvite(invite);
  return encodeInvite({ federationId, epoch, configHash, guardianUrls: [url] });
}

interface Entry {
  readonly home: string;
  /** A current guardian's address, which a link has brought. */
  readonly via: string;
  /** Whether that link has the code too. If not, it is pasted into the form, which is also where the camera puts it. */
  readonly isLinked?: boolean;
}

/** Ends with the box ticked that only a paper's own twelve words bring. Fails on an error screen. */
async function enterPaper(
  person: Person,
  path: string,
  code: string,
  { home, via, isLinked = false }: Entry,
): Promise<Page> {
  const page = await person.open(appLink(home, isLinked ? code : path, guardiansAt(code, via)));
  if (!isLinked) {
    await page.getByLabel(/^Code or guardian/).fill(code);
    await clickContinue(page);
  }
  const matches = page.getByRole('checkbox', { name: /matches/ });
  const error = page.getByRole('alert').filter({ hasText: 'Details' });
  await matches.or(error).first().waitFor();
  if (await error.isVisible()) throw new Error(`the paper was not accepted: ${await error.innerText()}`);
  await matches.check();
  return page;
}

/**
 * Opens a kit in the app, and confirms its twelve words.
 *
 * @param code - from {@link kitCode}, or scanned from a printed kit
 * @returns the tab, on "Recover your own backup", where "Start recovery" comes next
 */
export const openKit = (person: Person, code: string, entry: Entry): Promise<Page> =>
  enterPaper(person, '/recover', code, entry);

/**
 * Opens a letter in the app, and confirms its twelve words.
 *
 * @param code - from {@link letterCode}, or scanned from a printed letter
 * @returns the tab, on the form that follows "Check the guardians"
 */
export async function openLetter(person: Person, code: string, entry: Entry): Promise<Page> {
  const page = await enterPaper(person, '/heirs', code, entry);
  await clickContinue(page);
  await page.getByRole('heading', { name: 'Check the guardians' }).waitFor({ state: 'detached' });
  return page;
}
