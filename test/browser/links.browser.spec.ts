/** Codes that a telephone's camera opens: each is scanned from the screen, and its link opened in another browser. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import decodeQR from 'qr/decode.js';
import { RunningFederation, World } from '../e2e/harness/index.js';
import { makeCertificate } from '../faults/self-signed.js';
import {
  addOperator,
  goOn,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  typeIdentity,
  typeMemorable,
  typeNote,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of the owner. */
let protecting: Page;
/** Links, as they were scanned. */
let invite: string;
let kit: string;
let claim: string;
let words: readonly string[];

const heading = (page: Page, name: string): Promise<void> =>
  expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const field = (page: Page) => page.getByLabel(/^Invite code/);
const wordsOn = (page: Page, name: string): Promise<string[]> =>
  page.getByRole('list', { name }).getByRole('listitem').allInnerTexts();
const codeOf = (link: string): string => new URL(link).hash.slice(1);

async function somebody(): Promise<Person> {
  const person = await Person.with(browser);
  people.push(person);
  return person;
}

/** What a camera reads of a QR code as it stands on the screen. */
async function scan(page: Page, name: string): Promise<string> {
  const picture = await page.getByRole('img', { name }).screenshot();
  const blank = await page.context().newPage();
  const image = await blank.evaluate(async (base64) => {
    const file = await (await fetch(`data:image/png;base64,${base64}`)).blob();
    const bitmap = await createImageBitmap(file);
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d');
    context?.drawImage(bitmap, 0, 0);
    const { width, height, data } = context!.getImageData(0, 0, bitmap.width, bitmap.height);
    // Text crosses to the test at once, a list of numbers one by one.
    const light = Array.from({ length: width * height }, (_, at) => ((data[at * 4] ?? 0) > 127 ? '1' : '0'));
    return { width, height, light: light.join('') };
  }, picture.toString('base64'));
  await blank.close();
  const { width, height, light } = image;
  return decodeQR({
    width,
    height,
    data: Uint8Array.from([...light].flatMap((one) => Array<number>(4).fill(one === '1' ? 255 : 0))),
  });
}

/** Every address that the tab could go back to. */
const historyOf = (page: Page): Promise<string> =>
  page.evaluate(() =>
    JSON.stringify([
      window.location.href,
      ...(window as unknown as { navigation: { entries(): { url: string }[] } }).navigation
        .entries()
        .map(({ url }) => url),
    ]),
  );

beforeAll(async () => {
  const world = new World();
  const tls = await makeCertificate(world.path('node'));
  const environment = { NODE_EXTRA_CA_CERTS: tls.cert };
  [browser, federation] = await Promise.all([
    launchChromium(['--ignore-certificate-errors']),
    RunningFederation.found({ guardians: 3, tls, environment }, world),
  ]);
  await addOperator(federation.at(1));
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an invite is scanned', () => {
  it('opens the portal of the guardian who made it', async () => {
    const page = await signIn(await somebody(), federation.at(1), '/invites');
    await page.getByRole('button', { name: 'Create the invite' }).click();
    invite = await scan(page, 'Invite as QR code');
    expect(invite).toMatch(new RegExp(`^${federation.at(1).url}/#wk1`));
    await reviewer.look(page, 'invite-link');
  });

  it('has it filled in, and no trace of it in the address bar and the way back', async () => {
    protecting = await (await somebody()).open(invite);
    await heading(protecting, 'Your invite');
    expect(await field(protecting).inputValue()).toBe(codeOf(invite));
    expect(await historyOf(protecting)).not.toContain('wk1');
    await goOn(protecting);
    await heading(protecting, 'Are these your guardians?');
  });

  it('opens in a tab that shows the portal already', async () => {
    const page = await (await somebody()).open(`${federation.at(1).url}/#/backups`);
    await heading(page, 'My backup');
    await page.evaluate((link) => void (window.location.href = link), invite);
    await heading(page, 'Your invite');
    expect(await field(page).inputValue()).toBe(codeOf(invite));
    expect(await historyOf(page)).not.toContain('wk1');
  });

  it('is taken from any link, whose host is never asked', async () => {
    const page = await (await somebody()).open(`${federation.at(1).url}/#/protect`);
    await field(page).fill(`https://wk1qqqqqqqqqqqqqqqqqqqqqqqqqqqq.example/?a=wk1qqqqqqqq#${codeOf(invite)}`);
    await goOn(page);
    await heading(page, 'Are these your guardians?');
  });
});

describe("when an owner's kit is scanned", () => {
  it('is a link to the portal that made it', async () => {
    await protecting.getByRole('checkbox').check();
    await goOn(protecting);
    await typeNote(protecting, 'the key of the boat is under the third stone');
    await typeIdentity(protecting, IDENTITY);
    await goOn(protecting);
    await typeMemorable(protecting, 'the blue boat at Arosa sank in a dry winter');
    await protecting.getByRole('button', { name: 'Protect it now' }).click();
    await expect(protecting.getByRole('heading', { name: 'It is protected' })).toBeVisible();
    kit = await scan(protecting, 'Code that finds your guardians');
    expect(kit).toMatch(new RegExp(`^${federation.at(1).url}/#wk1`));
  });

  it('leads to the guardians and to a claim, which has a code too', async () => {
    const page = await (await somebody()).open(kit);
    await heading(page, 'Who are your guardians?');
    await goOn(page);
    await page.getByRole('checkbox').check();
    await goOn(page);
    await typeIdentity(page, IDENTITY);
    await page.getByRole('button', { name: 'Ask the guardians' }).click();
    await heading(page, 'Read six words to your guardians');
    words = await wordsOn(page, 'Your six words');
    await page.getByText('Let a guardian scan them').click();
    claim = await scan(page, 'Your claim as QR code');
    expect(claim).toMatch(new RegExp(`^${federation.at(1).url}/#wc1`));
    await reviewer.look(page, 'claim-code');
  });
});

describe('when a claim is scanned', () => {
  it('shows a guardian its words, and where to go', async () => {
    const page = await (await somebody()).open(claim);
    await heading(page, 'Somebody shows you their claim');
    expect(await wordsOn(page, 'Six words of this claim')).toEqual(words);
    expect(await historyOf(page)).not.toContain('wc1');
    await reviewer.look(page, 'claim-opened');
  });

  it('opens the case in the admin app', async () => {
    const page = await signIn(await somebody(), federation.at(1), '/find');
    const code = page.getByLabel('Code of a claim, or the link with it');
    await code.fill('a wrong one');
    await page.getByRole('button', { name: 'Open the case' }).click();
    await expect(page.getByText('There is no whole code of a claim in this')).toBeVisible();
    await reviewer.look(page, 'find-case');
    await code.fill(claim);
    await page.getByRole('button', { name: 'Open the case' }).click();
    await expect(page.getByRole('heading', { name: /^SAMPLE, ADA MARIA/ })).toBeVisible();
  });
});

describe('when the link of a mail is opened', () => {
  it('leads to the case that needs a vote', async () => {
    const page = await signIn(await somebody(), federation.at(1), '/waiting');
    await expect(page.getByRole('heading', { name: /^SAMPLE, ADA MARIA/ })).toBeVisible();
    await page.getByRole('link', { name: 'All cases' }).first().click();
    await expect(page.getByRole('link', { name: 'Find by code' })).toBeVisible();
  });
});

describe('when all was shown', () => {
  it('has found no fault with any state, and asked nobody but guardians', () => {
    const said = people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers]);
    expect([...reviewer.faults, ...said]).toEqual([]);
  });
});
