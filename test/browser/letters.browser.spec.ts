// @tier full
/** Print layout of letters and recovery kits. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { parsePaperCode } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  goHome,
  goToPath,
  launchChromium,
  Person,
  Reviewer,
  importDeviceState,
  textOfDownload,
} from './harness/index.js';
import { addNameToSheet, leaveItem } from './harness/leave-item.js';
import { scanCode } from './harness/scan.js';

const OWNER = {
  givenNames: 'María de los Dolores Guadalupe Concepción Inmaculada',
  surname: 'Fernández de Córdoba y Álvarez de Toledo Wolfeschlegelsteinhausen',
  dateOfBirth: '1954-02-28',
};
const LARS = { ...OWNER, givenNames: 'Lars Maximilian Wolfgang Bartholomew Alexander', dateOfBirth: '1984-02-29' };
const EVA = { givenNames: 'Eva', surname: 'Eriksson', dateOfBirth: '1990-01-02' };

let browser: Browser;
let federation: RunningFederation;
let person: Person;
let page: Page;
let seed: string;
let kitPath: string;
const reviewer = new Reviewer();

const sheets = () => page.getByRole('article');

async function pagesOn(tab: Page): Promise<number[]> {
  const counts: number[] = [];
  for (const format of ['A4', 'Letter']) {
    const pdf = await tab.pdf({ format });
    counts.push(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length ?? 0);
  }
  return counts;
}

/** Reads the first sheet's QR code in the print layout, at 192 dots an inch. */
async function scanPrint(): Promise<string> {
  await page.emulateMedia({ media: 'print' });
  const text = await scanCode(sheets().first().getByRole('img'));
  await page.emulateMedia({ media: null });
  return text;
}

async function show(path: string): Promise<void> {
  await goHome(page);
  await goToPath(page, path);
  await sheets().first().waitFor();
}

/** Runs in a page. Enlarges the federation in the worker's responses, because founding 50 guardians takes too long. */
function showFiftyGuardians(): void {
  const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data')!;
  const guardians = Array.from({ length: 50 }, (_, at) => ({
    index: at + 1,
    name: `Notaría ${String(at + 1)} `.padEnd(at === 0 ? 80 : 24, 'W'),
    contact: '+34 600 000 000, '.padEnd(at === 0 ? 200 : 30, 'w'),
    urls: [`https://guardian-${String(at + 1)}.federation.example`],
  }));
  const enlarge = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (!('fingerprint' in value && 'guardians' in value)) Object.values(value).forEach(enlarge);
    else {
      const size = { ...(value as FederationView).size, guardians: 50, approvalThreshold: 34 };
      Object.assign(value, { guardians, size, name: 'Federación '.padEnd(80, 'W') });
    }
    return value;
  };
  Object.defineProperty(MessageEvent.prototype, 'data', {
    get(this: MessageEvent) {
      return enlarge(get!.call(this));
    },
  });
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const device = await joinedDevice(federation);
  const papers = ['appointment' as const, 'court-order' as const, 'other' as const];
  seed = await leaveItem(device, {
    owner: OWNER,
    label: 'Savings',
    people: [LARS],
    conditions: { notBefore: Date.now() + 400 * 86_400_000 },
  });
  await leaveItem(device, {
    owner: OWNER,
    label: 'Boathouse',
    people: [LARS, EVA],
    conditions: { together: 2, papers },
  });
  kitPath = `/kit/${encodeBase64url(parsePaperCode(federation.plainInvite()).invite.federationId)}`;
  person = await Person.with(browser, { deviceScaleFactor: 2 });
  page = await importDeviceState(person, federation.home, device);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner leaves two items to one person, and one of them to another too', () => {
  it('prints one sheet for each person, dated and with the warning', async () => {
    await show('/inheritance/letters');
    const [first = '', second = '', ...more] = await sheets().allInnerTexts();
    expect([first, second, more]).toEqual([
      expect.stringContaining('For Lars'),
      expect.stringContaining('For Eva'),
      [],
    ]);
    expect(first).toContain('Never tell anyone the secret phrase');
    expect(first).toContain(await page.evaluate(() => new Date().toLocaleDateString('en', { dateStyle: 'medium' })));
    expect(first.match(/http\S+/g)).toEqual([federation.home]);
    expect(first).toContain('confirm this address with two guardians');
    expect(first).not.toMatch(/Savings|Boathouse/);
    expect(await pagesOn(page)).toEqual([2, 2]);
    await reviewer.look(page, 'letters');
  });

  it('asks for the enrolled name if this device lacks it, and prints it in the text and the code', async () => {
    await addNameToSheet(page, OWNER);
    await show(`/backups/${seed}/letters`);
    expect(await sheets().getByRole('definition').allInnerTexts()).toEqual(Object.values(OWNER));
    expect(parsePaperCode(await scanPrint())).toMatchObject({
      kind: 'letter',
      owner: OWNER,
      beneficiary: { givenNames: LARS.givenNames, surname: LARS.surname },
    });
    await reviewer.look(page, 'letter');
  });

  it('leaves the name out of both if the owner opts out', async () => {
    await page.getByLabel('Include my name and date of birth').uncheck();
    expect(await sheets().innerText()).not.toMatch(/María|1954/);
    expect(parsePaperCode(await scanPrint())).toEqual({ kind: 'letter', invite: expect.anything() });
  });

  it('adds a summary of the plan on request', async () => {
    await page.getByLabel('Add a summary for my records').check();
    expect(await sheets().last().innerText()).toContain('Savings');
    expect(await pagesOn(page)).toEqual([2, 2]);
  });

  it("downloads one person's letter as a file that prints on one sheet", async () => {
    await show('/inheritance/letters');
    await page.getByLabel('Letters to print').selectOption({ label: 'For Eva Eriksson' });
    const file = await textOfDownload(page, 'Download');
    expect(file).not.toContain('Lars');
    const opened = await person.context.newPage();
    await opened.setContent(file);
    expect(await pagesOn(opened)).toEqual([1, 1]);
    expect(parsePaperCode(await scanCode(opened.getByRole('img'))).beneficiary?.givenNames).toBe('Eva');
    await opened.close();
  });

  it('stops offering that letter for copying once another choice is made', async () => {
    const copy = page.getByRole('button', { name: 'Copy as text' });
    await expect(copy).toBeVisible();
    await page.getByLabel('Letters to print').selectOption({ index: 0 });
    await expect(copy).toBeHidden();
  });
});

describe('when a federation has 50 guardians with long names', () => {
  beforeAll(() => page.evaluate(showFiftyGuardians));
  afterEach(() => page.getByLabel(/^(Language|Idioma)$/).selectOption('en'));

  it.each([
    ['letter', 'en', /\d+ more guardians/],
    ['kit', 'en', /\d+ more guardians/],
    ['letter', 'es', /\d+ guardianes más/],
    ['kit', 'es', /\d+ guardianes más/],
  ])('fits the %s on one sheet in %s, with a code that scans', async (kind, language, more) => {
    await show(kind === 'kit' ? kitPath : `/inheritance/letters?backup=${seed}`);
    await page.getByLabel('Language').selectOption(language);
    await expect(sheets().getByText(more)).toBeVisible();
    expect(await pagesOn(page)).toEqual([1, 1]);
    expect(await sheets().getByRole('row').count()).toBeGreaterThanOrEqual(3);
    const code = await scanPrint();
    expect(code).toMatch(/^WK1[A-Z\d]+$/);
    expect(parsePaperCode(code)).toMatchObject({ kind, owner: OWNER });
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    expect([...reviewer.faults, ...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
