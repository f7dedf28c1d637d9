// @tier full
/** Transferring the device state by QR codes: one browser's codes are photographed and read by another. */
import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { findUntranslated, goToPath, Person, Reviewer, SIZES, importDeviceState } from './harness/index.js';
import { launchFullChromium } from './harness/chromium.js';
import { qrVideo } from './harness/qr-video.js';
import { LOOPBACK_ONLY } from './harness/web-wallet.js';

let browser: Browser;
let federation: RunningFederation;
let people: readonly Person[];
let old: Page;
let fresh: Page;
/** Of every code, in order. */
const photos: Buffer[] = [];
const reviewer = new Reviewer();

const code = () => old.getByRole('img', { name: /^Code \d+ of \d+$/ });
const labelOfCode = async (): Promise<string> => (await code().getAttribute('aria-label')) ?? '';
const wordsShown = (): Promise<string[]> =>
  old.getByRole('list', { name: 'One-time password' }).getByRole('listitem').allInnerTexts();
const expectText = (text: string): Promise<void> => expect(fresh.getByText(text)).toBeVisible();
const takePhoto = (buffer: Buffer | undefined): Promise<void> =>
  fresh
    .locator('input[type=file]')
    .setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer: buffer ?? Buffer.alloc(0) });

/** Looks at a page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(page: Page, name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await reviewer.look(page, `${name}-es`);
  await page.getByLabel('Idioma').selectOption('en');
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  const film = federation.world.path('film.y4m');
  await writeFile(film, qrVideo('another code', 1280, 720));
  browser = await launchFullChromium([
    ...LOOPBACK_ONLY,
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${film}`,
  ]);
  const { device, identity } = await enrolPerson(federation);
  await enrolPerson(federation, { device, identity });
  const url = federation.home;
  const [owner, other] = await Promise.all([
    Person.with(browser, { viewport: SIZES.phone, deviceScaleFactor: 3, reducedMotion: 'no-preference' }),
    Person.with(browser, { viewport: SIZES.phone }),
  ]);
  people = [owner, other];
  [old, fresh] = await Promise.all([importDeviceState(owner, url, device), other.open(`${url}/#/move`)]);
  await goToPath(old, '/move');
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when the old device shows its state as QR codes', () => {
  const show = async (): Promise<void> => {
    await old.getByRole('link', { name: 'Send to a new device' }).click();
    await old.getByRole('button', { name: 'Show the codes' }).click();
    await expect(code()).toBeVisible();
  };

  it('cycles through the codes, and pauses on request', async () => {
    await show();
    // Checked at every frame: a locator polls in step with the codes, and can miss the second one in every round.
    await old.waitForFunction(() => document.querySelector('[role=img][aria-label^="Code 2 of"]') !== null);
    await old.getByRole('button', { name: 'Pause' }).click();
    const label = await labelOfCode();
    await old.waitForTimeout(600);
    expect(await labelOfCode()).toBe(label);
  });

  it('generates a new password each time, and honours reduced motion', async () => {
    const words = await wordsShown();
    expect(words).toHaveLength(6);
    await old.getByRole('link', { name: 'Back' }).click();
    await old.emulateMedia({ reducedMotion: 'reduce' });
    await show();
    expect(await wordsShown()).not.toEqual(words);
    const count = Number((await labelOfCode()).split(' ').at(-1));
    expect(count).toBeLessThanOrEqual(10);
    // 77 modules and the margin.
    expect(await code().getAttribute('viewBox')).toBe('0 0 85 85');
    await expect(old.getByText('Keep using it until the new device says “The move is done”')).toBeVisible();
    for (let at = 1; at <= count; at += 1) {
      await expect(old.getByRole('img', { name: `Code ${String(at)} of ${String(count)}` })).toBeVisible();
      photos.push(await code().screenshot());
      await old.getByRole('button', { name: 'Next code' }).click();
    }
    await reviewInBothLanguages(old, 'transfer-show');
  });
});

describe('when the new device reads the codes', () => {
  it('films in full detail once a refused camera is allowed, and says that another code is of no use', async () => {
    await fresh.getByRole('link', { name: 'Scan the old device' }).click();
    await fresh.getByRole('button', { name: 'Scan QR code' }).click();
    await expectText("The camera isn't available");
    await fresh.context().grantPermissions(['camera']);
    await fresh.getByRole('button', { name: 'Scan QR code' }).click();
    await expectText('This code is not for a move');
    expect(await fresh.getByText("The camera isn't available").count()).toBe(0);
    expect(await fresh.locator('video').evaluate((video: HTMLVideoElement) => video.videoHeight)).toBe(720);
    await fresh.getByRole('button', { name: 'Stop camera' }).click();
  });

  it('counts the scanned codes in any order', async () => {
    await expectText('No codes scanned yet.');
    for (const [at, photo] of photos.toReversed().entries()) {
      await takePhoto(photo);
      if (at === photos.length - 1) break;
      await expectText(`${String(at + 1)} of ${String(photos.length)}`);
      if (at === 0) await reviewInBothLanguages(fresh, 'transfer-scan');
    }
    await expectText('All codes are scanned. Now type the one-time password from the old device.');
  });

  it('rejects a wrong one-time password', async () => {
    await fresh.getByLabel('Words shown on the old device').fill('legal winner thank year wave sausage');
    await fresh.getByRole('button', { name: 'Show what it holds' }).click();
    await expectText('The passphrase is wrong');
    await reviewInBothLanguages(fresh, 'transfer-words');
  });

  it('takes the password with numbering and capitals, and calls the move done only after a check-up', async () => {
    const words = (await wordsShown()).map(
      (word, at) => `${String(at + 1)}. ${word.replace(/\W|\d/g, '').toUpperCase()}`,
    );
    await fresh.getByLabel('Words shown on the old device').fill(words.join(' '));
    await fresh.getByRole('button', { name: 'Show what it holds' }).click();
    await expectText('Is all of this yours?');
    // Each guardian answers the request for the omitted statements, and no later one.
    const asked = new Set<string>();
    await fresh.context().route('**/v1/owner/check-up', (route) => {
      const url = route.request().url();
      if (asked.has(url)) return route.abort();
      asked.add(url);
      return route.continue();
    });
    await fresh.getByRole('button', { name: 'Import keys' }).click();
    await expectText('The move is not done yet');
    await reviewInBothLanguages(fresh, 'transfer-unfinished');
    await fresh.context().unrouteAll();
    await fresh.getByRole('button', { name: 'Check again' }).click();
    await expectText('The move is done');
    await reviewer.look(fresh, 'transfer-done');
    await fresh.getByRole('link', { name: 'Go to the start page' }).click();
    await fresh.getByRole('link', { name: /^My backups/ }).click();
    await expect(fresh.getByText('3 of 3 guardians confirmed that they hold their part').first()).toBeVisible();
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    const said = people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests]);
    expect([...reviewer.faults, ...said]).toEqual([]);
  });
});
