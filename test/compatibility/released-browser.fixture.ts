import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { followForward, goToPath, leaveTask, moveToHome } from '../browser/harness/index.js';
import { scanCode } from '../browser/harness/scan.js';
import { approveOn } from '../e2e/support/claims/people.js';
import { FrozenBrowser } from './frozen-browser.js';
import { readDeviceState } from './indexed-db.js';
import { logInWithPasskey } from './passkeys.js';
import { adminUrlOf } from './programs.js';
import { readSet, type Release } from './release-set.js';
import { DEVICE_NAMES, expectWorkingDevice } from './released-devices.js';

export const describeReleasedBrowserState = (releases: readonly Release[]): void =>
  describe.each(releases)('the browser state of release $name', defineTests);

function defineTests(release: Release): void {
  let stage: FrozenBrowser;
  const { devices, records, portal } = readSet(release);
  /** Without a home, the set's profiles lie under the first guardian's address. */
  const isAtGuardian = portal.home === undefined;

  beforeAll(async () => {
    stage = await FrozenBrowser.start(release);
  });
  afterAll(() => stage?.close());

  async function moveFromGuardian(name: string): Promise<Page> {
    const page = await stage.openWith(name, stage.frozen.at(1).url);
    // An owner's check-up may finish what the device had begun, so the export waits for it.
    if (name !== 'claimant.json') await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
    return moveToHome(page);
  }

  /** Opens a screen of today's app with a frozen profile, whose keys are first taken to the home if they must be. */
  async function openInApp(name: string, route: string): Promise<Page> {
    const home = isAtGuardian ? await moveFromGuardian(name) : await stage.openWith(name, stage.home);
    await goToPath(home, route);
    return home;
  }

  if (isAtGuardian)
    it('names the local copy to the owner while the guardians have signed no home', async () => {
      const page = await stage.openWith('owner.json', stage.frozen.at(1).url);
      await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
      await expect(leaveTask(page).getByText('has not published the app yet')).toBeVisible();
      await page.context().close();
      const visitor = await (await stage.newContext()).newPage();
      await visitor.goto(stage.frozen.at(1).url);
      await expect(visitor.getByText('npm run portal')).toBeVisible();
      await visitor.context().close();
    });

  describe('at the home', () => {
    beforeAll(() => stage.signHome());

    it("leads from the kit's code at a guardian's address to the app", async () => {
      const context = await stage.newContext();
      const kit = await context.newPage();
      await kit.setContent(readFileSync(stage.frozen.path('kit.html'), 'utf8'));
      // A kit has a link only for a guardian with HTTPS, which these lack.
      const code = (await scanCode(kit.locator('svg[role=img]').first())).replace(/^.*#/, '');
      const { page, url } = await followForward(context, `${stage.frozen.at(1).url}/#${code}`, stage.home);
      expect(url).toContain(`${stage.home}/#${code}?guardians=wk1`);
      const guardian = page.getByText('Guardian 2').first();
      // The oldest kits have a plain invite, which does not say what it is for.
      const choice = page.getByRole('link', { name: /^Recover my backup/ });
      await guardian.or(choice).waitFor();
      if (await choice.isVisible()) await choice.click();
      await expect(guardian).toBeVisible();
      await context.close();
    });

    it('lets the owner check up and see the open claim', async () => {
      const page = await openInApp('owner.json', '/backups');
      await expect(page.getByRole('heading', { name: 'My backups' })).toBeVisible();
      await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
      await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeVisible();
      // The old copy is erased, so nothing keeps her at the guardian's address.
      await followForward(page.context(), stage.frozen.at(1).url, stage.home);
      await page.context().close();
    });

    it('lets the claimant finish the open claim and read the secret', async () => {
      const { claimId, identity, memorable, secrets } = portal;
      const undecided = stage.frozen.indexesOn('sqlite').slice(1);
      await approveOn(
        undecided.map((index) => stage.frozen.at(index)),
        { claimId },
        identity,
      );
      const page = await openInApp('claimant.json', `/claims/${claimId}`);
      await page.getByLabel('Memorable information', { exact: true }).fill(memorable);
      await page.getByRole('button', { name: 'Open backup' }).click();
      await page.getByRole('button', { name: 'Show', exact: true }).click();
      expect([btoa(await page.locator('pre').innerText())]).toEqual(Object.values(secrets));
      await page.context().close();
    });

    if (devices !== undefined)
      it.each(DEVICE_NAMES)('shows the backup of the device %s, and leaves a state that works', async (name) => {
        const page = await openInApp(`${name}.json`, '/backups');
        await expect(page.getByText(/3 of 4 guardians/).first()).toBeVisible();
        await expect(page.getByRole('alert', { name: 'Someone is claiming to be you' })).toBeHidden();
        const state = stage.frozen.cli.newPath();
        mkdirSync(state, { mode: 0o700 });
        writeFileSync(join(state, 'state.json'), await readDeviceState(page), { mode: 0o600 });
        await page.context().close();
        await expectWorkingDevice(stage.frozen, name, state);
      });
  });

  if (records !== undefined)
    it('lets an operator log in with her passkey', async () => {
      const { operator, credential } = records.passkey;
      const admin = adminUrlOf(stage.frozen.at(1));
      expect(await logInWithPasskey(stage.browser, admin, credential)).toMatchObject({ name: operator });
    });
}
