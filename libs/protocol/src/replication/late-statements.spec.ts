import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { FIRST, guardianStatement, restored, SECOND } from '../membership/members.fixture.js';
import { verifyGuardianStatement } from '../membership/guardian-statement.js';
import { acknowledgedAt } from '../membership/instances.js';
import { countsWhenReported } from './late-statements.js';

const id = encodeBase64url(new Uint8Array(32).fill(1));
const about = { claimId: id, configId: FIRST.config.id };
const KINDS = {
  approval: ['vote', { ...about, decision: 'approve', method: 'in-person', documents: ['passport'] }],
  rejection: ['vote', { ...about, decision: 'reject', documents: [] }],
  ticket: ['ticket', { ...about, manifestId: id, path: 'recovery', attempt: 1, alphaDigest: id }],
} as const;

function signedInFirst(kind: keyof typeof KINDS) {
  const [type, fields] = KINDS[kind];
  return verifyGuardianStatement(guardianStatement(FIRST.config, 1, type, fields), type, FIRST.membership);
}

describe('when a statement of the first epoch is reported', () => {
  it.each([
    ['approval', 1, 1, false, true],
    ['approval', 2, 1, false, false],
    ['approval', 2, 1, true, true],
    ['rejection', 2, 1, false, true],
    // The claim was opened after the signer's epoch had ended.
    ['rejection', 2, 2, false, false],
    ['ticket', 2, 1, false, true],
  ] as const)(
    '%s, witnesses of epoch %i, claim of epoch %i, t reports: %s, counts: %s',
    (kind, witnessEpoch, claimEpoch, isCorroborated, counts) => {
      const context = { membership: SECOND.membership, witnessEpoch, claimEpoch };
      expect(countsWhenReported(signedInFirst(kind), { isCorroborated, firstReportedAt: 0 }, context)).toBe(counts);
    },
  );
});

describe('when one guardian reports a statement by a superseded generation', () => {
  const { membership } = restored(FIRST, 1);
  const replacedAt = acknowledgedAt(membership.instances[0]!);

  it.each(['approval', 'rejection'] as const)(
    'counts the %s only if it was first reported by the time of the restore',
    (kind) => {
      const countsAt = (firstReportedAt: number) =>
        countsWhenReported(
          signedInFirst(kind),
          { isCorroborated: false, firstReportedAt },
          { membership, witnessEpoch: 1, claimEpoch: 1 },
        );
      expect([countsAt(replacedAt), countsAt(replacedAt + 1)]).toEqual([true, false]);
    },
  );
});
