// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  kill,
  runGuardian,
  spawnGuardian,
  type Started,
  startGuardian,
} from '../support/interrupted/guardian-command.js';

let root: string;
let node: Started | undefined;
const path = (...names: string[]): string => join(root, ...names);
const settingsOf = async (name: string) => JSON.parse(await readFile(path(name, 'node.json'), 'utf8'));

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'wardkeep-first-run-'));
});
afterEach(async () => {
  if (node !== undefined) await kill(node.child);
  await rm(root, { recursive: true, force: true });
});

describe('when a node is started on an empty folder', () => {
  it('resumes after kills, and gives its code to setup-code but not to the log', async () => {
    const url = `http://localhost:${await findFreePort()}`;
    const presets = { WARDKEEP_INTERNET_ADMIN_URL: url, WARDKEEP_DOMAIN: '', WARDKEEP_SETUP_CODE_FILE: '' };
    for (const file of ['first-run.json', 'root.key', 'guardian.db', 'node.json']) {
      const child = spawnGuardian(['start', '--dir', path('a'), '--public-port', '0', '--admin-port', '0'], presets);
      while (!existsSync(path('a', file)) && child.exitCode === null) await sleep(2);
      expect(child.exitCode).toBeNull();
      await kill(child);
    }
    node = await startGuardian(path('a'), presets);
    expect((await fetch(`http://127.0.0.1:${node.ports.public}/health/live`)).status).toBe(200);
    const { json } = await runGuardian(['setup-code', '--dir', path('a')]);
    expect(json.url).toBe(url);
    const headers = { authorization: `Bearer ${json.code}` };
    expect((await fetch(`${url}/admin/v1/setup/restore/choices`, { headers })).status).toBe(200);
    expect(JSON.stringify(node.log())).not.toMatch(/\b([0-9A-Z]{4}-){3}[0-9A-Z]{4}\b/);
  });

  it('lets the restore command take its address from --url, or in a new folder from the presets', async () => {
    node = await startGuardian(path('a'));
    await kill(node.child);
    await runGuardian(['backup', '--dir', path('a'), '--out', path('a.wkshare')]);
    const restore = (name: string) => ['restore', '--dir', path(name), '--file', path('a.wkshare')];
    expect((await runGuardian(restore('a'))).json.code).toBe('USAGE');
    await runGuardian([...restore('a'), '--url', 'https://a.example', '--behind-proxy']);
    expect(await settingsOf('a')).toMatchObject({ publicUrl: 'https://a.example', public: { port: 8420 } });
    await runGuardian(restore('b'), { WARDKEEP_DOMAIN: 'b.example' });
    expect(await settingsOf('b')).toMatchObject({ internetAdmin: { url: 'https://admin.b.example' } });
  });
});
