import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { enrolNote, goToPath, launchChromium, Person } from './harness/index.js';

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
  const page = await owner.open(federation.at(1).url);
  await enrolNote(page, (await federation.createInvite()).code, { identity, memorable, note: 'under the oak' });
  await goToPath(page, '/backups');
  await page.getByRole('link', { name: 'Test my memory' }).click();
  const submit = async (text: string): Promise<void> => {
    await page.locator('form input').fill(text);
    await page.getByRole('button', { name: 'Test it' }).click();
  };
  await submit('a red boat');
  await expect(page.getByText('That is not right. Tests left: 2.')).toBeVisible();
  expect(await page.getByRole('link', { name: 'I forgot' }).getAttribute('href')).toMatch(/\/change$/);
  await submit(memorable);
  await expect(page.getByRole('heading', { name: 'That is right' })).toBeVisible();
}, 120_000);
