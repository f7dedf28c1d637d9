/** Vault shares that are protected in a browser, and an owner's kit on several sheets of paper. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { enrol } from '@wardkeep/client';
import { SecretBytes } from '@wardkeep/crypto';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson, joinedDevice } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { describeWithVultisigFiles, lockedVultisigFile, vultisigFile } from '../vectors/vultisig-files.js';
import {
  englishOn,
  goOn,
  goToPath,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  takeOver,
  typeIdentity,
  typeMemorable,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';

let browser: Browser;
let federation: RunningFederation;
let people: readonly Person[];
let page: Page;
const reviewer = new Reviewer();
const says = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const choose = (name: string, buffer: Buffer): Promise<void> =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });

/** Looks at a page in both languages, and finds no English in Spanish. */
async function lookTwice(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByLabel('Language').selectOption('es');
  expect(await englishOn(page)).toEqual([]);
  await reviewer.look(page, `${name}-es`);
  await page.getByLabel('Idioma').selectOption('en');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  people = await Promise.all(
    [1, 2, 3].map(() => Person.with(browser, { viewport: SIZES.phone, deviceScaleFactor: 3 })),
  );
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describeWithVultisigFiles('when an owner protects a vault share', () => {
  beforeAll(async () => {
    const device = await joinedDevice(federation);
    const bytes = SecretBytes.from(vultisigFile('GG20_1of2.vult'));
    const secrets = [{ label: 'Wallet', kind: 'file', bytes }];
    await enrol(device, { identity: IDENTITY, memorable: MEMORABLE, secrets });
    const { url } = federation.at(1);
    page = await takeOver(people[0]!, url, device);
    await goToPath(page, '/protect');
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await page.getByRole('checkbox').check();
    await goOn(page);
    await page.getByLabel('A file').check();
  }, 120_000);

  it('warns of the share of another device, and goes on only when the owner insists', async () => {
    await choose('second.vult', vultisigFile('GG20_2of2.vult'));
    await says('Your guardians have the share of Pixel 5a-a9b already.');
    await goOn(page);
    await heading('What do you want to protect?');
    await lookTwice('vault-share-together');
    await page.getByLabel('I know, and want both with these guardians').check();
    await goOn(page);
    await heading('Who are you?');
    await page.goBack();
  });

  it('says that a file is damaged', async () => {
    await choose('third.vult', vultisigFile('DKLS_1of2.vult').subarray(0, 5000));
    await says('This vault share is damaged');
    await goOn(page);
    await heading('What do you want to protect?');
  });

  it('tries a password if the owner likes, shows whose share it is, and protects it', async () => {
    await choose('phone.vult', lockedVultisigFile('DKLS_2of2.vult', 'correct horse', 'today'));
    await page.getByLabel('Password of the file').fill('correct house');
    await page.getByRole('button', { name: 'Try the password' }).click();
    await says('The password does not open it');
    await lookTwice('vault-share-locked');
    await page.getByLabel('Password of the file').fill('correct horse');
    await page.getByRole('button', { name: 'Try the password' }).click();
    await says('Dorian’s Mac mini-ABC');
    await reviewer.look(page, 'vault-share');
    await goOn(page);
    await typeIdentity(page, IDENTITY);
    await goOn(page);
    await typeMemorable(page, MEMORABLE);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await heading('It is protected');
  });
});

describe('when an owner splits the kit', () => {
  const sheets: { readonly codes: readonly Buffer[]; readonly lines: readonly string[] }[] = [];
  const take = (buffer: Buffer | undefined): Promise<void> => choose('photo.png', buffer ?? Buffer.alloc(0));

  it('makes sheets to print, with codes and lines', async () => {
    const { url } = federation.at(1);
    page = await takeOver(people[1]!, url, (await enrolPerson(federation)).device);
    await goToPath(page, '/backups');
    await page.getByRole('link', { name: "Owner's kit" }).click();
    await page.getByRole('link', { name: 'Split it over several sheets' }).click();
    await page.getByLabel('What else is to come back?').fill(`What I remember: ${MEMORABLE}`);
    await lookTwice('kit-split');
    await page.getByRole('button', { name: 'Make the sheets' }).click();
    await heading('Your sheets');
    for (const sheet of await page.getByRole('article').all()) {
      const codes = await sheet.getByRole('img', { name: /^Code \d/ }).all();
      const photos: Buffer[] = [];
      for (const code of codes) photos.push(await code.screenshot());
      const lines = await sheet.getByRole('list', { name: 'Lines of the sheet' }).getByRole('listitem').allInnerTexts();
      sheets.push({ codes: photos, lines });
    }
    expect(sheets).toHaveLength(3);
    await lookTwice('kit-sheets');
  });

  it('puts two of them together on another device, one filmed and one typed', async () => {
    page = await people[2]!.open(`${federation.at(1).url}/#/recover`);
    await page.getByRole('link', { name: 'I have sheets of a split kit' }).click();
    await heading('Put a split kit together');
    for (const code of sheets[2]!.codes) await take(code);
    await says('Here so far: sheet 3. You need 2 of 3.');
    const [first = '', second = '', third = ''] = sheets[0]!.lines;
    const field = page.getByLabel('Lines of the sheet');
    await field.fill([first, third, second].join('\n'));
    await says('Line 2 is not right yet.');
    await lookTwice('kit-typed');
    await field.fill([first, second, third].join('\n').toLowerCase());
    await page.getByRole('button', { name: 'Take this sheet in' }).click();
    await heading('Your kit is back');
    await page.getByText('Show it, where nobody looks').click();
    await says(`What I remember: ${MEMORABLE}`);
    await lookTwice('kit-again');
  });

  it('leads from there to the guardians', async () => {
    await page.getByRole('link', { name: 'Recover with these guardians' }).click();
    await goOn(page);
    await heading('Are these your guardians?');
  });
});

describe('when all was shown', () => {
  it('has found no fault with any state, and asked nobody but guardians', () => {
    const said = people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers]);
    expect([...reviewer.faults, ...said]).toEqual([]);
  });
});
