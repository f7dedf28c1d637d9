// @tier full
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { encodeInvite, encodePaperCode, parseInvite } from '@wardkeep/protocol/internal';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { approve, claimAs, enrolPerson, newIdentity, untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  findUntranslated,
  goHome,
  clickContinue,
  goToPath,
  hold,
  holdSpaceOn,
  launchChromium,
  Person,
  pressBriefly,
  Reviewer,
  SIZES,
  importDeviceState,
  textOfDownload,
  typeIdentity,
  typeMemorable,
  typeNote,
  chooseForItem,
  openItem,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const PASSPHRASE = 'four words on paper';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;
/** The tab of an owner whose backup no test changes. */
let resident: Page;

/** Closes the browsers of earlier people, except the resident's: an open page keeps polling and rendering. */
async function newPerson(options: BrowserContextOptions = {}): Promise<Person> {
  await Promise.all(people.slice(1).map(({ context }) => context.close()));
  const person = await Person.with(browser, options);
  people.push(person);
  return person;
}

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  resident = await newOwner();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

/** The tab of a new owner of a backup, at home in a browser of her own. */
async function newOwner(identity = newIdentity()): Promise<Page> {
  const { device } = await enrolPerson(federation, { identity, memorable: MEMORABLE });
  return importDeviceState(await newPerson(), federation.home, device);
}

async function openBackups(owner: Page): Promise<void> {
  page = owner;
  await goHome(page);
  await goToPath(page, '/backups');
  // Until then what stands below still moves.
  await expectText('3 of 3 guardians confirmed that they hold their part');
}

/** What the device of an owner remembers, saved under {@link PASSPHRASE}. */
async function savedBy(owner: Page): Promise<string> {
  await openBackups(owner);
  await page.getByRole('link', { name: 'Move your Wardkeep keys' }).click();
  await page.getByLabel('Choose a passphrase').fill(PASSPHRASE);
  await page.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
  const text = await textOfDownload(page, 'Save file');
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await expectText('Keep the key file apart');
  return text;
}

describe('when an owner manages a backup', () => {
  it('shows the status of every guardian', async () => {
    await openBackups(resident);
    await (await openItem(page)).getByText('Technical details').click();
    for (const { name } of federation.nodes) await expectText(name);
    await look('backups');
  });

  it("tells the device's own claim from a stranger's, and vetoes that one by keyboard", async () => {
    page = await newOwner(IDENTITY);
    const { claimId } = await claimAs(federation, IDENTITY);
    await goToPath(page, '/recover');
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await typeIdentity(page, IDENTITY);
    await page.getByRole('button', { name: 'Start recovery' }).click();
    await heading('Call your guardians');
    const own = page.url().split('/').at(-1) ?? '';
    // Owners are told of claims that a guardian has approved.
    for (const each of [claimId, own]) {
      await untilKnown(federation, each, [1, 2, 3]);
      await approve(federation, 1, each, IDENTITY);
    }
    await goHome(page);
    const warning = page.getByRole('link', { name: /^Someone is trying to recover your backup/ });
    await expect(warning).toBeVisible();
    await look('start-alarm');
    await warning.click();
    await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeVisible();
    await expectText(
      'If this was not you, or you opened it on a device that you have lost, stop it now. Then call your guardians.',
    );
    await expectText('Your own claim is open');
    await look('alarms');
    await holdSpaceOn(page, 'Stop this claim');
    await expectText('Claim stopped');
    await look('alarm-stopped');
  });

  it('renews the backup under another surname', async () => {
    const identity = newIdentity();
    await openBackups(await newOwner(identity));
    await chooseForItem(page, 'Change or renew');
    await expectText('You need the secret again');
    await look('change');
    await page.getByRole('button', { name: 'Start' }).click();
    await typeNote(page, 'the new share');
    await typeIdentity(page, { ...identity, surname: 'Example' });
    await clickContinue(page);
    await typeMemorable(page, MEMORABLE);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await page.getByText('Your name or date of birth', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Make these changes' }).click();
    await heading('Your backup is protected');
    await page.getByRole('link', { name: 'My backups' }).click();
    await heading('wallet No heir');
    await (await openItem(page)).getByText('Technical details').click();
    await expectText(/version 2/);
    expect(await page.getByText('Someone is claiming to be you').count()).toBe(0);
  });
});

describe('when the owner moves to a new phone', () => {
  it('exports a key file, which the new phone imports only with the right passphrase', async () => {
    const text = await savedBy(resident);
    await look('move-saved');
    page = await (await newPerson()).open(`${federation.home}/#/backups`);
    await expectText('No backups in this browser');
    await look('backups-none');
    await page.getByRole('link', { name: 'Move your Wardkeep keys' }).click();
    const file = { name: 'wardkeep-device.txt', mimeType: 'text/plain', buffer: Buffer.from(text) };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByLabel('Passphrase of the file').fill('four words on papyrus');
    await page.getByRole('button', { name: 'Show what it holds' }).click();
    await expectText('The passphrase is wrong');
    await look('move-wrong-passphrase');
    await page.getByLabel('Passphrase of the file').fill(PASSPHRASE);
    await page.getByRole('button', { name: 'Show what it holds' }).click();
    await page.getByRole('button', { name: 'Import keys' }).click();
    await expectText('The move is done');
    await look('moved');
    await page.getByRole('link', { name: 'Go to the start page' }).click();
    await page.getByRole('link', { name: /^My backups/ }).click();
    await expectText('3 of 3 guardians confirmed that they hold their part');
  });

  it('imports a key file again, and says that it brings nothing', async () => {
    const text = await savedBy(resident);
    await page.getByLabel('Or paste its contents').fill(text);
    await page.getByLabel('Passphrase of the file').fill(PASSPHRASE);
    await page.getByRole('button', { name: 'Show what it holds' }).click();
    await expectText('This device already has this item');
    await look('move-taken');
    await page.getByRole('button', { name: 'Import keys' }).click();
    await expectText('Keys imported');
    await page.getByRole('link', { name: 'Go to the start page' }).click();
    await page.getByRole('link', { name: /^My backups/ }).click();
    await expectText('3 of 3 guardians confirmed that they hold their part');
  });
});

describe('when the browser may erase its storage', () => {
  const warning = () => page.getByRole('status', { name: 'This browser may forget you' });
  const userAgent = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 Safari/604.1';

  it('warns on the start page until a key file is saved', async () => {
    page = await newOwner();
    await warning().getByText('Save a key file').click();
    await page.getByLabel('Choose a passphrase').fill(PASSPHRASE);
    await page.getByLabel('Repeat the passphrase').fill('four words on papyrus');
    await expectText('The passphrases do not match.');
    expect(await page.getByRole('button', { name: 'Save file' }).isDisabled()).toBe(true);
    await look('storage-warning');
    await page.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
    expect(await textOfDownload(page, 'Save file')).toMatch(/^wardkeep/);
    await page.getByRole('button', { name: 'I have saved it' }).click();
    await expectText('Keep the key file apart');
    await page.reload();
    await expectText('has no claims to warn you about');
    expect(await warning().count()).toBe(0);
  });

  it('does not warn once the browser grants persistent storage', async () => {
    page = await newOwner();
    await expect(warning()).toBeVisible();
    await page.addInitScript(() => {
      navigator.storage.persist = () => Promise.resolve(true);
    });
    await page.reload();
    await expectText('has no claims to warn you about');
    await expect(warning()).toBeHidden();
  });

  it('asks an iPhone user to install first, and lets them copy the code or continue anyway', async () => {
    const person = await newPerson({ userAgent, permissions: ['clipboard-read', 'clipboard-write'] });
    const kit = encodePaperCode({ invite: parseInvite(federation.plainInvite()), kind: 'kit', owner: IDENTITY });
    page = await person.open(`${federation.home}/#${kit}`);
    await heading('Add Wardkeep to your Home Screen first');
    await expectText('choose “Recover a backup”');
    await look('install-first');
    await page.getByRole('button', { name: 'Copy code' }).click();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    await page.getByRole('button', { name: 'Continue in the browser anyway' }).click();
    await heading('Recover your own backup');
    await look('recover');

    const installed = await newPerson({ userAgent });
    await installed.context.addInitScript(() => {
      const real = window.matchMedia.bind(window);
      window.matchMedia = (query) => real(query.includes('standalone') ? 'all' : query);
    });
    page = await installed.open(federation.home);
    await heading('What do you want to do?');
    await look('start');
    await page.getByRole('link', { name: /^Recover a backup/ }).click();
    await page.getByRole('textbox').fill(copied);
    await clickContinue(page);
    expect(await page.getByLabel('Your given names').inputValue()).toBe(IDENTITY.givenNames);
  });
});

describe('when an owner deletes a backup', () => {
  it('schedules the deletion, and shows the backup as deleted afterwards', async () => {
    await openBackups(await newOwner());
    await chooseForItem(page, 'Delete backup');
    await expectText('Once it takes effect, no new claim opens this backup');
    await look('give-up');
    await hold(page, 'Delete this backup');
    await heading('Deletion scheduled');
    await look('given-up');
    await page.getByRole('link', { name: 'Continue' }).click();
    await openItem(page);
    await expectText(/^You deleted this backup/);
    expect(await page.getByRole('link', { name: 'Delete backup' }).count()).toBe(0);
    await look('backups-given-up');
    await page.getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
  });

  it('measures how long the button was held, even while the page is busy', async () => {
    await openBackups(await newOwner());
    await chooseForItem(page, 'Delete backup');
    await page.getByRole('button', { name: 'Delete this backup' }).hover();
    await page.mouse.down();
    await expect(page.locator('[data-holding=true]')).toBeVisible();
    const busy = page.evaluate(() => {
      const end = performance.now() + 2500;
      while (performance.now() < end);
    });
    await sleep(1800);
    await Promise.all([busy, page.mouse.up()]);
    await heading('Deletion scheduled');
  });

  it('does nothing when the button is released too early', async () => {
    await openBackups(resident);
    await chooseForItem(page, 'Delete backup');
    await pressBriefly(page, 'Delete this backup', 700);
    await sleep(1500);
    await expectText('Once it takes effect, no new claim opens this backup');
    expect(await page.getByRole('heading', { name: 'Deletion scheduled' }).count()).toBe(0);
  });
});

describe('when a code is entered or photographed', () => {
  it("finds the guardians from a photo of the recovery kit's QR code", async () => {
    await openBackups(resident);
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await page.setViewportSize(SIZES.phone);
    await expectText('genuine copy of this app');
    const code = await page.locator('.ward-qr').screenshot();
    page = await (await newPerson()).open(`${federation.home}/#/recover`);
    await takePicture(code);
    await heading('Recover your own backup');
    await expectText('Valley mint');
  });

  it('reports a photo that contains no QR code', async () => {
    page = await (await newPerson()).open(`${federation.home}/#/protect`);
    await takePicture(await page.screenshot());
    await expectText('No QR code was found in this photo.');
    await look('picture-without-code');
  });

  it("warns when an invite's URLs lead to a different federation", async () => {
    const foreign = encodeInvite({
      federationId: systemRng.bytes(32),
      epoch: 1,
      configHash: systemRng.bytes(32),
      guardianUrls: federation.nodes.map(({ url }) => url),
    });
    await goHome(page);
    await goToPath(page, '/protect');
    await page.getByLabel('Invite code').fill(foreign);
    await clickContinue(page);
    await expectText('This code leads to the wrong guardians');
    await expectText('Do not continue. Ask a guardian you know for a new invite or their current address.');
    await look('invite-of-others');
  });

  const takePicture = (buffer: Buffer): Promise<void> =>
    page.locator('input[type=file]').setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
