// @tier full
/** A brother, a sister and a removed heir claim one estate, and each reads what is true for them. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { recover } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { approveHeirs, matchHeirs, untilMissing } from '../e2e/support/claims/heirs.js';
import { claimAs, type TestClaim, untilReplicated } from '../e2e/support/claims/index.js';
import * as steps from './harness/index.js';

const DEAD = { surname: 'Keller', givenNames: 'Ada Maria', dateOfBirth: '1931-02-03' };
const BRUNO = { surname: 'Frei', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };
const CLARA = { surname: 'Gerber', givenNames: 'Clara', dateOfBirth: '1985-06-07' };
const BEN = { surname: 'Huber', givenNames: 'Ben', dateOfBirth: '1968-06-07' };
const NOTE = 'under the third stone';
const QUORUM = [1, 2];
const reviewer = new steps.Reviewer();
const people: steps.Person[] = [];
let browser: Browser;
let federation: RunningFederation;
let shared: steps.LeftBackup;
let brunos: steps.LeftBackup;
let clara: TestClaim;

async function claimWith(heir: IdentityInput, ...items: steps.LeftBackup[]): Promise<TestClaim> {
  const claim = await claimAs(federation, DEAD, { heir: { identity: heir } });
  await approveHeirs(federation, QUORUM, { claimId: claim.claimId, dead: DEAD, heir });
  await untilReplicated(federation);
  const ids = items.map(({ backupId }) => backupId);
  await matchHeirs(federation, QUORUM, claim.claimId, ids);
  await untilReplicated(federation);
  for (const id of ids) await untilMissing(claim.device, id, null);
  return claim;
}

async function newPerson(): Promise<steps.Person> {
  const person = await steps.Person.with(browser);
  people.push(person);
  return person;
}

async function pageOf({ device, claimId }: TestClaim): Promise<Page> {
  const page = await steps.importDeviceState(await newPerson(), federation.home, device);
  await steps.goToPath(page, `/heirs/${claimId}`);
  return page;
}

/** All the text that goes on paper. */
async function printed(page: Page): Promise<string> {
  await page.getByRole('article').waitFor();
  await page.emulateMedia({ media: 'print' });
  const text = await page.locator('body').innerText();
  await page.emulateMedia({ media: null });
  // The link for keyboards lies outside the page.
  return text.replace(/^Skip to content/, '').trim();
}

beforeAll(async () => {
  const policies = { trial: true, inheritanceWaitingSeconds: 1 } as const;
  [browser, federation] = await Promise.all([
    steps.launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3, policies }),
  ]);
  const will = { dead: DEAD, phrase: null, together: 1 };
  shared = await steps.leaveWill(federation, { ...will, executors: [BRUNO, CLARA], secrets: { savings: NOTE } });
  brunos = await steps.leaveWill(federation, { ...will, executors: [BRUNO], secrets: { boat: NOTE } });
  const { device, claimId } = await claimWith(BRUNO, shared, brunos);
  await recover(device, { claimId, backup: shared.backupId });
  clara = await claimWith(CLARA, shared);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('tells the sister that her brother has the item, and prints her record without the secret', async () => {
  const page = await pageOf(clara);
  await expect(page.getByText('Item 1 has already been released to Bruno Frei')).toBeVisible();
  await reviewer.look(page, 'estate-second-heir');
  await page.getByRole('button', { name: 'Open the item' }).click();
  await page.getByRole('button', { name: 'Show' }).click();
  await expect(page.getByText(NOTE)).toBeVisible();
  await page.getByText('Record of the estate').click();
  const text = await printed(page);
  await reviewer.look(page, 'estate-record');
  expect(text).toMatch(/^Record of the estate\n[^]*not a legal certificate\.$/);
  for (const part of [
    'Ada Maria Keller, born February 3, 1931',
    'Guardian 1 checked the register of deaths.',
    'Guardian 2 approved. They met in person. Documents: passport.',
    'Item 1: savings',
    'Released to Bruno Frei, born May 1, 1980, under another claim.',
    'Released to Clara Gerber, born June 7, 1985, under this claim.',
  ])
    expect(text).toContain(part);
  for (const part of [NOTE, brunos.backupId]) expect(text).not.toContain(part);
});

it('tells a removed heir that he is not confirmed, and names no item or heir to him', async () => {
  const page = await pageOf(await claimWith(BEN));
  await expect(page.getByRole('heading', { name: 'Heir not confirmed' })).toBeVisible();
  await reviewer.look(page, 'estate-removed-heir');
  await page.getByText('Record of the estate').click();
  const text = await printed(page);
  expect(text).toContain('No item is listed.');
  expect(text).not.toMatch(/Bruno|Clara/);
});

it('leads a guardian from the case to the record of all items', async () => {
  await steps.addOperator(federation.at(1), 'maria', 'viewer');
  const page = await steps.signIn(await newPerson(), federation.at(1), `/cases/${clara.claimId}?show=overview`);
  await page.getByText('More actions').click();
  await page.getByRole('link', { name: 'Record of the estate' }).click();
  const text = await printed(page);
  await reviewer.look(page, 'estate-guardian');
  expect(text).toMatch(/^Record of the estate\n[^]*not a legal certificate\.$/);
  for (const part of [
    'Released to Bruno Frei',
    'Released to Clara Gerber',
    brunos.backupId,
    'Not released to any heir',
  ])
    expect(text).toContain(part);
});

it('found no overflow, axe violation or browser error', () => {
  expect([...reviewer.faults, ...people.flatMap(({ pageErrors }) => pageErrors)]).toEqual([]);
});
