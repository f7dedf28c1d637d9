// @tier full
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { RunningFederation, waitFor } from '../harness/index.js';
import { matchOn } from '../support/claims/by-name.js';
import { approveOn, newIdentity } from '../support/claims/index.js';
import { mustSucceed, wardkeep, wardkeepPrompts, wardkeepText } from '../support/wardkeep.js';

const NUMBER = '+254712345678';
const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

let federation: RunningFederation;
const path = (name: string): string => federation.world.path('by-name', name);
const state = (name: string): string[] => ['--state', path(name)];
function file(name: string, text: string): string {
  writeFileSync(path(name), text);
  return path(name);
}
const who = (identity: IdentityInput): string[] => ['--identity-file', file('identity', JSON.stringify(identity))];
const contents = (identity: IdentityInput): string[] => [...who(identity), '--secret-file', file('seed', SEED)];

async function claim(identity: IdentityInput, device: string): Promise<{ claimId: string }> {
  const opened = await mustSucceed('claim', 'open', federation.plainInvite(), ...who(identity), ...state(device));
  await approveOn(federation.nodes, opened, identity);
  return opened;
}

const untilOutlook = (device: string, outlook: string) =>
  waitFor(outlook, async () => (await mustSucceed('claim', 'status', ...state(device))).outlook === outlook);

beforeAll(async () => {
  const policies = { trial: true, recoveryDelaySeconds: 0 } as const;
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies });
  mkdirSync(path(''), { recursive: true });
});
afterAll(() => federation?.close());

describe('the command line with a backup that is locked by a name', () => {
  it('enrols on a kit, renews and recovers without asking for words', async () => {
    const identity = newIdentity();
    await mustSucceed('join', federation.plainInvite(), ...state('phone'));
    const enrol = ['enrol', '--lock', 'name', ...contents(identity), ...state('phone')];
    expect((await wardkeep(enrol)).json.code).toBe('GROUND_MISSING');
    expect((await wardkeep([...enrol, '--memorable-file', file('words', 'third oven')])).json.code).toBe('USAGE');
    expect(await mustSucceed(...enrol, '--with-kit')).toMatchObject({ lock: 'name', needsKit: true });
    expect((await wardkeepText(['check-up', ...state('phone')])).stdout).toContain('TO DO: only a kit');
    const { code } = await mustSucceed('kit', '--out', path('kit.txt'), ...state('phone'));
    expect(readFileSync(path('kit.txt'), 'utf8')).toContain(code);
    const renewed = await mustSucceed('renew', ...contents(identity), ...state('phone'));
    expect([renewed.lock, renewed.needsKit, renewed.differences]).toEqual(['name', undefined, []]);

    const opened = await claim(identity, 'new');
    await untilOutlook('new', 'unmatched');
    const { stdout } = await wardkeepText(['claim', 'status', ...state('new')]);
    expect(stdout).toContain('Next: backups without memorable information exist');
    const early = await wardkeepText(['claim', 'recover', '--out', path('early'), ...state('new')]);
    expect([early.code, early.stderr]).toEqual([4, expect.stringContaining('have yet to match')]);
    await matchOn(federation.nodes, opened, { kind: 'kit', code });
    await untilOutlook('new', 'ready');
    expect(await wardkeepPrompts(['claim', 'recover', '--out', path('out'), ...state('new')])).not.toMatch(
      /memorable/i,
    );
    expect(readFileSync(path('out'), 'utf8')).toBe(SEED);

    const words = ['--lock', 'memorable', '--memorable-file', path('words')];
    const added = await wardkeepText(['renew', ...contents(identity), ...words, ...state('new')]);
    expect(added.stdout).toContain('protects only a NEW seed');
  });

  it('says that a seed is doubted until she has moved its funds', async () => {
    const identity = newIdentity();
    await mustSucceed('join', federation.plainInvite(), ...state('planter'));
    const enrol = ['enrol', '--lock', 'name', '--contact', NUMBER, ...contents(identity)];
    const { backupId } = await mustSucceed(...enrol, ...state('planter'));
    await matchOn(federation.nodes, await claim(identity, 'victim'), { kind: 'contact', stated: '0712 345678' });
    await untilOutlook('victim', 'ready');
    for (const command of [['claim', 'status'], ['claim', 'recover', '--out', path('doubted')], ['check-up']])
      expect((await wardkeepText([...command, ...state('victim')])).stdout).toContain('DO NOT KEEP USING');
    for (const command of [
      ['renew', ...contents(identity)],
      ['kit', '--out', path('no-kit')],
    ])
      expect((await wardkeep([...command, ...state('victim')])).json.code).toBe('SEED_DOUBTED');
    const moved = ['answer', 'moved', `--backup=${String(backupId)}`, ...state('victim')];
    expect((await wardkeep(moved)).json.code).toBe('NOT_CONFIRMED');
    expect((await wardkeepText([...moved, '--accept-loss'])).stdout).toContain('NOT PROTECTED');
    expect(await mustSucceed('check-up', ...state('victim'))).not.toHaveProperty('doubted');
  });
});
