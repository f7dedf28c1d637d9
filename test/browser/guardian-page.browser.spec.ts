// @tier full
/** The page at a node's address, and the same leaving steps at a former home. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type ClientContext, importMove, readState } from '@wardkeep/client/internal';
import { parseInvite } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { agreeOnHome } from '../e2e/harness/ceremony.js';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import { caseOn, claimAs, enrolPerson, newIdentity } from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';
import { scanCode } from './harness/scan.js';

const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 4, proxied: [2] }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const phone = () =>
  steps.Person.with(browser, { viewport: steps.SIZES.phone, permissions: ['clipboard-read', 'clipboard-write'] });
const heading = (page: Page, name: string) => page.getByRole('heading', { name });
const addressesIn = (url: string) => parseInvite(url.split('guardians=')[1] ?? '').guardianUrls.toSorted();

async function openWithKeys(device: ClientContext, fragment = '', index = 1): Promise<Page> {
  const { url } = federation.at(index);
  const page = await (await phone()).open(`${url}/health/live`);
  await steps.plantState(page, (await device.store.load())!);
  await page.goto(`${url}/#${fragment}`);
  return page;
}

async function copied(page: Page, name: string): Promise<string> {
  await page.getByRole('button', { name }).click();
  return page.evaluate(() => navigator.clipboard.readText());
}

describe('in a browser without keys', () => {
  it('forwards a screen and a mangled code to the home, with the current addresses', async () => {
    const { context } = await phone();
    const [from, invite] = [federation.at(1).url, federation.plainInvite([1])];
    const screen = await steps.followForward(context, `${from}/#/backups?claim=abc`, federation.home);
    expect(screen.url).toContain(`${federation.home}/#/backups?claim=abc&guardians=wk1`);
    expect(addressesIn(screen.url)).toEqual(federation.nodes.map(({ url }) => url).toSorted());
    const code = await steps.followForward(context, `${from}/%23${invite}`, federation.home);
    expect(code.url).toContain(`${federation.home}/#${invite}?guardians=wk1`);
  });

  it('follows no home that fewer than q guardians signed, and then names the local copy', async () => {
    const proxy = federation.proxyAt(2);
    proxy.on('/v1/federation', async (request, forward) => {
      const honest = await forward(request);
      const { home, ...rest } = JSON.parse(honest.body.toString()) as { home: string[] };
      return {
        status: 200,
        headers: { 'content-type': 'application/json' },
        body: Buffer.from(JSON.stringify({ ...rest, home: home.slice(0, 2) })),
      };
    });
    const { context } = await phone();
    // The other guardians would supply the missing vote.
    await context.route(
      ({ origin }) => origin !== federation.at(2).url,
      (route) => route.abort(),
    );
    const page = await context.newPage();
    await page.goto(`${federation.at(2).url}/#/recover`);
    await expect(page.getByText('npm run portal')).toBeVisible();
    await reviewer.look(page, 'guardian-page-no-home');
    expect(parseInvite(await copied(page, 'Copy the code')).guardianUrls).toHaveLength(4);
    proxy.reset();
  });
});

describe('in a browser with keys', () => {
  it('moves them by copy and paste, and erases them only when the last export has her veto', async () => {
    const { device, identity } = await enrolPerson(federation);
    const claim = await claimAs(federation, identity, { approvedBy: [1] });
    const page = await openWithKeys(device, `/backups?claim=${claim.claimId}`);
    await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeVisible();
    await reviewer.look(page, 'guardian-page-alarm');
    await steps.leaveTask(page).click();
    const first = await steps.exportKeys(page);
    await reviewer.look(page, 'leave-steps');
    expect(await page.getByRole('button', { name: 'Hold to erase the old copy' }).isDisabled()).toBe(true);
    expect(await page.locator('input:not([type=checkbox]), textarea').count()).toBe(0);

    await page.getByRole('link', { name: 'Back' }).click();
    await steps.hold(page, 'Stop this claim');
    await expect(page.getByText('Claim stopped')).toBeVisible();
    await waitFor('the veto', async () => (await caseOn(federation, 1, claim.claimId)).status === 'vetoed');
    await steps.leaveTask(page).click();
    await steps.confirmMove(page);
    await expect(page.getByText('Nothing was erased.')).toBeVisible();

    await page.getByRole('button', { name: 'Lock them for the move' }).click();
    const text = await copied(page, 'Copy as text');
    // Phones reload a tab that was in the background.
    await page.reload();
    const words = await copied(page, 'Copy the words');
    expect(words).toBe(first.words);
    const home = await steps.importAtHome(page, { text, words });
    await steps.goToPath(home, '/backups');
    await expect(home.getByText(/4 of 4 guardians/).first()).toBeVisible();
    await steps.confirmMove(page);
    await expect(heading(page, 'The old copy is erased')).toBeVisible();
    await reviewer.look(page, 'leave-done');
    expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('leaving')))).toEqual([]);
    await steps.followForward(page.context(), federation.at(1).url, federation.home);
  });

  it('shows QR codes that bring an open claim, and offers an opened invite too', async () => {
    const { device, claimId } = await claimAs(federation, (await enrolPerson(federation)).identity);
    const invite = federation.plainInvite();
    const page = await openWithKeys(device, invite);
    const onward = page.getByRole('link', { name: 'Open the link in the app' });
    expect(await onward.getAttribute('href')).toContain(`${federation.home}/#${invite}?guardians=wk1`);
    expect(page.url()).not.toContain(invite);
    await reviewer.look(page, 'guardian-page-link');
    await steps.leaveTask(page).click();
    await page.getByRole('button', { name: 'Lock them for the move' }).click();
    await page.getByRole('button', { name: 'Show QR codes' }).click();
    const parts: string[] = [];
    for (let count = 1; parts.length < count; await page.getByRole('button', { name: 'Next code' }).click()) {
      const [, , , all, part = ''] = (await scanCode(page.getByRole('img', { name: /^Code \d+ of/ }))).split('/');
      count = Number(all);
      parts.push(part);
    }
    const home = federation.device();
    await importMove(home, parts.join(''), { passphrase: await steps.wordsForMove(page) });
    expect((await readState(home)).claims).toMatchObject([{ claimId }]);
  });
});

describe('after a guardian has left and the home has changed', () => {
  let owner: Awaited<ReturnType<typeof enrolPerson>>;
  let atFormerHome: Page;
  let claimant: Page;
  let claimId: string;
  let invite: string;
  let next: string;

  beforeAll(async () => {
    owner = await enrolPerson(federation);
    atFormerHome = await steps.importDeviceState(await phone(), federation.home, owner.device);
    const claim = await claimAs(federation, newIdentity());
    ({ claimId } = claim);
    claimant = await steps.importDeviceState(await phone(), federation.home, claim.device);
    const staying = federation.nodes.slice(0, 3);
    await untilStage(staying, await agreeAll(federation.nodes, { reason: 'retirement', leaving: [4] }), 'done');
    ({ link: invite } = await federation.at(1).post('/admin/v1/invites', {}));
    next = await federation.world.serveApp();
    await agreeOnHome(staying, next);
  });

  it('forwards from his address to the new home, without his address', async () => {
    const { url } = await steps.followForward((await phone()).context, federation.at(4).url, next);
    expect(addressesIn(url)).toEqual([1, 2, 3].map((index) => federation.at(index).url).toSorted());
  });

  it('checks up from his address', async () => {
    const page = await openWithKeys(owner.device, '', 4);
    await expect(page.getByText(/3 of 3 guardians/)).toBeVisible();
    await expect(steps.leaveTask(page).getByText(next)).toBeVisible();
  });

  it('sends a newcomer with an invite to the former home on to the new one', async () => {
    const page = await (await phone()).open(invite);
    await heading(page, 'The app has a new address').waitFor();
    await reviewer.look(page, 'home-has-moved');
    await page.getByRole('link', { name: 'Open the app' }).click();
    await steps.passWelcome(page, newIdentity());
    expect(new URL(page.url()).origin).toBe(next);
  });

  it('gives a claimant the task on her claim’s page', async () => {
    await steps.goToPath(claimant, `/claims/${claimId}`);
    await claimant.reload();
    await expect(steps.leaveTask(claimant).getByText(next)).toBeVisible();
    await reviewer.look(claimant, 'claim-at-former-home');
  });

  it('gives the task at the former home, and not at the new one', async () => {
    await atFormerHome.reload();
    await steps.leaveTask(atFormerHome).waitFor();
    const printKit = { name: /^Print a new recovery kit/ };
    expect(await atFormerHome.getByRole('link', printKit).count()).toBe(0);
    const scope = `./push/${federation.proposal.federationId}/2/`;
    await atFormerHome.evaluate((at) => navigator.serviceWorker.register('./push-worker.js', { scope: at }), scope);
    const home = await steps.moveToHome(atFormerHome);
    expect(await atFormerHome.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
    await steps.goHome(home);
    await expect(home.getByRole('link', printKit)).toBeVisible();
    await steps.goToPath(home, '/backups');
    await expect(home.getByText(/3 of 3 guardians/).first()).toBeVisible();
    expect([new URL(home.url()).origin, await steps.leaveTask(home).count()]).toEqual([next, 0]);
    await steps.goToPath(atFormerHome, '/backups');
    await expect(atFormerHome.getByRole('link', { name: 'Protect a secret' })).toBeVisible();
    expect(reviewer.faults).toEqual([]);
  });
});
