// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import {
  enrolNote,
  findUntranslated,
  goToPath,
  launchChromium,
  Person,
  rehearseInPortal,
  Reviewer,
  showStep,
} from './harness/index.js';

const identity = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
const memorable = 'the blue boat at Arosa sank in a dry winter';
let browser: Browser;
let federation: RunningFederation;

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('tells an owner whether she remembers, and offers a renewal', async () => {
  const owner = await Person.with(browser);
  const page = await owner.open(federation.home);
  await enrolNote(page, (await federation.createInvite()).code, { identity, memorable, note: 'under the oak' });
  const reviewer = new Reviewer();
  const review = async (name: string, text: string): Promise<void> => {
    await expect(page.getByText(text)).toBeVisible();
    await reviewer.look(page, `rehearsal-${name}-en`);
    await page.getByLabel('Language', { exact: true }).selectOption('es');
    expect(await findUntranslated(page)).toEqual([]);
    await reviewer.look(page, `rehearsal-${name}-es`);
    await page.getByLabel('Idioma', { exact: true }).selectOption('en');
  };
  await rehearseInPortal(page, 'a red boat');
  await review('wrong', 'That is not right. Tests left: 2.');
  await rehearseInPortal(page, memorable);
  await review('right', 'That is right');
  for (const left of [1, 0]) {
    await rehearseInPortal(page, 'a black boat');
    await expect(page.getByText(`Tests left: ${String(left)}.`)).toBeVisible();
  }
  await rehearseInPortal(page, memorable);
  await expect(page.getByText('the tests for this backup are used up')).toBeVisible();
  await page.getByRole('link', { name: 'I forgot' }).click();
  await page.waitForURL(/\/change/);

  await page.clock.setFixedTime(Date.now() + 8 * 86_400_000);
  await goToPath(page, '/backups');
  await showStep(page, 'rehearsal');
  await review('due', 'Do you still know your memorable information?');
  expect(reviewer.faults).toEqual([]);
}, 240_000);
