// @tier full
/** A Fedimint wallet's secret as its owner and heirs get it outside the wallet. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { protectWallet } from '@wardkeep/client';
import { encodeBech32m, fromUtf8 } from '@wardkeep/crypto/internal';
import { encodeFedimintWallet } from '@wardkeep/protocol';
import { fedimintInvite } from '@wardkeep/testing';
import type { Browser, Page } from 'playwright-core';
import { ROOT } from '#scripts/processes.mjs';
import { claimAs, newIdentity, untilKnown, untilReleasable, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { FEDIMINT_WALLETS } from '../vectors/fedimint-wallets.js';
import {
  approveHeirs,
  clickContinue,
  findGuardians,
  goToPath,
  importDeviceState,
  launchChromium,
  leaveWill,
  matchHeirs,
  Person,
  Reviewer,
  reviewRenewal,
  textOfDownload,
  typeHeir,
  typeIdentity,
  typeMemorable,
  useRealArgon2,
  openItem,
} from './harness/index.js';
import { openBackups } from './harness/restore-steps.js';

const inviteOf = (...guardians: number[]): string => fedimintInvite({ federation: 7, guardians, secret: 'otter' });
const UNDECODABLE = encodeBech32m('fed1', new Uint8Array(40));
const wallet = { ...FEDIMINT_WALLETS[0].wallet, invites: [inviteOf(0), inviteOf(1, 2), inviteOf(3), UNDECODABLE] };
const text = fromUtf8(encodeFedimintWallet(wallet));
const memorable = 'the blue boat at Arosa sank in a dry winter';
const identity = newIdentity();
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let page: Page;
let backupId: string;

const press = (name: string): Promise<void> => page.getByRole('button', { name }).first().click();
const expectText = (shown: string): Promise<void> => expect(page.getByText(shown).first()).toBeVisible();

async function expectWallet(state: string): Promise<void> {
  for (const advice of [wallet.app, 'Wallet number, if it asks: 2', 'zero and no error', 'Always recover'])
    await expectText(advice);
  expect(await page.locator('.ward-secret').count()).toBe(0);
  await press('Show');
  await expect(page.locator('.ward-secret')).toBeVisible();
  expect((await page.locator('.ward-secret li').allTextContents()).join(' ')).toBe(wallet.mnemonic);
  for (const advice of ['zero at first', 'pays the others', 'any of its guardians']) await expectText(advice);
  for (const [summary, content] of Object.entries({
    'Fedimint invite 1 of 2': inviteOf(0, 1, 2, 3),
    'Fedimint invite 2 of 2': UNDECODABLE,
    'If the app is gone': 'wardkeep fedimint find FILE',
  })) {
    await page.getByText(summary).first().click();
    await expectText(content);
  }
  await reviewer.look(page, `fedimint-${state}`);
  expect(reviewer.faults).toEqual([]);
}

async function renewWith(enter: () => Promise<void>): Promise<void> {
  await goToPath(page, '/backups');
  await openItem(page);
  await goToPath(page, `/backups/${backupId}/change`);
  await press('Start');
  await enter();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await typeMemorable(page, memorable);
}

// The emergency page runs as it was built.
useRealArgon2();
beforeAll(async () => {
  const policies = { trial: true, inheritanceWaitingSeconds: 1, recoveryDelaySeconds: 0 } as const;
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('shows the owner the app, number, words and invites, and saves the whole secret', async () => {
  const invite = (await federation.createInvite()).code;
  ({ backupId } = await protectWallet(federation.device(), { wallet, invite, identity, memorable }));
  const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
  await untilReleasable(claim);
  page = await importDeviceState(await Person.with(browser), federation.home, claim.device);
  await page.getByRole('link', { name: /^Continue/ }).click();
  await openBackups(page, memorable);
  await expectText('Backup renewed');
  await expectWallet('owner');
  expect(await textOfDownload(page, 'Save as file')).toBe(text);
  await press('I have saved it');
});

it('renews from the pasted text or the saved file without a warning or a difference', async () => {
  const pasted = () => page.getByRole('textbox', { name: 'Wallet seed' }).fill(text);
  const saved = async () => {
    await page.getByRole('radio', { name: 'File' }).check();
    const file = { name: 'Fedimint wallet.txt', mimeType: 'text/plain', buffer: Buffer.from(text) };
    await page.locator('input[type=file]').setInputFiles(file);
  };
  for (const enter of [pasted, saved]) {
    await renewWith(enter);
    await press('Protect it now');
    await expectText('Your backup is protected');
  }
});

it('asks before a renewal replaces the wallet with its seed words alone', async () => {
  await renewWith(() => page.getByRole('textbox', { name: 'Wallet seed' }).fill(wallet.mnemonic));
  expect(await reviewRenewal(page)).toEqual(['Replaced: “Harbour Wallet”']);
});

it('shows the renewed backup as a wallet on the emergency page', async () => {
  const shares = [1, 2].map((index) => federation.world.path(`${String(index)}.wkshare`));
  for (const [at, out] of shares.entries())
    await mustSucceed('guardian', 'backup', '--dir', federation.at(at + 1).folder, '--out', out, '--unencrypted');
  const person = await Person.with(browser, { offline: true });
  page = await person.open(pathToFileURL(join(ROOT, 'apps/portal/emergency/dist/index.html')).href);
  await page.locator('input[type=file]').setInputFiles(shares);
  await page.getByLabel('Surname').fill(identity.surname);
  await page.getByLabel('Given names').fill(identity.givenNames);
  await page.getByLabel('Date of birth').fill(identity.dateOfBirth);
  await press('Open backup');
  await page.getByLabel("Owner's memorable information").fill(memorable);
  await press('Open backup');
  await expectWallet('emergency');
});

it('shows an heir the wallet, and the whole text of a newer, malformed or annotated one', async () => {
  const [dead, heir] = [newIdentity(), newIdentity()];
  const others = {
    'Newer Fedimint': text.replace('version 1', 'version 2'),
    'Malformed Fedimint': text.replace('Wallet number:', 'Wallet:'),
    'Annotated Fedimint': `${text}# Half is for Ben.\n`,
  };
  const secrets = { 'Fedimint wallet': text, ...others };
  const will = await leaveWill(federation, { dead, executors: [heir], phrase: null, together: 1, secrets });
  page = await (await Person.with(browser)).open(federation.home);
  await page.getByRole('link', { name: /^Claim an inheritance/ }).click();
  await findGuardians(page, federation.at(1).url);
  await typeIdentity(page, dead);
  await clickContinue(page);
  await typeHeir(page, heir);
  await press('Send claim');
  await expectText('Call one guardian by');
  const claimId = page.url().split('/').at(-1) ?? '';
  await untilKnown(federation, claimId, [1, 2]);
  for (const index of [1, 2]) await approveHeirs(federation, index, claimId, { dead, heir });
  await untilReplicated(federation);
  for (const index of [1, 2]) await matchHeirs(federation, index, claimId, [will], [claimId]);
  await page.reload();
  await press('Open the item');
  await expectText('What is a wallet seed?');
  await expectWallet('heir');
  for (const [name, whole] of Object.entries(others)) {
    const card = page.getByRole('region', { name, exact: true });
    await card.getByRole('button', { name: 'Show' }).click();
    expect(await card.locator('pre').textContent()).toBe(whole);
  }
});
