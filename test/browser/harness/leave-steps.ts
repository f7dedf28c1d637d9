/** The steps by which keys leave a guardian's address or a former home. */
import type { BrowserContext, Page } from 'playwright-core';
import { confirmImport } from './portal-steps.js';
import { hold, textOfDownload } from './tab.js';

/** What she carries to the home. */
export interface CarriedKeys {
  readonly text: string;
  readonly words: string;
}

export const leaveTask = (page: Page) => page.getByRole('link', { name: /^Take your Wardkeep keys to the app/ });

export const wordsForMove = async (page: Page): Promise<string> =>
  (await page.getByRole('list', { name: 'Words for the move' }).getByRole('listitem').allTextContents()).join(' ');

/** On the page with the three steps. */
export async function exportKeys(page: Page): Promise<CarriedKeys> {
  await page.getByRole('button', { name: 'Lock them for the move' }).click();
  const text = await textOfDownload(page, 'Save as a file');
  return { text, words: await wordsForMove(page) };
}

/** Follows the second step's link, and imports the keys in the tab that it opens. */
export async function importAtHome(page: Page, { text, words }: CarriedKeys): Promise<Page> {
  const [home] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: 'Open the app' }).click(),
  ]);
  await home.getByLabel('Or paste its contents').fill(text);
  await home.getByLabel('Passphrase of the file').fill(words);
  await confirmImport(home);
  return home;
}

/** The third step, without waiting for its outcome. */
export async function confirmMove(page: Page): Promise<void> {
  await page.bringToFront();
  await page.getByLabel('The app has checked with my guardians').check();
  await hold(page, 'Hold to erase the old copy');
}

/** From a page with the task to an erased old copy. @returns the tab at the home */
export async function moveToHome(page: Page): Promise<Page> {
  await leaveTask(page).click();
  const home = await importAtHome(page, await exportKeys(page));
  await confirmMove(page);
  await page.getByRole('heading', { name: 'The old copy is erased' }).waitFor();
  return home;
}

/** Opens a link in a new tab. @returns that tab once it has arrived at `home`, and the URL with which it did */
export async function followForward(context: BrowserContext, link: string, home: string) {
  const page = await context.newPage();
  const urls: string[] = [];
  page.on('framenavigated', (frame) => void urls.push(frame.url()));
  await page.goto(link, { waitUntil: 'commit' });
  await page.waitForURL(`${home}/**`, { waitUntil: 'commit' });
  return { page, url: urls.find((url) => url.startsWith(`${home}/`)) ?? '' };
}

/** Stores a device state under a page's origin as the portal did, since the guardian's page imports nothing. */
export function plantState(page: Page, state: string): Promise<void> {
  return page.evaluate(async (text) => {
    const key = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
    const nonce = crypto.getRandomValues(new Uint8Array(12));
    const additionalData = new TextEncoder().encode('wardkeep/1/browser-state');
    const algorithm = { name: 'AES-GCM', iv: nonce, additionalData };
    const ciphertext = await crypto.subtle.encrypt(algorithm, key, new TextEncoder().encode(text));
    const opening = indexedDB.open('wardkeep', 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('device');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const transaction = opening.result.transaction('device', 'readwrite');
    transaction.objectStore('device').put(key, 'key');
    transaction.objectStore('device').put({ version: 1, nonce, ciphertext }, 'state');
    await new Promise((resolve) => (transaction.oncomplete = resolve));
    opening.result.close();
  }, state);
}
