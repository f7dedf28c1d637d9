// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { RunningFederation, waitFor } from '../harness/index.js';
import { wardkeep, wardkeepText } from '../support/wardkeep.js';

let federation: RunningFederation;
const dir = (index: number): string[] => ['--dir', federation.at(index).folder];

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

describe('when guardians practise at the console', () => {
  it('opens a claim that says PRACTICE everywhere, and is voted on like any other', async () => {
    const file = federation.world.path('invented');
    writeFileSync(file, JSON.stringify({ surname: 'Practice', givenNames: 'Paula', dateOfBirth: '1990-01-01' }));
    const opened = await wardkeep(['practice', 'open', ...dir(1), '--identity-file', file]);
    expect(opened).toMatchObject({ code: 0, json: { ok: true, words: expect.any(Array) } });
    const { claimId } = opened.json as { claimId: string };
    const listed = await waitFor('guardian 2 to hear of it', async () => {
      const { json } = await wardkeep(['practice', 'list', ...dir(2)]);
      return json.cases.length > 0 && json.cases;
    });
    expect(listed).toMatchObject([{ claimId, practice: true, status: 'open' }]);
    const met = ['--identity-file', file, '--method', 'video', '--document', 'invented'];
    expect((await wardkeep(['case', 'approve', claimId, ...dir(2), ...met])).json.case.approvals).toBe(1);
    expect((await wardkeepText(['case', 'show', claimId, ...dir(2)])).stdout).toContain('PRACTICE, open');
    expect((await wardkeepText(['practice', 'list', ...dir(1)])).stdout).toContain('PRACTICE, open');
  });

  it('exits 2 without --identity-file when it cannot prompt', async () => {
    expect(await wardkeep(['practice', 'open', ...dir(1)])).toMatchObject({ code: 2, json: { code: 'USAGE' } });
  });
});

describe('when guardians wind down at the console', () => {
  it('exits 2 without a name and 7 for a wrong one', async () => {
    expect(await wardkeep(['federation', 'wind-down', ...dir(1)])).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await wardkeep(['federation', 'wind-down', ...dir(1), '--name', 'Other'])).toMatchObject({
      code: 7,
      json: { code: 'WINDING_DOWN_NAME_DIFFERS' },
    });
    expect((await wardkeepText(['federation', 'show', ...dir(1)])).stdout).not.toMatch(/wind(s|ing) down/i);
  });

  it('shows the declarations so far, and takes effect at the quorum', async () => {
    const name = 'Valley mint';
    const first = await wardkeepText(['federation', 'wind-down', ...dir(1), '--name', name]);
    expect(first.stdout).toBe('Declared.\nWinding down is declared by guardian 1; 2 guardians are needed.\n');
    const second = await wardkeep(['federation', 'wind-down', ...dir(2), '--name', name]);
    expect(second).toMatchObject({ code: 0, json: { windingDown: { declaredHere: true, needed: 2 } } });
    await waitFor('guardian 3 to know both', async () => {
      const { stdout } = await wardkeepText(['guardian', 'status', ...dir(3)]);
      return stdout.includes('new owners cannot enrol');
    });
  });
});
