// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { SharedTime } from '../e2e/support/claims/index.js';
import { MailInbox } from '../e2e/support/mail-inbox.js';
import { RunningFederation, waitFor } from '../e2e/harness/index.js';
import {
  addOperator,
  findUntranslated,
  hold,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  stepUpIfAsked,
} from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let inbox: MailInbox | undefined;
const people: Person[] = [];
const reviewer = new Reviewer();
/** Of an admin of guardian 1, whose node is sealed. */
let page: Page;
let keys: string[] = [];

const newPerson = async (): Promise<Person> => {
  const person = await Person.with(browser);
  people.push(person);
  return person;
};

/** Looks at the page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(of: Page, name: string): Promise<void> {
  await reviewer.look(of, name);
  await of.getByRole('combobox', { name: 'Language' }).selectOption('es');
  expect(await findUntranslated(of, 'apps/admin')).toEqual([]);
  await reviewer.look(of, `${name}-es`);
  await of.getByRole('combobox', { name: 'Idioma' }).selectOption('en');
}

async function submitUnsealKey(of: Page, key: string): Promise<void> {
  await of.getByLabel('Your unseal key').fill(key);
  await of.getByRole('button', { name: 'Submit key' }).click();
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await Promise.all([1, 2].map((index) => addOperator(federation.at(index))));
  // Not where a login begins: what is clicked there could be overtaken by the way to the cases.
  page = await signIn(await newPerson(), federation.at(1), '/cases');
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
  await inbox?.close();
}, 30_000);

describe("when a node's root key is split into unseal keys", () => {
  it('shows the current key source, and warns when every unseal key would be needed', async () => {
    await page.getByRole('navigation').getByRole('link', { name: 'Node key' }).click();
    await expect(page.getByText('Current: key file on the node’s machine')).toBeVisible();
    await page.getByRole('button', { name: 'Change key protection' }).click();
    await page.getByLabel('Keys needed to unseal').fill('3');
    await expect(page.getByText('If any key is lost')).toBeVisible();
    await reviewInBothLanguages(page, 'node-key-choose');
  });

  it('shows the new unseal keys, one sheet for each', async () => {
    await page.getByRole('button', { name: 'Generate keys' }).click();
    await stepUpIfAsked(page, page.getByRole('heading', { level: 1, name: 'New unseal keys' }));
    keys = await page.locator('.admin-key-sheet .ward-mono').allInnerTexts();
    expect(keys).toEqual([1, 2, 3].map(() => expect.stringMatching(/^wu1[a-z0-9]{59}$/)));
    await reviewInBothLanguages(page, 'node-key-sheets');
    await page.getByRole('button', { name: 'I have handed out all keys' }).click();
  });

  it('switches to the unseal keys once each is typed back', async () => {
    await expect(page.getByText('0 of 3 new keys confirmed')).toBeVisible();
    const check = async (key: string): Promise<void> => {
      await page.getByLabel('New unseal key').fill(key);
      await page.getByRole('button', { name: 'Verify' }).click();
    };
    await check(keys[0]!.slice(1));
    await expect(page.getByRole('alert', { name: 'This unseal key has a typing mistake' })).toBeVisible();
    await check(keys[0]!);
    await expect(page.getByText('1 of 3 new keys confirmed')).toBeVisible();
    await reviewer.look(page, 'node-key-verify');
    await check(keys[1]!);
    await expect(page.getByText('2 of 3 new keys confirmed')).toBeVisible();
    await check(keys[2]!);
    await expect(page.getByText('Current: 3 of 3 unseal keys')).toBeVisible();
  });
});

describe('when the node is sealed from the admin app', () => {
  it('shows the unseal form at once, and appears as sealed to another guardian', async () => {
    await hold(page, 'Hold to seal the node');
    await stepUpIfAsked(page, page.getByRole('heading', { level: 1, name: 'Guardian 1 is sealed' }));
    await expect(page.getByText('0 of 3 keys entered')).toBeVisible();
    const other = await signIn(await newPerson(), federation.at(2), '/federation');
    await expect(
      other.locator('.admin-row').filter({ hasText: '1. Guardian 1' }).getByText('sealed', { exact: true }),
    ).toBeVisible();
  });

  it('counts unseal keys entered in two browsers, but not the same key twice', async () => {
    const elsewhere = await (await newPerson()).open(federation.at(1).adminUrl);
    await submitUnsealKey(page, keys[0]!);
    await expect(page.getByText('1 of 3 keys entered')).toBeVisible();
    await submitUnsealKey(page, keys[0]!);
    await expect(page.getByText('That key did not count')).toBeVisible();
    await reviewInBothLanguages(page, 'sealed-not-counted');
    await submitUnsealKey(elsewhere, keys[2]!);
    for (const each of [page, elsewhere]) await expect(each.getByText('2 of 3 keys entered')).toBeVisible();
    await submitUnsealKey(elsewhere, keys[1]!);
    // Nobody has logged in there; the login on the first page still holds.
    await expect(elsewhere.getByRole('heading', { level: 1, name: 'Sign in' })).toBeVisible();
    await expect(page.getByText('Current: 3 of 3 unseal keys')).toBeVisible();
  });
});

describe('when the unseal keys are being replaced by a passphrase', () => {
  it('asks for the current keys, and changes nothing when cancelled', async () => {
    await page.getByRole('button', { name: 'Change key protection' }).click();
    await page.getByRole('radio', { name: 'Passphrase at startup' }).check();
    await page.getByLabel('New passphrase').fill('nine herons over the old mill');
    for (const [at, key] of keys.entries()) await page.getByLabel(`Current key ${String(at + 1)} of 3`).fill(key);
    await reviewer.look(page, 'node-key-passphrase');
    await page.getByRole('button', { name: 'Continue' }).click();
    await stepUpIfAsked(page, page.getByLabel('Repeat new passphrase'));
    await page.getByRole('button', { name: 'Cancel this change' }).click();
    await page.getByRole('button', { name: 'Discard change' }).click();
    await expect(page.getByRole('button', { name: 'Change key protection' })).toBeVisible();
    await expect(page.getByText('Current: 3 of 3 unseal keys')).toBeVisible();
  });
});

describe('when a node with a key file is sealed', () => {
  it('says that it can be unsealed only on its machine', async () => {
    await federation.at(3).post('/admin/v1/seal', {});
    const third = await (await newPerson()).open(federation.at(3).adminUrl);
    await expect(third.getByText('it can only be unsealed there')).toBeVisible();
    await reviewer.look(third, 'sealed-by-hand');
    const opening = { kind: 'file', needed: 0, given: 0, nodeName: 'Guardian 3', opensAtStart: true };
    await third.route('**/admin/v1/seal', (route) => route.fulfill({ json: { opening } }));
    await expect(third.getByRole('alert', { name: 'Do not restart this node' })).toBeVisible();
    await reviewInBothLanguages(third, 'sealed-unmarked');
    await third.unrouteAll({ behavior: 'wait' });
    await federation.at(3).post('/admin/v1/unseal', {});
    await expect(third.getByRole('heading', { level: 1, name: 'Welcome' })).toBeVisible();
  });

  it("opens another guardian's app on Health after ten minutes, and links to the remedy", async () => {
    const node = federation.at(2);
    const other = await signIn(await newPerson(), node, '/conditions');
    for (const each of federation.nodes) await each.get('/admin/v1/federation');
    inbox = await MailInbox.start();
    await inbox.serve(node);
    await other.reload();
    await expect(other.getByText('No problems found')).toBeVisible();
    await reviewer.look(other, 'conditions-none');
    await federation.at(3).post('/admin/v1/seal', {});
    await node.get('/admin/v1/federation');
    await expect(other.getByRole('heading', { level: 2, name: 'Another guardian is unavailable' })).toBeVisible();
    await reviewer.look(other, 'conditions-pending');
    await waitFor('the hold-down to begin', async () => {
      const { checkedAt, pending } = await node.get('/admin/v1/conditions');
      return pending.length > 0 && pending[0].since < checkedAt;
    });
    await new SharedTime(federation).pass(11 * 60_000);
    const fresh = await signIn(await newPerson(), node);
    await expect(fresh.getByRole('heading', { level: 1, name: 'Health' })).toBeVisible();
    const card = fresh.getByRole('region', { name: 'Another guardian is unavailable' });
    await expect(card.getByText('Guardian 3’s node is sealed.')).toBeVisible();
    await expect(card.getByText(/^Tell Guardian 3: ./)).toBeVisible();
    await expect(card.getByText('Nobody can renew a backup, or make one with a spare.')).toBeVisible();
    await reviewInBothLanguages(fresh, 'conditions-raised');
    await card.getByRole('link', { name: 'See the guardians' }).click();
    await expect(fresh.getByRole('heading', { level: 1, name: 'Health' })).toBeHidden();
    expect(fresh.url()).toMatch(/#\/federation$/);
  });

  it('found no overflow, axe violation, browser error or external request', () => {
    expect(reviewer.faults).toEqual([]);
    expect(people.flatMap(({ pageErrors, externalRequests }) => [...pageErrors, ...externalRequests])).toEqual([]);
  });
});
