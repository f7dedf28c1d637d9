// @tier full
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { untilKnown } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  addOperator,
  approveCase,
  enrolNote,
  chooseSentence,
  enterInvite,
  findAxeViolations,
  goToPath,
  launchChromium,
  openClaim,
  Person,
  signIn,
  SIZES,
  typeNote,
} from './harness/index.js';
import { copyWithOldWorker, removeNewerApis } from './harness/old-browsers.js';
import { overSlowLine } from './harness/slow-line.js';
import { serveWithGzip } from './harness/static-host.js';

const IDENTITY = { surname: 'Okafor', givenNames: 'Ngozi', dateOfBirth: '1979-05-14' };
const MEMORABLE = 'the green kettle at Enugu';
const NOTE = 'the deed is in the tin box';
const EMERGENCY = pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href;

let browser: Browser;
let federation: RunningFederation;
let folder: string;
let portal: string;
let invite: string;
const people: Person[] = [];

beforeAll(async () => {
  folder = copyWithOldWorker(process.env.WARDKEEP_TEST_APP!);
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({
      inProcess: true,
      processes: [1],
      guardians: 3,
    }),
  ]);
  await Promise.all([1, 2].map((index) => addOperator(federation.at(index))));
  portal = await federation.world.serveApp(folder);
  invite = (await federation.createInvite({ uses: 5 })).code;
});
afterEach(async () => {
  const done = people.splice(0);
  for (const { context } of done) await context.close();
  expect(done.flatMap(({ pageErrors }) => pageErrors)).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  rmSync(folder, { recursive: true });
}, 30_000);

async function newPerson(options: BrowserContextOptions = {}): Promise<Person> {
  const person = await Person.with(browser, { viewport: SIZES.phone, ...options });
  people.push(person);
  return person;
}

/** Fails the files whose names start so. Returns a function that ends this, once one of them has failed twice. */
async function cut({ context }: Person, name: string): Promise<() => Promise<void>> {
  let isCut = true;
  let onRepeat = (): void => undefined;
  const repeated = new Promise<void>((resolve) => (onRepeat = resolve));
  const failed = new Set<string>();
  await context.route(`**/assets/${name}*`, (route) => {
    if (!isCut) return route.continue();
    const { pathname } = new URL(route.request().url());
    if (failed.has(pathname)) onRepeat();
    failed.add(pathname);
    return route.abort();
  });
  return async () => {
    await repeated;
    isCut = false;
  };
}

const noticeOf = (page: Page) => page.getByRole('status').filter({ hasText: /has not loaded yet|Falta cargar/ });

describe('on a first visit at 400 kbit/s', () => {
  it.each([
    ['the start page', 'en-GB', 'What do you want to do?'],
    ['the start page', 'es-MX', '¿Qué'],
    ['an invite link', 'es-MX', 'Abriendo Wardkeep'],
  ])('%s in %s shows a screen within 10 requests and 150 kB', async (what, locale, name) => {
    const host = await serveWithGzip(folder);
    await overSlowLine([host.url], launchChromium, async (slow, traffic) => {
      const page = await (await Person.with(slow, { locale })).context.newPage();
      await page.goto(what === 'the start page' ? host.url : `${host.url}#${invite}`, { waitUntil: 'commit' });
      await expect(page.getByRole('heading', { name })).toBeVisible();
      expect(traffic().requests).toBeLessThanOrEqual(10);
      expect(traffic().bytes).toBeLessThanOrEqual(150_000);
      expect(traffic().bytes).toBeGreaterThan(10_000);
    }).finally(() => host.close());
  });
});

describe('before React has arrived', () => {
  it.each(['light', 'dark'] as const)(
    'the %s start page is accessible, and its links stay in place',
    async (colorScheme) => {
      const person = await newPerson({ colorScheme });
      const restore = await cut(person, 'index');
      const page = await person.open(portal);
      const last = page.getByRole('link', { name: /^Claim an inheritance/ });
      const before = await last.boundingBox();
      const links = await page.getByRole('main').getByRole('link').allInnerTexts();
      expect(await findAxeViolations(page)).toEqual([]);
      await restore();
      await expect(page.getByText('About this page')).toBeVisible();
      expect(await page.getByRole('main').getByRole('link').allInnerTexts()).toEqual(links);
      expect(await last.boundingBox()).toEqual(before);
    },
  );

  it("an invite's guardians show, in either language, and stay in place while the worker loads", async () => {
    const person = await newPerson();
    const [restoreReact, restoreWorker] = [await cut(person, 'index'), await cut(person, 'client.worker')];
    const page = await person.open(`${portal}/#${invite}`);
    await expect(page.getByText('Guardian 1, Guardian 2, and Guardian 3 each keep')).toBeVisible();
    expect(await findAxeViolations(page)).toEqual([]);
    await page.getByLabel('Language').selectOption('es');
    const idea = page.getByText(/Guardian 2 y Guardian 3 guardan .* Con 2 de ellos/);
    const before = await idea.boundingBox();
    await restoreReact();
    await expect(page.getByRole('button', { name: 'Continuar', disabled: true })).toBeVisible();
    expect(await idea.boundingBox()).toEqual(before);
    await restoreWorker();
    await expect(page.getByRole('radio', { name: 'De un guardián, en persona' })).toBeVisible();
    expect(await idea.boundingBox()).toEqual(before);
  });

  it('on an iPhone they stay until the advice to install the app', async () => {
    const userAgent = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Version/17.0 Mobile/15E148 Safari/604.1';
    const person = await newPerson({ userAgent });
    const restore = await cut(person, 'client.worker');
    const page = await person.open(`${portal}/#${invite}`);
    await expect(page.locator('#content').getByRole('heading', { name: 'Valley mint' })).toBeVisible();
    expect(await page.getByRole('textbox').count()).toBe(0);
    await restore();
    await expect(page.getByRole('heading', { level: 1, name: /Home Screen/ })).toBeVisible();
  });

  it('guardians whom no quorum confirms are never shown', async () => {
    const person = await newPerson();
    for (const index of [2, 3])
      await person.context.route(`${federation.at(index).url}/v1/federation/currency`, (route) => route.abort());
    await person.context.addInitScript(() => {
      new MutationObserver(() => {
        if (document.querySelector('.portal-welcome h2') !== null) document.documentElement.dataset.wasShown = '';
      }).observe(document, { childList: true, subtree: true });
    });
    const page = await person.open(`${portal}/#${invite}`);
    await expect(page.getByRole('heading', { name: 'Enter your invite' })).toBeVisible();
    expect(await page.locator('html').getAttribute('data-was-shown')).toBeNull();
  });

  it('her choice of language and task counts, and Back returns to the start page', async () => {
    const person = await newPerson();
    const restore = await cut(person, 'index');
    const page = await person.open(portal);
    await page.getByLabel('Language').selectOption('es');
    await page.getByRole('link', { name: /^Proteger/ }).click();
    await expect(page.getByRole('heading', { name: 'Abriendo Wardkeep' })).toBeVisible();
    await restore();
    await expect(page.getByRole('button', { name: 'Continuar' })).toBeVisible();
    await page.goBack();
    await expect(page.getByRole('link', { name: /^Proteger/ })).toBeVisible();
  });
});

describe('when a file fails to load and the signal returns', () => {
  it.each(['style', 'index', 'start-es', 'text-es', 'links', 'client.worker', 'invite-reader', 'invite-check'])(
    'an invite link opens without a reload after %s',
    async (name) => {
      const person = await newPerson({ locale: 'es' });
      const restore = await cut(person, name);
      const page = await person.open(`${portal}/#${invite}`);
      const openedAt = await page.evaluate(() => performance.timeOrigin);
      await expect(noticeOf(page)).toBeVisible();
      await restore();
      await expect(page.getByRole('heading', { name: 'Valley mint' })).toBeVisible();
      await expect(page.getByRole('radio').first()).toBeVisible();
      await noticeOf(page).waitFor({ state: 'detached' });
      expect(await page.evaluate(() => performance.timeOrigin)).toBe(openedAt);
      expect(await page.locator('.portal-header').evaluate((header) => getComputedStyle(header).display)).toBe('flex');
    },
  );

  it('an enrolment succeeds after the later chunks of both page and worker have failed', async () => {
    const person = await newPerson();
    const restore = await cut(person, 'rest');
    const page = await person.open(portal);
    await expect(noticeOf(page)).toBeVisible();
    await restore();
    await enrolNote(page, invite, { identity: { ...IDENTITY, givenNames: 'Emeka' }, memorable: MEMORABLE, note: NOTE });
    expect(page.url()).toContain('/kit/');
  });

  it('a Spanish seed and the memorable information are checked without being typed again', async () => {
    const person = await newPerson();
    const [restoreWords, restoreStrength] = [
      await cut(person, 'optional-words'),
      await cut(person, 'optional-strength'),
    ];
    const page = await person.open(`${portal}/#/protect`);
    await enterInvite(page, invite, IDENTITY);
    await page
      .getByRole('main')
      .locator('textarea:visible')
      .first()
      .fill(`${'ábaco '.repeat(11)}abierto`);
    await restoreWords();
    await expect(page.getByText(/Valid seed/)).toBeVisible();
    await typeNote(page, NOTE);
    await chooseSentence(page);
    await page.getByLabel('Memorable information', { exact: true }).fill(MEMORABLE);
    await expect(page.getByText(/rough/i)).toBeVisible();
    await restoreStrength();
    await page.getByText(/rough/i).waitFor({ state: 'detached' });
  });

  it('a mistyped Spanish seed is not saved, neither before its word list arrives nor after', async () => {
    const person = await newPerson();
    await person.context.route('**/assets/optional-words*', (route) => route.abort());
    const page = await person.open(`${portal}/#/protect`);
    await enterInvite(page, invite, { ...IDENTITY, givenNames: 'Inés' });
    await page.getByLabel('Wallet seed', { exact: true }).fill('ábaco '.repeat(12));
    const [next, missing] = [page.getByRole('button', { name: 'Continue', exact: true }), page.getByText('loaded yet')];
    await expect(missing).toBeVisible();
    await next.click();
    await expect(missing).toBeVisible();
    expect(await page.getByText(/Continue anyway|any seed word list|One last step/).count()).toBe(0);
    await person.context.unrouteAll();
    await expect(page.getByText('can’t restore a wallet as it is typed')).toBeVisible();
    await expect(missing).toBeHidden();
  });

  it('the admin app shows the page that was waiting', async () => {
    const person = await newPerson();
    const restore = await cut(person, 'rest');
    const page = await signIn(person, federation.at(1), '/members');
    await expect(noticeOf(page)).toBeVisible();
    await restore();
    await expect(page.getByRole('heading', { level: 1, name: 'Members' })).toBeVisible();
  });
});

describe('without the APIs that the oldest supported browsers lack', () => {
  async function oldPhone(): Promise<Person> {
    const person = await newPerson();
    await removeNewerApis(person.context);
    return person;
  }

  it('an owner enrols, guardians approve her claim, and she recovers', async () => {
    const phone = await (await oldPhone()).open(portal);
    await enrolNote(phone, invite, { identity: IDENTITY, memorable: MEMORABLE, note: NOTE });
    const probe = () => [typeof CompressionStream, String(AbortSignal.any).includes('[native code]')];
    expect(await phone.evaluate(probe)).toEqual(['undefined', false]);
    expect(await phone.workers()[0]?.evaluate(probe)).toEqual(['undefined', false]);
    await goToPath(phone, '/backups');
    await expect(phone.getByRole('heading', { name: 'My backups' })).toBeVisible();
    const claimant = await oldPhone();
    let page = await claimant.open(portal);
    const claimId = await openClaim(page, federation.at(1).url, IDENTITY);
    await untilKnown(federation, claimId, [1, 2]);
    for (const index of [1, 2]) {
      await approveCase(await signIn(await oldPhone(), federation.at(index), `/cases/${claimId}`), IDENTITY);
    }
    page = await claimant.reopen(page);
    await page.getByLabel('Memorable information').fill(MEMORABLE);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await page.getByRole('button', { name: 'Show', exact: true }).click();
    await expect(page.getByText(NOTE)).toBeVisible();
  });

  it('the polyfills give what the built-ins give', async () => {
    const use = async () => {
      const late = AbortSignal.any([new AbortController().signal, AbortSignal.timeout(1)]);
      const isEarly = late.aborted;
      await new Promise((resolve) => late.addEventListener('abort', resolve));
      const { reason } = AbortSignal.any([AbortSignal.abort('first'), late]);
      const list = [2, 10, 1];
      const lists = [list.toSorted(), list.toSorted((a, b) => a - b), list.toReversed(), list.with(-1, 7), list];
      return [isEarly, late.reason.name, reason, lists, URL.canParse('a'), URL.canParse('a', 'https://b.example')];
    };
    const page = await (await oldPhone()).open(EMERGENCY);
    expect(await page.evaluate(use)).toEqual(await (await (await newPerson()).open('about:blank')).evaluate(use));
  });

  it('the emergency page starts', async () => {
    const page = await (await oldPhone()).open(EMERGENCY);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  });
});

describe('in a browser that is older still', () => {
  it.each([true, false])('every page names the browsers that work (runs scripts: %s)', async (javaScriptEnabled) => {
    const person = await newPerson({ javaScriptEnabled });
    await person.context.addInitScript(() => Reflect.deleteProperty(AbortSignal.prototype, 'throwIfAborted'));
    for (const url of [portal, federation.at(1).adminUrl, EMERGENCY]) {
      const page = await person.open(url);
      await expect(page.getByText(/too old.*Chrome 100.*iOS 16/)).toBeVisible();
    }
  });
});
