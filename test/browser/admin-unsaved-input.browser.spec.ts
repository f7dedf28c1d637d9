// @tier full
/** The admin app keeps form input until the operator discards it. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { claimAs, newIdentity, untilKnown } from '../e2e/support/claims/index.js';
import { collectCards, type GuardianNode, RunningFederation, startNewcomers } from '../e2e/harness/index.js';
import {
  addOperator,
  fillApproval,
  followLink,
  hold,
  launchChromium,
  nextStep,
  Person,
  showDetails,
  signIn,
  stepUp,
} from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let person: Person;
let page: Page;

const question = () => page.getByRole('dialog', { name: 'Leave this page?' });
const answer = (name: string): Promise<void> => question().getByRole('button', { name }).click();

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  person = await Person.with(browser);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a guardian decides on a case', () => {
  const identity = newIdentity();
  const surname = () => page.getByLabel('Surname');

  beforeAll(async () => {
    await addOperator(federation.at(1));
    const { claimId } = await claimAs(federation, identity);
    await untilKnown(federation, claimId, [1]);
    page = await signIn(person, federation.at(1), '/cases');
    await page.locator('.admin-cases a').first().click();
  });

  it('leaves without a prompt when a decision is selected but nothing is typed', async () => {
    await followLink(page, 'Reject');
    await page.getByRole('link', { name: 'Members' }).click();
    await expect(page.getByRole('heading', { name: 'Members', exact: true })).toBeVisible();
    await page.goBack();
    await followLink(page, 'needs your vote');
  });

  it('keeps the approval and rejection forms when switching between them', async () => {
    await fillApproval(page, identity);
    await followLink(page, 'Reject');
    await expect(surname()).toBeHidden();
    await page.getByLabel('Comment (optional)').fill('no answer');
    await showDetails(page);
    await followLink(page, 'Reject');
    expect(await page.getByLabel('Comment (optional)').inputValue()).toBe('no answer');
    await followLink(page, 'needs your vote');
    expect(await page.getByLabel('Met in person').isChecked()).toBe(true);
    await nextStep(page, 'Check their identity');
    expect(await surname().inputValue()).toBe(identity.surname);
  });

  it('asks for confirmation before leaving, and stays on request', async () => {
    const backToInbox = () => page.evaluate(() => history.go(-(history.state as { idx: number }).idx));
    for (const leave of [backToInbox, () => page.getByRole('link', { name: 'Members' }).click()]) {
      await leave();
      await answer('Stay on this page');
      await expect(question()).toBeHidden();
    }
    expect(await surname().inputValue()).toBe(identity.surname);
    await nextStep(page, 'Your vote');
  });

  it('leaves without a prompt once the vote is sent', async () => {
    await hold(page, 'Hold to approve');
    await stepUp(page);
    await expect(page.getByText('You approved this claim.')).toBeVisible();
    await page.getByRole('link', { name: 'Members' }).click();
    await expect(page.getByRole('heading', { name: 'Members', exact: true })).toBeVisible();
  });
});

describe('when a guardian proposes a federation', () => {
  const name = () => page.getByLabel('Federation name');
  const recover = () => page.getByLabel('Shares needed to recover');
  const approvals = () => page.getByLabel('Approvals needed for a claim');
  let cards: string[];

  const addCard = async (): Promise<void> => {
    await page.getByLabel('Another guardian’s card').fill(cards.pop() ?? '');
    await page.getByRole('button', { name: 'Add card' }).click();
  };

  beforeAll(async () => {
    const newcomers = await startNewcomers(federation.world, ['Guardian 4', 'Guardian 5']);
    const [first, last] = newcomers.nodes as [GuardianNode, GuardianNode];
    // Nothing is proposed in the end, so the cards of another federation's guardians will do.
    cards = await collectCards([...federation.nodes, last]);
    await addOperator(first);
    page = await signIn(person, first, '/founding');
  });

  it('keeps the input when a card is added, and adjusts only unedited thresholds', async () => {
    await addCard();
    await addCard();
    await name().fill('Valley mint');
    await approvals().fill('5');
    expect(await recover().inputValue()).toBe('2');
    await addCard();
    await addCard();
    await expect(page.getByRole('button', { name: 'Propose to all 5 guardians' })).toBeVisible();
    expect(await name().inputValue()).toBe('Valley mint');
    expect([await recover().inputValue(), await approvals().inputValue()]).toEqual(['3', '5']);
  });

  it('asks before leaving the proposal form, and leaves once confirmed', async () => {
    await page.getByRole('link', { name: 'Operators' }).click();
    await answer('Stay on this page');
    expect(await name().inputValue()).toBe('Valley mint');
    await page.getByRole('link', { name: 'Operators' }).click();
    await answer('Leave page');
    await expect(page.getByRole('heading', { name: 'Operators', exact: true })).toBeVisible();
  });
});

describe('after all screens were shown', () => {
  it('logged no browser error and contacted no external host', () => {
    expect([...person.pageErrors, ...person.externalRequests]).toEqual([]);
  });
});
