// @tier full
import { mkdir, readdir } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { callConsole, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { wardkeepText } from '../e2e/support/wardkeep.js';
import {
  addOperator,
  dismissNotifications,
  findUntranslated,
  launchChromium,
  Person,
  Reviewer,
  signIn,
  stepUpIfAsked,
} from './harness/index.js';

const DAY = 86_400_000;
const reviewer = new Reviewer();
let browser: Browser;
let federation: RunningFederation;
let until: number;

const folderOf = (index: number): string => `${federation.at(index).folder}-files`;
const filesOf = async (index: number) => (await readdir(folderOf(index))).filter((name) => name.includes('epoch1'));
const open = async (index: number, path: string) => signIn(await Person.with(browser), federation.at(index), path);

async function command(index: number, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await wardkeepText([...args, '--dir', federation.at(index).folder]);
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

async function review(page: Page, name: string): Promise<void> {
  await dismissNotifications(page);
  await reviewer.look(page, name);
  await page.getByRole('banner').getByLabel('Language').selectOption('es');
  expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
  await page.getByRole('banner').getByLabel('Idioma').selectOption('en');
}

beforeAll(async () => {
  [browser, federation] = await Promise.all([launchChromium(), RunningFederation.found({ guardians: 4 })]);
  await enrolPerson(federation);
  for (const index of [1, 4]) {
    await addOperator(federation.at(index));
    await mkdir(folderOf(index));
    const schedule = { folder: folderOf(index), everyHours: 24, keep: 3, passphrase: 'correct horse battery staple' };
    await callConsole(`${federation.at(index).folder}/node.sock`, 'PUT', '/admin/v1/share-file/schedule', { schedule });
  }
  const { reshareId } = await federation.at(1).post('/admin/v1/reshares', { reason: 'retirement', leaving: [4] });
  const newest = async (index: number) => (await federation.at(index).get('/admin/v1/reshares')).reshares[0];
  for (const index of [2, 3]) {
    await waitFor('the proposal', async () => (await newest(index)) !== undefined);
    await federation.at(index).post('/admin/v1/reshares/agree', { reshareId });
  }
  await waitFor('the erasure', async () => (await newest(4))?.erased.length === 4);
});
afterAll(async () => {
  await browser?.close();
  await federation?.close();
});

it('gives a guardian that has left the same instruction on every screen and at the console', async () => {
  const page = await open(4, '/renewal');
  const instruction = await page.getByText('Keep this node running until').innerText();
  for (const name of ['Federation', 'Health']) {
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await expect(page.getByText('The reshare is complete')).toBeHidden();
    await expect(page.getByText(instruction)).toBeVisible();
    expect(await page.getByText(/shut/i).count()).toBe(0);
  }
  await review(page, 'leaving-keep-running');
  expect(await command(4, 'guardian', 'status')).toContain('Keep this node running until');
  until = Date.parse(/until (.*?)\./.exec(instruction)![1]!);
  expect(until).toBeGreaterThan(Date.now() + 360 * DAY);
  await page.close();
});

it('offers her no invites', async () => {
  const page = await open(4, '/members/invites');
  await expect(page.getByText('This node cannot invite anyone')).toBeVisible();
  expect(await page.getByRole('button', { name: 'Create invite' }).count()).toBe(0);
  expect(await page.getByRole('link', { name: 'Members', exact: true }).count()).toBe(0);
  await review(page, 'leaving-invites');
  expect(await command(4, 'invite', 'list')).toContain('cannot create or revoke invites');
});

it('has her delete her old files after that date, with the risk, before she may shut down', async () => {
  for (const node of federation.nodes) node.shiftClock(until + 2 * DAY - Date.now());
  await waitFor('the new date', async () => (await federation.at(4).get('/admin/v1/survival')).checkedAt > until);
  const page = await open(4, '/conditions');
  await expect(page.getByText('Delete the old share files below before you shut this node down')).toBeVisible();
  await expect(page.getByText('Without the old files, no backup is known to survive')).toBeVisible();
  await review(page, 'leaving-delete-files');
  expect(await filesOf(4)).toHaveLength(1);
  await page.getByRole('button', { name: 'Delete the old files' }).click();
  await page.getByRole('button', { name: 'Delete despite the risk' }).click();
  await stepUpIfAsked(page, page.getByText('You can shut this node down'));
  expect(await page.getByText('Keep this node running').count()).toBe(0);
  expect(await filesOf(4)).toEqual([]);
  expect(await command(4, 'guardian', 'status')).toContain('You can shut this node down');
  await page.close();
});

it('tells a remaining guardian at the console what is at risk, and deletes only with consent', async () => {
  expect(await command(1, 'guardian', 'status')).toContain('No backup is known to survive the loss of all nodes');
  expect(await command(1, 'guardian', 'delete-old-files')).toMatch(/At risk.*add --yes --accept-risk/s);
  await expect(command(1, 'guardian', 'delete-old-files', '--yes')).rejects.toThrow('OLD_FILES_NEEDED');
  expect(await filesOf(1)).toHaveLength(1);
  await command(1, 'guardian', 'delete-old-files', '--yes', '--accept-risk');
  expect(await filesOf(1)).toEqual([]);
});

it('names on Health the risk, a lagging copy, an overdue drill and outdated software', async () => {
  const page = await open(1, '/conditions');
  await expect(page.getByText('Some backups might not survive a fire')).toBeVisible();
  await expect(page.getByText('Guardian 2 has no checked copy.')).toBeVisible();
  const json = await federation.at(1).get('/admin/v1/survival');
  Object.assign(json, { newerRelease: '9.1.0', endedRuntime: { version: '20.19.0', endedAt: Date.UTC(2026, 3, 30) } });
  Object.assign(json.answer, { before: json.checkedAt - DAY, needsEmergencyTools: true });
  Object.assign(json.answer.guardians[1], {
    state: 'behind',
    copiedAt: json.checkedAt - 9 * DAY,
    isDrillOverdue: true,
  });
  await page.route('**/admin/v1/survival', (route) => route.fulfill({ json }));
  for (const text of [
    /^Guardians report that everything saved before .* would survive/,
    'Only the emergency tools would open the backups',
    /Guardian 2’s copy was made 9 days ago.*yearly drill is overdue/,
    'newer release 9.1.0',
    'Node.js 20.19.0',
  ])
    await expect(page.getByText(text)).toBeVisible();
  await review(page, 'health-survival');
});

it('found no overflow and no serious axe violation', () => expect(reviewer.faults).toEqual([]));
