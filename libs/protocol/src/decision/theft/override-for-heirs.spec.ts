import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { CLAIM_ID, NOW, OTHER_CLAIM_ID, voteOf } from '../../claims/claims.fixture.js';
import { overrideOf, type Override } from '../votes/veto.js';
import { FIRST, guardianStatement, SECOND } from '../../membership/members.fixture.js';
import { verifyGuardianStatement } from '../../membership/guardian-statement.js';
import { approvalBy, BACKUP, ballotsWith, DAY, digestOf } from '../heirs/heirs.fixture.js';
import { overriddenSince } from './override-for-heirs.js';

const about = { claimId: CLAIM_ID, backupId: BACKUP, ownerKey: digestOf('owner') };
const DIED = Date.parse('2026-02-28');
const q = FIRST.config.size.approvalThreshold;
const quorum = FIRST.indexes.slice(0, q);
const approving = FIRST.indexes.map((index) => approvalBy(index));
const issuedAt = DIED + 100 * DAY;

const override = (index: number, since: number | undefined, changes: object = {}, federation = FIRST): Override => {
  const fields = { issuedAt, ...about, ...(since === undefined ? {} : { since }), ...changes };
  const text = guardianStatement(federation.config, index, 'override', fields);
  return overrideOf(verifyGuardianStatement(text, 'override', federation.membership));
};
const sinceOf = (overrides: readonly Override[], votes = approving) =>
  overriddenSince(overrides, about, ballotsWith(votes)[0]);
const fewer = quorum.slice(1).map((index) => override(index, DIED));

describe('when guardians override an owner key for heirs', () => {
  it('requires q distinct guardians that approve the claim', () => {
    const first = quorum[0]!;
    expect(sinceOf([...fewer, override(first, DIED)])).toBe(DIED);
    expect(sinceOf(fewer)).toBeNull();
    expect(sinceOf([...fewer, ...fewer])).toBeNull();
    const withdrawn = { vote: voteOf(first, 'reject'), knownAt: NOW };
    expect(sinceOf([...fewer, override(first, DIED)], [...approving, withdrawn])).toBeNull();
  });

  it.each<[string, () => Override]>([
    ['without a date', () => override(quorum[0]!, undefined)],
    ['dated before the death', () => override(quorum[0]!, DIED - 1)],
    ['dated in the future', () => override(quorum[0]!, issuedAt + 1)],
    ['for another claim', () => override(quorum[0]!, DIED, { claimId: OTHER_CLAIM_ID })],
    ['on another backup', () => override(quorum[0]!, DIED, { backupId: 'A'.repeat(22) })],
    ['of another key', () => override(quorum[0]!, DIED, { ownerKey: digestOf('other') })],
    ['of another config', () => override(quorum[0]!, DIED, {}, SECOND)],
  ])('ignores an override %s', (_, build) => {
    expect(sinceOf([...fewer, build()])).toBeNull();
  });

  it('dates the override by the latest date in a quorum, which an extra guardian cannot delay', async () => {
    const day = fc.integer({ min: 0, max: 100 });
    await fc.assert(
      fc.property(fc.array(day, { minLength: q, maxLength: q }), day, (days, more) => {
        const dated = days.map((at, nth) => override(FIRST.indexes[nth]!, DIED + at * DAY));
        const latest = DIED + Math.max(...days) * DAY;
        expect(sinceOf(dated)).toBe(latest);
        expect(sinceOf([...dated, override(FIRST.indexes[q]!, DIED + more * DAY)])).toBeLessThanOrEqual(latest);
      }),
      { numRuns: 20 },
    );
  });

  it("uses a guardian's most recent override when it has signed several", () => {
    const corrected = override(quorum[0]!, DIED + DAY, { issuedAt: issuedAt + 1 });
    expect(sinceOf([...fewer, corrected, override(quorum[0]!, DIED + 9 * DAY)])).toBe(DIED + DAY);
  });
});
