import { expect, it } from '@jest/globals';
import type { KeyHistory } from '@wardkeep/operator';
import { heirsAtDateLines, revocationWarningLines } from './override.view.js';

const act = (at: number, kind: string, named?: string[]) => ({
  ...{ backupId: 'b1', kind, at, notBefore: at, notAfter: at },
  conditions: named === undefined ? null : { named },
});
const preview = (...acts: object[]): string =>
  heirsAtDateLines({ acts, otherKeys: [] } as unknown as KeyHistory, 5).join('\n');

it('warns of an heir whom a date brings back', () => {
  expect(preview(act(1, 'enrolment', ['Ben', 'Cara']), act(10, 'policy', ['Cara']))).toMatch(
    /goes to Ben; Cara\. STRUCK OUT, BUT BROUGHT BACK: Ben\n.*the date is too early/,
  );
});

it('warns of a deletion that a date undoes, even if the backup names nobody', () => {
  expect(preview(act(1, 'enrolment', []), act(10, 'deletion'))).toMatch(/DELETED.*\n.*the date is too early/);
});

it('asks about changed conditions that leave the heirs as they were', () => {
  expect(preview(act(1, 'enrolment', ['Ben']), act(10, 'policy', ['Ben']))).toContain('tightened its conditions');
});

it.each([
  [
    null,
    /only if the key was never in the wrong hands\. .*changes will count/,
    'also revoke the overrides of all heirs',
  ],
  [5, /never in the wrong hands before .*changes until then will count/, 'also move the overrides of all heirs'],
])("warns that correcting a recovery's override to %s also reaches heirs", (since, rule, reach) => {
  expect(revocationWarningLines({ kind: 'recovery' }, since)).toEqual([
    expect.stringMatching(rule),
    expect.stringContaining(reach),
  ]);
  expect(revocationWarningLines({ kind: 'inheritance' }, since)).toEqual([expect.stringMatching(rule)]);
});
