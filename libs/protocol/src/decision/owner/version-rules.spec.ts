import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { LIMITS } from '../../limits.js';
import type { Verdict } from '../../verdict.js';
import {
  BACKUP_STATUSES,
  deletionTakesEffectAt,
  isBackupTransition,
  isDeletionEffective,
  policyDecision,
  policyStepDecision,
  stagingCutoffs,
  occupiesVersionSlot,
  versionDecision,
} from './version-rules.js';

const outcome = <C extends string>(verdict: Verdict<C>) => (verdict.allowed ? 'allowed' : verdict.code);
const DAY = 86_400_000;
const JUMP = LIMITS.numberJump;
type WithPaths = Parameters<typeof isDeletionEffective>[1];
const RECOVERY = { paths: { recovery: {} } } as WithPaths;
const WILL = { paths: { inheritance: {} } } as WithPaths;

describe('deletionTakesEffectAt', () => {
  it('is 7 days after acceptance, or 30 with an inheritance path', () => {
    expect(deletionTakesEffectAt(DAY, RECOVERY)).toBe(8 * DAY);
    expect(deletionTakesEffectAt(DAY, WILL)).toBe(31 * DAY);
  });
});

describe('versionDecision', () => {
  it.each<[string, number[], number]>([
    ['allowed', [1], 2],
    ['allowed', [1, 5], 5 + JUMP],
    ['VERSION_TOO_HIGH', [1, 5], 6 + JUMP],
    ['VERSION_TAKEN', [1, 5], 5],
    ['VERSION_TAKEN', [1, 5], 1],
    ['VERSION_STALE', [1, 5], 3],
  ])('is %s for known versions %p and new version %p', (expected, known, version) => {
    const verdict = versionDecision(known, version);
    expect(outcome(verdict)).toBe(expected);
    if (!verdict.allowed) expect(verdict.details).toEqual({ latestVersion: Math.max(...known) });
  });

  it('allows only a higher version number, by at most LIMITS.numberJump', async () => {
    const number = fc.integer({ min: 1, max: 5000 });
    await fc.assert(
      fc.property(fc.array(number, { minLength: 1 }), number, (known, version) => {
        const latest = Math.max(...known);
        expect(versionDecision(known, version).allowed).toBe(version > latest && version <= latest + JUMP);
      }),
    );
  });
});

describe('policyDecision', () => {
  const known = [
    { id: 'a', number: 1 },
    { id: 'b', number: 4 },
  ];

  it.each<[string, string, number]>([
    ['allowed', 'c', 5],
    ['allowed', 'b', 4],
    ['allowed', 'c', 4 + JUMP],
    ['POLICY_TOO_HIGH', 'c', 5 + JUMP],
    ['POLICY_STALE', 'c', 4],
    ['POLICY_STALE', 'a', 1],
  ])('is %s for policy %s with number %p', (expected, id, number) => {
    const verdict = policyDecision(known, { id, number });
    expect(outcome(verdict)).toBe(expected);
    if (!verdict.allowed) expect(verdict.details).toEqual({ latestPolicy: 4 });
  });

  it('policyStepDecision allows an old number, but still bounds the jump', () => {
    expect(outcome(policyStepDecision(known, 1))).toBe('allowed');
    expect(outcome(policyStepDecision(known, 5 + JUMP))).toBe('POLICY_TOO_HIGH');
  });
});

describe('when a version is retired', () => {
  it('is due a day after its staging, or 30 days with a receipt', () => {
    const now = 1_760_000_000_000;
    expect(stagingCutoffs(now)).toEqual({ withoutReceipt: now - DAY, withReceipt: now - 30 * DAY });
  });

  it('allows no transition out of superseded or deleted', () => {
    for (const next of BACKUP_STATUSES) {
      expect([isBackupTransition('superseded', next), isBackupTransition('deleted', next)]).toEqual([false, false]);
    }
    expect(isBackupTransition('committed', 'superseded')).toBe(true);
  });
});

describe('when a backup is replaced or deleted', () => {
  const time = fc.integer({ min: 1, max: 400 * DAY });

  it('occupies a version slot for only 7 days', async () => {
    await fc.assert(
      fc.property(time, time, (receivedAt, later) => {
        expect(occupiesVersionSlot(receivedAt, receivedAt + later)).toBe(later < 7 * DAY);
      }),
    );
    expect(occupiesVersionSlot(null, Number.MAX_SAFE_INTEGER)).toBe(true);
  });

  it.each([
    [-1, false],
    [0, true],
    [7 * DAY - 1, true],
    [7 * DAY, false],
  ])('occupies a version slot %i ms after its date of closing: %s', (later, isOccupied) => {
    expect(occupiesVersionSlot(10 * DAY, 10 * DAY + later)).toBe(isOccupied);
  });

  it.each([
    [7, RECOVERY],
    [30, WILL],
  ])('applies a deletion after %i days, unless a claim was opened before then', (days, header) => {
    const deletedAt = (35 - days) * DAY;
    const isGone = (now: number, claimedSince: number | null) =>
      isDeletionEffective({ deletedAt, claimedSince, now }, header);
    expect([isGone(35 * DAY - 1, null), isGone(35 * DAY, null)]).toEqual([false, true]);
    expect([isGone(35 * DAY, 35 * DAY - 1), isGone(35 * DAY, 35 * DAY)]).toEqual([false, true]);
  });

  it('applies a deletion only if there is one, and never reverses it', async () => {
    const claimed = fc.option(time);
    let deletions = 0;
    await fc.assert(
      fc.property(time, claimed, time, time, (deletedAt, claimedSince, now, later) => {
        expect(isDeletionEffective({ deletedAt: null, claimedSince, now }, WILL)).toBe(false);
        if (!isDeletionEffective({ deletedAt, claimedSince, now }, WILL)) return;
        expect(isDeletionEffective({ deletedAt, claimedSince, now: now + later }, WILL)).toBe(true);
        deletions += 1;
      }),
      { numRuns: 500 },
    );
    expect(deletions).toBeGreaterThan(0);
  });
});
