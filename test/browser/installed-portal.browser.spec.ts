// @tier full
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parseEnvelopeOf, portalDigest, type PortalResponse } from '@wardkeep/protocol/internal';
import type { Browser, Page, Worker } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import { ROOT } from '#scripts/processes.mjs';
import { launchFullChromium, Person, Reviewer, importDeviceState, openItem } from './harness/index.js';

const BUILT = readFileSync(join(ROOT, 'apps/portal/dist/index.html'), 'utf8');
/** Takes over at once, and shows a page of its own from then on. */
const MALICIOUS_WORKER = `
  self.addEventListener('install', () => self.skipWaiting());
  self.addEventListener('activate', (event) => event.waitUntil(
    self.clients.matchAll().then((pages) => Promise.all(pages.map((page) => page.navigate(page.url))))));
  self.addEventListener('fetch', (event) => event.respondWith(new Response('stolen')));`;

let browser: Browser;
let federation: RunningFederation;
let owner: Person;
let page: Page;
const reviewer = new Reviewer();

const start = (): string => `${federation.home}/`;
const served = async (): Promise<PortalResponse> =>
  (await fetch(`${start()}v1/portal`)).json() as Promise<PortalResponse>;
const newVersion = () => page.getByRole('status', { name: 'A portal update is available' });
const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

/** A page that is not the one that was built, and can be told from it. */
const changedPage = (page: string, mark: string): string => page.replace('<head>', `<head><meta name="${mark}" />`);
const marksOf = (page: Page, mark: string): Promise<number> => page.locator(`meta[name=${mark}]`).count();

/** Activates the waiting worker, as closing every tab would, and opens the start page again. */
async function reopenUnder(file: string): Promise<Worker> {
  const isWaiting = async (name: string) =>
    (await navigator.serviceWorker.ready).waiting?.scriptURL.endsWith(name) === true;
  await waitFor(`${file} to be installed`, () => page.evaluate(isWaiting, file));
  const devTools = await owner.context.newCDPSession(page);
  await devTools.send('ServiceWorker.enable');
  await devTools.send('ServiceWorker.skipWaiting', { scopeURL: start() });
  await waitFor(`${file} to take over`, async () => {
    if (!(await page.evaluate(isWaiting, file))) return true;
    // The active worker keeps itself busy for a minute, and the open page can wake it again.
    await devTools.send('ServiceWorker.stopAllWorkers');
    return false;
  });
  await page.goto(start());
  await page.reload();
  return owner.context.serviceWorkers().findLast((worker) => worker.url().endsWith(file))!;
}

/** From now on the guardian lists one page and serves another, or the same. */
async function serveChanged(listed: string, mark = listed): Promise<string> {
  const proxy = federation.proxyAt(1);
  const { files } = await (await fetch(`${federation.at(1).directUrl}/v1/portal`)).json();
  const sha256 = createHash('sha256').update(changedPage(BUILT, listed)).digest('hex');
  const changed = files.map((file: { path: string }) => (file.path === 'index.html' ? { ...file, sha256 } : file));
  const answer = { digest: portalDigest(changed), files: changed };
  proxy.reset();
  proxy.on('/v1/portal', async () => ({ status: 200, body: Buffer.from(JSON.stringify(answer)) }));
  proxy.on(
    ({ path }) => path === '/' || path === '/index.html',
    async (request, forward) => {
      const honest = await forward(request);
      return { ...honest, body: Buffer.from(changedPage(honest.body.toString(), mark)) };
    },
  );
  return answer.digest;
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchFullChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, proxied: [1, 2] }),
  ]);
  const { device } = await enrolPerson(federation);
  owner = await Person.with(browser);
  page = await importDeviceState(owner, federation.home, device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when an owner keeps an offline copy of the portal', () => {
  it('serves a web app manifest that Chromium accepts as installable', async () => {
    const answer = await fetch(`${start()}manifest.webmanifest`);
    expect(answer.headers.get('content-type')).toMatch(/^application\/manifest\+json(;|$)/);
    const devTools = await owner.context.newCDPSession(page);
    const { errors, data } = await devTools.send('Page.getAppManifest');
    expect([errors, JSON.parse(data ?? '')]).toEqual([[], await answer.json()]);
    const { installabilityErrors } = await devTools.send('Page.getInstallabilityErrors');
    // Which every browser of a test is.
    expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
  });

  it('stores the copy with the digest that the guardian lists', async () => {
    await page.getByText('About this page').click();
    await page.getByRole('button', { name: 'Keep an offline copy' }).click();
    await expectText('Your offline copy has this checksum');
    await expectText((await served()).digest);
    await page.evaluate(async () => {
      await navigator.serviceWorker.ready;
    });
    await page.reload();
    expect(await page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  });

  it("blocks navigation to any other URL of the guardian's origin", async () => {
    const path = '/v1/portal?as=page';
    // A tab of its own: the browser shows its page about the failure whenever it gets to it.
    const tab = await page.context().newPage();
    await expect(tab.goto(`${federation.at(1).url}${path}`)).rejects.toThrow('ERR_HTTP_RESPONSE_CODE_FAILURE');
    expect(federation.proxyAt(1).seen.map((request) => request.path)).not.toContain(path);
    await tab.close();
  });
});

describe('when the guardian serves a different portal', () => {
  it('keeps running the copy, and shows the new digest and that no other guardian offers it', async () => {
    const digest = await serveChanged('other');
    await page.reload();
    await expect(newVersion().getByText(digest)).toBeVisible();
    await expect(newVersion().getByText('No other guardian was found to offer this version')).toBeVisible();
    expect(await marksOf(page, 'other')).toBe(0);
    await reviewer.look(page, 'kept-new-version');
  });

  it("prints the digest of the copy on the owner's kit", async () => {
    const { digest } = (await (await fetch(`${federation.at(1).directUrl}/v1/portal`)).json()) as PortalResponse;
    await page.getByRole('link', { name: /^My backup/ }).click();
    await page.getByRole('link', { name: 'Recovery kit' }).click();
    await expectText(digest);
    await page.goto(start());
  });

  it('rejects an update whose files do not match the listed digests', async () => {
    await serveChanged('other', 'worse');
    await page.getByRole('button', { name: 'Update the portal' }).click();
    await expect(page.getByRole('alert', { name: 'This version of the portal could not be verified' })).toBeVisible();
    await page.reload();
    expect([await marksOf(page, 'other'), await marksOf(page, 'worse')]).toEqual([0, 0]);
  });

  it('installs the new version on request', async () => {
    await serveChanged('other');
    await page.getByRole('button', { name: 'Update the portal' }).click();
    await expect(page.locator('meta[name=other]')).toBeAttached();
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    expect(await newVersion().count()).toBe(0);
  });

  it('names the other guardians that offer the new version', async () => {
    federation.proxyAt(1).reset();
    await page.reload();
    await expect(newVersion().getByText('Also offered by Guardian 2 and Guardian 3.')).toBeVisible();
  });
});

describe('when the owner has allowed notifications', () => {
  const subscriptions = (): string[] =>
    federation
      .proxyAt(1)
      .seen.filter(({ path }) => path === '/v1/owner/check-up')
      .flatMap(({ body }) => parseEnvelopeOf(JSON.parse(body.toString()).request, 'check-up-request').body.push ?? []);

  it('renews the push subscription at a check-up, and upgrades the worker without a warning', async () => {
    // A real subscription needs the browser vendor's push service.
    await owner.context.addInitScript((endpoint) => {
      PushManager.prototype.getSubscription = async () => null;
      PushManager.prototype.subscribe = async () => ({ endpoint }) as PushSubscription;
    }, `${start()}push`);
    // An offline copy of an earlier release.
    await page.evaluate(async () => void (await navigator.serviceWorker.register('./worker.js')));
    await reopenUnder('/worker.js');
    await owner.context.grantPermissions(['notifications']);
    await page.reload();
    await waitFor('the subscription', async () => subscriptions().includes(`${start()}push`));
    await page.getByRole('link', { name: /^My backup/ }).click();
    await page.getByText('Missing a warning?').click();
    await expectText('Notifications are on for this device.');
    await waitFor('the new worker', () =>
      page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null),
    );
    await reviewer.look(page, 'push-on');
    expect(await page.getByRole('alert', { name: /is changing how your offline copy works/ }).count()).toBe(0);
  });

  it('renews the push subscription right after a reshare, even if recently renewed', async () => {
    const before = subscriptions().length;
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    await page.getByRole('button', { name: 'Check again' }).click();
    await waitFor('the renewal', async () => subscriptions().length > before);
    expect(subscriptions().at(-1)).toBe(`${start()}push`);
  });

  it('alerts again for a second warning', async () => {
    const worker = await reopenUnder('/worker-2.js');
    await worker.evaluate(`self.shown = [];
      self.registration.showNotification = async (_, { renotify }) => void self.shown.push(renotify);
      for (const warning of [1, 2]) self.dispatchEvent(Object.assign(new PushEvent('push'), { waitUntil() {} }));`);
    await waitFor('two notifications', () => worker.evaluate<boolean>('self.shown.length >= 2'));
    expect(await worker.evaluate('self.shown')).toEqual([true, true]);
  });
});

describe('when the portal is installed as an app', () => {
  it('stores an offline copy automatically, and warns when the service worker is replaced', async () => {
    const person = await Person.with(browser);
    await person.context.addInitScript(() => {
      const real = window.matchMedia.bind(window);
      window.matchMedia = (query) => real(query.includes('standalone') ? 'all' : query);
    });
    // At another guardian: the owner's browser may look for a new worker at any time, and must not find the thief.
    const app = await person.open(`${federation.home}/`);
    await app.evaluate(async () => {
      await navigator.serviceWorker.ready;
    });
    await waitFor('the copy', () => app.evaluate(async () => (await caches.match('./')) !== undefined));
    const type = { 'content-type': 'text/javascript' };
    const stolen = { status: 200, headers: type, body: Buffer.from(MALICIOUS_WORKER) };
    federation.proxyAt(2).on('/worker.js', async () => stolen);
    await app.reload();
    await expect(app.getByRole('alert', { name: /is changing how your offline copy works/ })).toBeVisible();
    // Time enough for the thief, if anything let it.
    await app.waitForTimeout(2000);
    expect(await app.getByRole('alert').count()).toBe(1);
    federation.proxyAt(2).reset();
    expect(person.pageErrors).toEqual([]);
    await person.context.close();
  });
});

describe('when no guardian can be reached', () => {
  it('starts from the offline copy, reports the outage, and shows the backups', async () => {
    await Promise.all(federation.nodes.map((node) => node.stop()));
    await page.close();
    page = await owner.open(start());
    await expect(page.getByRole('status', { name: /cannot be reached/ })).toBeVisible();
    await page.getByRole('link', { name: /^My backup/ }).click();
    await openItem(page);
    await expect(page.getByRole('link', { name: 'Change or renew' })).toBeVisible();
    await reviewer.look(page, 'kept-offline');
  });

  it('reminds the owner to review the backups after three months', async () => {
    await page.addInitScript((later) => {
      const real = Date.now.bind(Date);
      Date.now = () => real() + later;
    }, 91 * 86_400_000);
    await page.goto(start());
    await page.reload();
    await expect(page.getByRole('link', { name: /^Review your backups/ })).toBeVisible();
  });

  it('reports a deleted offline copy, and unregisters the service worker', async () => {
    await page.evaluate(() => caches.delete('taken'));
    await page.reload();
    await expectText('The copy of Wardkeep on this device is gone');
    expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
  });
});

describe('after all screens were shown', () => {
  it('found no overflow, axe violation, browser error or external request', () => {
    expect([...reviewer.faults, ...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
  });
});
