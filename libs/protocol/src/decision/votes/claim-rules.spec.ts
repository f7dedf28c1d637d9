import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '../../limits.js';
import { claimedPath, claimRules } from './claim-rules.js';

describe('the rules for each kind of claim', () => {
  it('require no admission for a recovery, and set its deadlines', () => {
    expect(claimRules('recovery')).toEqual({
      path: 'recovery',
      isForHeirs: false,
      unadmittedSeconds: null,
      undecidedSeconds: LIMITS.claimLifetimeSeconds,
      readySeconds: LIMITS.claimLifetimeSeconds,
      overrideSeconds: 7 * 86_400,
      delay: 'recoveryDelaySeconds',
    });
  });

  it('give an inheritance claim longer deadlines', () => {
    expect(claimRules('inheritance')).toMatchObject({ path: 'inheritance', isForHeirs: true });
    expect(claimRules('inheritance')).toMatchObject({ undecidedSeconds: 180 * 86_400, overrideSeconds: 90 * 86_400 });
  });

  it('let heirs fall back to the recovery path, but never let owners use the inheritance path', () => {
    expect(claimedPath('inheritance', { recovery: 1, inheritance: 1 })).toBe('inheritance');
    expect(claimedPath('inheritance', { recovery: 1 })).toBe('recovery');
    expect(claimedPath('recovery', { recovery: 1, inheritance: 1 })).toBe('recovery');
    expect([claimedPath('recovery', { inheritance: 1 }), claimedPath('inheritance', {})]).toEqual([null, null]);
  });
});
