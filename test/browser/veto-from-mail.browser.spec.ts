/** An owner's key is stored under one guardian's address, and each guardian's mail links to its own. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { enrol } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser } from 'playwright-core';
import { claimAs, joinedDevice, newIdentity } from '../e2e/claims/index.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/mail-inbox.js';
import {
  enterInvite,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
  typeIdentity,
  typeMemorable,
  typeNote,
  vetoFromMail,
} from './harness/index.js';

const MEMORABLE = 'the blue boat at Arosa';
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox;

beforeAll(async () => {
  [browser, federation, inbox] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
    MailInbox.start(),
  ]);
  for (const index of [1, 2, 3]) await inbox.serve(federation.at(index));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

describe('when an owner has two backups at the address of guardian 1', () => {
  async function newOwner(mail: string) {
    const identity = newIdentity();
    const device = await joinedDevice(federation);
    for (const label of ['savings', 'spending']) {
      const secrets = [{ label, kind: 'note', bytes: SecretBytes.from(utf8(label)) }];
      await enrol(device, { identity, memorable: MEMORABLE, secrets, label, mail });
    }
    const owner = await Person.with(browser);
    return { identity, owner, page: await importDeviceState(owner, federation.at(1).url, device) };
  }

  it.each([1, 2, 3])('stops a false claim from the one warning of guardian %i', async (index) => {
    const mail = `owner${String(index)}@example.org`;
    const { identity, owner, page } = await newOwner(mail);
    await page.close();
    await claimAs(federation, identity, { approvedBy: [index] });
    const warnings = () => inbox.warningsFrom(federation.at(index), mail);
    await waitFor('the warning', () => warnings().length > 0);
    await (await vetoFromMail(owner, warnings().join(), federation.at(1).url)).close();
    expect(warnings()).toHaveLength(1);
  });

  it('reconnects after losing its IndexedDB connection without an event', async () => {
    const { page } = await newOwner('owner@example.org');
    expect(page.workers()).not.toHaveLength(0);
    for (const worker of page.workers()) {
      await worker.evaluate(`{
        const { transaction } = IDBDatabase.prototype;
        IDBDatabase.prototype.transaction = function (...args) {
          IDBDatabase.prototype.transaction = transaction;
          this.close();
          return transaction.apply(this, args);
        };
        null;
      }`);
    }
    await goToPath(page, '/backups');
    await page.getByRole('button', { name: 'Check in' }).first().click();
    await expect(page.getByText(/^You checked in on/)).toBeVisible();
    await page.close();
  });
});

describe('when a guardian is down', () => {
  it('says so before the secret is typed, and finishes the backup once it is back', async () => {
    const page = await (await Person.with(browser)).open(`${federation.at(1).url}/#/backups`);
    await page.getByRole('link', { name: /^Guardian 2/ }).waitFor();
    await reviewer.look(page, 'warnings-address-choice');
    await federation.stopAll([3]);
    await goToPath(page, '/protect');
    await enterInvite(page, federation.plainInvite());
    await expect(page.getByText('Not responding: Guardian 3')).toBeVisible();
    await reviewer.look(page, 'warnings-guardian-down');
    await typeNote(page, 'a note');
    await typeIdentity(page, newIdentity());
    await typeMemorable(page, MEMORABLE);
    await page.getByRole('button', { name: 'Protect it now' }).click();
    await page.getByText('it finishes by itself').waitFor({ timeout: 60_000 });
    await federation.startAll([3]);
    await page.getByRole('heading', { name: 'Your backup is protected' }).waitFor({ timeout: 75_000 });
    expect(reviewer.faults).toEqual([]);
  }, 180_000);
});
