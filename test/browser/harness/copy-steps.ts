import { describeStorage, type StorageForm } from '@wardkeep/operator';
import type { Page } from 'playwright-core';
import { stepUpIfAsked } from './admin-steps.js';

/** A rescue sheet, as its holder has it. */
export interface Paper {
  /** Of the whole printed page. */
  readonly photo: Buffer;
  /** Its key and fingerprint, as printed. */
  readonly typed: string;
}

const LABELS: Readonly<Record<string, string>> = {
  endpoint: 'Endpoint',
  region: 'Region',
  bucket: 'Bucket',
  accessKeyId: 'Access key ID',
  secretAccessKey: 'Secret access key',
  url: 'WebDAV address',
  user: 'Storage username',
  password: 'Storage password',
  folder: 'Folder',
};

/** Presses a button, and waits for the text that it leads to. */
export async function pressFor(page: Page, button: string, outcome: string): Promise<void> {
  await page.getByRole('button', { name: button, exact: true }).click();
  await stepUpIfAsked(page, page.getByText(outcome).first());
}

const ANSWERS = { s3: 'S3-compatible', webdav: 'WebDAV', usb: 'A USB stick', nothing: 'Nothing yet' };

/** Answers "What do you have?". `usb` shows the download. */
export const answerStorage = (page: Page, answer: keyof typeof ANSWERS): Promise<void> =>
  page.getByRole('radio', { name: ANSWERS[answer] }).check();

export async function fillStorage(
  page: Page,
  { kind, ...fields }: Pick<StorageForm, 'kind'> & Partial<StorageForm>,
): Promise<void> {
  await answerStorage(page, kind);
  for (const [name, value] of Object.entries(fields)) await page.getByLabel(LABELS[name]!, { exact: true }).fill(value);
}

/** The fields that no sheet shows. */
export const credentialsOf = (form: StorageForm) =>
  form.kind === 's3'
    ? { kind: form.kind, accessKeyId: form.accessKeyId, secretAccessKey: form.secretAccessKey }
    : { kind: form.kind, user: form.user, password: form.password };

/** Takes what a printer would put on A4, and goes on to the scan. */
export async function printSheet(page: Page): Promise<Paper> {
  const sheet = page.getByRole('article', { name: 'Wardkeep rescue sheet' });
  const codes = sheet.getByRole('definition').filter({ hasText: /^(AGE-|WKROOT)/ });
  await sheet.waitFor();
  const screen = page.viewportSize()!;
  await page.setViewportSize({ width: 720, height: 1040 });
  await page.emulateMedia({ media: 'print' });
  const paper = { photo: await page.screenshot(), typed: (await codes.allInnerTexts()).join('\n') };
  await page.emulateMedia({ media: null });
  await page.setViewportSize(screen);
  await pressFor(page, 'I have it on paper', 'Scan the paper');
  return paper;
}

export async function scanSheet(page: Page, { photo }: Paper): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Upload photo' }).click(),
  ]);
  await chooser.setFiles({ name: 'sheet.png', mimeType: 'image/png', buffer: photo });
}

/** Goes from the storage form to a sheet that has opened a copy, on a node with a key file. */
export async function setUpCopies(page: Page, storage: StorageForm): Promise<Paper> {
  await fillStorage(page, storage);
  await pressFor(page, 'Test storage', 'Print your rescue sheet');
  const paper = await printSheet(page);
  await scanSheet(page, paper);
  await page.getByLabel('in another building').check();
  await pressFor(page, 'Start sending copies', 'your sheet opens it');
  return paper;
}

/** Gives a restored node the storage that its sheet names, in the browser that scanned the sheet. Only credentials are typed. */
export async function reconnectStorage(page: Page, storage: StorageForm): Promise<void> {
  await page.getByText('Your sheet names:').waitFor();
  await fillStorage(page, credentialsOf(storage));
  await pressFor(page, 'Test storage', 'the sheet that you already have');
  await pressFor(page, 'Start sending copies', 'Copies are working');
}

/** The same in a browser that has not scanned the sheet. Its whole storage line is typed as the address. */
export async function retypeStorage(page: Page, storage: StorageForm): Promise<void> {
  await page.getByText('type the sheet’s whole storage line').waitFor();
  await fillStorage(page, {
    ...credentialsOf(storage),
    [storage.kind === 's3' ? 'endpoint' : 'url']: describeStorage(storage),
  });
  await pressFor(page, 'Test storage', 'Does your sheet name this storage?');
  await page.getByText(describeStorage(storage), { exact: true }).waitFor();
  await pressFor(page, 'Yes, keep my sheet', 'the sheet that you already have');
  await pressFor(page, 'Start sending copies', 'Copies are working');
}
