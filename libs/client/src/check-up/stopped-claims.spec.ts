import { describe, expect, it } from '@jest/globals';
import type { CheckUpResult } from '../owner/health/result.js';
import { stoppedClaims } from './stopped-claims.js';

const claimId = 'A'.repeat(43);
const VETO = { claimId, backupId: 'seed', signedAt: 0, isRecent: true };

function isStopped(statuses: readonly string[], { vetoes = [VETO], health = {}, isHeard = true } = {}): boolean {
  const reports = new Map(statuses.map((status, at) => [at + 1, { status, approvals: 3, releasableAt: null }]));
  const found = {
    isHeard,
    claims: [{ claimId, backupId: 'seed', kind: 'recovery', reports }],
    backups: [{ backupId: 'seed', ...health }],
  };
  return stoppedClaims(found as unknown as CheckUpResult, vetoes, { guardians: 4, approvalThreshold: 3 }).length === 1;
}

describe('when this device has vetoed a claim', () => {
  it.each([
    [['vetoed', 'vetoed', 'vetoed'], true],
    [['vetoed', 'vetoed', 'vetoed', 'waiting'], true],
    [['released', 'released', 'released', 'vetoed'], true],
    [['vetoed', 'vetoed', 'waiting', 'waiting'], false],
    [['vetoed', 'vetoed'], true],
  ])('calls it stopped if guardians report %j: %s', (statuses, expected) => {
    expect(isStopped(statuses)).toBe(expected);
  });

  it('calls it stopped if guardians no longer list it', () => {
    const found = { claims: [], backups: [{ backupId: 'seed' }], isHeard: true } as unknown as CheckUpResult;
    expect(stoppedClaims(found, [VETO], { guardians: 4, approvalThreshold: 3 })).toEqual([{ claimId, kind: null }]);
  });

  it('calls it stopped if the line has failed since, and the reports are old', () => {
    expect(isStopped(['waiting', 'waiting', 'waiting'], { isHeard: false })).toBe(true);
  });

  it.each([
    ['for a veto that it has not made', { vetoes: [] }],
    ['after a week', { vetoes: [{ ...VETO, isRecent: false }] }],
    ['if its key is reported stolen', { health: { overriddenFrom: 5 } }],
  ])('confirms nothing %s', (_name, circumstances) => {
    expect(isStopped(['released', 'released', 'released'], circumstances)).toBe(false);
  });
});
