// @tier full
import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { findFirstRun, saveFirstRun } from '../../platform/config/first-run-file.js';
import { loadConfig, loadNodeFile, type StartOptions } from '../../platform/config/node-config.js';
import { createLog } from '../../platform/logging/logger.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { eventually, startTestNodes } from '../../testing/test-federation.js';
import { call, type CallOptions } from '../../testing/test-node.js';
import { backUpNode } from '../back-up-node.js';
import { type RunningNode, startNode } from '../start-node.js';
import { prepareFirstRun } from './prepare-first-run.js';
import type { Presets } from './presets.js';
import { requestSetupCode } from './request-setup-code.js';

const CODE = '0123456789abcdef'.repeat(4);
const account = { name: 'ada', password: 'correct horse battery' };

describeOnBothEngines('the first run', (databases) => {
  let root: string;
  let options: StartOptions;
  let url: string;
  let running: RunningNode | undefined;

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'wardkeep-first-'));
    const location = await databases.createEmpty();
    const databaseUrl = location.provider === 'postgresql' ? location.url : undefined;
    options = { folder: join(root, 'node'), databaseUrl, publicPort: await findFreePort(), adminPort: 0 };
    url = `http://127.0.0.1:${options.publicPort}`;
  });
  afterEach(async () => {
    await running?.stop();
    await rm(root, { recursive: true, force: true });
  });

  const path = (name: string): string => join(options.folder, name);
  async function start(presets: Presets = {}): Promise<void> {
    await running?.stop();
    await prepareFirstRun(options, presets);
    running = await startNode(await loadConfig(options), { log: createLog('silent') });
  }
  const atConsole = async (method: string, route: string, body?: object) =>
    (await call({ socketPath: path('node.sock') }, method, `/admin/v1${route}`, { body })).body;
  const inBrowser = async (method: string, route: string, more: CallOptions) =>
    (await call({ port: running!.ports.admin }, method, `/admin/v1${route}`, more)).body;
  const enter = (name: string, address = url) =>
    atConsole('PUT', '/node', { name, contact: 'by phone', urls: [address] });
  const check = async ({ card }: { card: string }) => (await atConsole('POST', '/card/check', { card })).problem;

  it('keeps its step and corrected details over a restart, and ends for good', async () => {
    await start();
    expect(await check(await enter('Ada', `http://127.0.0.1:${await findFreePort()}`))).toBe('CONNECTION_FAILED');
    const mistyped = await enter('Aad');
    const corrected = await enter('Ada');
    expect([await check(mistyped), await check(corrected)]).toEqual(['CARD_DIFFERS', null]);
    await atConsole('PUT', '/first-run', { step: 'alerts' });
    await start();
    expect(await atConsole('GET', '/first-run')).toMatchObject({ step: 'alerts' });
    expect(await atConsole('GET', '/card')).toEqual(corrected);
    await atConsole('PUT', '/first-run', { step: null });
    await atConsole('PUT', '/first-run', { step: 'node' });
    await start({ domain: 'not a domain' });
    expect(await atConsole('GET', '/first-run')).toMatchObject({ step: null });
    expect(await loadNodeFile(options.folder)).toMatchObject({ name: 'Ada', publicUrl: url });
  });

  it('follows a corrected preset, and rejects an address with which the node could not start', async () => {
    await prepareFirstRun(options, { publicUrl: url, internetAdminUrl: 'https://mistyped.localhost' });
    const internetAdminUrl = `http://localhost:${await findFreePort()}`;
    await start({ publicUrl: url, internetAdminUrl });
    expect(await requestSetupCode(options.folder)).toMatchObject({ url: internetAdminUrl });
    expect(await enter('Ada', internetAdminUrl)).toMatchObject({ code: 'BODY_INVALID' });
    expect(await atConsole('GET', '/card')).toMatchObject({ urls: [url] });
    expect(await loadNodeFile(options.folder)).toMatchObject({ publicUrl: url });
  });

  it('names the unseal command when a sealed node is asked for a setup code', async () => {
    await start({ publicUrl: url });
    await atConsole('POST', '/seal', {});
    await expect(requestSetupCode(options.folder)).rejects.toThrow(`wardkeep guardian unseal --dir ${options.folder}`);
  });

  it('never takes what is left of a node for an empty folder', async () => {
    await prepareFirstRun(options, {});
    // On PostgreSQL the folder ends up empty, and only the database is left.
    for (const lost of ['node.json', 'first-run.json', 'root.key']) {
      await rm(path(lost));
      const before = await readdir(options.folder);
      await expect(prepareFirstRun(options, {})).rejects.toMatchObject({ code: 'NOT_INITIALISED' });
      expect(await readdir(options.folder)).toEqual(before);
    }
    await expect(requestSetupCode(options.folder, 0)).rejects.toMatchObject({ code: 'NOT_RUNNING' });
  });

  it('resumes an interrupted creation with the same key', async () => {
    await prepareFirstRun(options, {});
    const key = await readFile(path('root.key'));
    await saveFirstRun(options.folder, { ...(await findFirstRun(options.folder))!, isCreated: false });
    await rm(path('node.json'));
    await start();
    expect(await readFile(path('root.key'))).toEqual(key);
    expect(await findFirstRun(options.folder)).toMatchObject({ isCreated: true });
  });

  it('writes nothing for a weak code, or a share file folder that would hold the passphrase', async () => {
    await writeFile(join(root, 'code'), 'пароль-без-латиницы-123');
    await symlink(root, join(root, 'link'));
    const folders = [options.folder, root, join(root, 'link')].map((shareFilesFolder) => ({ shareFilesFolder }));
    for (const presets of [{ setupCodeFile: join(root, 'code') }, ...folders])
      await expect(prepareFirstRun(options, presets)).rejects.toMatchObject({ code: 'CONFIG_INVALID' });
    expect(existsSync(options.folder)).toBe(false);
  });

  it("accepts the installation's code only until there is an operator", async () => {
    const presets = { setupCodeFile: path('code'), shareFilesFolder: path('shares') };
    for (const name of ['lost+found', 'shares']) await mkdir(path(name), { recursive: true });
    await writeFile(presets.setupCodeFile, `\uFEFF${CODE}\r\n`);
    await start(presets);
    expect(await inBrowser('POST', '/setup', { body: { code: CODE, ...account } })).toMatchObject({ role: 'admin' });
    await start(presets);
    expect(await inBrowser('GET', '/setup/restore/choices', { token: CODE })).toMatchObject({ code: 'SETUP_REFUSED' });
  });

  it('restores an offered file over its own operator, but nothing over a node that has signed', async () => {
    const others = await startTestNodes(3);
    try {
      const shareFilesFolder = join(root, 'shares');
      await start({ shareFilesFolder });
      const [newer, older] = ['a.generation1.2026-02-01T10-00-00.wkshare', 'a.generation1.2026-01-01T10-00-00.wkshare'];
      const { file } = await backUpNode(await loadConfig(others.nodes[0]!.place), join(root, 'outside.wkshare'), null);
      await copyFile(file, join(shareFilesFolder, newer));
      await writeFile(join(shareFilesFolder, older), (await readFile(file)).subarray(0, -50));
      await symlink(file, join(shareFilesFolder, 'link.wkshare'));
      await atConsole('POST', '/operators', { ...account, role: 'admin' });
      const viewer = await atConsole('POST', '/setup/code?operator=vera&role=viewer');
      const { code } = await atConsole('POST', '/setup/restore/code');
      const restore = async (chosen: object, by = code) => {
        const started = await inBrowser('POST', '/setup/restore', {
          token: by,
          body: { size: 0, passphrase: null, ...chosen },
        });
        if (started.token === undefined) return started;
        const status = () => inBrowser('GET', '/setup/restore', { token: started.token });
        await eventually(async () => (await status()).result !== null);
        return status();
      };

      expect(await inBrowser('GET', '/setup/restore/choices', { token: code })).toMatchObject({
        files: [{ name: newer }, { name: older }],
      });
      expect(await restore({ stored: newer, url }, viewer.code)).toMatchObject({ code: 'SETUP_REFUSED' });
      expect(await restore({ stored: newer })).toMatchObject({ code: 'BODY_INVALID' });
      for (const stored of ['../outside.wkshare', 'link.wkshare'])
        expect(await restore({ stored, url })).toMatchObject({ code: 'NOT_FOUND' });
      expect(await restore({ stored: older, url })).toMatchObject({ status: 422 });
      expect((await atConsole('GET', '/operators')).operators).toHaveLength(2);
      expect(await restore({ stored: newer, url })).toMatchObject({ result: { damaged: 0 } });
      const [former, ...peers] = await Promise.all(others.nodes.map((node) => node.admin('GET', '/card')));
      expect(await atConsole('GET', '/card')).toMatchObject({ signingKey: former.signingKey, urls: [url] });

      await atConsole('POST', '/federation/propose', { name: 'Valley', cards: peers.map(({ card }) => card) });
      expect(await restore({ stored: newer })).toMatchObject({ code: 'RESTORE_NOT_FRESH' });
      expect(await atConsole('POST', '/setup/restore/code')).toMatchObject({ code: 'RESTORE_NOT_FRESH' });
      expect(await enter('Eve')).toMatchObject({ code: 'NODE_FIXED' });
      expect(await loadNodeFile(options.folder)).toMatchObject({ name: former.name });
    } finally {
      await others.stop();
    }
  });
});
