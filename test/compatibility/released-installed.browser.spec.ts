// @tier full
/** A copy of the portal that 8bf66c8f installed, built from that commit, under a guardian's address. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { BrowserContext, Page } from 'playwright-core';
import * as steps from '../browser/harness/index.js';
import { waitFor } from '../e2e/harness/index.js';
import { caseOn } from '../e2e/support/claims/people.js';
import { buildPortalOf } from './build-commit.js';
import { FrozenBrowser, GUARDIAN_PAGE } from './frozen-browser.js';
import { listReleases } from './release-set.js';

jest.setTimeout(600_000);

const release = listReleases().find(({ name }) => name === '8bf66c8f')!;
let stage: FrozenBrowser;
let url: string;
let page: Page;
let withoutKeys: Page;

const title = (): ReturnType<Page['getByRole']> =>
  page.getByRole('heading', { name: 'Your Wardkeep keys are at an old address' });
const keptDigest = (tab: Page) => tab.evaluate(async () => (await caches.match('./'))?.headers.get('Portal-Digest'));
const servedDigest = async (): Promise<string> =>
  (await (await fetch(`http://127.0.0.1:${String(stage.frozen.at(1).plan.publicPort)}/v1/portal`)).json()).digest;
const leftovers = (tab: Page) =>
  tab.evaluate(async () => [(await navigator.serviceWorker.getRegistrations()).length, (await caches.keys()).length]);

async function installedContext(): Promise<BrowserContext> {
  const context = await stage.newContext();
  await context.addInitScript(() => {
    const real = window.matchMedia.bind(window);
    window.matchMedia = (query) => real(query.includes('standalone') ? 'all' : query);
  });
  return context;
}

async function untilKept(tab: Page): Promise<void> {
  await waitFor('the copy', async () => (await keptDigest(tab)) === (await servedDigest()));
  await tab.evaluate(async () => void (await navigator.serviceWorker.ready));
}

beforeAll(async () => {
  const old = await buildPortalOf(release.commit);
  stage = await FrozenBrowser.start(release);
  stage.serveAtGuardians(old);
  ({ url } = stage.frozen.at(1));
  page = await stage.openWith('owner.json', url, await installedContext());
  await untilKept(page);
  withoutKeys = await (await installedContext()).newPage();
  await withoutKeys.goto(url);
  await untilKept(withoutKeys);
  stage.serveAtGuardians(GUARDIAN_PAGE);
});
afterAll(() => stage?.close());

describe('an installed copy of 8bf66c8f', () => {
  it("takes the guardian's page by its own update dialogue, without a warning", async () => {
    await page.reload();
    await page.getByRole('button', { name: 'Update the portal' }).waitFor();
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    expect(
      await page.evaluate(async () => {
        const { waiting, installing } = await navigator.serviceWorker.ready;
        return [waiting, installing];
      }),
    ).toEqual([null, null]);
    await page.getByRole('button', { name: 'Update the portal' }).click();
    await expect(title()).toBeVisible();
    expect(await keptDigest(page)).toBe(await servedDigest());
  });

  it('takes later versions of that page by itself, for the next start', async () => {
    const index = join(stage.serveAtGuardians(GUARDIAN_PAGE), 'index.html');
    writeFileSync(index, readFileSync(index, 'utf8').replace('<head>', '<head><meta name="later" />'));
    await page.reload();
    await untilKept(page);
    expect(await page.locator('meta[name=later]').count()).toBe(0);
    await page.reload();
    await expect(title()).toBeVisible();
    expect(await page.locator('meta[name=later]').count()).toBe(1);
  });

  it('starts and exports while its guardian is down', async () => {
    await stage.frozen.at(1).stop();
    await page.reload();
    await steps.leaveTask(page).click();
    expect((await steps.exportKeys(page)).text).toMatch(/^wardkeep-state:1:/);
    await stage.frozen.start([1]);
  });

  it('stops the open claim', async () => {
    await page.goto(`${url}/#/backups`);
    await page.reload();
    await steps.hold(page, 'Stop this claim');
    await expect(page.getByText('Claim stopped')).toBeVisible();
    expect((await caseOn(stage.frozen, 1, stage.frozen.set.portal.claimId)).status).toBe('vetoed');
  });

  it('keeps its worker until she confirms the import, and then forwards', async () => {
    await stage.signHome();
    await page.reload();
    await steps.leaveTask(page).click();
    const home = await steps.importAtHome(page, await steps.exportKeys(page));
    await steps.goToPath(home, '/backups');
    await expect(home.getByText(/3 of 4 guardians/).first()).toBeVisible();
    expect(await leftovers(page)).toEqual([1, 3]);
    await steps.confirmMove(page);
    await expect(page.getByRole('heading', { name: 'The old copy is erased' })).toBeVisible();
    expect(await leftovers(page)).toEqual([0, 0]);
    await steps.followForward(page.context(), url, stage.home);
  });

  it('without keys, goes on to the home after the update, and is removed', async () => {
    await withoutKeys.reload();
    await withoutKeys.getByRole('button', { name: 'Update the portal' }).click();
    await withoutKeys.waitForURL(`${stage.home}/**`);
    await withoutKeys.goto(`${url}/health/live`);
    expect(await leftovers(withoutKeys)).toEqual([0, 0]);
  });
});
