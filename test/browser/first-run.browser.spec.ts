// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { parseRescueSheet, readShareFileHeader } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { startWebdav, type StorageServer } from '../e2e/harness/storage-servers.js';
import { World } from '../e2e/harness/world.js';
import { describeWith } from '../support/prerequisites.js';
import { Friend, newestCopy } from './harness/friend.js';
import {
  launchChromium,
  type Paper,
  answerStorage,
  reconnectStorage,
  Reviewer,
  scanSheet,
  setUpCopies,
  showDownload,
} from './harness/index.js';

const PASSPHRASE = 'nine herons over the old mill';
const LONG_MS = 400_000;

let browser: Browser;
let root: string;
let storage: StorageServer;
const friends: Friend[] = [];
const reviewer = new Reviewer();

const site = new World();
const install = (name: string) => Friend.install({ story: 'first-run', browser, root, reviewer, friends }, name);

async function copyToStorage(friend: Friend): Promise<Paper> {
  await friend.sees('You are a guardian of Valley.');
  return setUpCopies(friend.page, storage.form(friend.name));
}

/** Has only a USB stick, and keeps the download on the node's machine. */
async function keepOnStick(friend: Friend): Promise<void> {
  await answerStorage(friend.page, 'usb');
  await friend.sees('You will have to repeat it');
  expect(await friend.page.getByRole('button', { name: 'Finish setup' }).count()).toBe(0);
  await friend.review('usb');
  await friend.field('Share file passphrase').fill(PASSPHRASE);
  const [download] = await Promise.all([friend.page.waitForEvent('download'), friend.tap('Download share file')]);
  expect(await friend.page.getByRole('button', { name: 'Finish setup' }).count()).toBe(0);
  const path = join(friend.shareFiles, download.suggestedFilename());
  await download.saveAs(path);
  await showDownload(friend.page, path, 'You showed it on');
}

beforeAll(async () => {
  browser = await launchChromium();
  root = await mkdtemp(join(tmpdir(), 'wardkeep-friends-'));
});
afterAll(async () => {
  await site.close();
  for (const friend of friends) await friend.stop();
  await browser?.close();
  await rm(root, { recursive: true, force: true });
});

describeWith(['rclone'], 'when friends start nodes on empty folders and use only their phones', () => {
  let ada: Friend;
  let ben: Friend;
  let chen: Friend;
  let paper: Paper;

  beforeAll(async () => {
    storage = await startWebdav();
  });
  afterAll(() => storage?.stop());

  it(
    'resumes at each step after a closed page and a killed node',
    async () => {
      ada = await install('Ada');
      await ada.createOperator();
      await ada.restart();
      await ada.sees('Introduce yourself');
      await ada.review('node');
      await ada.introduce();
      for (const [state, text, button] of [
        ['address', 'Your node reaches itself', 'Continue'],
        ['alerts', 'Get alerts', 'Continue'],
        ['choice', 'Choose your federation', 'Found a federation'],
      ] as const) {
        await ada.sees(text);
        await ada.restart();
        await ada.sees(text);
        await ada.review(state);
        await ada.tap(button);
      }
      await ada.sees('Exchange cards');
    },
    LONG_MS,
  );

  it(
    "finds a mistyped address from a friend's node, and takes the corrected card",
    async () => {
      ben = await install('Ben');
      await ben.createOperator();
      await ben.introduce('Bne', `127.0.0.1:${await findFreePort()}`);
      await ben.sees('Check the spelling');
      await ben.choose('Found a federation');
      await ada.addCardOf(ben);
      await ada.sees('Ask them to check it');
      await ada.review('found');
      await ben.tap('Correct name or address');
      await ben.introduce();
      await ben.choose('Found a federation');
      await ada.addCardOf(ben);
      await ada.sees('Your node reaches theirs');
      await ada.sees('1 card added');
    },
    LONG_MS,
  );

  it(
    'founds a federation, and ends with copies or a download, but no schedule',
    async () => {
      chen = await install('Chen');
      await chen.createOperator();
      await chen.introduce();
      await chen.choose('Found a federation');
      await ada.addCardOf(chen);
      await ada.field('Federation name').fill('Valley');
      await ada.field('Address of the app').fill(await site.serveApp());
      await ada.field('Who runs that address').fill('Valley Software');
      await ada.tap('Back');
      await ada.sees('What you entered is not saved');
      await ada.tap('Propose to all 3 guardians');
      await ada.sees('Proposal: Valley');
      expect(await ada.page.getByText('What you entered is not saved').count()).toBe(0);
      await ben.restart();
      for (const friend of [ben, chen]) {
        await friend.sees('All 3 nodes can reach each other');
        await friend.sign('Hold to sign');
      }
      await ada.sees('You are a guardian');
      await ada.review('share-file');
      await ada.restart();
      await copyToStorage(ada);
      await ada.restart();
      await ada.sees('Copies are working');
      await keepOnStick(ben);
      paper = await copyToStorage(chen);
      await chen.review('copied');
      for (const friend of [ada, ben, chen]) await friend.finish();
      expect(await readdir(ada.shareFiles)).toEqual([]);
      expect(await readdir(ben.shareFiles)).toHaveLength(1);
    },
    LONG_MS,
  );

  it(
    'restores a guardian from the file on its machine, and accepts its old passkey',
    async () => {
      await ben.loseDisk();
      await ben.restart();
      await ben.beginRestore();
      await ben.sees('Found on this machine');
      await ben.review('restore');
      await ben.field('Share file passphrase').fill(PASSPHRASE);
      await ben.restore();
      await ben.tap('Continue');
      await ben.tap('Sign in with a passkey');
      await ben.page.waitForURL(/#\/(cases|conditions)/);
      await ben.node.untilReady();
    },
    LONG_MS,
  );

  it(
    'restores a copy from within the wizard, on a new phone and at a new address, and keeps its sheet',
    async () => {
      await chen.loseDisk();
      await rm(chen.shareFiles, { recursive: true });
      chen = await install('Chen');
      await chen.createOperator();
      await chen.introduce();
      await chen.choose('Restore from a share file');
      await scanSheet(chen.page, paper);
      await chen.sees('This is the sheet of Chen');
      await chen.page
        .locator('input[type=file]')
        .last()
        .setInputFiles(await newestCopy(storage, chen.name));
      await chen.restore();
      await chen.signInAgain();
      await chen.follow('Connect my storage');
      await reconnectStorage(chen.page, storage.form(chen.name));
      const { place } = await readShareFileHeader(
        (await newestCopy(storage, chen.name)).buffer,
        parseRescueSheet(paper.typed),
      );
      expect(place).toMatchObject({ generation: 2 });
    },
    LONG_MS,
  );

  it(
    'lets a fourth friend join',
    async () => {
      const dora = await install('Dora');
      await dora.createOperator();
      await dora.introduce();
      await dora.choose('Join a federation');
      await dora.sees('Send your card');
      await dora.review('join');
      for (const { page, adminUrl } of [ada, ben, chen]) await page.goto(`${adminUrl}/#/renewal`);
      await ada.addCardOf(dora);
      await ada.sees('Your node reaches theirs');
      await ada.tap('Propose reshare');
      await ada.sees('Reshare proposed by Ada');
      await dora.sign('Hold to join');
      for (const friend of [ben, chen]) await friend.sign('Hold to agree');
      const { typed } = await copyToStorage(dora);
      await dora.finish();
      const { place } = await readShareFileHeader(
        (await newestCopy(storage, dora.name)).buffer,
        parseRescueSheet(typed),
      );
      expect(place).toMatchObject({ epoch: 2 });
    },
    LONG_MS,
  );

  it('showed accessible pages, logged no error and contacted no external host', () => {
    expect(reviewer.faults).toEqual([]);
    expect(friends.flatMap(({ person }) => [...person.pageErrors, ...person.externalRequests])).toEqual([]);
  });
});
