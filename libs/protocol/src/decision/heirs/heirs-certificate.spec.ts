import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { EPOCHS, FIRST } from '../../membership/members.fixture.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import type { KnownVote } from '../votes/vote.js';
import {
  agreedNames,
  approvalsForHeirs,
  effectiveMatches,
  heirsCertificate,
  identifiedHeirs,
  type Match,
} from './heirs-certificate.js';
import {
  approvalBy,
  BACKUP,
  ballotsWith,
  digestOf,
  JOIN,
  matchBy,
  NAME,
  NOTARY,
  SPOUSE,
  TERMS,
} from './heirs.fixture.js';

const PAPERS = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
const appointed = { seen: [...PAPERS, { kind: 'appointment', digest: null }] };
const personsOf = (...persons: [string, string | null][]) => ({
  backups: [{ backupId: BACKUP, persons: persons.map(([personId, executorDigest]) => ({ personId, executorDigest })) }],
});

describe.each(EPOCHS)("the heirs' certificate in epoch $epoch", (federation) => {
  const { config, indexes } = federation;
  const q = config.size.approvalThreshold;
  const quorum = indexes.slice(0, q);
  const verdict = (given: {
    readonly votes?: readonly KnownVote[];
    readonly matches?: readonly Match[];
    readonly terms?: Partial<HeirsTerms>;
    readonly backupId?: string;
  }) => {
    const ballot = ballotsWith(given.votes ?? quorum.map((index) => approvalBy(index, {}, federation)), federation).at(
      -1,
    )!;
    const matches = effectiveMatches(given.matches ?? quorum.map((index) => matchBy(index, {}, federation)));
    const about = { claimId: CLAIM_ID, backupId: given.backupId ?? BACKUP };
    return heirsCertificate({ ...about, ballot, matches, terms: { ...TERMS, ...given.terms } });
  };
  const codeOf = (given: Parameters<typeof verdict>[0]): string => {
    const result = verdict(given);
    return result.allowed ? 'ok' : result.code;
  };
  const matchedAs = (changes: object, from = quorum) => from.map((index) => matchBy(index, changes, federation));

  it('is granted when q guardians approve, match the backup and identify the executor', () => {
    const result = verdict({});
    expect(result.allowed && result.certificate.approvals).toHaveLength(q);
    expect(result.allowed && result.hasStandIn).toBe(false);
  });

  it('gives EXECUTOR_NOT_NAMED when a needed guardian matches one person to two executors', () => {
    const [liar, ...others] = quorum as [number, ...number[]];
    const both = personsOf([CLAIM_ID, NOTARY], [CLAIM_ID, SPOUSE]);
    const matches = [matchBy(liar, both, federation), ...matchedAs({}, others)];
    expect(codeOf({ matches })).toBe('EXECUTOR_NOT_NAMED');
  });

  it('gives NOT_MATCHED unless q approving guardians currently match this backup', () => {
    expect(codeOf({ matches: quorum.slice(1).map((index) => matchBy(index, {}, federation)) })).toBe('NOT_MATCHED');
    expect(codeOf({ backupId: digestOf('planted').slice(0, 22) })).toBe('NOT_MATCHED');
    const [first, ...others] = quorum as [number, ...number[]];
    const unticked = [
      matchBy(first, { number: 2, backups: [] }, federation),
      ...quorum.map((index) => matchBy(index, {}, federation)),
    ];
    expect(codeOf({ matches: unticked })).toBe('NOT_MATCHED');
    const rejected = { vote: voteOf(first, 'reject', {}, federation), knownAt: NOW };
    expect(codeOf({ votes: [...quorum.map((index) => approvalBy(index, {}, federation)), rejected] })).toBe(
      'NOT_MATCHED',
    );
    expect(others).toHaveLength(q - 1);
  });

  it('does not count an approval without a death attestation', () => {
    const votes = quorum.map((index) => ({ vote: voteOf(index, 'approve', {}, federation), knownAt: NOW }));
    expect(codeOf({ votes })).toBe('NOT_MATCHED');
  });

  it('gives DEATH_UNCHECKED unless one guardian has checked more than a copy', () => {
    const copies = quorum.map((index) => approvalBy(index, { check: 'copy' }, federation));
    expect(codeOf({ votes: copies })).toBe('DEATH_UNCHECKED');
    expect(codeOf({ votes: [approvalBy(quorum[0]!, {}, federation), ...copies.slice(1)] })).toBe('ok');
  });

  it('gives EVIDENCE_MISSING unless every counted guardian has seen every required document', () => {
    expect(codeOf({ terms: { papers: ['appointment'] } })).toBe('EVIDENCE_MISSING');
    expect(codeOf({ terms: { papers: ['appointment'] }, matches: matchedAs(appointed) })).toBe('ok');
    const onePaperless = [...matchedAs(appointed, quorum.slice(1)), matchBy(quorum[0]!, {}, federation)];
    expect(codeOf({ terms: { papers: ['appointment'] }, matches: onePaperless })).toBe('EVIDENCE_MISSING');
    expect(codeOf({ matches: matchedAs({ seen: PAPERS.slice(1) }) })).toBe('EVIDENCE_MISSING');
  });

  it('gives EXECUTOR_NOT_NAMED unless q guardians identify the claimant as a named executor', () => {
    expect(codeOf({ matches: matchedAs(personsOf([CLAIM_ID, SPOUSE])) })).toBe('EXECUTOR_NOT_NAMED');
    // Only q − 1 guardians identify the claimant as the notary.
    const [first, ...rest] = quorum as [number, ...number[]];
    const divided = [matchBy(first, personsOf([CLAIM_ID, SPOUSE]), federation), ...matchedAs({}, rest)];
    expect(codeOf({ matches: divided })).toBe('EXECUTOR_NOT_NAMED');
  });

  it('is granted to any claimant when no executor is named', () => {
    const open = { asksNamed: false, named: [] };
    expect(codeOf({ terms: open, matches: matchedAs(personsOf([CLAIM_ID, null])) })).toBe('ok');
  });

  describe('when two executors must claim together', () => {
    const both = {
      together: 2,
      named: [NOTARY, SPOUSE].map((digest) => ({ digest, guardianIndex: null })),
    };

    it('gives JOINS_TOO_FEW until a second, different executor joins', () => {
      expect(codeOf({ terms: both })).toBe('JOINS_TOO_FEW');
      expect(codeOf({ terms: both, matches: matchedAs(personsOf([CLAIM_ID, NOTARY], [JOIN, NOTARY])) })).toBe(
        'JOINS_TOO_FEW',
      );
      expect(codeOf({ terms: both, matches: matchedAs(personsOf([CLAIM_ID, NOTARY], [JOIN, SPOUSE])) })).toBe('ok');
    });

    it('requires q guardians to identify the second executor, and the claimant to be one of two', () => {
      const [first, ...rest] = quorum as [number, ...number[]];
      const joined = matchedAs(personsOf([CLAIM_ID, NOTARY], [JOIN, SPOUSE]), rest);
      expect(codeOf({ terms: both, matches: [matchBy(first, {}, federation), ...joined] })).toBe('JOINS_TOO_FEW');
      const other = personsOf([JOIN, NOTARY], [digestOf('third'), SPOUSE]);
      expect(codeOf({ terms: both, matches: matchedAs(other) })).toBe('EXECUTOR_NOT_NAMED');
    });

    it('accepts an appointed stand-in for one executor, if the owner allows it', () => {
      const standing = matchedAs({ ...appointed, ...personsOf([CLAIM_ID, NOTARY], [JOIN, null]) });
      const result = verdict({ terms: both, matches: standing });
      expect(result.allowed && result.hasStandIn).toBe(true);
      expect(codeOf({ terms: { ...both, standIn: false }, matches: standing })).toBe('JOINS_TOO_FEW');
      // Nobody has seen an appointment.
      expect(codeOf({ terms: both, matches: matchedAs(personsOf([CLAIM_ID, NOTARY], [JOIN, null])) })).toBe(
        'JOINS_TOO_FEW',
      );
    });
  });

  it('excludes the vote of a guardian who is an executor, and caps the approvals at n − 1', () => {
    const executor = { ...TERMS, named: [{ digest: NOTARY, guardianIndex: quorum[0]! }] };
    expect(codeOf({ terms: executor })).toBe('NOT_MATCHED');
    const others = indexes.filter((index) => index !== quorum[0]).slice(0, q);
    const votes = others.map((index) => approvalBy(index, {}, federation));
    expect(codeOf({ terms: executor, votes, matches: matchedAs({}, others) })).toBe('ok');
    const all = { approvals: 50, named: executor.named };
    expect(approvalsForHeirs(all, config).needed).toBe(indexes.length - 1);
  });

  it('lets guardians who are executors vote when too few others would remain', () => {
    const named = indexes.map((guardianIndex) => ({ digest: digestOf(String(guardianIndex)), guardianIndex }));
    expect(approvalsForHeirs({ approvals: 0, named }, config)).toEqual({ needed: q, barred: new Set() });
  });

  it('requires proof of appointment when heirs claim through the recovery path', () => {
    const through = { isThroughRecovery: true, asksNamed: false, named: [] };
    expect(codeOf({ terms: through })).toBe('EVIDENCE_MISSING');
    expect(codeOf({ terms: through, matches: matchedAs(appointed) })).toBe('ok');
  });
});

describe('agreedNames', () => {
  const other = digestOf('maiden name');
  const named = (...names: string[][]) =>
    agreedNames(ballotsWith(names.map((each, at) => approvalBy(at + 1, { names: each }))), CLAIM_ID);

  it('returns only the names of the deceased that q guardians have confirmed', () => {
    const q = FIRST.config.size.approvalThreshold;
    const all = Array.from({ length: q }, () => [NAME]);
    expect([...named(...all)]).toEqual([NAME]);
    expect([...named(...all.slice(1), [other])]).toEqual([]);
    expect([...named(...all.slice(1), [NAME, other])]).toEqual([NAME]);
  });
});

describe('when a guardian signs several matches', () => {
  const pick = (...matches: Match[]) => [...effectiveMatches(matches).values()].map(({ id }) => id);

  it('uses the match with the highest number, regardless of arrival order', () => {
    const [first, second] = [matchBy(1), matchBy(1, { number: 2 })];
    expect(pick(second, first)).toEqual([second.id]);
    expect(pick(first, second)).toEqual([second.id]);
  });

  it('uses the match with the smaller id among equal numbers', () => {
    const matches = [matchBy(1), matchBy(1, { backups: [] })];
    expect(pick(...matches)).toEqual(
      matches
        .map(({ id }) => id)
        .sort()
        .slice(0, 1),
    );
  });

  it('breaks a tie between equal numbers deterministically', () => {
    const [one, two] = [matchBy(1), matchBy(1, { backups: [] })];
    expect(pick(one, two)).toEqual(pick(two, one));
  });
});

describe('the confirmed heirs of a backup', () => {
  const QUORUM = [1, 2, 3];
  const named = [NOTARY, SPOUSE].map((digest) => ({ digest, guardianIndex: null }));
  const heirsWith = (
    matches: readonly Match[],
    terms: Partial<HeirsTerms> = {},
    checks = ['register', 'copy', 'copy'],
  ) =>
    identifiedHeirs({
      claimId: CLAIM_ID,
      backupId: BACKUP,
      ballot: ballotsWith(checks.map((check, at) => approvalBy(at + 1, { check })))[0],
      matches: effectiveMatches(matches),
      terms: { ...TERMS, named, ...terms },
    });
  const matchedAs = (changes: object = {}) => QUORUM.map((index) => matchBy(index, changes));
  const anyone = { asksNamed: false, named: [] };

  it('include a named heir whom q guardians identify, even if too few have joined', () => {
    expect(heirsWith(matchedAs(), { together: 2 })).toEqual([CLAIM_ID]);
  });

  it('include a named heir who has joined, and not a claimant who is not named', () => {
    expect(heirsWith(matchedAs(personsOf([CLAIM_ID, digestOf('stranger')], [JOIN, SPOUSE])))).toEqual([JOIN]);
  });

  it('are the claimant alone if the owner named nobody', () => {
    expect(heirsWith(matchedAs(personsOf([CLAIM_ID, null], [JOIN, null])), anyone)).toEqual([CLAIM_ID]);
  });

  it('are nobody while only q − 1 approvers have matched the backup', () => {
    expect(heirsWith(matchedAs().slice(0, -1), anyone)).toEqual([]);
  });

  it('are nobody while one of q approvers has not seen a required document', () => {
    const matches = [matchBy(1, appointed), matchBy(2, appointed), matchBy(3)];
    expect(heirsWith(matches, { papers: ['appointment'] })).toEqual([]);
  });

  it('are nobody while every approver has checked the death from a copy', () => {
    expect(heirsWith(matchedAs(), {}, ['copy', 'copy', 'copy'])).toEqual([]);
  });
});
