import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { SECOND } from '../../membership/members.fixture.js';
import { findCertifiedAt, type CertificateHistory } from './certificate-time.js';
import { approvalBy, BACKUP, ballotsWith, certifiedBy, DAY, matchBy, TERMS } from './heirs.fixture.js';

const QUORUM = [1, 2, 3];
const VOTES = QUORUM.map((index) => approvalBy(index));
const MATCHES = [...QUORUM, 4].map((index) => matchBy(index));

/** Guardians 1 to 3 have approved, matched and certified at once. Guardian 4 has only matched. */
const history = (changes: Partial<CertificateHistory> = {}): CertificateHistory => ({
  claimId: CLAIM_ID,
  backupId: BACKUP,
  terms: TERMS,
  ballots: ballotsWith(VOTES),
  matches: MATCHES,
  matchedAt: new Map(MATCHES.map(({ id }) => [id, NOW])),
  certified: QUORUM.map((index) => certifiedBy(index, NOW, VOTES)),
  self: null,
  ...changes,
});

describe('the heirs’ certificate', () => {
  it('dates from the arrival of an approval that replaces a cancelled one, however early that was signed', () => {
    const cancelled = { vote: voteOf(3, 'reject'), knownAt: NOW + DAY };
    const replacement = { ...approvalBy(4), knownAt: NOW + 10 * DAY };
    const ballots = ballotsWith([...VOTES, cancelled, replacement]);
    expect(findCertifiedAt(history({ ballots }), 1)).toBe(NOW + 10 * DAY);
  });

  it('has no date once a guardian whom it needs has left the backup out of a later match', () => {
    expect(findCertifiedAt(history(), 1)).toBe(NOW);
    const matches = [...MATCHES, matchBy(3, { number: 2, backups: [] })];
    expect(findCertifiedAt(history({ matches }), 1)).toBeNull();
  });

  it('is dated by q guardians of its own config, and not by a quorum of an earlier one', () => {
    const quorum = SECOND.indexes.slice(0, SECOND.config.size.approvalThreshold);
    const votes = quorum.map((index) => approvalBy(index, {}, SECOND));
    const matches = quorum.map((index) => matchBy(index, {}, SECOND));
    const certified = [
      ...QUORUM.map((index) => certifiedBy(index, NOW, votes)),
      ...quorum.map((index) => certifiedBy(index, NOW + 10 * DAY, votes, SECOND)),
    ];
    expect(findCertifiedAt(history({ ballots: ballotsWith(votes, SECOND), matches, certified }), 2)).toBe(
      NOW + 10 * DAY,
    );
  });
});
