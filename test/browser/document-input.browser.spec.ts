// @tier full
/** Documents that guardians may be unable to open, as a claimant adds them in the portal. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { RunningFederation } from '../e2e/harness/index.js';
import { claimAs, enrolPerson } from '../e2e/support/claims/index.js';
import { goToPath, importDeviceState, launchChromium, Person, Reviewer } from './harness/index.js';

let browser: Browser;
let federation: RunningFederation;
let page: Page;
const reviewer = new Reviewer();

const pdf = (name: string, text: string) => ({
  name,
  mimeType: 'application/pdf',
  buffer: Buffer.from(`%PDF-1.7\n${text}`),
});
const warning = (text: string) => page.getByRole('alert').filter({ hasText: text });

beforeAll(async () => {
  [browser, federation] = await Promise.all([
    launchChromium(),
    RunningFederation.found({ inProcess: true, guardians: 3 }),
  ]);
  const { identity } = await enrolPerson(federation);
  const { device, claimId } = await claimAs(federation, identity, { approvedBy: [1] });
  page = await importDeviceState(await Person.with(browser), federation.home, device);
  await goToPath(page, `/claims/${claimId}`);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await federation?.close();
}, 30_000);

it('warns of a locked and of a cut PDF, and still sends them', async () => {
  await page.getByText('Documents: none added').click();
  await page
    .locator('input[type=file]')
    .setInputFiles([
      pdf('whole.pdf', 'trailer <</Root 1 0 R>>\n%%EOF\n'),
      pdf('locked.pdf', 'trailer <</Encrypt 5 0 R>>\n%%EOF\n'),
      pdf('cut.pdf', '1 0 obj'),
    ]);
  await expect(warning('“locked.pdf” may need a password')).toBeVisible();
  await expect(warning('“cut.pdf” seems to be cut short')).toBeVisible();
  expect(await warning('whole.pdf').count()).toBe(0);
  await reviewer.look(page, 'documents-doubtful');

  await page.getByRole('button', { name: 'Remove cut.pdf' }).click();
  await expect(warning('cut.pdf')).toBeHidden();
  await page.getByRole('button', { name: 'Add to the claim' }).click();
  await expect(page.getByText('Documents: delivered')).toBeVisible();
  await expect(warning('“locked.pdf” may need a password')).toBeVisible();
  expect(reviewer.faults).toEqual([]);
});
