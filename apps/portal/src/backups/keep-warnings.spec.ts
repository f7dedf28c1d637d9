import { describe, expect, it } from '@jest/globals';
import type { CheckUpResult } from '@wardkeep/client/internal';
import { keepWarnings } from './keep-warnings.js';

const checkUp = (responders: readonly number[], rest: object = {}): CheckUpResult => ({
  ...{ backups: [], claims: [], deaths: [], clockAheadMs: null, moved: null, attended: null },
  isHeard: responders.length >= 2,
  outcomes: [1, 2, 3].map((index) => ({ index, outcome: responders.includes(index) ? 'ok' : 'unreachable' })),
  ...rest,
});
const claim = (index: number, status: string) => ({
  claimId: 'c',
  backupId: 'a',
  reports: new Map([[index, { status }]]),
});
const health = { backupId: 'a', backupVersion: 1, healthy: 0, isRecoverable: false, takenOver: null };
const warnings = { hasConditionsToChoose: true, takenOver: { at: 5 } };
const shown = checkUp([1, 2, 3], {
  claims: [claim(3, 'open')],
  deaths: [{ backupId: 'a' }],
  backups: [{ ...health, ...warnings, healthy: 3, isRecoverable: true }],
});

describe('keepWarnings', () => {
  it('keeps every warning through two silent check-ups, but calls nothing healthy', () => {
    const silent = checkUp([], { backups: [health] });
    expect(keepWarnings(keepWarnings(shown, silent), silent)).toEqual({
      ...silent,
      claims: shown.claims,
      deaths: shown.deaths,
      backups: [{ ...health, ...warnings }],
    });
  });

  it('keeps a claim that only the silent guardian knew', () => {
    expect(keepWarnings(shown, checkUp([1, 2])).claims).toEqual(shown.claims);
  });

  it.each([
    ['all guardians respond', checkUp([1, 2, 3], { backups: [health] })],
    ['another guardian reports the veto', checkUp([1, 2], { claims: [claim(1, 'vetoed')] })],
    ['a quorum holds the backup', checkUp([2, 3], { backups: [{ ...health, isRecoverable: true }] })],
    ['the backup was renewed', checkUp([2, 3], { backups: [{ ...health, backupVersion: 2 }] })],
  ])('adds nothing if %s', (_, latest) => {
    expect(keepWarnings(shown, latest)).toEqual(latest);
  });
});
