import { describe, expect, it } from '@jest/globals';
import type { ConfigView } from '@wardkeep/operator';
import { configLines, windingDownLines } from './config.view.js';

describe('when a federation winds down', () => {
  const standing = { inForceSince: null, declaredBy: [], needed: 2, declaredHere: false };

  it('says nothing while nobody has declared it', () => {
    expect([windingDownLines(null), windingDownLines(undefined), windingDownLines(standing)]).toEqual([[], [], []]);
  });

  it('says who has declared it, how many are needed, and since when it is in force', () => {
    expect(windingDownLines({ ...standing, declaredBy: [1] })).toEqual([
      'Winding down is declared by guardian 1; 2 guardians are needed.',
    ]);
    const [line] = windingDownLines({ ...standing, declaredBy: [1, 3], inForceSince: 0 });
    expect(line).toMatch(/^Winding down since .*, declared by guardian 1, 3: new owners cannot enrol\.$/);
  });
});

describe('when a federation is a trial', () => {
  const policies = { recoveryDelaySeconds: 60, inheritanceWaitingSeconds: 60, openEnrolment: true, payloadBytes: 1024 };
  const linesOf = (more: object): string => {
    const config = { name: 'Valley', guardians: [], fingerprint: [], policies: { ...policies, ...more } };
    return configLines(config as Partial<ConfigView> as ConfigView).join('\n');
  };

  it('shows the TRIAL warning, which other federations do not get', () => {
    expect(linesOf({ trial: true })).toContain('TRIAL: waiting times may be only minutes');
    expect(linesOf({})).not.toContain('TRIAL');
  });

  it('names the longer wait of heirs without a phrase only where it applies', () => {
    const week = { inheritanceWaitingSeconds: 7 * 86_400 };
    expect(linesOf(week)).toContain('inheritance: 7 days (30 days for heirs who need no phrase).');
    expect(linesOf({ ...week, trial: true })).toContain('inheritance: 7 days.');
    expect(linesOf({ inheritanceWaitingSeconds: 30 * 86_400 })).toContain('inheritance: 30 days.');
  });
});
