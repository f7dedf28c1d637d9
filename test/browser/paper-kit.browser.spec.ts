// @tier full
/** A recovery kit that is split over several sheets of paper. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  findUntranslated,
  goToPath,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  importDeviceState,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';

let browser: Browser;
let federation: RunningFederation;
let people: readonly Person[];
let page: Page;
const reviewer = new Reviewer();
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const choose = (name: string, buffer: Buffer): Promise<void> =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

/** Looks at a page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await reviewer.look(page, `${name}-es`);
  await page.getByLabel('Idioma').selectOption('en');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  people = await Promise.all([1, 2].map(() => Person.with(browser, { viewport: SIZES.phone, deviceScaleFactor: 3 })));
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner splits the kit', () => {
  const sheets: { readonly codes: readonly Buffer[]; readonly lines: readonly string[] }[] = [];
  const take = (buffer: Buffer | undefined): Promise<void> => choose('photo.png', buffer ?? Buffer.alloc(0));

  it('creates three printable sheets with QR codes and text lines', async () => {
    page = await importDeviceState(people[0]!, federation.home, (await enrolPerson(federation)).device);
    await goToPath(page, '/backups');
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await page.getByRole('link', { name: 'Split the kit into several sheets' }).click();
    await page.getByLabel('Private note (optional)').fill(`What I remember: ${MEMORABLE}`);
    await reviewInBothLanguages('kit-split');
    await page.getByRole('button', { name: 'Create sheets' }).click();
    await heading('Your sheets');
    for (const sheet of await page.getByRole('article').all()) {
      const codes = await sheet.getByRole('img', { name: /^Code \d/ }).all();
      const photos: Buffer[] = [];
      for (const code of codes) photos.push(await code.screenshot());
      const lines = await sheet.getByRole('list', { name: 'Lines on the sheet' }).getByRole('listitem').allInnerTexts();
      sheets.push({ codes: photos, lines });
    }
    expect(sheets).toHaveLength(3);
    expect(await page.getByRole('article').first().innerText()).toContain(federation.home);
    await reviewInBothLanguages('kit-sheets');
  });

  it('restores the kit on another device from one photographed and one typed sheet', async () => {
    page = await people[1]!.open(`${federation.home}/#/recover`);
    await page.getByRole('link', { name: 'I have a kit split into sheets' }).click();
    await heading('Restore a split kit');
    for (const code of sheets[2]!.codes) await take(code);
    await expectText('Sheets added: 3. You need 2 of 3.');
    const [first = '', second = '', third = ''] = sheets[0]!.lines;
    const field = page.getByLabel('Lines on the sheet');
    await field.fill([first, third, second].join('\n'));
    await expectText('Line 2 is incomplete or has a mistake.');
    await reviewInBothLanguages('kit-typed');
    await field.fill([first, second, third].join('\n').toLowerCase());
    await page.getByRole('button', { name: 'Add sheet' }).click();
    await heading('Your kit is restored');
    await page.getByText('Show the note (check that nobody is watching)').click();
    await expectText(`What I remember: ${MEMORABLE}`);
    await reviewInBothLanguages('kit-again');
  });

  it('starts a recovery from the restored kit', async () => {
    await page.getByRole('link', { name: 'Start recovery' }).click();
    await heading('Recover your own backup');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    const said = people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests]);
    expect([...reviewer.faults, ...said]).toEqual([]);
  });
});
