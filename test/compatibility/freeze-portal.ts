// The part of a release's fixtures that its portal writes: browser state, kit and letter.
import { randomBytes } from 'node:crypto';
import { text } from 'node:stream/consumers';
import type { Browser, Page } from 'playwright-core';
import { continueToKit, enrolNote, openClaim } from '../browser/harness/portal-steps.js';
import { dumpIndexedDb, plantStorageKey } from './indexed-db.js';
import type { Identity } from './release-set.js';

/** One person's browser, with the app open at its home. */
export class PortalUser {
  readonly #key = [...randomBytes(32)];

  private constructor(
    private readonly page: Page,
    private readonly url: string,
  ) {}

  /** Opens the portal in a new profile. */
  static async open(browser: Browser, url: string): Promise<PortalUser> {
    const page = await browser.newPage({ locale: 'en-GB' });
    page.setDefaultTimeout(120_000);
    await page.goto(`${url}/`);
    const user = new PortalUser(page, url);
    await plantStorageKey(page, user.#key);
    return user;
  }

  /** Protects a note, and saves the owner's kit whole and split over sheets. */
  async enrol(
    invite: string,
    owner: Parameters<typeof enrolNote>[2],
    kitNote: string,
  ): Promise<{ kit: string; sheets: string }> {
    await enrolNote(this.page, invite, owner);
    await continueToKit(this.page);
    const kit = await this.#savePage();
    await this.page.getByRole('link', { name: 'Split the kit into several sheets' }).click();
    await this.page.getByLabel('Private note (optional)').fill(kitNote);
    await this.page.getByRole('button', { name: 'Create sheets' }).click();
    await this.page.getByRole('heading', { name: 'Your sheets', exact: true }).waitFor();
    return { kit, sheets: await this.#savePage() };
  }

  /** @returns The id of the claim. */
  claim(invite: string, identity: Identity): Promise<string> {
    return openClaim(this.page, invite, identity);
  }

  /** Imports the `state.json` of a CLI. */
  importState(state: Buffer): Promise<void> {
    return this.importText(`wardkeep-state-plain:1:${state.toString('base64url')}`);
  }

  /** Imports a plain export. */
  async importText(exported: string): Promise<void> {
    await this.page.goto(`${this.url}/#/move`);
    await this.page.getByLabel('Or paste its contents').fill(exported);
    await this.page.getByRole('button', { name: 'Show what it holds' }).click();
    await this.page.getByRole('button', { name: 'Import keys' }).click();
    await this.page.getByText('Keys imported').waitFor();
  }

  /** Cuts the browser off from the guardians' API, so that the portal finishes nothing that was interrupted. */
  async goOffline(): Promise<void> {
    await this.page.route('**/v1/**', (route) => route.abort());
  }

  /** Saves the letters of a backup. */
  async saveLetters(backupId: string): Promise<string> {
    await this.page.goto(`${this.url}/#/backups/${backupId}/letters`);
    return this.#savePage();
  }

  /** Closes the browser. @returns Its IndexedDB, as JSON. */
  async close(): Promise<string> {
    const databases = await dumpIndexedDb(this.page, this.#key);
    await this.page.close();
    return JSON.stringify(databases, null, 2);
  }

  async #savePage(): Promise<string> {
    const saving = this.page.waitForEvent('download');
    await this.page.getByRole('button', { name: 'Download' }).click();
    return text(await (await saving).createReadStream());
  }
}
