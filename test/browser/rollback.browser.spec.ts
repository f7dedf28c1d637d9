// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { cp, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { systemRng } from '@wardkeep/crypto/internal';
import { encodePaperKit, openShareFile, splitKit } from '@wardkeep/protocol/internal';
import { drop, withFaults } from '@wardkeep/testing';
import type { Browser, Locator, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { ROOT } from '#scripts/processes.mjs';
import {
  addOperator,
  findUntranslated,
  launchChromium,
  Person,
  Reviewer,
  showDownload,
  signIn,
  stepUp,
  textOfDownload,
  useRealArgon2,
} from './harness/index.js';

const TITLE = 'This node’s database was rolled back';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of the administrator of guardian 1. */
let page: Page;

const alert = (): Locator => page.getByRole('alert', { name: TITLE });
const checklist = (): Locator => page.getByRole('list', { name: 'After the restore' });
const statusOf = (index: number) => federation.at(index).get('/admin/v1/federation');

async function pageOf(name: string, path = '/federation'): Promise<Page> {
  const person = await Person.with(browser);
  people.push(person);
  return signIn(person, federation.at(1), path, name);
}

/** Looks at the page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByRole('banner').getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
  await reviewer.look(page, `${name}-es`);
  await page.getByRole('banner').getByLabel('Idioma').selectOption('en');
}

/** Puts the database of guardian 1 back to the day before its last start, and starts it while guardian 3 is down. */
async function putBack(): Promise<void> {
  const node = federation.at(1);
  const earlier = federation.world.path('earlier');
  const databaseIn = async (folder: string) => (await readdir(folder)).filter((name) => name.includes('.db'));
  await node.stop();
  await node.copyData(earlier);
  await node.start();
  await node.untilReady();
  await node.stop();
  await federation.stopAll([3]);
  for (const name of await databaseIn(node.folder)) await rm(join(node.folder, name));
  for (const name of await databaseIn(earlier)) await cp(join(earlier, name), join(node.folder, name));
  await node.start();
  await waitFor('guardian 2 to have taken note of guardian 1', async () => {
    return (await statusOf(1)).putBack?.acknowledged.join() === '2';
  });
}

// The emergency page runs as it was built, and opens what Node.js has encrypted.
useRealArgon2();
beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1));
  await addOperator(federation.at(1), 'vera', 'viewer');
  await putBack();
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe("when a node's database was rolled back and another guardian is down", () => {
  it('shows an alert on other screens, with a link to the remedy', async () => {
    page = await pageOf('maria', '/cases');
    await expect(alert().getByText('This node cannot vote, count guesses or release shares.')).toBeVisible();
    await reviewInBothLanguages('put-back-elsewhere');
    await alert().getByRole('link', { name: 'See what to do' }).click();
    await page.waitForURL('**/conditions');
    await expect(checklist().getByText('Acknowledged by 1 of the 2 guardians needed.')).toBeVisible();
    await expect(page.getByText('No owner can recover today')).toBeVisible();
    expect(await alert().count()).toBe(0);
  });

  it('tells an admin what happened and which guardian is awaited, and offers the declaration', async () => {
    const text = await checklist().innerText();
    expect(text).toContain('may have lost recent signatures and guess counts.');
    expect(text).toContain('Waiting for Guardian 3.');
    expect(await page.getByText('This node is catching up').count()).toBe(0);
    expect(await page.getByRole('button', { name: 'Declare my old machine destroyed' }).isDisabled()).toBe(true);
    await reviewInBothLanguages('put-back-missing');
  });

  it('tells a viewer whom to ask, and offers no button', async () => {
    const own = page;
    page = await pageOf('vera', '/conditions');
    await expect(checklist().getByText('An admin of this node can act on this.').first()).toBeVisible();
    expect(await checklist().getByRole('button').count()).toBe(0);
    await reviewInBothLanguages('put-back-viewer');
    await page.close();
    page = own;
  });

  it('resumes automatically when the missing guardian is back', async () => {
    await federation.startAll([3]);
    await expect(checklist()).toBeDetached();
    await waitFor('guardian 1 to act', async () => (await statusOf(1)).acting);
    await reviewer.look(page, 'put-back-over');
  });
});

describe('when another guardian was restored without a quorum (attended restore)', () => {
  it('shows a badge beside that guardian', async () => {
    const address = '**/admin/v1/federation';
    await page.route(address, async (route) => {
      const response = await route.fetch();
      const instances = [{ guardian: 2, generation: 2, isAttended: true }];
      await route.fulfill({ response, json: { ...((await response.json()) as object), instances } });
    });
    await page.goto(new URL('#/federation', page.url()).href);
    const badge = page.getByText('restored without a quorum', { exact: true });
    await expect(badge).toBeVisible();
    expect(await page.getByRole('listitem').filter({ has: badge }).innerText()).toContain('2. Guardian 2');
    await reviewInBothLanguages('attended');
    await page.unrouteAll({ behavior: 'wait' });
  });
});

describe('when a node does not act', () => {
  it.each([
    ['This node has outdated keys', { outdatedKeysEpoch: 1 }, false],
    ['Another machine has replaced this node', { superseded: true }, true],
    ['This node is no longer a guardian', {}, false],
    ['This node is catching up', {}, true],
    ['This node is not a guardian yet', { sealed: false, config: null }, false],
  ])('says on Health: %s', async (title, state, isListed) => {
    const status = await statusOf(1);
    const guardians = status.config.guardians.map((each: object) => (isListed ? each : { ...each, self: false }));
    const json = { ...status, config: { ...status.config, guardians }, acting: false, ...state };
    const tab = await page.context().newPage();
    await tab.route('**/admin/v1/federation', (route) => route.fulfill({ json }));
    await tab.goto(new URL('#/conditions', page.url()).href);
    await expect(tab.getByRole('heading', { level: 1, name: 'Health' })).toBeVisible();
    await expect(tab.getByText(title)).toBeVisible();
    await reviewer.look(tab, `health-${title.split(' ').at(-1)}`);
    expect(await tab.getByText('No problems found').count()).toBe(0);
    if ('outdatedKeysEpoch' in state) {
      expect(await tab.getByText('Invite the people').count()).toBe(0);
      await tab.getByRole('link', { name: 'See how to restore' }).click();
      await expect(tab.getByRole('button', { name: 'Download these steps' })).toBeVisible();
      expect(await tab.getByRole('button', { name: 'Download share file' }).count()).toBe(0);
    }
    await tab.close();
  });
});

describe('when an administrator makes a share file', () => {
  it('warns that there is no share file yet, and links to the backup page', async () => {
    await page.getByRole('link', { name: 'No share file yet' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Share files and restore' })).toBeVisible();
    await expect(page.getByText('If its disk fails now, this guardian is lost.')).toBeVisible();
    await reviewInBothLanguages('share-files');
  });

  it("still asks for a download after a file was written to the node's disk", async () => {
    const { folder } = federation.at(1);
    await mustSucceed('guardian', 'backup', '--dir', folder, '--out', folder, '--unencrypted');
    await page.reload();
    await expect(page.getByText('This node has no record of a downloaded share file.')).toBeVisible();
    await expect(page.getByRole('link', { name: 'Download a share file' })).toBeVisible();
    await reviewInBothLanguages('share-file-not-kept');
  });

  it("downloads restore instructions with this node's URL and the emergency page's digest", async () => {
    const text = await textOfDownload(page, 'Download these steps');
    expect(text).toContain('from its share file');
    expect(text).toMatch(/^1\. Prepare a clean Linux server/m);
    const { url } = federation.at(1);
    expect(text).toContain(`restore /var/lib/wardkeep/guardian.wkshare --dir /var/lib/wardkeep --url ${url}`);
    const emergencyPage = await readFile(join(ROOT, 'apps/portal/emergency/dist/index.html'));
    expect(text).toContain(createHash('sha256').update(emergencyPage).digest('hex'));
  });

  it.each([
    ['Download Python opener', 'wardkeep_open.py'],
    ['Download specification', 'opening.md'],
  ])('offers “%s”, and shows the digest of %s', async (button, name) => {
    const original = await readFile(join(ROOT, 'docs/protocol', name), 'utf8');
    expect(await textOfDownload(page, button)).toBe(original);
    await expect(page.getByText(createHash('sha256').update(original).digest('hex'))).toBeVisible();
  });

  it('generates a passphrase, and downloads a share file that opens with it', async () => {
    const form = page.locator('form').first();
    await form.getByRole('button', { name: 'Download share file' }).click();
    await expect(form.getByText('At least 12 characters')).toBeVisible();
    await form.getByRole('button', { name: 'Generate one' }).click();
    await expect(form.getByText('Strong.')).toBeVisible();
    const passphrase = await form.getByLabel('Share file passphrase').first().inputValue();
    const saved = page.waitForEvent('download');
    await form.getByRole('button', { name: 'Download share file' }).click();
    await stepUp(page);
    const download = await saved;
    expect(download.suggestedFilename()).toMatch(/-epoch1-share1of3\.wkshare$/);
    await showDownload(page, await download.path(), 'You showed it on');
    const file = createReadStream(await download.path()) as AsyncIterable<Buffer>;
    const { header, rows } = await openShareFile(file, passphrase);
    expect(header.place).toMatchObject({ index: 1, generation: 2 });
    await rows.return(undefined);
    await expect(page.getByRole('link', { name: /^Share file from / })).toBeVisible();
    await reviewer.look(page, 'share-file-made');
  });
});

describe('when the offline emergency page is used', () => {
  it('opens a backup from share files with the network off, and names an invalid file', async () => {
    const owner = await enrolPerson(federation, { seed: `${'abandon '.repeat(11)}about` });
    const device = { ...owner.device, transport: withFaults(owner.device.transport, drop(federation.at(3).url)) };
    const unfinished = enrolPerson(federation, { device, identity: owner.identity, memorable: 'of another backup' });
    await expect(unfinished).rejects.toThrow('stage needs');
    const shares: string[] = [];
    for (const index of [1, 2]) {
      const out = federation.world.path(`share-${String(index)}.wkshare`);
      await mustSucceed('guardian', 'backup', '--dir', federation.at(index).folder, '--out', out, '--unencrypted');
      shares.push(out);
    }
    page = await (await browser.newContext({ offline: true, reducedMotion: 'reduce' })).newPage();
    await page.goto(pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href);
    await expect(page.getByRole('heading', { name: 'Emergency recovery' })).toBeVisible();
    await page.locator('input[type=file]').setInputFiles(shares);
    await page.getByLabel('Surname').fill(owner.identity.surname);
    await page.getByLabel('Given names').fill(owner.identity.givenNames);
    await page.getByLabel('Date of birth').fill(owner.identity.dateOfBirth);
    const typed = page.getByLabel("Owner's memorable information");
    const photo = { name: 'photo.wkshare', mimeType: 'image/png', buffer: Buffer.alloc(100) };
    await page.locator('input[type=file]').setInputFiles([photo]);
    await expect(page.getByText(photo.name)).toBeVisible();
    await page.getByRole('button', { name: 'Open backup' }).click();
    await typed.fill('something else entirely');
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByText('These words open none of')).toBeVisible();
    await expect(page.getByText('Left out. The file is not a share file.')).toBeVisible();
    await page.getByRole('button', { name: 'Remove' }).last().click();
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByText('These words open none of')).toBeVisible();
    await reviewer.look(page, 'emergency');
    await typed.fill(owner.memorable);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByRole('heading', { name: 'Backup opened' })).toBeVisible();
    await page.getByRole('button', { name: 'Show' }).click();
    const words = page.locator('.ward-secret li');
    await expect(words.first()).toBeVisible();
    const shown = await words.evaluateAll((items) => items.map((item) => item.lastChild?.textContent));
    expect(shown.join(' ')).toBe(owner.seed);
    await expect(page.getByText('This person has another backup, which these words do not open.')).toBeVisible();
    await reviewer.look(page, 'emergency-opened');
    await page.getByRole('button', { name: 'Try other words' }).click();
    await typed.fill('of another backup');
    await page.getByRole('button', { name: 'Open backup' }).click();
    await expect(page.getByRole('heading', { name: 'Backup opened' })).toBeVisible();
    await expect(page.getByText('had not finished saving this version')).toBeVisible();
    await reviewer.look(page, 'emergency-unfinished');
  });

  it('reassembles a split kit, and keeps the input of the share file form', async () => {
    const kit = { federation: 'Test', invite: federation.plainInvite(), guardians: [], note: 'The blue boat at Arosa' };
    const sheets = await splitKit(encodePaperKit(kit), 2, 3, systemRng);
    await page.reload();
    await page.getByLabel('Surname').fill('Imhof');
    await page.getByRole('link', { name: 'I have a kit split into sheets' }).click();
    for (const { lines } of sheets.slice(1)) {
      await page.getByLabel('Lines on the sheet').fill(lines.join('\n'));
      await page.getByRole('button', { name: 'Add sheet' }).click();
    }
    await expect(page.getByRole('heading', { name: 'Your kit is restored' })).toBeVisible();
    await page.getByText('Show the note').click();
    await expect(page.getByText(kit.note)).toBeVisible();
    await reviewer.look(page, 'emergency-kit');
    await page.getByRole('link', { name: 'Back to the share files' }).first().click();
    expect(await page.getByLabel('Surname').inputValue()).toBe('Imhof');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
