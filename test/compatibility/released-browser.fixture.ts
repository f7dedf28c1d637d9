import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { launchChromium } from '../browser/harness/chromium.js';
import { approveOn } from '../e2e/support/claims/people.js';
import { FrozenFederation } from './frozen-federation.js';
import { loadIndexedDb, readDeviceState } from './indexed-db.js';
import { logInWithPasskey } from './passkeys.js';
import { adminUrlOf } from './programs.js';
import { readSet, type Release } from './release-set.js';
import { DEVICE_NAMES, expectWorkingDevice } from './released-devices.js';

export const describeReleasedBrowserState = (releases: readonly Release[]): void =>
  describe.each(releases)('the browser state of release $name', defineTests);

function defineTests(release: Release): void {
  let frozen: FrozenFederation;
  let browser: Browser;

  const shiftClock = (): string => `Date.now = ((now) => () => now() + ${frozen.shiftMs})(Date.now);\n`;

  /** Workers run no init scripts, so the nodes serve a copy of the portal whose worker shifts its own clock. */
  function servePortalWithShiftedWorker(): void {
    const portal = frozen.world.path('portal');
    cpSync(join(ROOT, 'apps/portal/dist'), portal, { recursive: true });
    const name = readdirSync(join(portal, 'assets')).find((each) => /^client\.worker.*\.js$/.test(each))!;
    const worker = join(portal, 'assets', name);
    writeFileSync(worker, shiftClock() + readFileSync(worker, 'utf8'));
    for (const node of frozen.world.nodes)
      node.plan = { ...node.plan, environment: { ...node.plan.environment, WARDKEEP_PORTAL_APP: portal } };
  }

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release);
    const rules = Object.entries(frozen.ports).map(([from, to]) => `MAP 127.0.0.1:${from} 127.0.0.1:${to}`);
    browser = await launchChromium([`--host-resolver-rules=${rules.join()}`]);
    servePortalWithShiftedWorker();
    await frozen.start(frozen.indexesOn('sqlite'));
  });
  afterAll(async () => {
    await browser?.close();
    await frozen?.close();
  });

  /** Opens today's portal in a browser that has the frozen IndexedDB and the clock of the nodes. */
  async function openWith(name: string, route: string): Promise<Page> {
    const { url } = frozen.at(1);
    const page = await browser.newPage({ locale: 'en-GB' });
    page.setDefaultTimeout(120_000);
    await page.addInitScript(shiftClock());
    await page.goto(`${url}/health/live`);
    await loadIndexedDb(page, JSON.parse(readFileSync(frozen.path('browser', name), 'utf8')));
    await page.goto(`${url}/#${route}`);
    return page;
  }

  it('shows the owner the backup and the open claim', async () => {
    const page = await openWith('owner.json', '/backups');
    await expect(page.getByRole('heading', { name: 'My backups' })).toBeVisible();
    await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
    await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeVisible();
    await page.close();
  });

  it('lets the claimant finish the open claim and read the secret', async () => {
    const { claimId, identity, memorable, secrets } = frozen.set.portal;
    const undecided = frozen.indexesOn('sqlite').slice(1);
    await approveOn(
      undecided.map((index) => frozen.at(index)),
      { claimId },
      identity,
    );
    const page = await openWith('claimant.json', `/claims/${claimId}`);
    await page.getByLabel('Memorable information', { exact: true }).fill(memorable);
    await page.getByRole('button', { name: 'Open backup' }).click();
    await page.getByRole('button', { name: 'Show', exact: true }).click();
    expect([btoa(await page.locator('pre').innerText())]).toEqual(Object.values(secrets));
  });

  const { devices, records } = readSet(release);

  if (devices !== undefined)
    it.each(DEVICE_NAMES)('shows the backup of the device %s, and leaves a state that works', async (name) => {
      const page = await openWith(`${name}.json`, '/backups');
      await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
      await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeHidden();
      const state = frozen.cli.newPath();
      mkdirSync(state, { mode: 0o700 });
      writeFileSync(join(state, 'state.json'), await readDeviceState(page), { mode: 0o600 });
      await page.close();
      await expectWorkingDevice(frozen, name, state);
    });

  if (records !== undefined)
    it('lets an operator log in with her passkey', async () => {
      const { operator, credential } = records.passkey;
      expect(await logInWithPasskey(browser, adminUrlOf(frozen.at(1)), credential)).toMatchObject({ name: operator });
    });
}
