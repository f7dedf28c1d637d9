// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { rm } from 'node:fs/promises';
import { commitRenewal } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { mustSucceed, wardkeepText } from '../e2e/support/wardkeep.js';
import { addOperator, findUntranslated, launchChromium, Person, Reviewer, signIn, stepUp } from './harness/index.js';

const ALL = [1, 2, 3];
let browser: Browser;
let federation: RunningFederation;
let page: Page;
const reviewer = new Reviewer();

const fileOf = (index: number) => federation.world.path(`${String(index)}.wkshare`);
const command = (index: number, ...args: string[]) => ['guardian', ...args, '--dir', federation.at(index).folder];
const save = (index: number) => mustSucceed(...command(index, 'backup', '--out', fileOf(index), '--unencrypted'));
const output = async (index: number, name: string) => (await wardkeepText(command(index, name))).stdout;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await addOperator(federation.at(1));
  const { device, backupId, identity, memorable } = await enrolPerson(federation);
  for (const index of [1, 2]) await save(index);
  const secrets = [{ label: 'note', kind: 'text', bytes: SecretBytes.from(utf8('renewed')) }];
  await commitRenewal(device, { backupId, identity, memorable, secrets });
  await save(3);
  await federation.stopAll(ALL);
  for (const index of ALL) {
    const { folder, url, plan } = federation.at(index);
    const ports = ['--public-port', String(plan.publicPort), '--admin-port', String(plan.adminPort)];
    await rm(folder, { recursive: true });
    await mustSucceed(...command(index, 'restore', fileOf(index), '--url', url, ...ports, '--unencrypted'));
    await federation.at(index).start();
  }
  for (const index of [1, 2]) {
    const status = () => federation.at(index).get('/admin/v1/federation');
    await waitFor('the node to reach its peers', async () => (await status()).putBack.generation !== null);
    await mustSucceed(...command(index, 'claim-instance', '--former-destroyed'));
  }
  for (const index of ALL) await federation.at(index).untilReady();
  page = await signIn(await Person.with(browser), federation.at(1), '/conditions');
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when every node was restored, and only one file has a renewal', () => {
  const paused = () => page.getByRole('listitem').filter({ hasText: 'this node releases and erases no backup' });
  const lost = () => page.getByRole('listitem').filter({ hasText: 'The latest version of 1 backup is lost' });

  it('asks for both decisions, and calls no node ready', async () => {
    await expect(paused()).toBeVisible();
    await expect(lost()).toBeVisible();
    expect(await page.getByText('No problems found').count()).toBe(0);
    for (const index of ALL) expect(await output(index, 'status')).toContain('\nPaused:');
    expect(await output(1, 'status')).toContain('\nRecovery: NOT POSSIBLE today.');
    await reviewer.look(page, 'after-restore');
    await page.getByRole('banner').getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
    await reviewer.look(page, 'after-restore-es');
    await page.getByRole('banner').getByLabel('Idioma').selectOption('en');
    expect(reviewer.faults).toEqual([]);
  });

  it('restarts all waits from the page and from the command line', async () => {
    await paused().getByRole('button', { name: 'Restart all waits' }).click();
    await stepUp(page);
    await expect(paused()).toBeDetached();
    await expect(page.getByText('No owner can recover today')).toBeVisible();
    expect(await output(1, 'status')).toContain('restart-all-waits). Waiting for: Guardian 2, Guardian 3');
    expect(await output(2, 'restart-all-waits')).toContain('Every waiting period started again');
    expect(await output(2, 'status')).toContain('\nReady:');
  });

  it('brings back the older version once a second guardian agrees', async () => {
    await lost().getByRole('button', { name: 'Bring back the older versions' }).click();
    await expect(lost().getByText('This cannot be undone.')).toBeVisible();
    await lost().getByRole('button', { name: 'Give up the lost versions' }).click();
    await expect(page.getByText('Your agreement is saved')).toBeVisible();
    expect(await output(1, 'status')).toContain('drop-renewals). Waiting for: Guardian 2, Guardian 3');
    await mustSucceed(...command(2, 'drop-renewals'));
    await expect(page.getByText('Bring back older versions of lost backups')).toBeDetached();
  });
});
