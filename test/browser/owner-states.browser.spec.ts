import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto';
import { encodeInvite } from '@wardkeep/protocol';
import type { Browser, Page } from 'playwright-core';
import { approve, claimAs, enrolPerson, newIdentity, untilKnown } from '../e2e/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  englishOn,
  goHome,
  goOn,
  goToPath,
  hold,
  holdSpaceOn,
  launchChromium,
  Person,
  pressBriefly,
  Reviewer,
  SIZES,
  takeOver,
  textOfDownload,
  typeIdentity,
  typeMemorable,
  typeNote,
} from './harness/index.js';

const IDENTITY = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const MEMORABLE = 'the blue boat at Arosa sank in a dry winter';
const PASSPHRASE = 'four words on paper';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;
/** The tab of an owner whose backup no test changes. */
let resident: Page;

/** Closes the browsers of earlier people, except the resident's: an open page keeps polling and rendering. */
async function newPerson(): Promise<Person> {
  await Promise.all(people.slice(1).map(({ context }) => context.close()));
  const person = await Person.with(browser);
  people.push(person);
  return person;
}

const says = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name, exact: true })).toBeVisible();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  resident = await newOwner();
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

/** The tab of a new owner of a backup, at home in a browser of her own. */
async function newOwner(identity = newIdentity()): Promise<Page> {
  const { device } = await enrolPerson(federation, { identity, memorable: MEMORABLE });
  return takeOver(await newPerson(), federation.at(1).url, device);
}

async function openBackups(owner: Page): Promise<void> {
  page = owner;
  await goHome(page);
  await goToPath(page, '/backups');
  // Until then what stands below still moves.
  await says('3 of 3 guardians have proven that they hold their part');
}

/** What the device of an owner remembers, saved under {@link PASSPHRASE}. */
async function savedBy(owner: Page): Promise<string> {
  await openBackups(owner);
  await page.getByRole('link', { name: 'Move to a new phone' }).click();
  await page.getByLabel('Passphrase for the file').fill(PASSPHRASE);
  const text = await textOfDownload(page, 'Save the file');
  await says('The file is saved.');
  return text;
}

describe('when the owner looks after it', () => {
  it('shows how every guardian stands', async () => {
    await openBackups(resident);
    for (const { name } of federation.nodes) await says(name);
    await look('backups');
  });

  it('tells a claim of this device from one of somebody else, which the space bar stops', async () => {
    page = await newOwner(IDENTITY);
    const { claimId } = await claimAs(federation, IDENTITY);
    await goToPath(page, '/recover');
    await page.getByRole('button', { name: 'Valley mint' }).click();
    await typeIdentity(page, IDENTITY);
    await page.getByRole('button', { name: 'Ask the guardians' }).click();
    await heading('Read six words to your guardians');
    const own = page.url().split('/').at(-1) ?? '';
    // Owners are told of claims that a guardian has approved.
    for (const each of [claimId, own]) {
      await untilKnown(federation, each, [1, 2, 3]);
      await approve(federation, 1, each, IDENTITY);
    }
    await goToPath(page, '/backups');
    await expect(page.getByRole('alert', { name: 'Somebody is claiming to be you' })).toBeVisible();
    await says('If this was not you, stop it now, then call your guardians.');
    await says('Your own recovery is open');
    await look('alarms');
    await holdSpaceOn(page, 'Stop this claim');
    await says('The claim is stopped');
    await look('alarm-stopped');
  });

  it('renews it under another name', async () => {
    const identity = newIdentity();
    await openBackups(await newOwner(identity));
    await page.getByRole('link', { name: 'Change or renew' }).click();
    await says('You need what you protect');
    await look('change');
    await page.getByRole('button', { name: 'Begin' }).click();
    await typeNote(page, 'the new share');
    await typeIdentity(page, { ...identity, surname: 'Example' });
    await goOn(page);
    await typeMemorable(page, MEMORABLE);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await heading('It is protected');
    await page.getByRole('link', { name: 'To my backup' }).click();
    await heading('wallet');
    await says(/version 2/);
    expect(await page.getByText('Somebody is claiming to be you').count()).toBe(0);
  });
});

describe('when the owner moves to a new phone', () => {
  it('saves what the old one remembers, and takes it over with the right passphrase only', async () => {
    const text = await savedBy(resident);
    await look('move-saved');
    page = await (await newPerson()).open(`${federation.at(2).url}/#/backups`);
    await says('No backup on this device');
    await look('backups-none');
    await page.getByRole('link', { name: 'Move to a new phone' }).click();
    const file = { name: 'wardkeep-device.txt', mimeType: 'text/plain', buffer: Buffer.from(text) };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByLabel('Its passphrase').fill('four words on papyrus');
    await page.getByRole('button', { name: 'Take it over' }).click();
    await says('The passphrase does not open it');
    await look('move-wrong-passphrase');
    await page.getByLabel('Its passphrase').fill(PASSPHRASE);
    await page.getByRole('button', { name: 'Take it over' }).click();
    await says('This device has taken over');
    await look('moved');
    await page.getByRole('link', { name: 'My backup' }).click();
    await says('3 of 3 guardians have proven that they hold their part');
  });

  it('asks before it gives up what the new one remembers', async () => {
    const text = await savedBy(resident);
    await page.getByLabel('Or paste what is in it').fill(text);
    await page.getByLabel('Its passphrase').fill(PASSPHRASE);
    await page.getByRole('button', { name: 'Take it over' }).click();
    await says('This device remembers something already');
    await look('move-taken');
    await page.getByRole('checkbox', { name: /^Give up what this device remembers/ }).check();
    await page.getByRole('button', { name: 'Take it over' }).click();
    await says('This device has taken over');
    await page.getByRole('link', { name: 'My backup' }).click();
    await says('3 of 3 guardians have proven that they hold their part');
  });
});

describe('when the owner gives it up', () => {
  it('tells the guardians, and says so from then on', async () => {
    await openBackups(await newOwner());
    await page.getByRole('link', { name: 'Give up' }).click();
    await says('After that nobody can recover it');
    await look('give-up');
    await hold(page, 'Give up this backup');
    await heading('The guardians know');
    await look('given-up');
    await page.getByRole('link', { name: 'Continue' }).click();
    await says(/^You have given this up/);
    expect(await page.getByRole('link', { name: 'Give up' }).count()).toBe(0);
    await look('backups-given-up');
    await page.getByLabel('Language').selectOption('es');
    expect(await englishOn(page)).toEqual([]);
  });

  it('counts how long the button was held, not when a busy page hears of it', async () => {
    await openBackups(await newOwner());
    await page.getByRole('link', { name: 'Give up' }).click();
    await page.getByRole('button', { name: 'Give up this backup' }).hover();
    await page.mouse.down();
    await expect(page.locator('[data-holding=true]')).toBeVisible();
    const busy = page.evaluate(() => {
      const end = performance.now() + 2500;
      while (performance.now() < end);
    });
    await sleep(1800);
    await Promise.all([busy, page.mouse.up()]);
    await heading('The guardians know');
  });

  it('does nothing when the button is let go too early', async () => {
    await openBackups(resident);
    await page.getByRole('link', { name: 'Give up' }).click();
    await pressBriefly(page, 'Give up this backup', 700);
    await sleep(1500);
    await says('After that nobody can recover it');
    expect(await page.getByRole('heading', { name: 'The guardians know' }).count()).toBe(0);
  });
});

describe('when somebody shows a code', () => {
  it('finds the guardians by the picture of the code on the owner\u2019s kit', async () => {
    await openBackups(resident);
    await page.getByRole('link', { name: "Owner's kit" }).click();
    await page.setViewportSize(SIZES.phone);
    const code = await page.locator('.ward-qr').screenshot();
    page = await (await newPerson()).open(`${federation.at(3).url}/#/recover`);
    await takePicture(code);
    await heading('Are these your guardians?');
    await says('Valley mint');
  });

  it('says that there is no code in another picture', async () => {
    page = await (await newPerson()).open(`${federation.at(3).url}/#/protect`);
    await takePicture(await page.screenshot());
    await says('No QR code could be read in this picture.');
    await look('picture-without-code');
  });

  it('warns of a code that names other guardians than it leads to', async () => {
    const foreign = encodeInvite({
      federationId: systemRng.bytes(32),
      epoch: 1,
      configHash: systemRng.bytes(32),
      guardianUrls: federation.nodes.map(({ url }) => url),
    });
    await goHome(page);
    await goToPath(page, '/protect');
    await page.getByLabel('Invite code').fill(foreign);
    await goOn(page);
    await says('This invite leads to other guardians than it names');
    await says('Do not go on. Ask a guardian you know for a new invite.');
    await look('invite-of-others');
  });

  const takePicture = (buffer: Buffer): Promise<void> =>
    page.locator('input[type=file]').setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer });
});

describe('when all were shown', () => {
  it('has found no fault with any state', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('has complained about nothing and asked nobody but guardians', () => {
    expect(people.flatMap(({ complaints, strangers }) => [...complaints, ...strangers])).toEqual([]);
  });
});
