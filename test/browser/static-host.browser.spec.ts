// @tier full
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { describeWith } from '../support/prerequisites.js';
import {
  continueToKit,
  enrolNote,
  goToPath,
  launchChromium,
  openItem,
  Person,
  Reviewer,
  SIZES,
} from './harness/index.js';
import { startAfresh, untilStored } from './harness/stored-app.js';

const IDENTITY = { surname: 'Okafor', givenNames: 'Ngozi', dateOfBirth: '1979-05-14' };
const SECRET = { identity: IDENTITY, memorable: 'the green kettle at Enugu', note: 'the deed is in the tin box' };
const reviewer = new Reviewer();

let browser: Browser;
let federation: RunningFederation;
let host: ChildProcessByStdio<null, Readable, null>;
let origin: string;
let home: string;
let digest: string;

describeWith(['python3'], "when Python's file server is the home", () => {
  beforeAll(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 3 }),
    ]);
    const root = federation.world.path('host');
    mkdirSync(root);
    cpSync(process.env.WARDKEEP_TEST_APP!, join(root, 'some/app'), { recursive: true });
    writeFileSync(join(root, 'frame.html'), '<iframe src="some/app/" width="350" height="300"></iframe>');
    ({ digest } = JSON.parse(readFileSync(join(root, 'some/app/build.json'), 'utf8')));
    const args = ['-u', '-m', 'http.server', '0', '--bind', '127.0.0.1', '--directory', root];
    host = spawn('python3', args, { stdio: ['ignore', 'pipe', 'ignore'] });
    const [line] = await once(createInterface(host.stdout), 'line');
    origin = /http:\/\/[\d.:]+/.exec(line)![0];
    home = `${origin}/some/app/`;
  });
  afterAll(async () => {
    host?.kill();
    await browser?.close();
    await federation?.close();
  }, 30_000);

  describe('on a host that sends no headers, under a path', () => {
    it('the app refuses to run in a frame', async () => {
      const person = await Person.with(browser, { viewport: SIZES.phone });
      const page = await person.open(`${origin}/frame.html`);
      await expect(page.frameLocator('iframe').getByText('does not open inside another page')).toBeVisible();
      expect(await page.frames()[1]!.evaluate(() => 'wardkeepChunk' in window)).toBe(false);
      await person.context.close();
    });

    it("the page's own policy stops inline scripts and styles", async () => {
      const person = await Person.with(browser);
      const page = await person.open(home);
      await expect(page.addScriptTag({ content: 'window.hasRun = true' })).rejects.toThrow('Content Security Policy');
      await expect(page.addStyleTag({ content: 'p { color: red }' })).rejects.toThrow(/Content Security Policy|Event/);
      await person.context.close();
    });

    it('a browser without service workers enrols, and its kit has the digest', async () => {
      const person = await Person.with(browser, { serviceWorkers: 'allow' });
      await person.context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
      const page = await person.open(home);
      await enrolNote(page, (await federation.createInvite()).code, {
        ...SECRET,
        identity: { ...IDENTITY, givenNames: 'Ada' },
      });
      await continueToKit(page);
      await expect(page.getByText(digest).first()).toBeAttached();
      expect(person.pageErrors).toEqual([]);
      await person.context.close();
    });
  });

  describe('when an owner has visited that host once', () => {
    let owner: Person;
    let page: Page;

    it('she has enrolled, and the app is stored without a question', async () => {
      owner = await Person.with(browser, { viewport: SIZES.phone, serviceWorkers: 'allow' });
      page = await owner.open(home);
      await page.getByRole('button', { name: /dark/i }).click();
      await enrolNote(page, (await federation.createInvite()).code, SECRET);
      await untilStored(page);
      expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(home);
    });

    it("the host's other pages are left alone", async () => {
      const tab = await owner.context.newPage();
      expect((await tab.goto(`${home}nothing.html`))?.status()).toBe(404);
    });

    it('the app starts while the host is down, with the headers that the host did not send', async () => {
      host.kill();
      await once(host, 'exit');
      const devTools = await owner.context.newCDPSession(page);
      await devTools.send('Network.clearBrowserCache');
      page = await startAfresh(owner, 'about:blank');
      const headers = (await page.goto(home))!.headers();
      expect(headers['content-security-policy']).toContain("frame-ancestors 'none'");
      await goToPath(page, '/backups');
      await openItem(page);
      await expect(page.getByRole('link', { name: 'Change or renew' })).toBeVisible();
      await reviewer.look(page, 'home-down');
    });

    it('her kit has the digest of the stored build', async () => {
      await page.getByRole('link', { name: 'Recovery kit' }).click();
      await expect(page.getByText(digest).first()).toBeAttached();
    });

    it('no screen had a fault, and nothing broke the policy', () => {
      expect([...reviewer.faults, ...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
    });
  });
});
