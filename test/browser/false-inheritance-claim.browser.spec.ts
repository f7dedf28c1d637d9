// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { openClaim, recover, type ClientContext } from '@wardkeep/client/internal';
import { appLink, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { joinedDevice, newIdentity, untilKnown, untilReleasable } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  findUntranslated,
  EXECUTOR_PHRASE,
  goToPath,
  holdSpaceOn,
  launchChromium,
  ownerWithHeirs,
  Person,
  Reviewer,
  openItem,
} from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
const people: Person[] = [];
const reviewer = new Reviewer();
const look = (name: string): Promise<void> => reviewer.look(page, name);
/** The page that the tests go on with. */
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { trial: true } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when heirs claim the inheritance of a living owner', () => {
  const HEIR = { surname: 'Example', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };

  /** The tests go on with this owner's page. */
  async function newOwner(identity: IdentityInput): Promise<void> {
    await page?.close();
    const home = await ownerWithHeirs(browser, federation, identity);
    people.push(home.owner);
    ({ page } = home);
  }

  /** Two of three guardians believe it. */
  async function claimOf(owner: IdentityInput): Promise<{ readonly device: ClientContext; readonly claimId: string }> {
    const device = await joinedDevice(federation);
    const { claimId } = await openClaim(device, { identity: owner, heir: { identity: HEIR } });
    await untilKnown(federation, claimId, [1, 2]);
    const death = { names: [owner], date: '2026-11-02', check: 'register', independent: true };
    const said = { decision: 'approve', identity: HEIR, method: 'in-person', documents: ['passport'], death };
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`, {});
    for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, said);
    return { device, claimId };
  }

  it('shows an inheritance-specific warning, and lets the owner veto the claim', async () => {
    const identity = newIdentity();
    await newOwner(identity);
    await claimOf(identity);
    const alarm = page.getByRole('link', { name: /^Someone is claiming your inheritance/ });
    await page.goto(federation.home);
    await expect(alarm).toBeVisible();
    await goToPath(page, '/inheritance');
    await expect(page.getByRole('heading', { name: 'Inheritance plan' })).toBeVisible();
    await expect(alarm).toBeVisible();
    await look('plan-during-claim');
    await alarm.click();
    await expect(page.getByRole('alert', { name: 'Someone has reported your death' })).toBeVisible();
    await look('alarm-of-heirs');
    await federation.at(2).post('/admin/v1/death-notices', { identity });
    const notice = page.getByRole('alert', { name: 'A guardian was told that you have died' });
    await waitFor('the notice', async () => {
      if (await notice.isVisible()) return true;
      await page.getByRole('button', { name: 'Check again' }).click();
      return false;
    });
    await holdSpaceOn(page, 'Stop this claim');
    await expectText('Enough guardians know that you are alive.');
    // Sooner than the page's next check-up, which would clear it too.
    await notice.waitFor({ state: 'detached', timeout: 30_000 });
    await expectText('Enough guardians know that you are alive.');
    await expectText('call Guardian 1');
  });

  it('tells the owner that the backup was released to a beneficiary', async () => {
    const identity = newIdentity();
    await newOwner(identity);
    const claim = await claimOf(identity);
    await goToPath(page, '/backups');
    await openItem(page);
    const family = await page.getByRole('link', { name: 'Inheritance' }).getAttribute('href');
    const backupId = family?.split('/').at(-2);
    const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
    const backups = [{ backupId, persons: [{ personId: claim.claimId, executorDigest: null }] }];
    for (const index of [1, 2]) {
      await federation.at(index).post(`/admin/v1/cases/${claim.claimId}/match`, { seen, backups });
    }
    await untilReleasable({ ...claim, words: [] });
    await recover(claim.device, { claimId: claim.claimId, memorable: EXECUTOR_PHRASE });
    await page.reload();
    await expectText('This backup was released to an heir');
    expect(await page.getByText('Someone has reported your death').count()).toBe(0);
    await look('handed-to-heirs');
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    await expectText('Esta copia se ha entregado a un heredero');
    expect(await findUntranslated(page)).toEqual([]);
    await page.goto(`${federation.home}/#/`);
    await expectText('Se entregó una copia como herencia');
  });

  it('asks who taps “Check in” during the claim, and stops it only for her', async () => {
    const identity = newIdentity();
    await newOwner(identity);
    const { claimId } = await claimOf(identity);
    const status = async () => (await federation.at(1).get(`/admin/v1/cases/${claimId}`)).status;
    await goToPath(page, '/backups');
    const question = page.getByRole('alert', { name: /^Are you / });
    await page.getByRole('button', { name: 'Check in' }).click();
    await expect(question).toBeVisible();
    await look('are-you');
    await question.getByRole('button', { name: 'No, I am someone else' }).click();
    await expectText('Nothing was sent, and the claim goes on.');
    expect(await status()).not.toBe('vetoed');
    await page.getByRole('button', { name: 'Check in' }).click();
    await question.getByRole('button', { name: 'Yes, stop the claim' }).click();
    await page.getByRole('button', { name: 'Yes, go ahead' }).click();
    await expectText('You checked in on');
    expect(await status()).toBe('vetoed');
  });

  it('asks the owner to check in after a death notice', async () => {
    const identity = newIdentity();
    await newOwner(identity);
    await federation.at(2).post('/admin/v1/death-notices', { identity });
    await goToPath(page, '/backups');
    const alert = page.getByRole('alert', { name: 'A guardian was told that you have died' });
    // Nodes look for the person in the background.
    while ((await alert.count()) === 0) {
      await page.getByRole('button', { name: 'Check again' }).click();
      await page.waitForTimeout(500);
    }
    await look('death-heard');
    await page.getByRole('button', { name: 'Check in' }).click();
    await expectText('You checked in on');
    expect(await alert.count()).toBe(0);
  });

  it("shows the guardians' contacts on a device that lacks the owner key", async () => {
    const stranger = await Person.with(browser);
    people.push(stranger);
    page = await stranger.open(appLink(federation.home, '/backups', federation.plainInvite()));
    await expectText('Were you warned of a claim that is not yours?');
    await expectText('call Guardian 1');
    await look('notice-elsewhere');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => {
    expect(reviewer.faults).toEqual([]);
  });

  it('logged no browser error and contacted no external host', () => {
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
