// @tier full
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { mediaTypeOf, siteHeaders } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { listBuild } from '#scripts/list-build.mjs';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { goToPath, importDeviceState, launchFullChromium, Person } from './harness/index.js';
import { startAfresh, untilStored } from './harness/stored-app.js';

let browser: Browser;
let federation: RunningFederation;
let device: Awaited<ReturnType<typeof enrolPerson>>['device'];
let owner: Person;
let home: string;
let first: string;
let second: string;
/** The folder that the home serves; null while it is down. */
let published: string | null;
let requests: string[];

const host = createServer(({ url = '/' }, response) => {
  const path = new URL(url, home).pathname.slice(1) || 'index.html';
  requests.push(path);
  if (published === null) return void response.destroy();
  if (!existsSync(join(published, path))) return void response.writeHead(404).end();
  const headers = { ...siteHeaders()[path.startsWith('assets/') ? 'assets/' : ''], 'content-type': mediaTypeOf(path) };
  response.writeHead(200, headers).end(readFileSync(join(published, path)));
});

/** Makes a build whose page has a mark, and whose scripts all have other names, as after a change to the code. */
function makeBuild(mark: string, change = (script: string): string => script): string {
  const folder = federation.world.path(mark);
  cpSync(process.env.WARDKEEP_TEST_APP!, folder, { recursive: true });
  const scripts = readdirSync(join(folder, 'assets')).filter((name) => name.endsWith('.js'));
  const renamed = (name: string): string => name.replace(/\.js$/, `-${mark}.js`);
  for (const path of ['index.html', ...scripts.map((name) => `assets/${name}`)]) {
    let text = readFileSync(join(folder, path), 'utf8');
    for (const name of scripts) text = text.replaceAll(name, renamed(name));
    text = path === 'index.html' ? text.replace('<html', `<html data-build="${mark}"`) : change(text);
    writeFileSync(join(folder, path), text);
    renameSync(join(folder, path), join(folder, renamed(path)));
  }
  listBuild(folder);
  return folder;
}

const buildOf = (page: Page): Promise<string | null> => page.locator('html').getAttribute('data-build');
const digestOf = (folder: string): string => JSON.parse(readFileSync(join(folder, 'build.json'), 'utf8')).digest;

/** Has the browser look for a new build, as it does by itself soon after each start. @returns whether it stored one */
const lookForUpdate = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const { installing, waiting } = await (await navigator.serviceWorker.ready).update();
    if (installing === null) return waiting !== null;
    await new Promise((resolve) => installing.addEventListener('statechange', resolve));
    return installing.state !== 'redundant';
  });

async function expectKeys(page: Page): Promise<void> {
  await goToPath(page, '/backups');
  await expect(page.getByRole('link', { name: 'Recovery kit' })).toBeVisible();
}

/** Gives the owner her keys and the published build. */
async function visit(): Promise<Page> {
  const page = await importDeviceState(owner, home, device);
  await untilStored(page);
  return page;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchFullChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  ({ device } = await enrolPerson(federation));
  await once(host.listen(0, '127.0.0.1'), 'listening');
  home = `http://127.0.0.1:${(host.address() as AddressInfo).port}`;
  [first, second] = [makeBuild('first'), makeBuild('second')];
});
beforeEach(async () => {
  [published, requests] = [first, []];
  owner = await Person.with(browser, { serviceWorkers: 'allow' });
});
afterEach(() => owner.context.close());
afterAll(async () => {
  await browser?.close();
  host.close().closeAllConnections();
  await federation?.close();
}, 30_000);

describe('on a first visit', () => {
  it('the app is installable, and is stored last, without downloading an asset twice', async () => {
    const page = await owner.open(home);
    await untilStored(page);
    const assets = requests.filter((path) => path.startsWith('assets/'));
    expect(assets.toSorted()).toEqual(
      readdirSync(join(first, 'assets'))
        .map((name) => `assets/${name}`)
        .sort(),
    );
    const before = requests.slice(0, requests.indexOf('offline-worker.js')).join();
    expect(before).toMatch(/client\.worker.*rest/);
    expect(before).not.toContain('optional-');
    const devTools = await owner.context.newCDPSession(page);
    const { installabilityErrors } = await devTools.send('Page.getInstallabilityErrors');
    // Which every browser of a test is.
    expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
    expect(owner.pageErrors).toEqual([]);
  });

  it('the copy that an earlier release kept at this address is deleted', async () => {
    const page = await owner.open(`${home}/build.json`);
    await page.evaluate(async () => {
      const kept = () => new Response('', { headers: { 'Portal-Digest': 'old' } });
      await (await caches.open('taken')).put('./', kept());
      await (await caches.open('old')).put('./index.html', kept());
      await (await caches.open('of another site')).put('./other/', kept());
    });
    await page.goto(home);
    await untilStored(page);
    expect(await page.evaluate(() => caches.keys())).toEqual(['of another site', `builds ${home}/`]);
  });
});

describe('when a new build is published', () => {
  it('open tabs keep their build through a reload, and the next start has the new one, with her keys', async () => {
    let page = await visit();
    published = second;
    expect(await lookForUpdate(page)).toBe(true);
    published = null;
    await goToPath(page, '/backups');
    await page.reload();
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await expect(page.getByText(digestOf(first)).first()).toBeAttached();
    expect([await buildOf(page), await buildOf(await owner.open(home))]).toEqual(['first', 'first']);

    page = await startAfresh(owner, `${home}/#/backups`);
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await expect(page.getByText(digestOf(second)).first()).toBeAttached();
    const stored = await page.evaluate(async () => {
      const [name = ''] = await caches.keys();
      return (await (await caches.open(name)).keys()).map(({ url }) => url).join();
    });
    expect([await buildOf(page), stored.includes('-first.js')]).toEqual(['second', false]);
  });

  it('she keeps the stored build while the new one is only half there', async () => {
    const page = await visit();
    published = makeBuild('half');
    rmSync(join(published, 'assets', readdirSync(join(published, 'assets')).at(-1)!));
    expect(await lookForUpdate(page)).toBe(false);
    const next = await startAfresh(owner, home);
    await expectKeys(next);
    expect(await buildOf(next)).toBe('first');
  });

  it('a reload replaces a stored build that cannot start', async () => {
    await visit();
    published = makeBuild('broken', () => '');
    expect(await lookForUpdate(owner.context.pages()[0]!)).toBe(true);
    const page = await startAfresh(owner, home);
    expect(await buildOf(page)).toBe('broken');
    published = second;
    await waitFor('the repair', async () => {
      await page.reload();
      // The browser looks for it a moment after each load.
      await page.waitForTimeout(2000);
      return (await buildOf(page)) === 'second';
    });
    await expectKeys(page);
  });

  it('a stored build that is too old for her keys replaces itself', async () => {
    await visit();
    const isNewer = /if\([\w$]+>[\w$]+\)(?=throw new [\w$.]+\(.STATE_UNSUPPORTED)/;
    published = makeBuild('old', (script) => script.replace(isNewer, 'if(true)'));
    expect(await lookForUpdate(owner.context.pages()[0]!)).toBe(true);
    const page = await startAfresh(owner, home);
    await expect(page.getByRole('alert', { name: /saved by a newer version/ })).toBeVisible();
    published = second;
    await page.reload();
    await expect(page.locator('html[data-build=second]')).toBeAttached();
    await expectKeys(page);
  });
});

describe('when the browser has deleted the stored files', () => {
  it('the app starts from its home, and is stored again', async () => {
    const page = await visit();
    const count = () =>
      page.evaluate(async (name) => (await (await caches.open(name)).keys()).length, `builds ${home}/`);
    const whole = await count();
    await page.evaluate((name) => caches.delete(name), `builds ${home}/`);
    await page.reload();
    await expectKeys(page);
    await waitFor('the whole build', async () => (await count()) === whole);
  });
});

describe('when neither the home nor a guardian can be reached', () => {
  it('the app starts, and reminds the owner to review her backups after three months', async () => {
    await visit();
    published = null;
    await Promise.all(federation.nodes.map((node) => node.stop()));
    await owner.context.addInitScript((later) => {
      const real = Date.now.bind(Date);
      Date.now = () => real() + later;
    }, 91 * 86_400_000);
    const page = await startAfresh(owner, home);
    await expect(page.getByRole('link', { name: /^Review your backups/ })).toBeVisible();
  });
});
