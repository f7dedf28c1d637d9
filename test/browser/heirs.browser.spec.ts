import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { encodeClaimCode } from '@wardkeep/protocol';
import type { Browser, Page } from 'playwright-core';
import { caseOn, untilKnown } from '../e2e/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  approveHeirs,
  englishOn,
  findGuardians,
  goOn,
  hold,
  launchChromium,
  leaveWill,
  type LeftBackup,
  matchHeirs,
  Person,
  Reviewer,
  skipPollingWaits,
  textOfDownload,
  typeHeir,
  typeIdentity,
} from './harness/index.js';

const DEAD = { surname: 'Keller', givenNames: 'Ada Maria', dateOfBirth: '1931-02-03' };
const HEIR = { surname: 'Frei', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
const OTHER = { surname: 'Gerber', givenNames: 'Clara', dateOfBirth: '1985-06-07' };
const PHRASE = 'the old mill at dawn';
const SEED = 'the key of the boat is under the third stone';
const MESSAGE = 'Dear Bruno, sell the boat and keep the dog.';
const PLACE = '47.3769 N 8.5417 E';
const QUORUM = [1, 2] as const;

/** A photo as a telephone takes it: what is drawn is nothing, and what it says of the place is left out on the way. */
const PHOTO = Buffer.concat([
  Buffer.from([0xff, 0xd8, 0xff, 0xe1, 0, 2 + PLACE.length]),
  Buffer.from(PLACE),
  Buffer.from([0xff, 0xda, 0, 2, 1, 2, 3, 0xff, 0xd9]),
]);

let browser: Browser;
let federation: RunningFederation;
let alone: LeftBackup;
let both: LeftBackup;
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
  both = await leaveWill(federation, { dead: DEAD, executors, phrase: PHRASE, together: 2, secrets: { boat: SEED } });
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when somebody has died, and two executors come for what is left', () => {
  let heir: Person;
  let page: Page;
  let joining: Page;
  let claimId: string;
  const url = (): string => federation.at(1).url;
  const says = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
  const heading = (name: string): Promise<void> =>
    expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
  const look = (name: string): Promise<void> => reviewer.look(page, `heirs-${name}`);

  it('asks the guardians from the address of one alone', async () => {
    heir = await newPerson();
    page = await heir.open(url());
    await page.getByRole('link', { name: /^Somebody has died/ }).click();
    await heading('Who were their guardians?');
    await findGuardians(page, url());
    await heading('Who has died?');
    await typeIdentity(page, { ...DEAD, givenNames: 'Ada Mario' });
    await page.getByRole('button', { name: 'Add another name' }).click();
    await page.getByRole('group', { name: 'Another name (1)' }).getByLabel('Surname').fill('Meier');
    await goOn(page);
    await typeHeir(page, HEIR);
    await page.getByRole('button', { name: 'Ask the guardians' }).click();
    await heading('Now call a guardian');
    await says('A guardian has to talk to you first.');
    await says('the death certificate,');
  });

  it('corrects a slip with another claim, and withdraws the first', async () => {
    const first = page.url().split('/').at(-1) ?? '';
    await page.getByRole('link', { name: 'This is wrong: open a corrected claim' }).click();
    expect(await page.getByRole('group', { name: 'Another name (1)' }).getByLabel('Surname').inputValue()).toBe(
      'Meier',
    );
    await page.getByLabel('Given names').first().fill(DEAD.givenNames);
    await goOn(page);
    await page.getByRole('button', { name: 'Send the corrected claim' }).click();
    await page.waitForURL((now) => !now.hash.includes(first));
    await heading('Now call a guardian');
    claimId = page.url().split('/').at(-1) ?? '';
    await look('talk');
    await untilKnown(federation, claimId, QUORUM);
    await waitFor('the first to be withdrawn', async () => (await caseOn(federation, 1, first)).status === 'withdrawn');
  });

  it('goes on from the start page once a guardian has talked to the heir', async () => {
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`, {});
    page = await heir.replace(page, url());
    await page.getByRole('link', { name: /^Go on with what somebody has left/ }).click();
    await heading('The guardians check');
    await says('The guardians can decide until');
  });

  it('sends a photo without the place where it was taken', async () => {
    await page.getByLabel('What do you want to add?').selectOption('Death certificate');
    const file = { name: 'certificate.jpg', mimeType: 'image/jpeg', buffer: PHOTO };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByRole('button', { name: 'Add to the claim' }).click();
    await says('3 of 3 guardians have it');
    const [document] = (await caseOn(federation, 1, claimId)).evidence;
    expect(document).toMatchObject({ kind: 'death', mediaType: 'image/jpeg' });
    const { content } = await federation.at(1).get(`/admin/v1/cases/${claimId}/evidence/${document.digest}`);
    const seen = Buffer.from(content as string, 'base64url');
    expect(seen.includes(PLACE)).toBe(false);
    expect(seen).toEqual(Buffer.concat([PHOTO.subarray(0, 2), PHOTO.subarray(-9)]));
  });

  it('lets the other executor join from a link, with words of her own', async () => {
    const other = await newPerson();
    joining = await other.open(`${url()}/#${encodeClaimCode(claimId)}`);
    await joining.getByRole('link', { name: 'Join this claim' }).click();
    await findGuardians(joining, url());
    await typeHeir(joining, OTHER);
    await joining.getByRole('button', { name: 'Join the claim' }).click();
    await expect(joining.getByRole('heading', { name: 'You have joined' })).toBeVisible();
    await expect(joining.getByText('0 of 2 approvals')).toBeVisible();
    const words = await joining.getByRole('list', { name: 'Your six words' }).getByRole('listitem').allInnerTexts();
    const plain = words.map((word) => word.replace(/[^a-z]/g, '')).join(' ');
    await reviewer.look(joining, 'heirs-joined');
    page = await heir.reopen(page);
    await says(`Has joined with the words: ${plain}`);
  });

  it('says what is missing for each of two backups', async () => {
    for (const index of QUORUM) await approveHeirs(federation, index, claimId, { dead: DEAD, heir: HEIR });
    await skipPollingWaits(page, heading('Something is still missing'));
    await skipPollingWaits(page, says('What the guardians have found: 2 backups'));
    await says('More guardians have to confirm that this was the person');
    await look('missing');
    for (const index of QUORUM) await matchHeirs(federation, index, claimId, [both], [claimId]);
    await skipPollingWaits(page, says('1 of 2 people who must come together are here.'));
    await skipPollingWaits(
      joining,
      expect(joining.getByText('1 of 2 people who must come together are here.')).toBeVisible(),
    );
  });

  it('opens what guardians alone open, shows the message, and gives a receipt', async () => {
    const view = await caseOn(federation, 1, claimId);
    const persons = [claimId, view.heirs.joins[0].joinId as string];
    for (const index of QUORUM) await matchHeirs(federation, index, claimId, [alone, both], persons);
    await skipPollingWaits(page, heading('You can open it now'));
    await skipPollingWaits(
      page,
      waitFor('both to be open', async () => (await page.getByRole('radio').count()) === 2),
    );
    await look('open');
    // Newest first.
    await page.getByRole('radio').last().check();
    expect(await page.getByLabel('Executor phrase').count()).toBe(0);
    await page.getByRole('button', { name: 'Open it' }).click();
    await heading('What was left to you');
    await heading('A message to Bruno');
    await says(MESSAGE);
    await says('KELLER');
    await says('Guardian 1 and Guardian 2');
    await look('left');
    expect(await page.getByText(/owner now|renewed/).count()).toBe(0);
    await page.getByRole('link', { name: 'I have it, leave this page' }).click();
  });

  it('counts a wrong executor phrase, and opens with the right one', async () => {
    await page.getByRole('link', { name: /^Go on with what somebody has left/ }).click();
    await page.getByRole('radio').first().check();
    await page.getByLabel('Executor phrase').fill('the new mill');
    await page.getByRole('button', { name: 'Open it' }).click();
    await says('That was not it');
    const isRefused = () => page.getByRole('button', { name: 'Open it' }).isDisabled();
    expect(await isRefused()).toBe(true);
    await page.getByRole('radio').last().check();
    expect(await isRefused()).toBe(false);
    await page.getByRole('radio').first().check();
    expect(await isRefused()).toBe(true);
    await page.getByLabel('Executor phrase').fill(PHRASE.toUpperCase());
    await page.getByRole('button', { name: 'Open it' }).click();
    await heading('boat');
    expect(await textOfDownload(page, 'Save as a file')).toBe(SEED);
    await page.getByRole('link', { name: 'I have it, leave this page' }).click();
  });

  it('speaks Spanish, goes on with a claim from another device, and withdraws it', async () => {
    const spaniard = await newPerson({ locale: 'es-ES' });
    const claimed = await spaniard.open(`${url()}/#/heirs`);
    await expect(claimed.getByRole('heading', { name: '¿Quiénes eran sus guardianes?' })).toBeVisible();
    expect(await englishOn(claimed)).toEqual([]);
    page = await heir.reopen(page);
    await page.getByRole('link', { name: /^Somebody has died/ }).click();
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await typeIdentity(page, DEAD);
    await goOn(page);
    await typeHeir(page, HEIR);
    await page.getByText('You have asked before, on a device that is lost').click();
    const earlier = page.getByLabel('Code of the first claim');
    await earlier.fill('wc1 something');
    await says('This holds no whole code of a claim.');
    await earlier.fill(`See ${encodeClaimCode(claimId)}`);
    await page.getByRole('button', { name: 'Ask the guardians' }).click();
    await heading('Now call a guardian');
    const second = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, second, QUORUM);
    expect((await caseOn(federation, 1, second)).heirs.continues).toBe(claimId);
    await page.getByText('Withdraw this claim').first().click();
    await says('What the person has left stays with them');
    await hold(page, 'Withdraw this claim');
    await heading('What do you want to do?');
    await waitFor('it to be withdrawn', async () => (await caseOn(federation, 1, second)).status === 'withdrawn');
  });

  it('fits every screen, and has complained about nothing', () => {
    expect(reviewer.faults).toEqual([]);
    expect(people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers])).toEqual([]);
  });
});
