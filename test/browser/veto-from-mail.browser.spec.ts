// @tier full
/** An owner's key is stored at the app's home, to which every guardian's mail links. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { enrol, recover } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { Browser, Page } from 'playwright-core';
import { approveOn, claimAs, joinedDevice, newIdentity, untilReleasable } from '../e2e/support/claims/index.js';
import { type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import {
  enterInvite,
  findUntranslated,
  goToPath,
  importDeviceState,
  launchChromium,
  Person,
  Reviewer,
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
    RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } }),
    MailInbox.start(),
  ]);
  for (const index of [1, 2, 3]) await inbox.serve(federation.at(index));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

async function look(page: Page, name: string): Promise<void> {
  await reviewer.look(page, `warnings-${name}`);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await page.getByLabel('Idioma').selectOption('en');
  expect(reviewer.faults).toEqual([]);
}

/** Her browser has her key at the home. */
async function newOwner(labels = ['savings', 'spending', 'passwords']) {
  const identity = newIdentity();
  const mail = `${identity.surname.toLowerCase()}@example.org`;
  const device = await joinedDevice(federation);
  for (const label of labels) {
    const secrets = [{ label, kind: 'note', bytes: SecretBytes.from(utf8(label)) }];
    await enrol(device, { identity, memorable: MEMORABLE, secrets, label, mail, remembersName: true });
  }
  const owner = await Person.with(browser);
  /** Opens a false claim, and returns one guardian's only warning of it. */
  const warningFrom = async (node: GuardianNode): Promise<string> => {
    const before = inbox.warningsFrom(node, mail).length;
    await approveOn([node], await claimAs(federation, identity), identity);
    await waitFor('the warning', () => inbox.warningsFrom(node, mail).length > before);
    expect(inbox.warningsFrom(node, mail)).toHaveLength(before + 1);
    return inbox.warningsFrom(node, mail).at(-1)!;
  };
  return { identity, owner, warningFrom, page: await importDeviceState(owner, federation.home, device) };
}

describe('when an owner has her backups in the app', () => {
  it.each([1, 2, 3])('stops a false claim from the one warning of guardian %i', async (index) => {
    const { owner, warningFrom } = await newOwner();
    const page = await vetoFromMail(owner, await warningFrom(federation.at(index)));
    expect([new URL(page.url()).origin, ...owner.pageErrors]).toEqual([new URL(federation.home).origin]);
    await owner.context.close();
  });

  it('says what is left to do once a recovery has replaced her key', async () => {
    const { identity, owner } = await newOwner(['savings']);
    const claim = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(claim);
    await recover(claim.device, { memorable: MEMORABLE });
    const page = await owner.open(`${federation.home}/#/backups`);
    await expect(page.getByText('move your funds to a new wallet and call your guardians now')).toBeVisible();
    await expect(page.getByText('Pause the claim with the pause link')).toBeVisible();
    await owner.context.close();
  });

  it('shows one death notice, and answers it for every item with one check-in', async () => {
    const { identity, page } = await newOwner();
    await federation.at(2).post('/admin/v1/death-notices', { identity });
    await waitFor('the notice', () => inbox.mails.some(({ subject }) => subject.includes('death was reported')));
    await goToPath(page, '/backups');
    await expect(page.getByRole('alert', { name: 'A guardian was told that you have died' })).toBeVisible();
    await look(page, 'check-in');
    await page.getByRole('button', { name: 'Check in' }).click();
    await expect(page.getByText(/^You checked in on/)).toBeVisible();
    await page.close();
  });

  it('reconnects after losing its IndexedDB connection without an event', async () => {
    const { page } = await newOwner(['savings']);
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
    await page.getByRole('button', { name: 'Check in' }).click();
    await expect(page.getByText(/^You checked in on/)).toBeVisible();
    await page.close();
  });
});

describe('when a guardian is down', () => {
  it.each(['the open page', 'the next visit'])(
    'says so before the secret is typed, and finishes on %s',
    async (when) => {
      await federation.stopAll([3]);
      const owner = await Person.with(browser);
      const page = await owner.open(`${federation.home}/#/protect`);
      await enterInvite(page, federation.plainInvite(), newIdentity());
      await expect(page.getByText('Not responding: Guardian 3')).toBeVisible();
      const leaves = when === 'the next visit';
      if (leaves) await look(page, 'guardian-down');
      await typeNote(page, 'a note');
      await typeMemorable(page, MEMORABLE);
      await page.getByRole('button', { name: 'Protect it now' }).click();
      await page.getByText('it finishes by itself').waitFor();
      if (leaves) await look(page, 'waiting').then(() => page.close());
      await federation.startAll([3]);
      const last = leaves ? await owner.open(federation.home) : page;
      await expect(last.getByText(leaves ? 'is protected now' : 'Your backup is protected').first()).toBeVisible();
      if (leaves) await look(last, 'finished');
      await owner.context.close();
    },
    180_000,
  );
});
