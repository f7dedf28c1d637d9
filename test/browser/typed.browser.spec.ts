/** What people type and paste on the portal, as it comes. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { goHome, goOn, goToPath, launchChromium, Person, Reviewer } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let person: Person;
let page: Page;
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
const says = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();

/** Starts a flow from its first step. */
async function start(path: string): Promise<void> {
  await goHome(page);
  await goToPath(page, path);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  person = await Person.with(browser);
  page = await person.open(federation.at(1).url);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when somebody looks for their guardians', () => {
  const field = () => page.getByLabel(/^Invite code/);

  it.each([
    ['http://guardian.example', 'Over http, anybody on the way could answer'],
    ['https://ada:pass@guardian.example', 'This is not the address of a guardian'],
    ['legal winner thank year wave sausage', 'These are words, not an invite'],
    ['wardkeep-card:["{}","{}"]', 'This is the card of a guardian'],
  ])('says what is wrong with %s, and leaves it in the field', async (text, answer) => {
    await start('/recover');
    await field().fill(text);
    await goOn(page);
    await says(answer);
    expect(await field().inputValue()).toBe(text);
  });

  it('leaves an address in the field where nobody answers', async () => {
    await field().fill('localhost:9');
    await goOn(page);
    await says('This guardian cannot be reached');
    expect(await field().inputValue()).toBe('localhost:9');
    await look('address-unreachable');
  });

  it('takes an address without scheme, in quotes and with a full stop', async () => {
    await field().fill(` “${new URL(federation.at(2).url).host}”. `);
    await goOn(page);
    await heading('Are these your guardians?');
  });

  it("takes a whole owner's kit", async () => {
    await start('/recover');
    const code = federation.plainInvite();
    await field().fill(
      `Guardians of Valley mint\nhttps://a.example\nCode that finds your guardians\n${code}\nDigest\nabab`,
    );
    await goOn(page);
    await heading('Are these your guardians?');
  });

  it('says that an address is no invite where an invite belongs', async () => {
    await start('/protect');
    await field().fill('G3.example:8443');
    await goOn(page);
    await says('This is an address, not an invite');
  });
});

describe('when somebody types a seed phrase', () => {
  const words = 'legal winner thank year wave sausage worth useful legal winner thank yellow'.split(' ');
  const numbered = words.map((word, at) => `${String(at + 1)}. ${word}`).join(' ');
  const field = () => page.getByRole('textbox', { name: 'Seed phrase' });
  const grid = () => page.getByRole('list', { name: 'Your words as they were understood' }).getByRole('listitem');

  it('reads a numbered list, and shows it back', async () => {
    await start('/protect');
    await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
    await goOn(page);
    await page.getByRole('checkbox').check();
    await goOn(page);
    await field().fill(numbered.replace('thank', 'than'));
    await says('12 words, checksum right.');
    expect(await grid().allInnerTexts()).toEqual(
      words.map((word, at) => expect.stringMatching(`^${at + 1}\\s*${word}$`)),
    );
    await look('seed-numbered');
  });

  it('names a mistake by its place', async () => {
    await field().fill(numbered.replace('sausage', 'sausge'));
    await says('word 6 “sausge”');
  });

  it('reads other languages, whose lists are loaded then', async () => {
    await field().fill('ligero vista talar yogur venta queso yacer trozo ligero vista talar zafiro');
    await says('12 words, checksum right.');
    await goOn(page);
    await heading('Who are you?');
  });
});

describe('when somebody does not know the day of their birth', () => {
  it('says that a date is in the future', async () => {
    await page.getByLabel('Surname').fill('Sample');
    await page.getByLabel('Date of birth').fill('2999-01-01');
    await says('This date of birth is in the future');
  });

  it('takes it as the passport prints it', async () => {
    await page.getByLabel('The papers print XX for the day or the month').check();
    await page.getByRole('textbox', { name: 'Date of birth' }).fill('1974-xx-xx');
    await says('SAMPLE, 1974-XX-XX');
    await look('birth-date-partial');
    await goOn(page);
    await heading('Something only you know');
  });
});

describe('when all was typed', () => {
  it('has found no fault with any state, and asked nobody but guardians', () => {
    expect([...reviewer.faults, ...person.complaints, ...person.strangers]).toEqual([]);
  });
});
