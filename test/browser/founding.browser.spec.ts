// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { type GuardianNode, untilHomeIs, World } from '../e2e/harness/index.js';
import { hold, launchChromium, PASSWORD, passwordOf, Person, Reviewer } from './harness/index.js';

const INDEXES = [1, 2, 3, 4, 5];

let browser: Browser;
let person: Person;
const world = new World({ inProcess: true });
let nodes: GuardianNode[];
let tabs: Page[];

let home = '';
const tabAt = (index: number): Page => {
  const tab = tabs[index];
  if (tab === undefined) throw new RangeError(`no tab ${String(index)}`);
  return tab;
};
const all = <T>(work: (tab: Page, index: number) => Promise<T>): Promise<T[]> => Promise.all(tabs.map(work));

/** As its operator copies it from the page. */
async function cardOf(tab: Page): Promise<string> {
  const button = await tab.getByRole('button', { name: 'Copy card' }).elementHandle();
  // The confirmation lasts 2.5 seconds, so the page itself records it.
  const texts = await button.evaluateHandle((element) => {
    const seen: string[] = [];
    const observer = new MutationObserver(() => seen.push((element as HTMLElement).innerText));
    observer.observe(element, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  await button.click();
  await tab.waitForFunction((seen) => seen.length > 0, texts);
  expect(await texts.jsonValue()).toContain('Copied');
  return tab.evaluate(() => navigator.clipboard.readText());
}

/** Says that the words are those of the others; who proposes has signed by that. */
const compare = (tab: Page): Promise<void> => tab.getByRole('checkbox', { name: /I have compared/ }).check();

beforeAll(async () => {
  browser = await launchChromium();
  person = await Person.with(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
  nodes = await Promise.all(INDEXES.map((index) => world.makeNode({ name: `Guardian ${String(index)}` })));
  await Promise.all(nodes.map((node) => node.start()));
  home = await world.serveApp();
});
afterAll(async () => {
  await browser?.close();
  await world.close();
}, 30_000);

describe('when five operators found a federation in their browsers', () => {
  it('rejects a wrong setup code, and creates the first operator with the right one', async () => {
    tabs = await Promise.all(nodes.map((node) => person.open(node.adminUrl)));
    await all(async (tab, at) => {
      const { code } = await (nodes[at] as GuardianNode).post('/admin/v1/setup/code');
      const create = tab.getByRole('button', { name: 'Create account' });
      await tab
        .getByLabel('Setup code')
        .fill(at === 0 ? `${code.slice(0, -1)}${code.endsWith('2') ? '3' : '2'}` : code);
      await tab.getByLabel('Choose a username').fill(at === 0 ? 'Ada' : `operator${String(at + 1)}`);
      await passwordOf(tab).fill(PASSWORD);
      await create.click();
      if (at === 0) {
        await expect(tab.getByText('Incorrect setup code')).toBeVisible();
        await tab.getByRole('textbox', { name: 'Setup code' }).fill(code);
        await create.click();
      }
      await expect(tab.getByRole('heading', { name: 'Founding' })).toBeVisible();
    });
  });

  it("adds the other guardians' cards, and rejects its own card and invalid text", async () => {
    const cards: string[] = [];
    for (const tab of tabs) {
      await tab.bringToFront();
      cards.push(await cardOf(tab));
    }
    const first = tabAt(0);
    await first.bringToFront();
    const paste = async (text: string): Promise<void> => {
      await first.getByLabel('Another guardian’s card').fill(text);
      await first.getByRole('button', { name: 'Add card' }).click();
    };
    await paste('<script>alert(1)</script>');
    await expect(first.getByText('This is not a complete guardian card')).toBeVisible();
    await paste(cards[0] ?? '');
    await expect(first.getByText('Your own card is already included')).toBeVisible();
    for (const [at, card] of cards.slice(1).entries()) {
      await paste(card);
      await expect(first.getByText(new RegExp(`^${String(at + 1)} cards? added$`))).toBeVisible();
    }
  });

  it('keeps the cards when the tab is reopened, and proposes the federation', async () => {
    tabs[0] = await person.reopen(tabAt(0));
    const first = tabAt(0);
    await expect(first.getByText('4 cards added')).toBeVisible();
    await expect(first.getByText('Four guardians are recommended')).toBeVisible();
    await first.getByLabel('Federation name').fill('Valley mint');
    await first.getByLabel('Recovery waiting period').fill('0.25');
    await expect(first.getByText('The owner has 7 days to veto a claim.')).toBeVisible();
    const borne = first.getByRole('region', { name: 'Fault tolerance' }).locator('dd:nth-of-type(1)');
    expect(await borne.allInnerTexts()).toEqual(['2 of 5', '2 of 5', '1 of 5', '0 of 5']);
    await first.getByLabel('Approvals needed for a claim').fill('4');
    await expect(borne.nth(3).filter({ hasText: '1 of 5' })).toBeVisible();
    expect(await borne.allInnerTexts()).toEqual(['2 of 5', '1 of 5', '1 of 5', '1 of 5']);
    await first.getByLabel('Approvals needed for a claim').fill('3');
    await first.getByRole('button', { name: 'Propose to all 5 guardians' }).click();
    await expect(first.getByText('Only a trial federation can wait less.')).toBeVisible();
    await expect(first.getByText('Enter an HTTPS address, such as https://app.example.org.')).toBeVisible();
    await first.getByLabel('Address of the app').fill(nodes[1]!.url);
    await first.getByLabel('Who runs that address').fill('Valley Software');
    await first.getByLabel('Make this a trial federation').check();
    await first.getByRole('button', { name: 'Propose to all 5 guardians' }).click();
    await expect(first.getByText('That address does not show the app')).toBeVisible();
    await first.getByLabel('Address of the app').fill(`${home.replace('http://', '')}/`);
    await expect(first.getByText('The owner has 6 hours to veto a claim.')).toBeVisible();
    await first.getByRole('button', { name: 'Propose to all 5 guardians' }).click();
    await all((tab) => expect(tab.getByRole('heading', { name: 'Proposal: Valley mint' })).toBeVisible());
    await all((tab) => expect(tab.getByText('6 hours')).toBeVisible());
    await all((tab) => expect(tab.getByText('For testing only.')).toBeVisible());
    await all((tab) => expect(tab.getByText(home, { exact: true })).toBeVisible());
    await all((tab) => expect(tab.getByText('Valley Software could read everything')).toBeVisible());
  });

  it('shows that all nodes reach each other, and the same fingerprint on each', async () => {
    await all((tab) => expect(tab.getByText('All 5 nodes can reach each other')).toBeVisible());
    const words = await all((tab) => tab.getByRole('list', { name: 'Federation fingerprint' }).innerText());
    expect(new Set(words).size).toBe(1);
    expect(words[0]?.match(/[a-z]{3,}/g)).toHaveLength(12);
  });

  it('asks for confirmation before abandoning the proposal', async () => {
    const tab = tabAt(0);
    await tab.getByRole('button', { name: 'Abandon this proposal' }).click();
    await expect(tab.getByText('a signature that they already have stays valid')).toBeVisible();
    await tab.getByRole('button', { name: 'Cancel' }).click();
    await expect(tab.getByRole('button', { name: 'Abandon this proposal' })).toBeVisible();
  });

  it('warns both sides that an abandoned proposal can still be founded, and shows its replacement', async () => {
    const [first, second] = [tabAt(0), tabAt(1)];
    const { proposals } = await nodes[0]!.get('/admin/v1/federation/proposal?preflight=false');
    await nodes[0]!.post('/admin/v1/federation/abandon', { configId: proposals[0].configId });
    const cards = await Promise.all(nodes.map(async (node) => (await node.get('/admin/v1/card')).card));
    await nodes[0]!.post('/admin/v1/federation/propose', {
      name: 'Hill mint',
      cards,
      home: { url: home, holder: 'Valley Software' },
    });
    await expect(first.getByText('You abandoned “Valley mint”, but')).toBeVisible();
    await all((tab) => expect(tab.getByRole('heading', { name: 'Proposal: Hill mint' })).toBeVisible());
    const choice = second.getByRole('alert', { name: 'There is more than one proposal' });
    await choice.getByRole('radio', { name: 'Valley mint' }).check();
    await expect(second.getByRole('heading', { name: 'Proposal: Valley mint' })).toBeVisible();
    const reviewer = new Reviewer();
    await reviewer.look(second, 'several-proposals');
    expect(reviewer.faults).toEqual([]);
    await choice.getByRole('radio', { name: 'Hill mint' }).check();
  });

  it('signs only after the fingerprint is compared, and not on a short click', async () => {
    const sign = tabAt(1).getByRole('button', { name: 'Hold to sign' });
    expect(await sign.isDisabled()).toBe(true);
    await compare(tabAt(1));
    await sign.click();
    await expect(tabAt(1).getByText('1 of 5 have signed')).toBeVisible();
  });

  it('founds the federation once all have signed, even if a tab is reopened midway', async () => {
    await Promise.all(
      [1, 2, 3].map(async (at) => {
        await compare(tabAt(at));
        await hold(tabAt(at), 'Hold to sign');
      }),
    );
    tabs[4] = await person.reopen(tabAt(4));
    await expect(tabAt(4).getByText('4 of 5 have signed')).toBeVisible();
    await compare(tabAt(4));
    await hold(tabAt(4), 'Hold to sign');
    await all((tab) => expect(tab.getByText('Hill mint is founded')).toBeVisible());
  });

  it('has the home in force without another step, and moves it once three guardians have signed', async () => {
    await untilHomeIs(home, nodes);
    const next = await world.serveApp();
    await all((tab) => tab.goto(tab.url().replace(/#.*/, '#/federation')));
    const first = tabAt(0);
    await first.getByRole('button', { name: 'Propose another address' }).click();
    await first.getByLabel('Address of the app').fill(next);
    await first.getByLabel('Who runs that address').fill('Hill Software');
    await first.getByRole('button', { name: 'Check and propose' }).click();
    await expect(tabAt(1).getByText('Hill Software could read everything')).toBeVisible();
    const reviewer = new Reviewer();
    await reviewer.look(tabAt(1), 'home-proposal');
    expect(reviewer.faults).toEqual([]);
    for (const at of [1, 2]) await hold(tabAt(at), 'Hold to sign this address');
    await untilHomeIs(next, nodes);
    await expect(tabAt(4).getByText(home, { exact: true })).toBeHidden();
  });

  it('logged no browser error and contacted no external host', () => {
    expect([...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
