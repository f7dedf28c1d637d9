import { expect, it } from '@jest/globals';
import { CLAIM_ID, NOW } from '../../claims/claims.fixture.js';
import { FIRST, reshared, SECOND } from '../../membership/members.fixture.js';
import { findCertifiedAt } from './certificate-time.js';
import { effectiveLaterChecks } from './death-checks.js';
import { effectiveMatches, heirsCertificate } from './heirs-certificate.js';
import {
  approvalBy,
  BACKUP,
  ballotsWith,
  certifiedBy,
  DAY,
  laterCheckBy,
  matchBy,
  NAME,
  TERMS,
} from './heirs.fixture.js';

const { approvalThreshold: Q, guardians: N } = FIRST.config.size;
const QUORUM = FIRST.indexes.slice(0, Q);
const copyBy = (index: number) => approvalBy(index, { check: 'copy' });
const COPIES = QUORUM.map(copyBy);
const MATCHES = QUORUM.map((index) => matchBy(index));
const ABOUT = { claimId: CLAIM_ID, backupId: BACKUP, terms: TERMS };

it.each([
  ['an approver that has matched', 1, COPIES, { allowed: true }],
  ['a guardian that has not voted', N, COPIES, { code: 'DEATH_UNCHECKED' }],
  ['an approver that has not matched', N, [...COPIES, copyBy(N)], { code: 'DEATH_UNCHECKED' }],
  ['one of too few approvers', 1, COPIES.slice(0, -1), { code: 'NOT_MATCHED' }],
])('judges a certificate with a later check by %s', (_, index, votes, verdict) => {
  const facts = { ...ABOUT, ballot: ballotsWith(votes)[0], matches: effectiveMatches(MATCHES) };
  expect(heirsCertificate({ ...facts, laterChecks: [laterCheckBy(index)] })).toMatchObject(verdict);
});

it('keeps a later check through a reshare, but not through one for theft or for another claim', () => {
  const robbed = reshared(FIRST, 2, undefined, undefined, { afterTheft: true });
  const [before, after] = [laterCheckBy(1), laterCheckBy(robbed.indexes[0]!, NOW, robbed)];
  expect(effectiveLaterChecks([before], { ...ABOUT, ballots: ballotsWith([], SECOND) })).toEqual([before]);
  expect(effectiveLaterChecks([before, after], { ...ABOUT, ballots: ballotsWith([], robbed) })).toEqual([after]);
  expect(effectiveLaterChecks([before], { claimId: NAME, ballots: ballotsWith([]) })).toEqual([]);
});

it.each([
  ['from the arrival of the first check that it needs, whatever others attest', COPIES, NOW + 40 * DAY],
  ['as before if it needs no later check', QUORUM.map((index) => approvalBy(index)), NOW],
])('dates a certificate %s', (_, votes, expected) => {
  const history = {
    ...ABOUT,
    ballots: ballotsWith(votes),
    matches: MATCHES,
    matchedAt: new Map(MATCHES.map(({ id }) => [id, NOW])),
    certified: QUORUM.map((index) => certifiedBy(index, NOW, votes)),
    laterChecks: [laterCheckBy(1, NOW + 40 * DAY), laterCheckBy(2, NOW + 50 * DAY)],
    self: null,
  };
  expect(findCertifiedAt(history, 1)).toBe(expected);
});
