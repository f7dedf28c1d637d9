// @tier full
/** Guardians and an owner after the loss of several nodes. Once the files are restored, they do only what screens and mails say. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { changeOwnerContact, exportPlainState } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { destroy, rebuild, saveShareFile, statusOf } from '../e2e/support/fire.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { appLinkIn, MailInbox } from '../e2e/support/mail-inbox.js';
import {
  addOperator,
  findUntranslated,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  stepUp,
  stepUpIfAsked,
} from './harness/index.js';

let browser: Browser;
const reviewer = new Reviewer();
const stepOn = (page: Page) => page.locator('[aria-current=step]');
const waiting = (page: Page) => page.getByText('This node may have lost recent signatures');

beforeAll(async () => void (browser = await launchChromium()));
afterAll(() => browser?.close());

async function review(page: Page, name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByRole('banner').getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
  await page.getByRole('banner').getByLabel('Idioma').selectOption('en');
  expect(reviewer.faults).toEqual([]);
}

async function seeWhatToDo(node: GuardianNode): Promise<Page> {
  await addOperator(node);
  const page = await signIn(await Person.with(browser), node, '/cases');
  await page.getByRole('link', { name: 'See what to do' }).click();
  return page;
}

async function declare(page: Page): Promise<void> {
  await page.getByRole('checkbox', { name: 'All other machines of this guardian are destroyed' }).check();
  await page.getByRole('button', { name: 'Declare my old machine destroyed' }).click();
  await stepUpIfAsked(page, page.getByText('Your declaration is saved.'));
  await expect(waiting(page)).toBeDetached();
}

describe('when two of four disks die', () => {
  let federation: RunningFederation;
  let [ada, ben] = [] as unknown as [Page, Page];
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 4 });
    await enrolPerson(federation);
    const lost = federation.nodes.slice(0, 2);
    const files = await Promise.all(lost.map(saveShareFile));
    await destroy(lost);
    await Promise.all(lost.map((node, at) => rebuild(node, files[at]!, node.plan.publicPort)));
    [ada, ben] = [await seeWhatToDo(federation.at(1)), await seeWhatToDo(federation.at(2))];
  });
  afterAll(async () => {
    for (const page of [ada, ben]) await page?.close();
    await federation?.close();
  });

  it('tells both that they wait for each other, and calls nobody offline', async () => {
    for (const [page, other] of [
      [ada, 2],
      [ben, 1],
    ] as const) {
      await expect(page.getByText('The restored nodes are waiting for each other')).toBeVisible();
      expect(await stepOn(page).innerText()).toContain(`Guardian ${String(other)} (`);
      expect(await stepOn(page).innerText()).not.toContain('offline');
    }
    await review(ada, 'two-dead-disks');
  });

  it('readies both after one declaration, and leads to a restart of all waits and a reshare', async () => {
    await declare(ada);
    await expect(waiting(ben)).toBeDetached();
    for (const node of federation.nodes) expect((await statusOf(node)).acting).toBe(true);
    // The two who burnt could have blocked a claim with a veto that the others never got.
    await stepOn(ada).getByRole('button', { name: 'Restart all waits' }).click();
    await stepUpIfAsked(ada, ada.getByText('Restart all waits · done'));
    await ada.getByRole('link', { name: 'Prepare the reshare' }).click();
    await expect(ada.getByRole('button', { name: 'Propose reshare' })).toBeVisible();
  });
});

describe('when all three nodes burn, and two return at new addresses', () => {
  let federation: RunningFederation;
  let inbox: MailInbox;
  let keyFile: string;
  beforeAll(async () => {
    [federation, inbox] = await Promise.all([
      RunningFederation.found({ inProcess: true, guardians: 3 }),
      MailInbox.start(),
    ]);
    await inbox.serve(federation.at(1));
    const { device, backupId } = await enrolPerson(federation);
    await changeOwnerContact(device, { backupId, mail: 'owner@example.org' });
    keyFile = await exportPlainState(device);
    const files = await Promise.all(federation.nodes.map(saveShareFile));
    await destroy(federation.nodes);
    for (const index of [1, 2]) await rebuild(federation.at(index), files[index - 1]!);
  });
  afterAll(async () => {
    await federation?.close();
    await inbox?.close();
  });

  it('asks for one new address, and then for the declarations', async () => {
    const [ada, ben] = [await seeWhatToDo(federation.at(1)), await seeWhatToDo(federation.at(2))];
    await ada.getByLabel('Another guardian’s new address').fill(federation.at(3).url);
    await ada.getByRole('button', { name: 'Find this guardian' }).click();
    await stepUp(ada);
    await expect(ada.getByText('No node responds at this address')).toBeVisible();
    await review(ada, 'find-guardian');
    await ada.getByLabel('Another guardian’s new address').fill(await stepOn(ben).locator('strong').innerText());
    await ada.getByRole('button', { name: 'Find this guardian' }).click();
    await declare(ada);
    await expect(ben.getByText('If they will not be back soon, declare')).toBeVisible();
    await declare(ben);
  });

  it('mails the owner a link with which her old key file works', async () => {
    const mail = await waitFor('the mail', () => inbox.textsTo('owner@example.org', 'Your guardians have changed')[0]);
    expect(mail).toContain('before you use your key file');
    const page = await (await Person.with(browser)).open(appLinkIn(mail));
    await page.getByRole('link', { name: 'Move your Wardkeep keys' }).click();
    await page.getByLabel('Or paste its contents').fill(keyFile);
    await page.getByRole('button', { name: 'Show what it holds' }).click();
    await page.getByRole('button', { name: 'Import keys' }).click();
    await page.getByRole('link', { name: 'Go to the start page', exact: true }).last().click();
    await page.getByRole('link', { name: /^My backup/ }).click();
    await expect(page.getByText('2 of 3 guardians confirmed').first()).toBeVisible();
  });
});
