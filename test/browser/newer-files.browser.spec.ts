// @tier full
/** All guardians restore the date that they have in common. Their storage also holds newer copies, with one more backup. */
import { readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { encodeRescueSheet } from '@wardkeep/protocol/internal';
import type { Browser, Page } from 'playwright-core';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import {
  copyNow,
  setCopies,
  setUpCopies,
  startWebdav,
  type StorageServer,
  waitForCopy,
} from '../e2e/harness/storage-servers.js';
import { enrolPerson, type Person as Owner } from '../e2e/support/claims/index.js';
import { destroy, rebuild, reunite } from '../e2e/support/fire.js';
import { mustSucceed, wardkeepText } from '../e2e/support/wardkeep.js';
import { describeWith } from '../support/prerequisites.js';
import {
  addOperator,
  dismissNotifications,
  findUntranslated,
  followLink,
  launchChromium,
  Person,
  pressFor,
  retypeStorage,
  Reviewer,
  signIn,
} from './harness/index.js';

jest.setTimeout(600_000);

describeWith(['rclone'], 'when the storage has copies that are newer than the restored ones', () => {
  const reviewer = new Reviewer();
  let browser: Browser;
  let storage: StorageServer;
  let federation: RunningFederation;
  let page: Page;
  let late: Owner;
  /** By position, which is also the name of the guardian's folder in the storage. */
  const [sheets, newer]: [string[], string[]] = [[], []];

  const oldCopies = async (at: number) => (await storage.list(String(at))).filter((name) => name.includes('.keys1.'));
  const command = (...args: string[]) => wardkeepText(['guardian', ...args, '--dir', federation.at(2).folder]);
  const download = async (name: string, at: number) => save(name, await storage.download(String(at), name));

  async function save(name: string, content: string | Buffer): Promise<string> {
    await writeFile(federation.world.path(name), content, { mode: 0o600 });
    return federation.world.path(name);
  }

  beforeAll(async () => {
    [browser, storage] = await Promise.all([launchChromium(), startWebdav()]);
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    const { nodes } = federation;
    await enrolPerson(federation);
    const common: string[] = [];
    for (const [at, node] of nodes.entries()) {
      sheets.push(await save(`sheet-${at}`, encodeRescueSheet(await setUpCopies(node, storage.form(String(at))))));
      common.push(await download(await waitForCopy(node), at));
    }
    late = await enrolPerson(federation);
    for (const node of nodes) newer.push(await copyNow(node));
    await destroy(nodes);
    for (const [at, node] of nodes.entries()) await rebuild(node, [common[at]!, '--sheet', sheets[at]!]);
    await reunite(nodes);
    for (const node of nodes) {
      await node.post('/admin/v1/restore-review', { enable: [] });
      await mustSucceed('guardian', 'restart-all-waits', '--dir', node.folder);
    }
    await addOperator(federation.at(1));
  });
  afterAll(async () => {
    await browser?.close();
    await federation?.close();
    await storage?.stop();
  });

  it('says so on the screen that connects the storage', async () => {
    page = await signIn(await Person.with(browser), federation.at(1), '/storage');
    await retypeStorage(page, storage.form('0'));
    await expect(page.getByText('1 share file may be newer')).toBeVisible();
    await expect(page.getByText(newer[0]!)).toBeVisible();
    await dismissNotifications(page);
    await reviewer.look(page, 'newer-files-connected');
    await followLink(page, 'Done');
  });

  it('keeps them through the reshare, and the emergency tools open the backup that only they hold', async () => {
    const { nodes } = federation;
    for (const at of [1, 2]) {
      await setCopies(nodes[at]!, { storage: storage.form(String(at)) });
      await waitForCopy(nodes[at]!);
    }
    await untilStage(nodes, await agreeAll(nodes, { reason: 'routine' }), 'done');
    for (const [at, node] of nodes.entries()) {
      await waitFor('the clean-up', async () => (await node.get('/admin/v1/survival')).oldFiles === null, 180_000);
      expect(await oldCopies(at)).toEqual([newer[at]]);
    }
    const files = ['--share', ...(await Promise.all(newer.map(download))), '--sheet', ...sheets];
    const who = [
      '--identity-file',
      await save('identity', JSON.stringify(late.identity)),
      '--memorable-file',
      await save('memorable', late.memorable),
    ];
    const { backups } = await mustSucceed(
      'emergency',
      'recover',
      ...files,
      ...who,
      '--out',
      federation.world.path('out'),
    );
    expect(await readFile(backups[0].secrets[0].file, 'utf8')).toBe(late.seed);
  });

  it('deletes them on the command line only with the code of the list that it showed', async () => {
    for (const args of [['status'], ['delete-old-files', '--yes', '--accept-risk']])
      expect((await command(...args)).stdout).toMatch(/Kept share files.*: 1\. .*delete-newer-files/);
    const { stdout } = await command('delete-newer-files');
    expect(stdout).toContain(newer[1]);
    expect((await command('delete-newer-files', '--confirm', 'yes')).stderr).toContain('NEWER_FILES_CHANGED');
    expect(await oldCopies(1)).toEqual([newer[1]]);
    const [, code = ''] = /may hold backups.*--confirm (\w+)/s.exec(stdout) ?? [];
    expect((await command('delete-newer-files', '--confirm', code)).stdout).toContain('the storage may keep them');
    expect(await oldCopies(1)).toEqual([]);
  });

  it('shows them under Health in both languages, and deletes them after a confirmation', async () => {
    page = await signIn(await Person.with(browser), federation.at(1), '/conditions');
    await pressFor(page, 'Delete these files', 'will be lost for ever');
    await reviewer.look(page, 'newer-files-health');
    await page.getByRole('banner').getByLabel('Language').selectOption('es');
    expect(await findUntranslated(page, 'apps/admin')).toEqual([]);
    await page.getByRole('banner').getByLabel('Idioma').selectOption('en');
    expect(await oldCopies(0)).toEqual([newer[0]]);
    await pressFor(page, 'Delete despite the risk', 'Your storage may still keep them');
    expect(await oldCopies(0)).toEqual([]);
    expect(reviewer.faults).toEqual([]);
  });
});
