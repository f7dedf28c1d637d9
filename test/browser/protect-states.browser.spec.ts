// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  findUntranslated,
  clickContinue,
  hold,
  launchChromium,
  openClaim,
  Person,
  pressOn,
  pressTabTo,
  Reviewer,
  findAxeViolations,
  typeIdentity,
  typeInto,
  typeMemorable,
  typeNote,
  continueToKit,
  chooseSentence,
  passContact,
  correctName,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;

async function newPerson(): Promise<Person> {
  const person = await Person.with(browser);
  people.push(person);
  return person;
}

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, processes: [2, 3], guardians: 3, policies: { openEnrolment: false } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner protects a secret step by step', () => {
  let owner: Person;

  it('asks for a new invite when the code does not allow enrolment', async () => {
    owner = await newPerson();
    page = await owner.open(`${federation.home}/#/protect`);
    await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
    await clickContinue(page);
    await heading('You need a new invite');
    await expectText('Ask a guardian for a new invite.');
    await look('needs-invite');
  });

  it("shows the federation's fingerprint, and remembers it when the tab is reopened", async () => {
    const { code } = await federation.createInvite();
    await page.getByRole('button', { name: 'Use another invite' }).click();
    await page.getByLabel(/^Invite code/).fill(code);
    await clickContinue(page);
    await page.getByRole('radio', { name: 'A message, or anywhere else' }).check();
    expect(await page.getByRole('list', { name: 'Fingerprint' }).getByRole('listitem').count()).toBe(12);
    await look('federation-check');
    page = await owner.reopen(page);
    await heading('Your guardians');
    await look('known-guardians');
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await page.getByRole('radio', { name: 'A guardian, in person' }).check();
  });

  it('rejects a name in an unsupported script, and says how a name will be stored', async () => {
    await typeIdentity(page, { ...IDENTITY, surname: '\u16a0' });
    await clickContinue(page);
    await expectText('These letters cannot be read');
    await look('identity-refused');
    await page.getByLabel('Surname').fill('L\u00f6we');
    await clickContinue(page);
    await typeNote(page, 'under the third stone');
    await expectText('Passports spell letters such as');
    await look('identity-warned');
    await correctName(page, IDENTITY);
    await expectText('Ada Maria Sample, born February 29, 1984');
  });

  it('asks for the memorable information twice, and hides the first entry', async () => {
    await chooseSentence(page);
    await passContact(page);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await expectText('Enter your memorable information');
    const first = page.getByLabel('Memorable information', { exact: true });
    await first.fill(MEMORABLE);
    await page.getByRole('button', { name: 'Show or hide what you type' }).first().click();
    expect(await first.getAttribute('type')).toBe('text');
    const field = page.getByLabel('Type it again, from memory');
    await field.fill('the red boat');
    expect(await first.getAttribute('type')).toBe('password');
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await expectText('The two entries differ.');
    await look('rehearsal-wrong');
    await field.fill(MEMORABLE.toUpperCase());
    await expectText('2 of 3 guardians confirm it’s you');
    await look('review');
  });

  it('resumes an enrolment that was interrupted by closing the tab', async () => {
    federation.at(2).pause();
    federation.at(3).pause();
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await expectText('Sending each guardian a part');
    await look('protecting');
    await waitFor('a guardian to have its part', () => page.getByText('done', { exact: true }).isVisible());
    await page.goto(`${federation.home}/#/`);
    page = await owner.reopen(page);
    await expectText('Finish your backup');
    await look('start-cut-off');
    await page.getByRole('link', { name: /Finish your backup/ }).click();
    await heading('Your backup isn’t finished');
    await expectText('At least 3 guardians must confirm their part');
    await look('cut-off');
    federation.at(2).resume();
    federation.at(3).resume();
    await page.getByRole('button', { name: 'Finish now' }).click();
    await heading('Your backup is protected');
    await continueToKit(page);
    await look('kit');
  });

  it('prints the kit legibly in dark mode', async () => {
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    expect(await findAxeViolations(page)).toEqual([]);
    await page.emulateMedia({ media: null, colorScheme: null });
  });
});

describe('when only the keyboard is used', () => {
  it('protects a note', async () => {
    const { code } = await federation.createInvite({ uses: 2 });
    page = await (await newPerson()).open(federation.home);
    await pressOn(page, 'Protect a secret');
    await typeInto(page, 'Invite code', code);
    await pressOn(page, 'Continue');
    await heading('Valley mint');
    await typeIdentityByKeys();
    await pressOn(page, 'A guardian, in person', 'Space');
    await pressOn(page, 'Continue');
    await heading('What do you want to protect?');
    await pressTabTo(page, 'Seed');
    await page.keyboard.press('ArrowUp');
    await typeInto(page, 'Note', 'under the third stone');
    await pressOn(page, 'Continue');
    await pressTabTo(page, 'With my name');
    await page.keyboard.press('ArrowDown');
    await typeInto(page, 'Memorable information', MEMORABLE);
    await typeInto(page, 'Type it again', MEMORABLE);
    await pressOn(page, 'I have neither', 'Space');
    await pressOn(page, 'Protect it now');
    await heading('Your backup is protected');
  });

  it('opens a claim', async () => {
    await pressOn(page, 'Wardkeep');
    await pressOn(page, 'Recover a backup');
    await pressOn(page, 'Valley mint');
    await heading('Recover your own backup');
    await typeIdentityByKeys();
    await pressOn(page, 'Start recovery');
    await heading('Call your guardians');
  });

  /** Day and month alike: which of them a date field asks for first depends on the browser. */
  async function typeIdentityByKeys(): Promise<void> {
    await typeInto(page, 'Your given names', 'Ada');
    await typeInto(page, 'Your surname', 'Keys');
    await typeInto(page, 'Your date of birth', '02021984');
  }
});

describe('when the federation winds down', () => {
  let owner: Person;

  it('explains why an enrolment in progress is rejected, and lets the owner discard it', async () => {
    owner = people.at(-1) as Person;
    await page.goto(`${federation.home}/#/protect`);
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await typeNote(page, 'another note');
    await typeMemorable(page, MEMORABLE);
    for (const index of [1, 2]) {
      await federation.at(index).post('/admin/v1/federation/wind-down', { name: 'Valley mint' });
    }
    await waitFor('all guardians to know it', async () => {
      const views = await Promise.all(federation.nodes.map((node) => node.get('/admin/v1/federation')));
      return views.every(({ windingDown }) => typeof windingDown?.inForceSince === 'number');
    });
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await heading('Your backup isn’t finished');
    await expectText('These guardians are closing down');
    await look('refused-winding-down');
    await page.getByText('Discard this attempt').first().click();
    await hold(page, 'Discard this attempt');
    await heading('What do you want to do?');
    expect(await page.getByText('Finish your backup').count()).toBe(0);
  });

  it('advises existing owners to move their secrets to other guardians', async () => {
    await page.goto(`${federation.home}/#/backups`);
    page = await owner.reopen(page);
    await expectText('These guardians are closing down');
    await expectText('Protect your secrets with other guardians before these stop.');
    await look('backups-winding-down');
  });

  it('turns away a new owner right after the invite is entered', async () => {
    page = await (await newPerson()).open(`${federation.home}/#/protect`);
    await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
    await clickContinue(page);
    await heading('These guardians accept no new backups');
    await expectText('ask other guardians for an invite');
    await look('join-winding-down');
    await page.getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    await page.getByRole('link', { name: 'Ir al inicio' }).click();
    expect(await findUntranslated(page)).toEqual([]);
    await page.getByRole('link', { name: /^Recuperar/ }).click();
    expect(await findUntranslated(page)).toEqual([]);
  });

  it('still accepts a recovery claim', async () => {
    page = await (await newPerson()).open(federation.home);
    await openClaim(page, federation.at(1).url, { ...IDENTITY, surname: 'Example' });
    await expectText('0 of 2 approvals');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
