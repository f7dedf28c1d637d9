import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import { corroboratedInvites, reportedInvites } from './reported-invites.js';

const HERS = { manifestId: 'A'.repeat(43), inviteId: 'A'.repeat(22), issuerIndex: 2, isSlip: true };

describe('when witnesses of a 3-of-5 federation report who invited a backup', () => {
  const report = (index: number, changes: object = {}, needsSlip: boolean | null = true, ownerKey = 'key') => ({
    index: parseGuardianIndex(index),
    ownerKey,
    invited: reportedInvites.parse({ versions: [{ ...HERS, ...changes }], needsSlip }),
  });
  const merge = (...reports: ReturnType<typeof report>[]) =>
    corroboratedInvites(reports, 'key', FederationSize.of(5, 3, 3));

  it('takes what t of them say, whatever the others say', () => {
    const lies = [4, 5].map((index) => report(index, { issuerIndex: 4, isSlip: false }, false));
    expect(merge(...lies, report(1), report(2), report(3))).toEqual({ versions: [HERS], needsSlip: true });
  });

  it('takes nothing from t − 1, however often they repeat it', () => {
    expect(merge(report(1), report(2), report(2))).toEqual({ versions: [], needsSlip: null });
  });

  it('keeps the slip without an issuer if they disagree only on that', () => {
    const { versions } = merge(report(1), report(2), report(3, { issuerIndex: 1 }));
    expect(versions).toEqual([{ ...HERS, issuerIndex: null }]);
  });

  it('counts no report on another key, and no guardian who does not know', () => {
    expect(merge(report(1), report(2), report(3, {}, true, 'former'), report(4, {}, null)).needsSlip).toBeNull();
  });
});
