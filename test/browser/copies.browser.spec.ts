// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { ADMIN_API } from '@wardkeep/operator';
import { parseRescueSheet, readShareFileHeader } from '@wardkeep/protocol/internal';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { SharedTime } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { callConsole } from '../e2e/harness/node-console.js';
import { copiesOf, startS3, startWebdav, STORAGE_SECRET, type StorageServer } from '../e2e/harness/storage-servers.js';
import { describeWith } from '../support/prerequisites.js';
import {
  addOperator,
  dismissNotifications,
  fillStorage,
  followLink,
  launchChromium,
  type Paper,
  Person,
  pressFor,
  printSheet,
  Reviewer,
  scanSheet,
  signIn,
  SIZES,
  stepUpIfAsked,
} from './harness/index.js';

const PASSPHRASE = 'nine herons over the old mill';

describeWith(['rclone', 'weed'], 'when a guardian looks after her copies on a phone', () => {
  let browser: Browser;
  let federation: RunningFederation;
  let webdav: StorageServer<'webdav'>;
  let s3: StorageServer<'s3'>;
  let person: Person;
  let page: Page;
  /** The newest first. */
  const papers: Paper[] = [];
  /** Every request, and what the browser stored while a sheet was unfinished. */
  const traces: string[] = [];
  const reviewer = new Reviewer();

  const sees = (text: string): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

  async function review(state: string): Promise<void> {
    await dismissNotifications(page);
    await reviewer.look(page, `copies-${state}`);
    await page.setViewportSize(SIZES.phone);
  }

  async function printAndScan(): Promise<void> {
    papers.unshift(await printSheet(page));
    await scanSheet(page, papers[0]!);
    await page.getByLabel('in another building').check();
  }

  async function start(outcome: string, passphrase = PASSPHRASE): Promise<void> {
    await page.getByLabel('The node’s own passphrase').fill(passphrase);
    await pressFor(page, 'Start sending copies', outcome);
  }

  /** Opens the newest copy with the newest paper alone, and returns whose it is. */
  async function openFrom(server: StorageServer): Promise<string> {
    const name = (await server.list('ada')).findLast((each) => each.endsWith('.wkshare'))!;
    return (await readShareFileHeader(await server.download('ada', name), parseRescueSheet(papers[0]!.typed))).guardian;
  }

  beforeAll(async () => {
    browser = await launchChromium();
    webdav = await startWebdav();
    s3 = await startS3();
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    const node = federation.at(1);
    const { change } = await node.post('/admin/v1/key-source', {
      next: { kind: 'passphrase', passphrase: PASSPHRASE },
    });
    await node.post('/admin/v1/key-source/verify', { nonce: change.nonce, secret: PASSPHRASE });
    const schedule = { folder: federation.world.path('daily'), everyHours: 24, keep: 7, passphrase: PASSPHRASE };
    await mkdir(schedule.folder);
    const { method, path } = ADMIN_API.scheduleShareFiles;
    await callConsole(join(node.folder, 'node.sock'), method, path, { schedule });
    await addOperator(node);
    person = await Person.with(browser, { viewport: SIZES.phone });
    person.context.on('request', (request) => traces.push(request.url(), request.postData() ?? ''));
    page = await signIn(person, node, '/share-files');
  });
  afterAll(async () => {
    await browser?.close();
    await federation?.close();
    await Promise.all([webdav?.stop(), s3?.stop()]);
  }, 30_000);

  it('shows no sheet for an address without HTTPS, or a refused password', async () => {
    await followLink(page, 'Set up copies');
    const form = webdav.form('ada');
    await fillStorage(page, { ...form, url: form.url.replace('https', 'http') });
    await sees('Never put two guardians in one account');
    await pressFor(page, 'Test storage', 'Enter an https address');
    await fillStorage(page, { ...form, password: 'mistyped' });
    await pressFor(page, 'Test storage', 'Your storage refused access');
    expect(await page.getByRole('article').count()).toBe(0);
    await review('refused');
  });

  it('prints the sheet on one page of A4 or Letter, in both languages', async () => {
    await fillStorage(page, webdav.form('ada'));
    await pressFor(page, 'Test storage', 'Print your rescue sheet');
    await sees(`${webdav.form('').url}/ada`);
    await review('print');
    for (const language of ['es', 'en']) {
      await page.locator('header select').selectOption(language, { force: true });
      await page.locator(`html[lang=${language}]`).waitFor();
      for (const format of ['A4', 'Letter']) {
        const pdf = await page.pdf({ format, margin: { top: '15mm', bottom: '15mm', left: '15mm', right: '15mm' } });
        expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
      }
    }
    papers.unshift(await printSheet(page));
    expect(await page.content()).not.toContain('AGE-SECRET');
  });

  it('warns against that sheet after a reload, and takes it typed without a mistake', async () => {
    await page.reload();
    await sees('has not opened a copy yet, so do not rely on it');
    traces.push(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state])));
    await fillStorage(page, webdav.form('ada'));
    await pressFor(page, 'Test storage', 'Scan the paper');
    await page.getByLabel('Or type').fill(papers[0]!.typed.replace(/ \w/, ' '));
    await pressFor(page, 'Use this sheet', 'The sheet is incomplete or mistyped');
    await review('scan');
    await page.getByLabel('Or type').fill(papers[0]!.typed.toLowerCase());
    await pressFor(page, 'Use this sheet', 'The paper is correct');
  });

  it("changes nothing without the node's passphrase, and says not to rely on the sheet", async () => {
    expect(await page.getByRole('button', { name: 'Start sending copies' }).isDisabled()).toBe(true);
    await page.getByLabel('in another building').check();
    await start('Do not rely on the new sheet yet', 'not the right passphrase');
    expect(await copiesOf(federation.at(1))).toMatchObject({ sheet: null, storage: null });
    await review('confirm');
  });

  it('calls the sheet good only once it has opened a copy, and then offers to remove the schedule', async () => {
    await page.route('**/copies/head', (route) => route.abort(), { times: 1 });
    await start('Do not put the new sheet away');
    await pressFor(page, 'Try again', 'your sheet opens it');
    expect(await openFrom(webdav)).toBe(federation.at(1).name);
    await review('result');
    const remove = page.getByRole('button', { name: 'Remove the schedule' });
    await remove.click();
    await expect(remove).toBeDetached();
    expect((await federation.at(1).get(ADMIN_API.shareFiles.path)).schedule).toBeNull();
    await followLink(page, 'Done');
    await sees('Copies are working');
    await review('status');
  });

  it('finishes a replacement whose answer was lost, and refuses the old paper for it', async () => {
    await followLink(page, 'Replace rescue sheet');
    await pressFor(page, 'Test storage', 'Print your rescue sheet');
    await printAndScan();
    await page.route('**/v1/copies', async (route) => {
      if (route.request().method() !== 'PUT') return route.continue();
      const response = await route.fetch();
      return response.ok() ? route.abort() : route.fulfill({ response });
    });
    await start('Keep it, and any earlier one');
    page = await person.replace(page, `${federation.at(1).adminUrl}/#/share-files`);
    await sees('A rescue sheet is unfinished');
    expect(await page.getByRole('button', { name: 'I have destroyed it' }).count()).toBe(0);
    await followLink(page, 'Finish this sheet');
    await pressFor(page, 'Test storage', 'Scan the paper');
    await scanSheet(page, papers[1]!);
    await sees('This is another sheet');
    await scanSheet(page, papers[0]!);
    await page.getByLabel('in another building').check();
    await start('Keep it until the earlier copies are gone');
    expect(await openFrom(webdav)).toBe(federation.at(1).name);
    await followLink(page, 'Done');
  });

  it('keeps the sheet when only the password is entered again', async () => {
    await followLink(page, 'Change storage or password');
    await page.getByLabel('Storage username').fill(webdav.form('').user);
    await page.getByLabel('Storage password').fill(STORAGE_SECRET);
    await pressFor(page, 'Test storage', 'the sheet that you already have');
    await start('Copies are working');
    expect(await openFrom(webdav)).toBe(federation.at(1).name);
    await followLink(page, 'Done');
  });

  it('says why copies fail when the provider is gone, and moves to S3 with a sheet that names it', async () => {
    await webdav.stop();
    await pressFor(page, 'Send a copy now', 'The node cannot reach your storage');
    expect(await page.getByText('Copies are working').count()).toBe(0);
    await followLink(page, 'Change storage or password');
    await fillStorage(page, s3.form('ada'));
    await pressFor(page, 'Test storage', `${s3.form('').endpoint}/copies/ada`);
    await printAndScan();
    await start('Earlier copies stay in your former storage');
    expect(await openFrom(s3)).toBe(federation.at(1).name);
  });

  it('asks for a drill after a year, which only the current sheet passes', async () => {
    const drilledAt = async (): Promise<number> => (await copiesOf(federation.at(1))).sheet!.drilledAt;
    const before = await drilledAt();
    const isAsked = async (): Promise<boolean> =>
      (await federation.at(1).get('/admin/v1/conditions')).raised.some(({ id }: { id: string }) => id === 'drill-due');
    expect(await isAsked()).toBe(false);
    await page.close();
    await new SharedTime(federation).pass(366 * 86_400_000);
    await waitFor('the reminder', isAsked);
    page = await signIn(person, federation.at(1));
    await page.getByText('Your rescue sheet is due for its yearly test').click();
    await followLink(page, 'Test your rescue sheet');
    expect(await s3.list('ada')).toContain(await page.getByText(/^\S+\.wkshare$/).innerText());
    await page.getByLabel('I signed in, and I see this file').check();
    await scanSheet(page, papers[1]!);
    await stepUpIfAsked(page, page.getByText('This sheet does not open this file'));
    expect(await drilledAt()).toBe(before);
    await sees('the test was made with a sheet that does not open your copies');
    await review('drill');
    await scanSheet(page, papers[0]!);
    await sees('Your sheet opens the copy from');
    expect((await copiesOf(federation.at(1))).doubts).toEqual([]);
    expect(await drilledAt()).toBeGreaterThan(before + 365 * 86_400_000);
    await waitFor('the reminder to end', async () => !(await isAsked()));
    await followLink(page, 'Done');
  });

  it('withdraws the copies as soon as she says that her sheet is lost, until it turns up', async () => {
    await followLink(page, 'Test your rescue sheet');
    await pressFor(page, 'My sheet is lost or unreadable', 'will stop counting');
    await pressFor(page, 'Continue and fix it', 'Test storage');
    await page.goto(`${federation.at(1).adminUrl}/#/share-files`);
    await sees('Your copies do not count for now');
    expect(await page.getByText('Copies are working').count()).toBe(0);
    await review('doubted');
    await followLink(page, 'Repeat the test');
    await page.getByLabel('I see this file').check();
    await scanSheet(page, papers[0]!);
    await stepUpIfAsked(page, page.getByText('Your sheet opens the copy from'));
    await followLink(page, 'Done');
    await sees('Copies are working');
  });

  it('stops copies, and leaves those already sent', async () => {
    await pressFor(page, 'Stop sending copies', 'download a share file every month');
    await pressFor(page, 'Stop copies', 'Copies are off');
    expect(await openFrom(s3)).toBe(federation.at(1).name);
  });

  it("uses node.json's storage without a form, and notices in a drill that it has moved", async () => {
    const node = federation.at(2);
    const setRemote = async (folder: string): Promise<void> => {
      const file = join(node.folder, 'node.json');
      const copies = { remote: `disk:${federation.world.path(folder)}` };
      await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), copies }));
      await node.stop();
      await node.start();
    };
    await writeFile(join(node.folder, 'rclone.conf'), '[disk]\ntype = local\n');
    await setRemote('first');
    await addOperator(node);
    await page.close();
    page = await signIn(person, node, '/share-files');
    await followLink(page, 'Set up copies');
    await sees('can only be changed there');
    await pressFor(page, 'Test storage', 'Print your rescue sheet');
    await printAndScan();
    await pressFor(page, 'Start sending copies', 'your sheet opens it');
    await followLink(page, 'Done');
    await sees('they do not count until you say where their folder is');
    await page.getByLabel('In another building than my node').click();
    await stepUpIfAsked(page, page.getByText('Copies are working'));
    await setRemote('first-moved');
    await page.reload();
    await followLink(page, 'Test your rescue sheet');
    await page.getByLabel('I see this file').check();
    await scanSheet(page, papers[0]!);
    await stepUpIfAsked(page, page.getByText('Your sheet names another storage'));
  });

  it('reports a copy that vanished after it is replaced, and another guardian’s file', async () => {
    const folder = federation.world.path('first-moved');
    await rm(join(folder, (await copiesOf(federation.at(2))).copies[0]!.name));
    await writeFile(join(folder, 'Ortiz-Ada-epoch1-share1of3.wkshare'), 'content');
    await followLink(page, 'Done');
    await pressFor(page, 'Send a copy now', 'Copies have vanished from your storage');
    await sees('Copies arrive, but they do not count');
    await sees('Another guardian’s files are in your storage');
    await review('notices');
    await page.getByRole('button', { name: 'I have looked into it' }).click();
    await expect(page.getByText('Copies have vanished from your storage')).toBeDetached();
  });

  it('never sent or stored the key of a sheet', () => {
    const all = traces.join().replace(/\s/g, '').toLowerCase();
    const keys = papers.flatMap(({ typed }) => {
      const bytes = Buffer.from(parseRescueSheet(typed).identity.reveal());
      return [typed.split('\n')[1]!.replace(/\s/g, ''), bytes.toString('hex'), bytes.toString('base64url')];
    });
    expect(all).toContain('age1pq1');
    expect(keys.filter((key) => all.includes(key.toLowerCase()))).toEqual([]);
  });

  it('showed accessible pages, logged no error and contacted no external host', () => {
    expect([...reviewer.faults, ...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
