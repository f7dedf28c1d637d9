// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { changeState, type ClientContext } from '@wardkeep/client/internal';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  findUntranslated,
  goHome,
  launchChromium,
  Person,
  pressOn,
  Reviewer,
  importDeviceState,
} from './harness/index.js';
import { overrideResponseOnce, type ResponseOverride } from './harness/override-worker-response.js';

let browser: Browser;
let federation: RunningFederation;
let device: ClientContext;
let owner: Person;
const reviewer = new Reviewer();
let page: Page;

const expectText = (text: string | RegExp): Promise<void> => expect(page.getByText(text).first()).toBeVisible();
const HOLD = '3 of 3 guardians confirmed that they hold their part';

/** Opens the owner's backups in a tab whose first check-up ends so. */
async function openBackupsWithCheckUp(instead: ResponseOverride): Promise<void> {
  page = await owner.replace(page);
  await overrideResponseOnce(page, 'checkUp', instead);
  await page.goto(`${federation.home}/#/backups`);
}

/** From the start page of a phone on which an earlier check-up has found a change, to her backups. */
async function followMove(change: { left: number[]; joined: number[] }): Promise<void> {
  const moved = { from: 1, to: 2, ...change };
  await changeState(device, (state) => ({
    ...state,
    federations: state.federations.map((each) => ({ ...each, moved })),
  }));
  await page.close();
  page = await importDeviceState(await Person.with(browser), federation.home, device);
  await page.reload();
  await page.getByRole('link', { name: /^Your guardians have changed/ }).click();
}

/** Looks at the page in both languages, and finds no English in Spanish. */
async function reviewInBothLanguages(name: string): Promise<void> {
  await reviewer.look(page, name);
  await page.getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page)).toEqual([]);
  await reviewer.look(page, `${name}-es`);
  await page.getByLabel('Idioma').selectOption('en');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  ({ device } = await enrolPerson(federation));
  owner = await Person.with(browser);
  page = await importDeviceState(owner, federation.home, device);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

describe('when a check-up finds that guardians have changed', () => {
  const notice = () => page.getByRole('status', { name: 'Your guardians have changed' });

  it('names the guardians that joined, counts those that left, and gives advice', async () => {
    await followMove({ left: [7], joined: [2, 3] });
    await expectText(HOLD);
    const text = await notice().innerText();
    expect(text).toContain('Guardian 2 and Guardian 3 have joined. 1 guardian has left.');
    expect(text).toContain('you do not need to protect anything again');
    await reviewInBothLanguages('backups-moved');
  });

  it('keeps the notice after a later check-up that finds no change', async () => {
    await page.getByRole('button', { name: 'Check again' }).click();
    await expect(page.locator('button[data-loading]')).toBeDetached();
    await expectText(HOLD);
    expect(await notice().count()).toBe(1);
  });

  it('links to a new recovery kit, reachable by keyboard', async () => {
    await pressOn(page, 'Print a new recovery kit');
    await page.waitForURL('**/kit/**');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  });

  it('drops the notice once she has seen it and moved on', async () => {
    await goHome(page);
    await expectText('has no claims to warn you about');
    expect(await page.getByText('Your guardians have changed').count()).toBe(0);
  });

  it('names no guardian after a refresh, and advises printing a new kit', async () => {
    await followMove({ left: [], joined: [] });
    await expectText(HOLD);
    const text = await notice().innerText();
    expect(text).not.toMatch(/joined|left/);
    expect(text).toContain('print a new one');
  });
});

describe('when a guardian was restored without a quorum (attended restore)', () => {
  const notice = () => page.getByRole('status', { name: 'Guardian 2 was restored without the usual confirmation' });

  it('warns of the extra attempts that the restore may have allowed', async () => {
    await openBackupsWithCheckUp({ fields: { attended: { guardians: [2], moreGuesses: 10 } } });
    await expectText(HOLD);
    expect(await notice().innerText()).toContain('up to 10 extra attempts');
    await reviewInBothLanguages('backups-attended');
    await openBackupsWithCheckUp({ fields: { attended: { guardians: [2], moreGuesses: 0 } } });
    await expectText(HOLD);
    expect(await notice().innerText()).not.toContain('extra attempts');
  });
});

describe('when a check-up fails because the config has changed', () => {
  const alert = (name: string) => page.getByRole('alert', { name });

  it('asks her to try again after FEDERATION_MOVED, and succeeds on retry', async () => {
    const message = 'guardian 2 is in another epoch than this device';
    const fields = { code: 'FEDERATION_MOVED', index: 2, reason: 'EPOCH_OVER' };
    await openBackupsWithCheckUp({ error: { name: 'MovedError', message, fields } });
    await expect(
      alert('Your guardians have changed').getByText('Try again so that this device gets the new list'),
    ).toBeVisible();
    await reviewInBothLanguages('backups-federation-moved');
    await page.getByRole('button', { name: 'Check again' }).click();
    await expectText(HOLD);
    expect(await alert('Your guardians have changed').count()).toBe(0);
  });

  it('reports FEDERATION_SPLIT, what no longer works, and whom to call', async () => {
    const message = 'federation has two current configs that contradict each other, both signed by guardian 2 (Bo)';
    const equivocators = [{ index: 2, name: 'Bo' }];
    const fields = { code: 'FEDERATION_SPLIT', federationId: 'f', one: {}, other: {}, equivocators };
    await openBackupsWithCheckUp({ error: { name: 'FederationSplitError', message, fields } });
    const split = alert('Your guardians contradict each other');
    await split.getByText('Details', { exact: true }).click();
    const text = await split.innerText();
    expect(text).toContain('you can still stop or pause a claim');
    expect(text).toContain('Call guardians you know');
    expect(text).toContain(message);
    await reviewInBothLanguages('backups-federation-split');
  });
});

describe('after all screens were shown', () => {
  it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));

  it('logged no browser error and contacted no external host', () => {
    expect([...owner.pageErrors, ...owner.externalRequests]).toEqual([]);
  });
});
