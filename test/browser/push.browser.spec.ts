// @tier full
/** The app at its home subscribes to several guardians, with one worker scope for each. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { approveOn, claimAs, enrolPerson } from '../e2e/support/claims/index.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { acceptAll, agreeAll, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { goToPath, importDeviceState, launchFullChromium, Person, Reviewer } from './harness/index.js';

const reviewer = new Reviewer();
/** For each message: the key that its endpoint was made for, and the key that signed it. */
const messages: { readonly boundTo: string; readonly signedBy: string | undefined }[] = [];
const pushService = createServer(({ url = '', headers }, response) => {
  messages.push({ boundTo: url.slice(1), signedBy: /k=([\w-]+)/.exec(headers.authorization ?? '')?.[1] });
  response.writeHead(201).end();
});
let browser: Browser;
let federation: RunningFederation;
let owner: Person;
let enrolled: Awaited<ReturnType<typeof enrolPerson>>;
let page: Page;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchFullChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    once(pushService.listen(0, '127.0.0.1'), 'listening'),
  ]);
  [enrolled, owner] = await Promise.all([enrolPerson(federation), Person.with(browser)]);
  // A real subscription needs the browser vendor's push service. The workers and their scopes are real.
  await owner.context.addInitScript(
    (port) => {
      PushManager.prototype.getSubscription = async () => null;
      PushManager.prototype.subscribe = async (options) => {
        const key = btoa(String.fromCharCode(...(options!.applicationServerKey as Uint8Array)));
        const path = key.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
        return { endpoint: `http://127.0.0.1:${String(port)}/${path}` } as PushSubscription;
      };
    },
    (pushService.address() as AddressInfo).port,
  );
  await owner.context.grantPermissions(['notifications']);
  page = await importDeviceState(owner, federation.home, enrolled.device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  pushService.closeAllConnections();
  await once(pushService.close(), 'close');
});

const keyOf = async ({ url }: GuardianNode): Promise<string> => (await (await fetch(`${url}/v1/push-key`)).json()).key;

/** The guardians that have a scope with an active worker. */
const subscribed = (): Promise<string> =>
  page.evaluate(async () =>
    (await navigator.serviceWorker.getRegistrations())
      .flatMap(({ scope, active }) => (active && /\/push\/[\w-]+\/(\d+)\/$/.exec(scope)?.[1]) ?? [])
      .toSorted()
      .join(),
  );

it('subscribes to n − q + 1 guardians, and says how many can notify her', async () => {
  await goToPath(page, '/backups');
  await page.getByText('Missing a warning?').click();
  await expect(page.getByText(/^2 of your 3 guardians at .* can notify this device. That is enough/)).toBeVisible();
  expect(await subscribed()).toBe('1,2');
  await reviewer.look(page, 'push-on');
  expect([reviewer.faults, owner.pageErrors]).toEqual([[], []]);
});

it('is woken by each of them, under its own key, when a claim is approved', async () => {
  await approveOn([federation.at(3)], await claimAs(federation, enrolled.identity), enrolled.identity);
  await waitFor('two messages', () => messages.length >= 2);
  const keys = await Promise.all([1, 2].map((index) => keyOf(federation.at(index))));
  expect(new Set(messages)).toEqual(new Set(keys.map((key) => ({ boundTo: key, signedBy: key }))));
});

it('shows one notification for the messages of both, which opens her backups', async () => {
  const workers = owner.context.serviceWorkers().filter((worker) => worker.url().endsWith('/push-worker.js'));
  expect(workers).toHaveLength(2);
  const dispatch = (event: string) =>
    `new Promise((resolve) => self.dispatchEvent(Object.assign(${event}, { waitUntil: resolve })))`;
  const shown = '(async () => (await self.registration.getNotifications()).map(({ renotify }) => renotify))()';
  for (const worker of workers) await worker.evaluate(dispatch(`new PushEvent('push')`));
  expect(await Promise.all(workers.map((worker) => worker.evaluate(shown)))).toEqual([[], [true]]);
  // Only a real tap may open a window.
  const opened = await workers[1]!.evaluate(`(async () => {
    self.clients.openWindow = async (url) => url;
    const [notification] = await self.registration.getNotifications();
    return ${dispatch(`new NotificationEvent('notificationclick', { notification })`)};
  })()`);
  expect(opened).toBe(`${federation.home}/#/backups`);
});

it('replaces a guardian who has left at the next check-up, although it has just renewed', async () => {
  const { nodes, cards } = await startNewcomers(federation.world, ['Dora']);
  const request = { reason: 'retirement', leaving: [1], joining: cards };
  const reshareId = await agreeAll(federation.nodes.toReversed(), request);
  await acceptAll(nodes, reshareId);
  await untilStage([...federation.nodes.slice(1), ...nodes], reshareId, 'done');
  await page.getByRole('button', { name: 'Check again' }).first().click();
  await waitFor('the new scopes', async () => (await subscribed()) === '2,3');
  expect(owner.pageErrors).toEqual([]);
}, 180_000);
