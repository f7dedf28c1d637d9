// @tier full
/** A family with several devices, several heirs and old papers. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, claimStatus, enrol, exportPlainState } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  encodePaperCode,
  fingerprintOf,
  type Invite,
  parseInvite,
  statementIdField,
} from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import {
  claimAs,
  enrolPerson,
  joinedDevice,
  newIdentity,
  untilApproved,
  untilKnown,
  untilReplicated,
} from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { agreeAll, untilStage } from '../e2e/harness/reshares.js';
import * as steps from './harness/index.js';

const reviewer = new steps.Reviewer();
let browser: Browser;
let federation: RunningFederation;
let person: steps.Person;
let page: Page;
beforeAll(async () => {
  const policies = { trial: true, inheritanceWaitingSeconds: 1 } as const;
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

const expectText = (text: string | RegExp) => expect(page.getByText(text).first()).toBeVisible();
const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
const follow = (name: string) => page.getByRole('link', { name }).click();

async function newDevice(fragment = '', host = federation): Promise<void> {
  await person?.context.close();
  person = await steps.Person.with(browser);
  await person.context.clock.install();
  page = await person.open(`${host.home}/${fragment}`);
}

/** Waits for a screen, which must be free of jargon. Only words that must be compared keep their caption. */
async function read(text: string | RegExp, picture?: string): Promise<void> {
  await steps.skipPollingWaits(page, expectText(text)).catch(async (cause) => {
    throw new Error(`${String(cause)}\nThe page shows:\n${await page.locator('body').innerText()}`, { cause });
  });
  const shown = await page.getByRole('main').innerText();
  const rest = shown.includes('Compare these words') ? shown.replace('Public fingerprint', '') : shown;
  expect(rest).not.toMatch(/fingerprint|digest|checksum|version|quantum|epoch/i);
  if (picture !== undefined) await reviewer.look(page, picture);
}

it("restores a phone's and a laptop's items under their labels, and leaves a namesake's guesses alone", async () => {
  const { identity, backupId: namesakes, memorable } = await enrolPerson(federation);
  const laptop = await joinedDevice(federation);
  const label = 'Mum’s <keys> & more';
  const secrets = [{ label: 'keys.kdbx', kind: 'note', bytes: SecretBytes.from(utf8('under the stone')) }];
  await enrol(laptop, { identity, memorable, label, secrets });
  await enrolPerson(federation, { identity, device: laptop });
  await enrolPerson(federation, { identity });
  await newDevice();
  const claimId = await steps.openClaim(page, federation.plainInvite(), identity);
  await read('0 of 2 approvals');
  await untilKnown(federation, claimId, [1, 2]);
  const vote = { decision: 'approve', identity, method: 'in-person', documents: ['passport'] };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
  await read('Which backup?');
  await page.getByRole('radio').first().check();
  await steps.openBackups(page, memorable);
  await expectText('1 of 4 restored');
  await read('Are these yours too?', 'others-question');
  await steps.finishRestoring(page);
  await expectText('3 items from another device may be yours too.');
  await steps.goHome(page);
  page = await person.reopen(page);
  await read('3 items from another device may be yours too.', 'others-reminder');
  await follow('Continue your recovery');
  await press('Not mine');
  await expectText('1 of 2 restored');
  await press('Change my answer');
  await press('Yes, mine');
  await read('10 attempts left', 'others-mine');
  await steps.openBackups(page, memorable);
  await expectText('3 of 4 restored');
  await expect(page.getByRole('heading', { name: label, exact: true })).toBeVisible();
  await press('Not mine');
  await read('3 of 3 restored', 'others-done');
  await steps.finishRestoring(page);
  await expectText(label);
  expect(await page.getByText('wallet', { exact: true }).count()).toBe(2);
  await steps.goHome(page);
  await expectText('You said that the other items are not yours.');
  const namesake = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilApproved(federation, namesake, [1, 2, 3], 2);
  const { backups } = await claimStatus(namesake.device);
  expect(backups.find(({ backupId }) => backupId === namesakes)).toMatchObject({ guessesLeft: 10, backupVersion: 1 });
}, 240_000);

it("brings the phone's key to a laptop, and goes on to enrol with it", async () => {
  const { device, identity, memorable } = await enrolPerson(federation);
  await newDevice('#/protect');
  await page.getByLabel(/^Invite code/).fill(federation.plainInvite());
  await steps.clickContinue(page);
  await expectText('Backups on another device?');
  await reviewer.look(page, 'bring-offer');
  await follow('Link this device first');
  await follow('Scan your other device');
  await expectText('No codes scanned yet.');
  await follow('Back');
  await read('Otherwise this device makes its own key', 'bring-key');
  await page.getByLabel('Or paste its contents').fill(await exportPlainState(device));
  await press('Show what it holds');
  await expectText('Your new backups with these guardians will use the imported key');
  await press('Import keys');
  await expectText('Both devices now have the same key');
  await follow('Continue');
  await page.getByRole('radio', { name: 'A guardian, in person' }).waitFor();
  expect(await page.getByText('Backups on another device?').count()).toBe(0);
  await steps.passWelcome(page, identity);
  await steps.typeNote(page, 'behind the clock');
  await steps.typeMemorable(page, memorable);
  await press('Protect it now');
  await page.waitForURL(/#\/kit\//);
  expect((await checkUp(device)).backups).toMatchObject([{ healthy: 3 }]);
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilApproved(federation, claim, [1, 2, 3], 2);
  const { items = [] } = await claimStatus(claim.device);
  expect(items.map(({ madeBy }) => madeBy)).toEqual([items[0]?.madeBy, items[0]?.madeBy]);
}, 240_000);

describe('when the guardians have reshared twice since the papers were printed', () => {
  const [dead, heir, sister] = [newIdentity(), newIdentity(), newIdentity()];
  let printed: Invite;
  const paper = (kind: 'kit' | 'letter', invite = printed) =>
    `#${kind === 'letter' ? '/letter/' : ''}${encodePaperCode({ kind, invite, owner: dead })}`;
  const printedWords = () =>
    fingerprintOf(statementIdField.parse(Buffer.from(printed.configHash).toString('base64url')));
  const shownWords = () => page.getByRole('list', { name: 'Fingerprint' }).getByRole('listitem').allTextContents();
  beforeAll(async () => {
    printed = parseInvite(federation.plainInvite());
    for (let round = 0; round < 2; round++)
      await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
  }, 240_000);

  it("shows the kit's own words", async () => {
    await newDevice(paper('kit'));
    await read('Compare these words with the kit');
    expect(await shownWords()).toEqual(printedWords());
  });

  it('rejects a letter whose config the guardians never had', async () => {
    await newDevice(paper('letter', { ...printed, configHash: new Uint8Array(32).fill(7) }));
    await expect(page.getByRole('alert')).toBeVisible();
    expect(await page.getByRole('checkbox').count()).toBe(0);
  });

  it("shows other words for another federation's code, and does not skip the comparison on a second try", async () => {
    const other = await RunningFederation.found({ inProcess: true, guardians: 3 });
    try {
      // A guardian's portal reaches only its own federation, so a swapped code leads to another portal too.
      await newDevice(paper('letter', parseInvite(other.plainInvite())), other);
      await read('stop and call a guardian you know');
      expect(await shownWords()).toHaveLength(12);
      expect(await shownWords()).not.toEqual(printedWords());
      await press('Back');
      await press('Valley mint');
      await expectText('If they differ from these, stop.');
    } finally {
      await other.close();
    }
  });

  it("shows the letter's own words, then only the heir's items, including one that guardians confirm late", async () => {
    const device = await joinedDevice(federation);
    const leave = (label: string, to = heir, waitingSeconds = 1) =>
      steps.leaveWill(federation, {
        device,
        dead,
        executors: [to],
        phrase: null,
        together: 1,
        waitingSeconds,
        secrets: { [label]: 'a key' },
      });
    await leave('House', sister);
    const [later, overlooked] = [await leave('Shed', heir, 86_400), await leave('Boat')];
    await newDevice(paper('letter'));
    await read('Compare these words with your letter', 'old-letter');
    expect(await shownWords()).toEqual(printedWords());
    await page.getByRole('checkbox').check();
    await steps.clickContinue(page);
    await steps.typeHeir(page, heir);
    await read('Your details');
    // His phone corrects its clock, so everything that the page has cached is dated ahead.
    await page.clock.setSystemTime(Date.now() - 600_000);
    await press('Send claim');
    await expectText('Call one guardian by');
    await read('Call one guardian by');
    const claimId = page.url().split('/').at(-1) ?? '';
    await untilKnown(federation, claimId, [1, 2]);
    for (const index of [1, 2]) await steps.approveHeirs(federation, index, claimId, { dead, heir });
    await untilReplicated(federation);
    await read('The waiting period starts when');
    for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, [later], [claimId]);
    await read(/Opens on .*\d{4}/, 'own-items');
    expect(await page.getByText(/^Item \d/).allInnerTexts()).toEqual(['Item 1']);
    await page.getByText('Is something missing?').click();
    await read('If you expected it, call them now');
    for (const index of [1, 2]) await steps.matchHeirs(federation, index, claimId, [later, overlooked], [claimId]);
    await read('Open the item');
    await press('Open the item');
    await read('1 of 2 opened', 'own-items-opened');
    await expectText('Opens on');
  }, 240_000);
});

it('found no overflow and no serious axe violation', () => {
  expect(reviewer.faults).toEqual([]);
});
