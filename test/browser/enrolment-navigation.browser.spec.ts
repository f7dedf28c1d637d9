// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  clickContinue,
  launchChromium,
  Person,
  Reviewer,
  typeIdentity,
  typeMemorable,
  typeNote,
  enterInvite,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const NOTE = 'the key of the boat is under the third stone';
const KIB = 1024;
const LONG = `${'Donaudampfschifffahrt'.repeat(3)}.zip`;
/** Fields and quiet buttons in dark colours: between the ground and its lines. */
const DARK_FIELD = 'rgb(37, 48, 53)';

let browser: Browser;
let federation: RunningFederation;
let person: Person;
const reviewer = new Reviewer();
let page: Page;

const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const valueOf = (name: string): Promise<string> => page.getByLabel(name, { exact: true }).inputValue();
const question = () => page.getByRole('dialog', { name: 'Leave this page?' });

/** Reloads the page as somebody who is asked and wants to. */
async function reloadAnyway(): Promise<void> {
  const asked = page.waitForEvent('dialog');
  const loaded = page.waitForEvent('load');
  await page.evaluate(() => setTimeout(() => window.location.reload()));
  const dialog = await asked;
  expect(dialog.type()).toBe('beforeunload');
  await dialog.accept();
  await loaded;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { payloadBytes: 1024 * KIB } }),
  ]);
  person = await Person.with(browser);
  page = await person.open(`${federation.home}/#/`);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when somebody goes back while protecting something', () => {
  it('goes back one step at a time, and keeps the input', async () => {
    const { code } = await federation.createInvite();
    await page.getByRole('link', { name: /^Protect a secret/ }).click();
    await enterInvite(page, code, IDENTITY);
    await typeNote(page, NOTE);
    await typeMemorable(page, MEMORABLE);
    await page.goBack();
    await heading('What do you want to protect?');
    await page.goForward();
    expect(await valueOf('Memorable information')).toBe(MEMORABLE);
    await page.goBack();
    await heading('What do you want to protect?');
    expect(await page.getByRole('textbox', { name: 'Note' }).inputValue()).toBe(NOTE);
  });

  it('asks for confirmation before leaving, and stays on request', async () => {
    for (const leave of [
      () => page.goBack(),
      () => page.getByRole('link', { name: 'Wardkeep' }).click(),
      () => page.getByRole('button', { name: 'Back' }).click(),
    ]) {
      await leave();
      await question().getByRole('button', { name: 'Stay on this page' }).click();
      await expect(question()).toBeHidden();
      expect(await page.getByRole('textbox', { name: 'Note' }).inputValue()).toBe(NOTE);
    }
  });

  it('asks before a reload, then keeps the guardians and the name but stores no secret', async () => {
    await clickContinue(page);
    await heading('One last step');
    await reloadAnyway();
    await heading('What do you want to protect?');
    const kept = await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state]));
    expect(kept).toContain(IDENTITY.surname);
    for (const secret of [NOTE, MEMORABLE]) expect(kept).not.toContain(secret);
    await typeNote(page, NOTE);
    await page.getByRole('button', { name: 'Change your name or date of birth' }).click();
    expect(await valueOf('Your surname')).toBe(IDENTITY.surname);
    expect(await valueOf('Your date of birth')).toBe(IDENTITY.dateOfBirth);
  });

  it('leaves the page once confirmed', async () => {
    await page.getByRole('link', { name: 'Wardkeep' }).click();
    await question().getByRole('button', { name: 'Leave page' }).click();
    await heading('What do you want to do?');
  });
});

describe('when somebody goes back while recovering', () => {
  it('keeps the typed name when going back and forward', async () => {
    await page.getByRole('link', { name: /^Recover/ }).click();
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await heading('Recover your own backup');
    await typeIdentity(page, { ...IDENTITY, surname: 'Example' });
    await page.goBack();
    await heading('Find your guardians');
    await page.goForward();
    await heading('Recover your own backup');
    expect(await valueOf('Your surname')).toBe('Example');
  });

  it('removes the name from session storage once the claim is sent', async () => {
    await page.getByRole('checkbox', { name: /matches/ }).check();
    await page.getByRole('button', { name: 'Start recovery' }).click();
    await heading('Call your guardians');
    expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('Example');
  });
});

describe('when a file is protected', () => {
  const choose = (bytes: number): Promise<void> =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name: LONG, mimeType: 'application/octet-stream', buffer: Buffer.alloc(bytes, 7) });
  let promised: number;

  it('rejects an empty file as soon as it is chosen', async () => {
    const { code } = await federation.createInvite();
    await page.goto(`${federation.home}/#/protect`);
    await enterInvite(page, code, IDENTITY);
    await page.getByRole('radio', { name: 'File' }).check();
    const limit = await page.getByText(/^Or drop it here/).innerText();
    promised = Math.floor(Number(/Up to ([\d.]+) KiB/.exec(limit)?.[1]) * KIB);
    await choose(0);
    await expect(page.getByRole('alert').getByText('This file is empty')).toBeVisible();
  });

  it('rejects a file above the stated size limit as soon as it is chosen', async () => {
    await choose(promised + KIB);
    await expect(page.getByRole('alert').getByText('This file is too large')).toBeVisible();
  });

  it('does not offer to continue until the file has been inspected', async () => {
    const reading = await page.evaluateHandle(() => {
      const gate = { open: (): void => undefined };
      const opened = new Promise<void>((resolve) => {
        gate.open = resolve;
      });
      File.prototype.arrayBuffer = function (this: File) {
        return opened.then(() => Blob.prototype.arrayBuffer.call(this));
      };
      return gate;
    });
    await choose(1);
    await expect(page.getByRole('button', { name: 'Continue', disabled: true })).toBeVisible();
    await reading.evaluate((gate) => gate.open());
    await expect(page.getByRole('button', { name: 'Continue', disabled: false })).toBeVisible();
  });

  it('inspects the same file again when it is dropped twice', async () => {
    for (let drop = 0; drop < 2; drop += 1) {
      const dataTransfer = await page.evaluateHandle(() => {
        const dropped = new DataTransfer();
        dropped.items.add(new File(['keys'], 'keys.txt', { lastModified: 1 }));
        return dropped;
      });
      await page.locator('.portal-drop').dispatchEvent('drop', { dataTransfer });
      await expect(page.getByText(/keys\.txt/)).toBeVisible();
      await expect(page.getByRole('button', { name: 'Continue', disabled: false })).toBeVisible();
    }
  });

  it('enrols a file of exactly the stated size limit', async () => {
    await choose(promised);
    await expect(page.getByRole('alert')).toBeDetached();
    await clickContinue(page);
    await typeMemorable(page, MEMORABLE);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await heading('Your backup is protected');
  });

  it('shows a long file name without overflow on a phone', async () => {
    await page.getByRole('link', { name: 'My backups' }).click();
    await heading(`${LONG} No heir`);
    await reviewer.look(page, 'long-name');
    expect(reviewer.faults).toEqual([]);
  });
});

describe('when the portal is in dark mode', () => {
  it('gives fields and secondary buttons the same background colour', async () => {
    await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
    await page.goto(`${federation.home}/#/protect`);
    // A button under the pointer has another colour.
    await page.mouse.move(0, 0);
    const grounds = [page.getByLabel(/^Invite code/), page.getByRole('button', { name: 'Upload photo' })];
    for (const part of grounds) {
      expect(await part.evaluate((element) => getComputedStyle(element).backgroundColor)).toBe(DARK_FIELD);
    }
  });
});

describe('after all screens were shown', () => {
  it('logged no browser error and contacted no external host', () => {
    expect([...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
