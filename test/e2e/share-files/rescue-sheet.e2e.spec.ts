// @tier full
import { existsSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { makeRescueFiles } from './rescue-files.js';
import { type GuardianNode, World } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepPrompts } from '../support/wardkeep.js';

describe('wardkeep guardian restore with a rescue sheet', () => {
  let world: World;
  let node: GuardianNode;
  let restore: string[];

  beforeAll(async () => {
    world = new World({ inProcess: true });
    node = await world.makeNode({ name: 'Ada' });
    await node.start();
    await node.post('/admin/v1/operators', { name: 'ann', role: 'admin', password: 'correct horse battery' });
    await node.stop();
    await mustSucceed('guardian', 'backup', '--dir', node.folder, '--out', world.path('plain'), '--unencrypted');
    for (const [name, content] of Object.entries(await makeRescueFiles(world.path('plain'))))
      writeFileSync(world.path(name), content);
    restore = ['guardian', 'restore', world.path('copy.wkshare')];
  });
  afterAll(() => world?.close());

  it('asks for the sheet, not for a passphrase', async () => {
    expect(await wardkeepPrompts([...restore, '--check'])).toContain('Key on the rescue sheet');
    expect((await wardkeep([...restore, '--check'])).stdout).toContain('pass --sheet');
  });

  it('checks a copy with the typed codes', async () => {
    const report = await mustSucceed(...restore, '--check', '--sheet', world.path('typed.txt'));
    expect(report).toMatchObject({ header: { guardian: 'Ada' }, folder: null });
  });

  it('creates nothing for another sheet of the same guardian', async () => {
    const other = String((await makeRescueFiles(world.path('plain')))['scanned.txt']);
    const { stdout } = await wardkeep(
      [...restore, '--dir', world.path('new'), '--url', node.url, '--sheet', '-'],
      other,
    );
    expect(stdout).toContain('RESCUE_SHEET_WRONG');
    expect(existsSync(world.path('new'))).toBe(false);
  });

  it.each([
    { flags: [], disabledAt: expect.any(Number) },
    { flags: ['--keep-accounts'], disabledAt: null },
  ])('keeps the sheet, and disables accounts unless told otherwise: $flags', async ({ flags, disabledAt }) => {
    await mustSucceed(...restore, '--dir', node.folder, '--sheet', world.path('scanned.txt'), ...flags);
    await node.start();
    expect(await node.get('/admin/v1/operators')).toMatchObject({ operators: [{ name: 'ann', disabledAt }] });
    expect(await node.get('/admin/v1/copies')).toMatchObject({ sheet: { mustBeReplaced: false }, storage: null });
    await node.stop();
  });
});
