import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, NOW } from '../../claims/claims.fixture.js';
import { parseGuardianIndex } from '../../membership/federation-size.js';
import { FIRST } from '../../membership/members.fixture.js';
import type { EarlierClaim } from '../status/heirs-progress.js';
import { earlierClaim } from './earlier-claim.js';
import { heirsBackupState, type HeirsFacts } from './heirs-state.js';
import { approvalBy, BACKUP, ballotsWith, certifiedBy, DAY, matchBy, NOTARY, SPOUSE, TERMS } from './heirs.fixture.js';

const quorum = FIRST.indexes.slice(0, FIRST.config.size.approvalThreshold);
const approvals = quorum.map((index) => approvalBy(index));
/** When the claim from the new device has its certificate: the old one has had its own for 20 days. */
const SECOND_CERTIFIED_AT = NOW + 20 * DAY;
const KNOWN = { isRejected: false, decidedBy: NOW + 180 * DAY, isSamePerson: true, isOwnerTold: true, holds: [] };

const stateAt = (certifiedAt: number, changes: Partial<HeirsFacts> = {}) =>
  heirsBackupState({
    claimId: CLAIM_ID,
    backupId: BACKUP,
    ballots: ballotsWith(approvals),
    matches: quorum.map((index) => matchBy(index)),
    certified: [certifiedBy(5, certifiedAt, approvals)],
    self: parseGuardianIndex(5),
    terms: TERMS,
    isOwnerTold: true,
    signedBefore: NOW - DAY,
    signedLast: NOW - DAY,
    openedAt: NOW,
    holds: [],
    decidedBy: NOW + 180 * DAY,
    overriddenAt: null,
    vetoed: false,
    released: false,
    now: certifiedAt,
    ...changes,
  });
/** The wait of heirs who continue an earlier claim, in days from that claim's certificate. */
const daysWith = (earlier: EarlierClaim | null, changes: Partial<HeirsFacts> = {}): number =>
  ((stateAt(SECOND_CERTIFIED_AT, { earlier, ...changes }).releasableAt ?? Infinity) - NOW) / DAY;
const persons = (heir: string | null) => ({
  matches: quorum.map((index) =>
    matchBy(index, { backups: [{ backupId: BACKUP, persons: [{ personId: CLAIM_ID, executorDigest: heir }] }] }),
  ),
});

describe('when an heir continues an earlier claim from another device', () => {
  it('counts the wait from the first certificate, but at least a week from the second', () => {
    expect(daysWith(earlierClaim(stateAt(NOW), KNOWN))).toBe(30);
    expect(daysWith(earlierClaim(stateAt(NOW - 9 * DAY), KNOWN))).toBe(27);
    expect(daysWith(null)).toBe(50);
    const earlier = earlierClaim(stateAt(NOW), KNOWN);
    expect(stateAt(SECOND_CERTIFIED_AT, { earlier }).heirs).toMatchObject({
      earlier,
      since: NOW,
      certifiedAt: SECOND_CERTIFIED_AT,
    });
  });

  it('shortens the one-week minimum when a trial policy sets a shorter wait', () => {
    const terms = { ...TERMS, waitingSeconds: 60 };
    expect(daysWith(earlierClaim(stateAt(NOW), KNOWN), { terms })).toBe(20 + 60_000 / DAY);
  });

  it('carries over the holds, and whether the owner was notified', () => {
    const held = earlierClaim(stateAt(NOW), { ...KNOWN, holds: [SECOND_CERTIFIED_AT - DAY] });
    expect(daysWith(held)).toBe(33);
    expect(daysWith(earlierClaim(stateAt(NOW), KNOWN), { isOwnerTold: false })).toBe(30);
    expect(daysWith(earlierClaim(stateAt(NOW), { ...KNOWN, isOwnerTold: false }), { isOwnerTold: false })).toBe(60);
  });

  it('carries nothing over from a vetoed, rejected, uncertified or late claim', () => {
    expect(earlierClaim(stateAt(NOW, { vetoed: true }), KNOWN)).toBeNull();
    expect(earlierClaim(stateAt(NOW), { ...KNOWN, isRejected: true })).toBeNull();
    expect(earlierClaim(stateAt(NOW, { matches: [] }), KNOWN)).toBeNull();
    expect(earlierClaim(stateAt(NOW, { certified: [] }), KNOWN)).toBeNull();
    expect(earlierClaim(stateAt(NOW), { ...KNOWN, decidedBy: NOW - 1 })).toBeNull();
  });

  it("carries nothing over from another heir's claim", () => {
    const terms = { ...TERMS, named: [NOTARY, SPOUSE].map((digest) => ({ digest, guardianIndex: null })) };
    const earlier = earlierClaim(stateAt(NOW, { terms }), KNOWN);
    expect(earlier?.heir).toBe(NOTARY);
    expect(daysWith(earlier, { terms, ...persons(SPOUSE) })).toBe(50);
    expect(daysWith(earlier, { terms })).toBe(30);
  });

  it('requires the same claimant identity when no executor is named', () => {
    const terms = { ...TERMS, named: [], asksNamed: false };
    const about = { terms, ...persons(null) };
    const earlier = earlierClaim(stateAt(NOW, about), KNOWN);
    expect(daysWith(earlier, about)).toBe(30);
    expect(daysWith(earlierClaim(stateAt(NOW, about), { ...KNOWN, isSamePerson: false }), about)).toBe(50);
  });

  it('carries nothing over once the earlier claim has expired', () => {
    const earlier = earlierClaim(stateAt(NOW), KNOWN)!;
    expect(earlier.expiresAt).toBe(NOW + (60 + 90) * DAY);
    expect(daysWith({ ...earlier, expiresAt: SECOND_CERTIFIED_AT })).toBe(30);
    expect(daysWith({ ...earlier, expiresAt: SECOND_CERTIFIED_AT - 1 })).toBe(50);
  });

  it('carries the start, heir and holds through a chain of earlier claims', () => {
    const second = stateAt(SECOND_CERTIFIED_AT, { earlier: earlierClaim(stateAt(NOW), { ...KNOWN, holds: [1] }) });
    const known = { ...KNOWN, isOwnerTold: false, holds: [2] };
    expect(earlierClaim(second, known)).toMatchObject({ since: NOW, heir: NOTARY, isOwnerTold: true, holds: [2, 1] });
  });
});
