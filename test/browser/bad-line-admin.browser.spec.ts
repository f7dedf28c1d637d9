// @tier full
/** A guardian's journeys on a translated page, with the network cut at every click. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { caseOn, claimAs, untilKnown } from '../e2e/support/claims/index.js';
import { type GuardianNode, RunningFederation } from '../e2e/harness/index.js';
import { BadLine } from './harness/bad-line.js';
import * as steps from './harness/index.js';

const ANNA = { surname: 'Keller', givenNames: 'Anna', dateOfBirth: '1970-02-03' };

let browser: Browser;
let federation: RunningFederation;
let founders: GuardianNode[];
let newcomer: GuardianNode;
let line: BadLine;
let page: Page;
const people: steps.Person[] = [];

const press = (name: string) => page.getByRole('button', { name }).click();
const expectText = (text: string) => expect(page.getByText(text).first()).toBeVisible();

async function visit(node: GuardianNode): Promise<void> {
  await page?.close();
  const person = await steps.Person.with(browser);
  people.push(person);
  line = await BadLine.of(person);
  page = await person.open(node.adminUrl);
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  await steps.addOperator(federation.at(1));
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('signs in with what was typed before the cut', async () => {
  await visit(federation.at(1));
  await line.follow(page, async () => {
    await steps.typeLogin(page);
    await expect(page.getByRole('navigation')).toBeVisible();
  });
  expect(line.repeatedClicks).toBe(1);
});

it('opens a case without a connection, and approves it once', async () => {
  const { claimId } = await claimAs(federation, ANNA);
  await untilKnown(federation, claimId, [1]);
  line.cut();
  await steps.goToPath(page, `/cases/${claimId}`);
  await line.poll(page);
  await line.restore(page);
  await line.follow(page, () => steps.approveCase(page, ANNA));
  const { words, approvals } = await caseOn(federation, 1, claimId);
  expect(approvals).toBe(1);
  expect(line.translated.join(' ')).not.toContain(words.join(' '));
});

it('keeps a new invite on screen, and from the translator', async () => {
  await steps.goToPath(page, '/members/invites');
  await line.follow(page, async () => {
    await page.getByLabel('Label (optional)').fill('for Anna');
    await press('Create invite');
    await expect(page.getByRole('img', { name: 'QR code of the invite' })).toBeVisible();
  });
  expect(line.translated.filter((text) => /\w{40}/.test(text))).toEqual([]);
  await press('Done');
});

it('proposes a reshare', async () => {
  newcomer = await federation.world.makeNode({ name: 'Guardian 4' });
  await newcomer.start();
  await steps.goToPath(page, '/federation');
  await line.follow(page, async () => {
    await steps.followLink(page, 'Prepare a reshare');
    await page.getByLabel('Another guardian’s card').fill((await newcomer.get('/admin/v1/card')).card);
    await press('Add card');
    await press('Propose reshare');
    await steps.stepUpIfAsked(page, page.getByText('Reshare proposed by Guardian 1').first());
  });
  expect((await federation.at(1).get('/admin/v1/reshares')).reshares).toMatchObject([{ joining: [4] }]);
});

it('proposes a change of settings', async () => {
  await steps.goToPath(page, '/federation');
  await line.follow(page, async () => {
    await press('Propose a change');
    await page.getByLabel('Federation name').fill('Harbour mint');
    await press('Sign and propose');
    await steps.stepUpIfAsked(page, page.getByText('Your guardian has signed.'));
  });
  await expectText('Harbour mint');
});

it('says that signing out has failed', async () => {
  line.cut();
  await page.getByRole('banner').getByRole('button', { name: /maria/ }).click();
  await page.getByRole('menuitem', { name: 'Sign out' }).click();
  await expectText('you may still be signed in');
  await line.restore(page);
});

it('keeps the dialog of an ended session open until she has signed in', async () => {
  await page.context().clearCookies();
  await line.poll(page);
  await line.follow(page, async () => {
    await steps.typeLogin(page);
    await expect(page.getByRole('dialog')).toBeHidden();
  });
});

it.each(['agree', 'join'])('lets another guardian %s in that reshare', async (action) => {
  const node = action === 'join' ? newcomer : federation.at(2);
  await steps.addOperator(node);
  await visit(node);
  await steps.typeLogin(page);
  await line.follow(page, async () => {
    if (action === 'agree') await steps.followLink(page, 'View the reshare');
    await page.getByRole('checkbox', { name: /I have compared/ }).check();
    await steps.hold(page, `Hold to ${action}`);
    await steps.stepUpIfAsked(page, page.getByText(/You have agreed to join|Waiting for Guardian 3/).first());
  });
  expect(line.repeatedClicks).toBeGreaterThan(0);
});

it('makes unseal keys, seals the node and unseals it', async () => {
  await visit(federation.at(1));
  await steps.typeLogin(page);
  await line.follow(page, async () => {
    await page.getByRole('navigation').getByRole('link', { name: 'Node key' }).click();
    await press('Change key protection');
    await page.getByLabel('Keys needed to unseal').fill('3');
    await press('Generate keys');
    await steps.stepUpIfAsked(page, page.getByRole('heading', { level: 1, name: 'New unseal keys' }));
    const keys = await page.locator('.admin-key-sheet .ward-mono').allInnerTexts();
    await page.getByRole('button', { name: 'I have handed out all keys' }).click();
    for (const [at, key] of keys.entries()) {
      await expectText(`${at} of 3 new keys confirmed`);
      await page.getByLabel('New unseal key').fill(key);
      await press('Verify');
    }
    await steps.hold(page, 'Hold to seal the node');
    await steps.stepUpIfAsked(page, page.getByRole('heading', { level: 1, name: 'Guardian 1 is sealed' }));
    for (const [at, key] of keys.entries()) {
      await expectText(`${at} of 3 keys entered`);
      await page.getByLabel('Your unseal key').fill(key);
      await press('Submit key');
    }
    await expectText('Current: 3 of 3 unseal keys');
    expect(keys.filter((key) => line.translated.join(' ').includes(key))).toEqual([]);
  });
}, 240_000);

it('creates the first account, and proposes a federation', async () => {
  founders = await Promise.all(['Ada', 'Bo', 'Cy'].map((name) => federation.world.makeNode({ name })));
  await Promise.all(founders.map((node) => node.start()));
  await visit(founders[0]!);
  await line.follow(page, async () => {
    await page.getByLabel('Setup code').fill((await founders[0]!.post('/admin/v1/setup/code')).code);
    await page.getByLabel('Choose a username').fill('ada');
    await steps.passwordOf(page).fill(steps.PASSWORD);
    await press('Create account');
    for (const node of founders.slice(1)) {
      await page.getByLabel('Another guardian’s card').fill((await node.get('/admin/v1/card')).card);
      await press('Add card');
    }
    await page.getByLabel('Federation name').fill('Hill mint');
    await page.getByLabel('Address of the app').fill(federation.home);
    await page.getByLabel('Who runs that address').fill('Valley Software');
    await press('Propose to all 3 guardians');
    await expectText('All 3 nodes can reach each other');
  });
});

it('signs that proposal as another founder', async () => {
  await steps.addOperator(founders[1]!);
  await visit(founders[1]!);
  await steps.typeLogin(page);
  await line.follow(page, async () => {
    await page.getByRole('checkbox', { name: /I have compared/ }).check();
    await steps.hold(page, 'Hold to sign');
    await steps.stepUpIfAsked(page, page.getByText('2 of 3 have signed'));
  });
  expect(line.repeatedClicks).toBeGreaterThan(0);
});

it('logged no browser error and contacted no external host', () => {
  expect(people.flatMap((each) => [...each.pageErrors, ...each.externalRequests])).toEqual([]);
});
