// @tier full
/** Seeds, files and memorable information as owners enter them in the portal. */
import { createCipheriv, createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { openFederation, recover } from '@wardkeep/client/internal';
import { fingerprintOf } from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity, untilReleasable } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  findUntranslated,
  goHome,
  clickContinue,
  goToPath,
  launchChromium,
  Person,
  Reviewer,
  importDeviceState,
  chooseSentence,
  correctName,
  typeMemorable,
} from './harness/index.js';

const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const ELECTRUM = 'ocean ladder mirror cabin velvet orbit maple tunnel harbor lemon arrive wagon';
const MEMORABLE = 'walnut ferry quietly purple ladder';

let browser: Browser;
let federation: RunningFederation;
let page: Page;
let fingerprint: string;
const reviewer = new Reviewer();
const requested: string[] = [];

const expectText = (text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const heading = (name: string): Promise<void> => expect(page.getByRole('heading', { name })).toBeVisible();
const field = (name: string) => page.getByRole('textbox', { name, exact: true });
const memorable = () => page.getByLabel('Memorable information', { exact: true });
const choose = (name: string, bytes: Uint8Array): Promise<void> =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) });

const switchTo = (kind: 'Seed' | 'File' | 'Note'): Promise<void> => page.getByRole('radio', { name: kind }).check();

async function start(kind: 'Seed' | 'File'): Promise<void> {
  await goHome(page);
  await goToPath(page, '/protect');
  await page.getByRole('button', { name: 'Valley mint' }).first().click();
  await switchTo(kind);
}

/** Enrols from the last step on, under a new name, then recovers on another device. Returns each secret's kind, label and text. */
async function roundTrip(): Promise<readonly (readonly string[])[]> {
  const identity = newIdentity();
  await heading('One last step');
  await correctName(page, identity);
  await typeMemorable(page, MEMORABLE);
  await page.getByRole('button', { name: 'Protect it now' }).click();
  await page.waitForURL(/#\/kit\//);
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilReleasable(claim);
  const { secrets } = await recover(claim.device, { memorable: MEMORABLE, afterwards: 'nothing' });
  return secrets.map(({ kind, label, bytes }) => [kind, label, Buffer.from(bytes.reveal()).toString()]);
}

/** A length-delimited protobuf field of less than 16 KiB. */
function protobufField(field: number, value: string): Buffer {
  const length = value.length < 128 ? [value.length] : [0x80 | (value.length & 0x7f), value.length >> 7];
  return Buffer.from([field * 8 + 2, ...length, ...Buffer.from(value)]);
}

/** A share of the vault Savings without key material, optionally encrypted in Vultisig's older format. */
function shareOf(device: string, password?: string): Buffer {
  const fields = [
    [1, 'Savings'],
    [2, '02'.repeat(33)],
    [4, 'Phone-1A2'],
    [4, 'Laptop-3B4'],
    [7, device],
    [8, device],
  ] as const;
  let vault = Buffer.concat(fields.map(([field, value]) => protobufField(field, value)));
  if (password !== undefined) {
    const nonce = Buffer.alloc(12, 1);
    const cipher = createCipheriv('aes-256-gcm', createHash('sha256').update(password).digest(), nonce);
    vault = Buffer.concat([nonce, cipher.update(vault), cipher.final(), cipher.getAuthTag()]);
  }
  const container = [8, 1, ...protobufField(2, vault.toString('base64')), 24, password === undefined ? 0 : 1];
  return Buffer.from(Buffer.from(container).toString('base64'));
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
  ]);
  const { device } = await enrolPerson(federation, { remembersName: true });
  fingerprint = fingerprintOf((await openFederation(device)).config.id).join(' ');
  page = await importDeviceState(await Person.with(browser), federation.home, device);
  page.on('request', (request) => requested.push(request.url()));
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a seed is typed', () => {
  const words = () => page.getByRole('list', { name: 'Your seed words' }).getByRole('listitem');

  it('names a misspelt word by its position', async () => {
    await start('Seed');
    await field('Wallet seed').fill(SEED.replace('sausage', 'sausge'));
    await expectText('word 6 “sausge”');
    await reviewer.look(page, 'seed-misspelt');
  });

  it('asks for the wallet app when two formats fit', async () => {
    await field('Wallet seed').fill('couch fancy holiday unit thrive scene balance satisfy bulb will soul approve');
    await expectText('These words fit two kinds of seed');
    await expectText('Continue anyway');
    await reviewer.look(page, 'seed-two-formats');
    await field('Which wallet app?').fill('Electrum');
    await expect(page.getByRole('button', { name: 'Continue', exact: true })).toBeVisible();
    await field('Which wallet app?').clear();
  });

  it('warns of a wrong character in a key', async () => {
    await field('Wallet seed').fill('nsec165q80stffjzwuakq5xyrqa32l7tdn4efuhqyn029ecwj6j6u75ksy2rqsc');
    await expectText('A character in this key is wrong');
    await reviewer.look(page, 'seed-key');
  });

  it('saves the last entry of a numbered list as the passphrase, without its number', async () => {
    const lines = [...SEED.split(' '), 'Otter47'].map((word, at) => `${String(at + 1)}. ${word}`);
    await field('Wallet seed').fill(lines.join('\n'));
    await page.getByRole('button', { name: 'Save as seed passphrase' }).click();
    expect(await field('Seed passphrase').inputValue()).toBe('Otter47');
    await field('Seed passphrase').clear();
  });

  it('accepts a Spanish BIP 39 seed, and shows the words as they will be saved', async () => {
    await field('Wallet seed').fill('1. lige vista talar yogur venta queso yacer trozo ligero vista talar zafiro');
    await expectText('Valid seed.');
    expect(await words().first().innerText()).toContain('ligero');
  });

  it('asks about extra text after the seed, and can save it as the seed passphrase', async () => {
    await field('Wallet seed').fill(`${SEED}\n73059184#!`);
    await expectText('“73059184#!” isn’t part of it');
    await reviewer.look(page, 'seed-extra');
    await page.getByRole('button', { name: 'Save as seed passphrase' }).click();
    expect(await field('Seed passphrase').inputValue()).toBe('73059184#!');
    await field('Seed passphrase').fill('73059184#! Ñu ');
    await expectText('has an extra space');
    await reviewer.look(page, 'seed-passphrase');
  });

  it("loads the strength meter's word lists only when its field is shown", async () => {
    const lists = () => requested.filter((url) => url.includes('optional-strength'));
    expect(lists()).toEqual([]);
    await clickContinue(page);
    await chooseSentence(page);
    await memorable().fill(MEMORABLE);
    await expectText('Strong');
    // The page fetches the lists, and then runs them from the cache.
    const transfers = await page.evaluate(() =>
      (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
        .filter(({ name }) => name.includes('optional-strength'))
        .map(({ transferSize }) => transferSize > 0),
    );
    expect(transfers).toEqual([true, false]);
    await memorable().fill('1qaz2wsx3edc4rfv');
    await expectText('Weak');
    await page.getByText('What this means').click();
    await expectText('they would need less than a minute');
    await expectText('it can be up to 20');
    await expectText('even old ones, could also guess without limit');
    await reviewer.look(page, 'strength');
  });

  it('recovers the seed and the exact passphrase', async () => {
    expect(await roundTrip()).toEqual([
      ['bip39', 'Wallet seed', SEED],
      ['bip39-passphrase', 'Seed passphrase', '73059184#! Ñu '],
    ]);
  });

  it('refuses a mistyped seed, and saves the same text as a note', async () => {
    const typed = SEED.replace('sausage', 'Sausge');
    await start('Seed');
    await field('Wallet seed').fill(typed);
    await clickContinue(page);
    await expectText('This can’t restore a wallet as it is typed');
    await reviewer.look(page, 'seed-refused');
    await switchTo('Note');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([['note', 'Note', typed]]);
  });

  it('checks a SLIP-39 share, and recovers it with the name of its wallet app', async () => {
    // A test vector of SLIP-39.
    const share =
      'shadow pistol academic always adequate wildlife fancy gross oasis cylinder mustang wrist rescue view short owner flip making coding armed';
    await start('Seed');
    await field('Wallet seed').fill(share.replace('fancy', 'acid'));
    await expectText('A word in this SLIP-39 share is wrong');
    await field('Wallet seed').fill(share);
    await expectText('This is one of several parts');
    await field('Which wallet app?').fill('Trezor Suite');
    await reviewer.look(page, 'seed-share');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([
      ['seed', 'Wallet seed 2', share],
      ['wallet-app', 'Wallet app', 'Trezor Suite'],
    ]);
  });

  it('recognises an Electrum seed, and stores it as typed', async () => {
    await start('Seed');
    await field('Wallet seed').fill(`${ELECTRUM}\n`);
    await expectText('This looks like an Electrum seed');
    await page.getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    await reviewer.look(page, 'seed-electrum-es');
    await page.getByLabel('Idioma').selectOption('en');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([['seed', 'Electrum seed', `${ELECTRUM}\n`]]);
  });

  it('stores the words after a label, although the label and eleven of them are a seed too', async () => {
    const seed = 'legal winner thank year wave sausage worth useful legal winner accident account';
    await start('Seed');
    await field('Wallet seed').fill(`Seed ${seed}`);
    await expectText('It isn’t clear where your seed begins');
    await field('Wallet seed').fill(`Seed: ${seed}`);
    await expectText('“Seed:” is a heading');
    await reviewer.look(page, 'seed-labelled');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([['bip39', expect.stringMatching(/^Wallet seed/), seed]]);
  });
});

describe('when a seed is typed with its Fedimint invite', () => {
  const invite = fedimintInvite({ federation: 1, guardians: [0] });
  const offer = () => page.getByRole('button', { name: 'Save as seed passphrase' });

  it('warns of an invite that is cut short, and does not offer it as the passphrase', async () => {
    await start('Seed');
    await field('Wallet seed').fill(`${SEED}\n${invite.slice(0, -3)}`);
    await expectText('altered or cut short');
    expect(await offer().count()).toBe(0);
  });

  it('asks for the order of two columns without numbers', async () => {
    const words = SEED.split(' ');
    await field('Wallet seed').fill(
      [...words.slice(0, 6).map((word, at) => `${word} ${words[at + 6]}`), invite].join('\n'),
    );
    await expectText('down the columns or along the rows');
    await reviewer.look(page, 'seed-columns');
  });

  it('keeps the invite apart from the words and a passphrase, also after going back', async () => {
    await field('Wallet seed').fill(`${SEED}\n${invite}`);
    await expectText('Valid seed.');
    await expectText('save your Fedimint invite too');
    expect(await offer().count()).toBe(0);
    await reviewer.look(page, 'seed-invite');
    await field('Wallet seed').fill(`${SEED}\nSchool fund: ${invite}\nOtter47`);
    await offer().click();
    await clickContinue(page);
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expectText('save your Fedimint invite too');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([
      ['bip39', expect.stringMatching(/^Wallet seed/), SEED],
      ['bip39-passphrase', 'Seed passphrase', 'Otter47'],
      ['note', 'Fedimint invite', `School fund: ${invite}`],
    ]);
  });
});

describe('when the seed field holds something other than one seed', () => {
  const wif = 'L5CLT7owd4BSVkgvHExuzXAjKUmxKm8Y9WyJTc9LjJAmxRDZyG97';
  const address = '1NhPMnFbEjAX7ZAotC4uotB3yT5e24b3qp';
  const offer = () => page.getByRole('button', { name: 'Save as seed passphrase' });

  it("refuses the federation's public words, but not as a note", async () => {
    await start('Seed');
    await field('Wallet seed').fill(`Words: ${fingerprint}`);
    await expectText('twelve public words, not your seed');
    expect(await page.getByText('Valid seed').count()).toBe(0);
    await clickContinue(page);
    await reviewer.look(page, 'seed-fingerprint');
    await switchTo('Note');
    await expect(page.getByText('twelve public words, not your seed')).toBeHidden();
  });

  it('confirms a WIF key, and finds a wrong capital in a note too', async () => {
    await switchTo('Seed');
    await field('Wallet seed').fill(`Private key: ${wif}`);
    await expectText('Valid key.');
    await switchTo('Note');
    await field('Note').fill(wif.replace('owd', 'oWd'));
    await expectText('A character in this key is wrong');
  });

  it('warns of an address, and does not offer one as the passphrase', async () => {
    await switchTo('Seed');
    await field('Wallet seed').fill(address);
    await expectText('This is an address');
    await expectText('Continue anyway');
    await reviewer.look(page, 'seed-address');
    await field('Wallet seed').fill(`${SEED}\n${address}`);
    await expectText('This text holds a valid seed');
    expect(await offer().count()).toBe(0);
  });

  it('confirms two seeds', async () => {
    await field('Wallet seed').fill(`${SEED}\n\n${'zoo '.repeat(11)}wrong`);
    await expectText('This text holds 2 valid seeds');
    await reviewer.look(page, 'seed-two');
  });

  it('keeps 25 words together, although the first 24 are a seed', async () => {
    const typed = `${'zoo '.repeat(23)}vote victory`;
    await field('Wallet seed').fill(typed);
    await expectText('have seeds of 25 words');
    expect(await offer().count()).toBe(0);
    await reviewer.look(page, 'seed-25-words');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([['seed', expect.stringMatching(/^Wallet seed/), typed]]);
  });
});

describe('when a file is chosen', () => {
  it('refuses a link, which is not the document', async () => {
    await start('File');
    await choose('Will.gdoc', Buffer.from('{"doc_id":"1"}'));
    await expectText('This is a link, not the document');
    await reviewer.look(page, 'link-file');
    await clickContinue(page);
    await expectText('This file can’t be protected');
  });

  it('warns that a database may be in use', async () => {
    await choose('purse.sqlite3', Buffer.from('SQLite format 3\0\u0002\0\u0002\u0002'));
    await expectText('If this database is in use');
  });

  it('rejects an oversized file and a damaged vault share', async () => {
    await choose('film.mp4', new Uint8Array(20 * 1024 * 1024));
    await expectText('This file is too large');
    await choose('Savings.vult', Buffer.from('not a share'));
    await expect(page.getByRole('alert').filter({ hasText: /vault share/ })).toBeVisible();
  });

  it('keeps the file extension when the backup is renamed', async () => {
    const archive = gzipSync(shareOf('Phone-1A2'));
    await choose('phone.vult.gz', archive);
    await expectText('This archive contains a Vultisig vault share');
    await page.getByText('Add a name').click();
    await field('Backup name').fill('My vault');
    await clickContinue(page);
    expect(await roundTrip()).toEqual([['file', 'My vault.vult.gz', archive.toString()]]);
  });

  it('warns of a second share of the same vault, and continues only after confirmation', async () => {
    await start('File');
    await choose('Savings-sdk-1234-share2of2.vult', shareOf('Laptop-3B4', 'otter'));
    await expectText('Another share may belong to the same vault');
    await reviewer.look(page, 'vault-locked');
    await page.getByLabel('Vault share password').fill('otter');
    await page.getByRole('button', { name: 'Check password' }).click();
    await expectText('The other share is from Phone-1A2');
    await clickContinue(page);
    await expectText('tick the box to accept the warning');
    await page.getByLabel('I understand. Keep both').check();
    await clickContinue(page);
    await heading('One last step');
  });
});

it('fits every screen and passes axe', () => expect(reviewer.faults).toEqual([]));
