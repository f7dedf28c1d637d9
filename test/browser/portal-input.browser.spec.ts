// @tier full
/** How the portal handles typed and pasted input. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { goHome, clickContinue, goToPath, launchChromium, Person, Reviewer, typeNote } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let person: Person;
let page: Page;
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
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
  page = await person.open(federation.home);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when somebody looks for their guardians', () => {
  const field = () => page.getByLabel(/^(Invite code|Code or guardian)/);

  it.each([
    ['http://guardian.example', 'This address is not secure'],
    ['https://ada:pass@guardian.example', "This is not a guardian's address"],
    ['legal winner thank year wave sausage', 'These are words, not an invite'],
    ['wardkeep-card:["{}","{}"]', "This is a guardian's card, not an invite"],
  ])('says what is wrong with %s, and leaves it in the field', async (text, answer) => {
    await start('/recover');
    await field().fill(text);
    await clickContinue(page);
    await expectText(answer);
    expect(await field().inputValue()).toBe(text);
  });

  it('reports an unreachable address, and leaves it in the field', async () => {
    await field().fill('localhost:9');
    await clickContinue(page);
    await expectText('This guardian cannot be reached');
    expect(await field().inputValue()).toBe('localhost:9');
    await look('address-unreachable');
  });

  it('accepts an address without a scheme, in quotes and with a full stop', async () => {
    await field().fill(` “${new URL(federation.at(2).url).host}”. `);
    await clickContinue(page);
    await heading('Recover your own backup');
  });

  it('accepts the pasted text of a whole recovery kit', async () => {
    await start('/recover');
    const code = federation.plainInvite();
    await field().fill(
      `Guardians of Valley mint\nhttps://a.example\nCode that finds your guardians\n${code}\nDigest\nabab`,
    );
    await clickContinue(page);
    await heading('Recover your own backup');
  });

  it('rejects an address in the invite field', async () => {
    await start('/protect');
    await field().fill('G3.example:8443');
    await clickContinue(page);
    await expectText('This is an address, not an invite');
  });
});

describe('when a date of birth is entered', () => {
  beforeAll(async () => {
    await start('/protect');
    await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
    await clickContinue(page);
    await page.getByRole('radio', { name: 'A guardian, in person' }).check();
  });

  it('rejects a date in the future', async () => {
    await page.getByLabel('Surname').fill('Sample');
    await page.getByLabel('Date of birth').fill('2999-01-01');
    await clickContinue(page);
    await expectText('This date of birth is in the future');
  });

  it('accepts an unknown day and month, as a passport prints them', async () => {
    await page.getByLabel('Day or month is unknown').check();
    await page.getByRole('textbox', { name: 'Date of birth' }).fill('1974-xx-xx');
    await look('birth-date-partial');
    await clickContinue(page);
    await typeNote(page, 'under the third stone');
    await expectText('Sample, born 1974');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    expect([...reviewer.faults, ...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
