// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { generateSecretPhrase, type ClientContext } from '@wardkeep/client/internal';
import { encodeClaimCode } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { caseOn, findCase, joinedDevice, untilKnown, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  approveHeirs,
  BrowserTime,
  findUntranslated,
  findGuardians,
  clickContinue,
  goToPath,
  hold,
  Journey,
  launchChromium,
  leaveWill,
  type LeftBackup,
  matchHeirs,
  Person,
  Reviewer,
  SIZES,
  skipPollingWaits,
  importDeviceState,
  textOfDownload,
  typeHeir,
  typeIdentity,
} from './harness/index.js';
import { scanCode } from './harness/scan.js';
import { setDisplay } from './harness/screens.js';

const DEAD = { surname: 'Keller', givenNames: 'Ada Maria', dateOfBirth: '1931-02-03' };
const HEIR = { surname: 'Frei', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
const OTHER = { surname: 'Gerber', givenNames: 'Clara', dateOfBirth: '1985-06-07' };
const PHRASE = 'the old mill at dawn';
const OLDER_PHRASE = 'a heron on the jetty';
const NOTE = 'the key of the boat is under the third stone';
const MESSAGE = 'Dear Bruno, sell the boat and keep the dog.';
const PLACE = '47.3769 N 8.5417 E';
const QUORUM = [1, 2] as const;

/** An empty photo whose metadata has a location. */
const PHOTO = Buffer.concat([
  Buffer.from([0xff, 0xd8, 0xff, 0xe1, 0, 2 + PLACE.length]),
  Buffer.from(PLACE),
  Buffer.from([0xff, 0xda, 0, 2, 1, 2, 3, 0xff, 0xd9]),
]);

let browser: Browser;
let federation: RunningFederation;
let alone: LeftBackup;
let both: LeftBackup;
let older: LeftBackup;
const people: Person[] = [];
const reviewer = new Reviewer();

async function newPerson(options: Parameters<typeof Person.with>[1] = {}): Promise<Person> {
  const person = await Person.with(browser, options);
  await person.context.clock.install();
  people.push(person);
  return person;
}

beforeAll(async () => {
  const policies = { trial: true, inheritanceWaitingSeconds: 1 } as const;
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies }),
  ]);
  const executors = [HEIR, OTHER];
  alone = await leaveWill(federation, {
    dead: DEAD,
    executors,
    phrase: null,
    together: 1,
    secrets: { 'A message to Bruno': MESSAGE },
  });
  both = await leaveWill(federation, { dead: DEAD, executors, phrase: PHRASE, together: 2, secrets: { boat: NOTE } });
  older = await leaveWill(federation, {
    dead: DEAD,
    executors,
    phrase: OLDER_PHRASE,
    together: 2,
    secrets: { shed: NOTE },
  });
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

let page: Page;
const url = (): string => federation.home;
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const look = (name: string): Promise<void> => reviewer.look(page, `heirs-${name}`);

describe('when two beneficiaries without a letter claim items with different phrases', () => {
  let heir: Person;
  let joining: Page;
  let claimId: string;
  const typePhrase = (phrase: string): Promise<void> => page.getByLabel('Secret phrase').fill(phrase);

  it('starts from one guardian’s address, and warns that the name must be complete', async () => {
    heir = await newPerson();
    page = await heir.open(url());
    await page.getByRole('link', { name: /^Claim an inheritance/ }).click();
    await findGuardians(page, federation.at(1).url);
    await heading('Who has died?');
    await expectText('The name must match their ID in full');
    await typeIdentity(page, { ...DEAD, givenNames: 'Ada Mario' });
    await press('Add another name');
    await page.getByRole('group', { name: 'Other name 1' }).getByLabel('Their surname').fill('Meier');
    await look('deceased');
    await clickContinue(page);
    await typeHeir(page, HEIR);
    await page.getByLabel('Your email address').fill('bruno at example.org');
    await press('Send claim');
    await expectText('Enter one address');
    await page.getByLabel('Your email address').fill('bruno@example.org');
    await press('Send claim');
    await expectText('Call one guardian by');
  });

  it('corrects a typo with another claim, and withdraws the first', async () => {
    const first = page.url().split('/').at(-1) ?? '';
    await page.getByText('Check or correct details').click();
    await page.getByRole('link', { name: 'Correct these details' }).click();
    expect(await page.getByRole('group', { name: 'Other name 1' }).getByLabel('Surname').inputValue()).toBe('Meier');
    await page.getByLabel('Their given names').first().fill(DEAD.givenNames);
    await clickContinue(page);
    expect(await page.getByLabel('Your email address').inputValue()).toBe('bruno@example.org');
    await press('Send corrected claim');
    await page.waitForURL((now) => !now.hash.includes(first));
    await expectText('Call one guardian by');
    claimId = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, claimId, QUORUM);
    await waitFor(
      'the first to be withdrawn',
      async () => (await findCase(federation, 1, first))?.status === 'withdrawn',
    );
  });

  it('continues from the start page once a guardian has admitted the claim', async () => {
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`, {});
    page = await heir.replace(page, url());
    await page.getByRole('link', { name: /^Continue your inheritance claim/ }).click();
    await expectText('You need 2 approvals by');
  });

  it('strips the location metadata from an uploaded photo', async () => {
    await page.getByText('Documents: none added').click();
    await page.getByLabel('Type of document').selectOption('Death certificate');
    const file = { name: 'certificate.jpg', mimeType: 'image/jpeg', buffer: PHOTO };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByRole('button', { name: 'Add to the claim' }).click();
    await expectText('Received by 3 of 3 guardians');
    const [document] = (await caseOn(federation, 1, claimId)).evidence;
    expect(document).toMatchObject({ kind: 'death', mediaType: 'image/jpeg' });
    const { content } = await federation.at(1).get(`/admin/v1/cases/${claimId}/evidence/${document.digest}`);
    const seen = Buffer.from(content as string, 'base64url');
    expect(seen.includes(PLACE)).toBe(false);
    expect(seen).toEqual(Buffer.concat([PHOTO.subarray(0, 2), PHOTO.subarray(-9)]));
  });

  it('lets the other beneficiary join from a link, with her own verification words', async () => {
    const other = await newPerson();
    joining = await other.open(`${url()}/#${encodeClaimCode(claimId)}`);
    await joining.getByRole('link', { name: 'Join this claim' }).click();
    await findGuardians(joining, federation.at(1).url);
    await typeHeir(joining, OTHER);
    await joining.getByRole('button', { name: 'Join the claim' }).click();
    await expect(joining.getByText('You have joined the claim')).toBeVisible();
    const words = await joining.getByRole('list', { name: 'Verification words' }).getByRole('listitem').allInnerTexts();
    expect(words).toHaveLength(6);
    await reviewer.look(joining, 'heirs-joined');
    await skipPollingWaits(page, expectText('Other heirs (1 joined)'));
    await page.getByText('Other heirs (1 joined)').click();
    await expectText(`Joined with the verification words: ${words.map((word) => word.trim()).join(' ')}`);
  });

  it('says what each item still needs', async () => {
    for (const index of QUORUM) await approveHeirs(federation, index, claimId, { dead: DEAD, heir: HEIR });
    await skipPollingWaits(page, expectText('The waiting period starts when the guardians confirm'));
    for (const index of QUORUM) await matchHeirs(federation, index, claimId, [both], [claimId]);
    const tooFew = '2 heirs must take part, and the guardians have confirmed 1.';
    await skipPollingWaits(page, expectText(tooFew));
    await heading('Your claim needs something more');
    await look('missing');
    await skipPollingWaits(joining, expect(joining.getByText(tooFew)).toBeVisible());
  });

  it('spends one attempt on a wrong phrase, and none when it is typed again after a reload', async () => {
    const view = await caseOn(federation, 1, claimId);
    const persons = [claimId, view.heirs.joins[0].joinId as string];
    for (const index of QUORUM) await matchHeirs(federation, index, claimId, [alone, both, older], persons);
    await skipPollingWaits(page, expectText('Open 3 items'));
    await skipPollingWaits(joining, expect(joining.getByText('can now open the items')).toBeVisible());
    await typePhrase('the new mill');
    await press('Open 3 items');
    await expectText('That doesn’t open item 2');
    await expectText('One attempt was used.');
    // The first item needs no phrase.
    await expectText('1 of 3 opened');
    await expectText(MESSAGE);
    await look('wrong');
    page = await heir.reopen(page);
    await typePhrase('The new mill.');
    await press('Open 3 items');
    await expectText('No attempt was used.');
    await expectText('At least 9 attempts left for each item');
    await expectText('Try it on item 3');
  });

  it('opens each item with its own phrase, and gives the record of the estate', async () => {
    await typePhrase(PHRASE.toUpperCase());
    await press('Open 2 items');
    await expectText('That doesn’t open item 3');
    await press('Try it on item 2');
    await expectText('2 of 3 opened');
    expect(await textOfDownload(page, 'Save as file')).toBe(NOTE);
    await typePhrase(OLDER_PHRASE);
    await press('Open the item');
    await expectText('3 of 3 opened');
    await heading('shed');
    expect(await page.getByLabel('Secret phrase').count()).toBe(0);
    expect(await page.getByText(/wallet seed|renewed/).count()).toBe(0);
    await page.getByText('Record of the estate').click();
    await expectText(/Keller, born/);
    await expectText('Guardian 2 approved.');
    await heading('Item 3: shed');
    await page.getByRole('link', { name: 'I have saved everything' }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
  });

  it('shows Spanish, continues an earlier claim by its code, and withdraws the new claim', async () => {
    const spaniard = await newPerson({ locale: 'es-ES' });
    const claimed = await spaniard.open(`${url()}/#/heirs`);
    await expect(claimed.getByRole('heading', { name: 'Solicitar una herencia' })).toBeVisible();
    expect(await findUntranslated(claimed)).toEqual([]);
    page = await heir.replace(page, `${url()}/#/heirs`);
    await expectText('This device already has a claim for the inheritance of Ada Maria Keller.');
    await press('Valley mint');
    await typeIdentity(page, DEAD);
    await clickContinue(page);
    await typeHeir(page, HEIR);
    await page.getByText('I have a code').click();
    const earlier = page.getByLabel('Code of your earlier claim');
    await earlier.fill('wc1 something');
    await expectText('This isn’t a complete claim code.');
    await earlier.fill(`See ${encodeClaimCode(claimId)}`);
    await press('Send claim');
    await expectText('Call one guardian by');
    const second = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, second, QUORUM);
    expect((await caseOn(federation, 1, second)).heirs.continues).toBe(claimId);
    await page.getByText('Withdraw claim').first().click();
    await expectText('The items stay with the guardians');
    await hold(page, 'Withdraw claim');
    await heading('What do you want to do?');
    await waitFor('it to be withdrawn', async () => (await caseOn(federation, 1, second)).status === 'withdrawn');
    await Promise.all(people.map(({ context }) => context.close()));
  });
});

// Last, because it moves the nodes' clocks.
describe('when a beneficiary has a letter for a seed and a will', () => {
  const dead = { surname: 'Okafor', givenNames: 'Grace Ngozi', dateOfBirth: '1944-09-17' };
  const seed = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
  const phrase = generateSecretPhrase();
  const DAY_SECONDS = 86_400;

  /** Prints the owner's letter in the app, and returns its code as a link. */
  async function scanLetter(device: ClientContext): Promise<string> {
    const owner = await Person.with(browser);
    const printing = await importDeviceState(owner, url(), device);
    await goToPath(printing, '/inheritance/letters');
    await printing.getByLabel('Your given names').fill(dead.givenNames);
    await printing.getByLabel('Your surname').fill(dead.surname);
    await printing.getByLabel('Your date of birth').fill(dead.dateOfBirth);
    await printing.getByRole('button', { name: 'Add to the sheet' }).click();
    await printing.getByText('Correct your name or date of birth').waitFor();
    const code = await scanCode(printing.getByRole('article').getByRole('img'));
    await owner.context.close();
    // Stands in for the heir's scan inside the app.
    return `${url()}/#/letter/${code}`;
  }

  it('gets from the letter to both secrets in 6 screens, 7 fields and 700 words', async () => {
    const device = await joinedDevice(federation);
    const will = { device, dead, executors: [HEIR], phrase, together: 1, waitingSeconds: DAY_SECONDS };
    const items = [
      await leaveWill(federation, { ...will, secrets: { 'Wallet seed': seed, 'Wallet app': 'Sparrow' } }),
      await leaveWill(federation, {
        ...will,
        secrets: { 'My will': `The house goes to Bruno.${'\n'.repeat(40)}Otto` },
      }),
    ];
    const letter = await scanLetter(device);
    const time = new BrowserTime(federation);
    const heir = await Person.with(browser, { viewport: SIZES.phone });
    people.push(heir);
    await time.follow(heir);
    page = await heir.open(letter);
    const journey = await Journey.start(page);
    const read = async (name: string): Promise<void> => {
      await expectText('call Guardian 3');
      await journey.read(page);
      await look(name);
      await setDisplay(page, 'phone', 'light');
    };
    const reopenUntil = (text: string): Promise<unknown> =>
      waitFor(
        text,
        async () => {
          page = await heir.reopen(page);
          await page.getByText('call Guardian 3').waitFor();
          await page.getByRole('heading', { name: 'Your claim', exact: true }).waitFor({ state: 'detached' });
          return page.getByText(text).first().isVisible();
        },
        60_000,
      );

    await heading('Check the guardians');
    await page.getByRole('checkbox').check();
    await read('check');
    await clickContinue(page);
    await expectText('Grace Ngozi Okafor, born');
    // The letter fills in the beneficiary's name too. It is typed here so that the count holds for any letter.
    expect(await page.getByLabel('Your surname').inputValue()).toBe(HEIR.surname);
    await typeHeir(page, HEIR);
    await read('details');
    await press('Send claim');
    await expectText('Call one guardian by');
    await expectText('If you have a secret phrase, never tell anyone, even a guardian.');
    await read('talk');

    const claimId = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, claimId, QUORUM);
    await approveHeirs(federation, 1, claimId, { dead, heir: HEIR });
    await reopenUntil('1 of 2 approvals');
    await journey.read(page);
    await approveHeirs(federation, 2, claimId, { dead, heir: HEIR });
    await untilReplicated(federation);
    await reopenUntil('The waiting period starts when');
    await journey.read(page);
    for (const index of QUORUM) await matchHeirs(federation, index, claimId, items, [claimId]);
    await reopenUntil('Opens on');
    await read('waiting');

    // The wait is doubled, because no warning reached the owner.
    await time.pass((2 * DAY_SECONDS + 600) * 1000);
    await reopenUntil('Open 2 items');
    await page.getByLabel('Secret phrase').fill(phrase);
    await read('open');
    await press('Open 2 items');
    await expectText('2 of 2 opened');
    await expectText('Sparrow');
    await expectText('What is a wallet seed?');
    await expectText('A will stored here does not replace a legal will.');
    for (const name of ['Wallet seed', 'My will'])
      await page.getByRole('region', { name, exact: true }).getByRole('button', { name: 'Show' }).click();
    await expectText('sausage');
    await expectText('The house goes to Bruno.');
    expect(
      await page
        .locator('pre')
        .last()
        .evaluate((will) => will.scrollHeight - will.clientHeight),
    ).toBe(0);
    await read('left');

    const { screens, fields, words } = await journey.end(page);
    expect(screens).toBeLessThanOrEqual(6);
    expect(fields).toBeLessThanOrEqual(7);
    expect(words).toBeLessThanOrEqual(700);
    page = await heir.reopen(page);
  });

  it('finds a typo in the phrase without spending an attempt', async () => {
    await page.getByLabel('Secret phrase').fill(phrase.replace(/^\w+/, 'qqqq'));
    await press('Open 2 items');
    await expectText('Check word 1. No attempt was used.');
    await look('typo');
    await press('Try it as typed');
    await expectText('That doesn’t open items 1 and 2');
    await expectText('10 attempts left');
  });
});

describe('when every screen has been seen', () => {
  it('fits a phone, passes axe and has logged no error', () => {
    expect(reviewer.faults).toEqual([]);
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
