// @tier full
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { suiteOfManifest } from '@wardkeep/protocol/internal';
import { agreeAll, untilStage } from '../e2e/harness/reshares.js';
import { FrozenFederation } from './frozen-federation.js';
import { listReleases } from './release-set.js';

jest.setTimeout(600_000);

const ALL = [1, 2, 3, 4];

describe.each(listReleases())('the federation of release $name, after a reshare by this build', (release) => {
  let frozen: FrozenFederation;

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release);
    const [index = 0] = frozen.indexesOn('postgresql');
    const { folder, url } = frozen.at(index);
    rmSync(folder, { recursive: true });
    const options = ['--dir', folder, '--url', url, '--admin-port', '0', ...frozen.passphraseOptions(index)];
    await frozen.cli.run('guardian', 'restore', frozen.shareFile(index), ...options);
    await frozen.start(ALL);
    const { nodes } = frozen.world;
    await untilStage(nodes, await agreeAll(nodes, { reason: 'routine' }), 'done');
    for (const node of nodes) await node.untilReady();
  });
  afterAll(() => frozen?.close());

  it('finishes the claim from before, and renews the backup in suite 2', async () => {
    const { memorable, secrets } = frozen.set.renewed;
    const state = frozen.path('cli/claimant');
    expect(await frozen.cli.recover(state, memorable)).toEqual(secrets);
    const [{ manifest }] = JSON.parse(readFileSync(join(state, 'state.json'), 'utf8')).backups;
    expect(suiteOfManifest(manifest)).toBe('wardkeep-2');
  });

  it('gives the will to the executor', async () => {
    expect(await frozen.inherit(frozen.inviteIn('letter.html'), ALL)).toEqual(frozen.set.will.secrets);
  });
});
