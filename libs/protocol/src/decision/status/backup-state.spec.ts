import { describe, expect, it } from '@jest/globals';
import { type Claim, DAY, START, Story } from '../story.fixture.js';
import { backupState, lacksCertificate, type BackupFacts } from './backup-state.js';

function stateOf({ record: { claimId, ballots } }: Claim, more: Partial<BackupFacts> = {}) {
  const terms = { approvals: 0, delaySeconds: 86_400 };
  return backupState({ claimId, ballots, terms, vetoed: false, released: false, now: START, ...more });
}

describe('a backup that lacks one approval', () => {
  it.each<[string, Partial<BackupFacts>]>([
    ['an earliest date', { notBefore: START + DAY }],
    ['a restart of all waits', { waitsFrom: START, afreshAt: START }],
    ['a pause', { pause: { at: START, vetoLiftedAt: null } }],
  ])('gets no date from %s', (_, more) => {
    expect(stateOf(new Story().claim().approve([1, 2]), { ...more, now: START + 20 * DAY })).toStrictEqual({
      status: 'waiting',
      approvalsNeeded: 3,
      certificate: null,
      releasableAt: null,
    });
  });
});

describe('whether only further signatures can start the wait of a backup', () => {
  it.each<[string, number[], Partial<BackupFacts>, boolean]>([
    ['holds with too few approvals', [1, 2], {}, true],
    ['does not hold during its wait', [1, 2, 3], {}, false],
    ['does not hold after a veto', [1, 2], { vetoed: true }, false],
    ['does not hold after its release', [1, 2], { released: true }, false],
  ])('%s', (_, approvers, more, isLacking) => {
    expect(lacksCertificate(stateOf(new Story().claim().approve(approvers), more))).toBe(isLacking);
  });
});
