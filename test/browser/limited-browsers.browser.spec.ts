// @tier full
/** Browsers that drop downloads, or lack WebAssembly or storage, and the links and invites that reach them. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { exportPlainState, openFederation } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import {
  caseOn,
  claimAs,
  enrolPerson,
  newIdentity,
  untilReleasable,
  untilReplicated,
} from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  goHome,
  goToPath,
  hold,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  SIZES,
  typeLogin,
} from './harness/index.js';

const WEB_VIEW = 'Mozilla/5.0 (Linux; Android 9; wv) AppleWebKit/537.36 Version/4.0 Chrome/100.0 Mobile Safari/537.36';
const PASSPHRASE = 'four words on paper';
const reviewer = new Reviewer();
const people: Person[] = [];
let browser: Browser;
let federation: RunningFederation;
let url: string;
let page: Page;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1));
  url = federation.home;
});
afterEach(async () => {
  const gone = people.splice(0);
  await Promise.all(gone.map(({ context }) => context.close()));
  expect([...reviewer.faults, ...gone.flatMap(({ pageErrors }) => pageErrors)]).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

async function newPerson(limit?: () => void, options: { userAgent?: string } = {}): Promise<Person> {
  const person = await Person.with(browser, {
    viewport: SIZES.phone,
    acceptDownloads: false,
    permissions: ['clipboard-read', 'clipboard-write'],
    ...options,
  });
  if (limit !== undefined) await person.context.addInitScript(limit);
  people.push(person);
  return person;
}

const sees = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const clipboard = () => page.evaluate(() => navigator.clipboard.readText());

/** Serves the portal's files with the policy as Safari 15 reads it, which does not know `'wasm-unsafe-eval'`. */
async function forbidWebAssembly({ context }: Person, files: string): Promise<void> {
  // Chromium takes a page that the test has rewritten for a public one, which must ask before it calls loopback.
  await context.grantPermissions(['local-network-access']);
  await context.route(files, async (route) => {
    if (route.request().url().includes('/v1/')) return route.continue();
    const response = await route.fetch();
    const headers = response.headers();
    const policy = headers['content-security-policy']!.replace(" 'wasm-unsafe-eval'", '');
    return route.fulfill({ response, headers: { ...headers, 'content-security-policy': policy } });
  });
}

/** Runs in a page. The first share fails, and later ones leave the file's text in the page's title. */
function shareOnSecondTry(): void {
  let tries = 0;
  navigator.canShare = () => true;
  navigator.share = async (data) => {
    tries += 1;
    if (tries === 1) throw new DOMException('refused', 'NotAllowedError');
    document.title = await data!.files![0]!.text();
  };
}

describe('when the browser drops downloads', () => {
  it('keeps a recovery open after a download and a share, until she confirms', async () => {
    const identity = newIdentity();
    const owner = await enrolPerson(federation, { identity });
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(claim);
    const person = await newPerson(shareOnSecondTry);
    page = await importDeviceState(person, url, claim.device);
    const unfinished = () => page.getByRole('link', { name: /Continue your recovery/ });
    const openAndSave = async (): Promise<void> => {
      await unfinished().click();
      await page.getByLabel('Memorable information').fill(owner.memorable);
      await press('Open backup');
      await press('Save as file');
    };
    await openAndSave();
    await sees('never in a chat');
    await press('Share with an app');
    await sees('could not share the file');
    await reviewer.look(page, 'saving-unconfirmed');
    await press('Share with an app');
    await page.waitForFunction((seed) => document.title === seed, owner.seed);
    await page.getByRole('link', { name: 'Wardkeep' }).click();
    await press('Leave without saving');
    await openAndSave();
    await press('I have saved it');
    await expect(page.getByText('Check that you have the file')).toBeHidden();
    await goHome(page);
    await expect(unfinished()).toBeHidden();
  });

  it('keeps warning about the keys, and offers a text that another browser imports', async () => {
    const owner = await enrolPerson(federation, { identity: newIdentity() });
    page = await importDeviceState(await newPerson(), url, owner.device);
    await page.getByText('Save a key file').click();
    await page.getByLabel('Choose a passphrase').fill(PASSPHRASE);
    await page.getByLabel('Repeat the passphrase').fill(PASSPHRASE);
    await press('Save file');
    await reviewer.look(page, 'saving-key-file');
    await press('Copy as text');
    const text = await clipboard();
    await page.reload();
    await sees('This browser may forget you');
    page = await (await newPerson()).open(`${url}/#/move`);
    await page.getByLabel('Or paste its contents').fill(text);
    await page.getByLabel('Passphrase of the file').fill(PASSPHRASE);
    await press('Show what it holds');
    await press('Import keys');
    await sees('Keys imported');
  });

  it('offers the kit as a text that leads to the guardians, where it cannot print', async () => {
    const owner = await enrolPerson(federation, { identity: newIdentity() });
    page = await importDeviceState(
      await newPerson(() => void Reflect.set(window, 'print', undefined)),
      url,
      owner.device,
    );
    await goToPath(page, `/kit/${(await openFederation(owner.device)).federationId}`);
    await page.getByRole('button', { name: 'Print' }).click();
    await sees('Check that it printed');
    await press('Copy as text');
    expect(await clipboard()).toContain(new URL(url).host);
  });
});

describe('when the portal opens inside another app', () => {
  const LEAVE = 'Open this page in your browser first';

  it('hands the invite to another browser, by its address or a copied link, or lets her stay', async () => {
    const link = `${url}/#${(await federation.createInvite()).code}`;
    page = await (await newPerson(undefined, { userAgent: WEB_VIEW })).open(link);
    await sees(LEAVE);
    await reviewer.look(page, 'embedded-browser');
    await press('Copy link');
    expect([page.url(), await clipboard()]).toEqual([link, link]);
    await press('Continue here anyway');
    await sees('Where is your invite from?');
    expect(page.url()).toBe(`${url}/#/protect`);
  });

  it('leads out of every flow that makes a first key, but not once it has keys', async () => {
    const person = await newPerson(undefined, { userAgent: WEB_VIEW });
    page = await person.open(url);
    for (const path of ['/recover', '/heirs', '/heirs/join', '/inheritance/new', '/move']) {
      await goHome(page);
      await goToPath(page, path);
      await sees(LEAVE);
    }
    await press('Continue here anyway');
    const { device } = await enrolPerson(federation, { identity: newIdentity() });
    await page.getByLabel('Or paste its contents').fill(await exportPlainState(device));
    await press('Show what it holds');
    await press('Import keys');
    await sees('Keys imported');
    page = await person.replace(page, `${url}/#/protect`);
    await expect(page.getByLabel(/^Invite code/)).toBeVisible();
  });
});

describe('before anything is typed', () => {
  it('says that an invite is dead, also when its federation is chosen again', async () => {
    const { code, inviteId } = await federation.createInvite();
    await federation.at(1).post(`/admin/v1/invites/${inviteId}/revoke`);
    await untilReplicated(federation);
    page = await (await newPerson()).open(`${url}/#${code}`);
    await sees('Ask a guardian for a new one');
    await page.reload();
    await press('Valley mint');
    await sees('Ask a guardian for a new one');
    await page.getByLabel(/^Invite code/).fill((await federation.createInvite()).code);
    await press('Continue');
    await sees('Where is your invite from?');
  });

  it.each([
    ['the page', '**/*'],
    ['only the worker', '**/assets/client.worker*'],
  ])('refuses an invite link where %s may run no WebAssembly', async (_, files) => {
    const person = await newPerson();
    await forbidWebAssembly(person, files);
    page = await person.open(`${url}/#${(await federation.createInvite()).code}`);
    await sees('This browser cannot lock or open secrets');
    await sees('needs iOS 16');
    expect(await page.getByRole('textbox').count()).toBe(0);
  });

  it('says that WebAssembly is missing, and still lets the owner veto', async () => {
    const identity = newIdentity();
    const owner = await enrolPerson(federation, { identity });
    const { claimId } = await claimAs(federation, identity, { approvedBy: [1] });
    const person = await newPerson();
    await forbidWebAssembly(person, '**/*');
    page = await importDeviceState(person, url, owner.device);
    for (const path of ['/protect', '/recover', '/heirs', `/backups/${owner.backupId}/change`]) {
      await goHome(page);
      await goToPath(page, path);
      await sees('This browser cannot lock or open secrets');
      expect(await page.getByRole('textbox').count()).toBe(0);
    }
    await goToPath(page, '/backups');
    await hold(page, 'Stop this claim');
    await waitFor('the veto', async () => (await caseOn(federation, 1, claimId)).status === 'vetoed');
  });

  it.each([
    ['is null', () => void Object.defineProperty(window, 'localStorage', { value: null })],
    [
      'throws',
      () =>
        void Object.defineProperty(window, 'localStorage', {
          get() {
            throw new DOMException('denied', 'SecurityError');
          },
        }),
    ],
  ])('says that storage is blocked where localStorage %s', async (_, limit) => {
    page = await (await newPerson(limit)).open(url);
    await sees('This browser blocks storage');
  });
});

describe('when a messenger has re-encoded a link', () => {
  it.each(['%23CODE?fbclid=x', '?utm_source=x#%2Fletter%2FCODE).', '%2523/letter/CODE'])(
    'opens the invite in /%s',
    async (form) => {
      const { code } = await federation.createInvite();
      page = await (await newPerson()).open(`${url}/${form.replace('CODE', code)}`);
      await sees('Where is your invite from?');
      expect(page.url()).not.toContain(code);
    },
  );

  it.each(['%23/share-files.', '#%2Fshare-files'])('opens the admin app’s screen /%s', async (end) => {
    page = await (await newPerson()).open(`${federation.at(1).adminUrl}/${end}`);
    await typeLogin(page);
    await expect(page.getByRole('heading', { level: 1, name: 'Share files and restore' })).toBeVisible();
  });
});
