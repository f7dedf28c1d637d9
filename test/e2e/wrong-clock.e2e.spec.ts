// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdirSync, writeFileSync } from 'node:fs';
import { SharedTime } from './claims/index.js';
import { RunningFederation } from './harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from './wardkeep.js';

const DAY = 86_400_000;

describe('when the clock of an owner is a day behind', () => {
  let federation: RunningFederation;
  const file = (name: string): string => federation.world.path('ida', name);
  const state = (): string[] => ['--state', file('laptop')];
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    mkdirSync(federation.world.path('ida'));
    writeFileSync(file('passport'), JSON.stringify({ surname: 'Berg', givenNames: 'Ida', dateOfBirth: '1974-08-XX' }));
    writeFileSync(file('note'), 'under the third stone');
    writeFileSync(file('known'), 'seven herons over the weir');
    await mustSucceed('join', federation.plainInvite(), ...state());
    const files = [
      '--identity-file',
      file('passport'),
      '--secret-file',
      file('note'),
      '--memorable-file',
      file('known'),
    ];
    await mustSucceed('enrol', ...state(), ...files);
    expect(await wardkeep(['check-up', ...state()])).toMatchObject({ code: 0, json: { ok: true, claimsKnown: true } });
    await new SharedTime(federation).pass(DAY);
  });
  afterAll(() => federation?.close());

  it('exits 1 with CLOCK_WRONG, and reports the claims as unknown', async () => {
    const { code, json } = await wardkeep(['check-up', ...state()]);
    expect([code, json.ok, json.code, json.claimsKnown]).toEqual([1, false, 'CLOCK_WRONG', false]);
    expect(Math.abs(Number(json.clockAheadMs) + DAY)).toBeLessThan(60_000);
  });

  it('explains the wrong clock and how to fix it', async () => {
    const { code, stdout, stderr } = await wardkeepText(['check-up', ...state()]);
    expect([code, stdout]).toEqual([1, 'UNKNOWN whether there are claims.\n']);
    expect(stderr).toMatch(/this machine's clock is wrong: .*\nSet this machine's date and time to automatic/);
  });

  it('exits 1 with CLOCK_WRONG for a veto too', async () => {
    expect(await wardkeep(['veto', ...state()])).toMatchObject({ code: 1, json: { code: 'CLOCK_WRONG' } });
  });

  it('exits 6 with CLAIMS_UNKNOWN when too few guardians are reachable', async () => {
    for (const index of [1, 2]) await federation.at(index).stop();
    expect(await wardkeep(['check-up', ...state()])).toMatchObject({ code: 1, json: { code: 'CLOCK_WRONG' } });
    federation.at(3).shiftClock(0);
    expect(await wardkeep(['check-up', ...state()])).toMatchObject({
      code: 6,
      json: { ok: false, code: 'CLAIMS_UNKNOWN', claims: [] },
    });
  });
});
