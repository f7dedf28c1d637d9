// @tier full
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { waitFor } from '../e2e/harness/wait.js';
import { copyCheckout, ENV, runAsUser } from '../e2e/packaging/as-a-user.js';
import { attachDebugger } from '../support/attach-debugger.js';
import { RunningCommand } from '../support/running-command.js';
import { launchChromium, Person } from './harness/index.js';

/* `npm run dev` as the first command in a copy of the checkout, whose files the tests edit. */

const COMPILING_MS = 600_000;
jest.setTimeout(COMPILING_MS);
const INVITES = 'apps/guardian/src/modules/federation/invites/invites';
const clone = mkdtempSync(join(tmpdir(), 'wardkeep-dev-'));
let dev: RunningCommand;
let browser: Browser;
let page: Page;
let data: string;

const frame = (role: string) => page.frameLocator(`#${role}`).locator('body');
const untilRestarted = () => dev.next(/restarted with their data/, COMPILING_MS);
const listInvites = () => frame('guardian').evaluate(async () => (await fetch('/admin/v1/invites')).json());
const marks = () => Promise.all(['owner', 'guardian'].map((role) => frame(role).getAttribute('data-mark')));

function edit(path: string, before: string, after: string): void {
  const text = readFileSync(join(clone, path), 'utf8');
  if (!text.includes(before)) throw new Error(`${path} no longer has ${before}`);
  writeFileSync(join(clone, path), text.replace(before, after));
}

beforeAll(async () => {
  await copyCheckout(clone);
  dev = new RunningCommand(['npm', 'run', 'dev'], clone, { ...ENV, WARDKEEP_PORTAL_APP: undefined });
  data = await dev.next(/(?<=node\.log are in )\S+(?=\.\n)/, 2 * COMPILING_MS);
  browser = await launchChromium();
  const visitor = await Person.with(browser, { viewport: { width: 1440, height: 760 } });
  page = await visitor.open(await dev.next(/(?<=Open )http\S+/));
}, 2 * COMPILING_MS);
afterAll(async () => {
  await browser?.close();
  await dev?.interrupt();
  rmSync(clone, { recursive: true, force: true, maxRetries: 5 });
});

it('shows a saved screen and a saved text of each app, without loading the page again', async () => {
  // Vite compiles each module when it is first requested.
  await frame('guardian').getByText('No cases yet').waitFor({ timeout: COMPILING_MS });
  await frame('owner')
    .getByText(/Ada, Bruno, Chen/)
    .waitFor({ timeout: COMPILING_MS });
  await page.getByRole('button', { name: 'New phone' }).click();
  await page.getByText('Amina has made her backup without you.').waitFor({ timeout: COMPILING_MS });
  await page.getByRole('button', { name: 'Owner' }).click();
  await frame('owner')
    .getByText(/4 of 4 guardians confirmed/)
    .first()
    .waitFor({ timeout: COMPILING_MS });
  for (const role of ['owner', 'guardian']) await frame(role).evaluate((body) => (body.dataset.mark = 'kept'));
  edit('apps/admin/src/modules/cases/inbox-page.tsx', "text={t('inbox.text')}", 'text="A saved screen"');
  edit('apps/admin/src/messages/cases.en.json', 'No cases yet', 'A saved text');
  edit('apps/portal/src/backups/backups-page.tsx', '<OtherItemsNotice />', '$&<p>A saved screen</p>');
  edit('apps/portal/src/messages/en.json', '"title": "My backups"', '"title": "A saved text"');
  for (const role of ['owner', 'guardian'])
    for (const text of ['A saved screen', 'A saved text']) await expect(frame(role).getByText(text)).toBeVisible();
  expect(await marks()).toEqual(['kept', 'kept']);
});

it('keeps the nodes running after a type error, and restarts them with their data once it is corrected', async () => {
  edit(`${INVITES}.repository.ts`, 'label: row.label', 'label: 404');
  await dev.next(/invites\.repository\.ts.*error TS/, COMPILING_MS);
  expect(await listInvites()).toMatchObject({ invites: [{ label: null, used: 1 }] });
  edit(`${INVITES}.repository.ts`, 'label: 404', "label: 'saved'");
  await untilRestarted();
  expect(await listInvites()).toMatchObject({ invites: [{ label: 'saved', used: 1 }] });
  expect(await marks()).toEqual(['kept', 'kept']);
});

it('applies a recorded migration to the data', async () => {
  edit('prisma/model.prisma', '@@map("invites")', 'remark String @default("migrated")\n$&');
  await runAsUser(clone, 'npm', 'run', 'migration', '--', 'remark');
  edit(`${INVITES}.repository.ts`, "label: 'saved'", 'label: row.remark');
  edit(`${INVITES}.controller.ts`, 'return { invites:', 'debugger; $&');
  const compiled = join(clone, `${INVITES.replace('/src/', '/dist/')}.controller.js`);
  await waitFor('both edits to be compiled', () => readFileSync(compiled, 'utf8').includes('debugger'), COMPILING_MS);
  await dev.next(/restart after: npm run migration -- --record/, COMPILING_MS);
  await runAsUser(clone, 'npm', 'run', 'migration', '--', '--record');
  await untilRestarted();
  expect(await listInvites()).toMatchObject({ invites: [{ label: 'migrated', used: 1 }] });
});

it('stops the first node at a breakpoint, and restarts it from there when a library is saved', async () => {
  const [target] = await (await fetch('http://127.0.0.1:9230/json')).json();
  const session = await attachDebugger(target.webSocketDebuggerUrl);
  await frame('guardian').evaluate(() => void fetch('/admin/v1/invites'));
  expect(await session.untilPaused()).toBe('list');
  edit('libs/operator/src/api/invites.ts', 'const DAY', "console.log('a saved library');\n$&");
  await untilRestarted();
  for (const name of ['Ada', 'Bruno', 'Chen', 'Dara']) expect(dev.output).toContain(`${name}: a saved library`);
});

it('starts over with new nodes that run the edited sources and have the new migration', async () => {
  await page.getByRole('button', { name: 'Start over' }).click();
  await page.getByText('Everything is back at the beginning.').waitFor({ timeout: COMPILING_MS });
  await frame('guardian').getByText('A saved text').waitFor({ timeout: COMPILING_MS });
  expect(await listInvites()).toMatchObject({ invites: [{ label: 'migrated', used: 1 }] });
});

it('leaves no process and no data after Ctrl-C', async () => {
  await dev.interrupt();
  expect(existsSync(data)).toBe(false);
  expect(execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' })).not.toContain(clone);
});
