// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdirSync, writeFileSync } from 'node:fs';
import { claimAs, SharedTime } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep } from '../support/wardkeep.js';

const DAY = 86_400_000;
const IDA = { surname: 'Berg', givenNames: 'Ida', dateOfBirth: '1974-08-XX' };

describe('when the clock of an owner is a day behind', () => {
  let federation: RunningFederation;
  const file = (name: string): string => federation.world.path('ida', name);
  const state = (): string[] => ['--state', file('laptop')];
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    mkdirSync(federation.world.path('ida'));
    writeFileSync(file('passport'), JSON.stringify(IDA));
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

  it('shows a false claim, vetoes it and checks in', async () => {
    const { words } = await claimAs(federation, IDA, { approvedBy: [1, 2] });
    await waitFor(
      'the claim',
      async () => ((await mustSucceed('check-up', ...state())).claims as unknown[]).length === 1,
    );
    expect(await mustSucceed('veto', words.join(' '), ...state())).toMatchObject({ ok: true });
    expect(await mustSucceed('check-in', ...state())).toMatchObject({ ok: true });
  });

  it('exits 6 with CLAIMS_UNKNOWN when too few guardians are reachable', async () => {
    for (const index of [1, 2]) await federation.at(index).stop();
    expect(await wardkeep(['check-up', ...state()])).toMatchObject({
      code: 6,
      json: { ok: false, code: 'CLAIMS_UNKNOWN' },
    });
  });
});
