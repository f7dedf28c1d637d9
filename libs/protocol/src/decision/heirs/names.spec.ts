import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { verifyGuardianStatement } from '../../membership/guardian-statement.js';
import {
  EPOCHS,
  FIRST,
  guardianStatement,
  reshared,
  SECOND,
  type Federation,
} from '../../membership/members.fixture.js';
import type { Body } from '../../statements/registry.js';
import type { KnownVote } from '../votes/vote.js';
import { approvalBy, ballotsWith, DAY, digestOf, NAME } from './heirs.fixture.js';
import { claimedNames, confirmedNames, nameStateOf, requireClaimedName, type KnownConfirmation } from './names.js';

const MAIDEN = digestOf('maiden');
const LATER = NOW + DAY;

function confirmationBy(index: number, { config, membership }: Federation, changes: object = {}): KnownConfirmation {
  const fields = { claimId: CLAIM_ID, nameDigest: MAIDEN, proof: 'marriage-certificate', ...changes };
  const text = guardianStatement(config, index, 'name-confirmation', fields);
  return { confirmation: verifyGuardianStatement(text, 'name-confirmation', membership), knownAt: LATER };
}
const quorumOf = ({ indexes, config }: Federation) => indexes.slice(0, config.size.approvalThreshold);
const approvalsIn = (federation: Federation) => quorumOf(federation).map((index) => approvalBy(index, {}, federation));
const since = (federation: Federation, votes: readonly KnownVote[], confirmations: readonly KnownConfirmation[]) =>
  confirmedNames({ claimId: CLAIM_ID, ballots: ballotsWith(votes, federation), confirmations }).get(MAIDEN);

describe.each(EPOCHS)('a name that approvals omit, in epoch $epoch', (federation) => {
  const [first = 0, ...rest] = quorumOf(federation);
  const votes = approvalsIn(federation);
  const fewer = rest.map((index) => confirmationBy(index, federation));

  it('is searched from the arrival of the q-th confirmation, whatever its signed time', () => {
    expect(since(federation, votes, fewer)).toBeUndefined();
    const last = { ...confirmationBy(first, federation), knownAt: LATER + DAY };
    expect(since(federation, votes, [last, ...fewer])).toBe(LATER + DAY);
  });

  it('adds confirmations to the approvals that list it, counting each guardian once', () => {
    const mixed = [approvalBy(first, { names: [NAME, MAIDEN] }, federation), ...votes.slice(1)];
    expect(since(federation, mixed, fewer)).toBe(LATER);
    expect(since(federation, mixed, [confirmationBy(first, federation), ...fewer.slice(1)])).toBeUndefined();
  });

  it.each([
    ['a duplicate', rest[0]!, { proof: 'court-order' }],
    ['a guardian who has not approved', federation.indexes.at(-1)!, {}],
    ['another name', first, { nameDigest: NAME }],
    ['another claim', first, { claimId: digestOf('other claim') }],
  ])('does not count %s', (_, index, changes) => {
    expect(since(federation, votes, [...fewer, confirmationBy(index, federation, changes)])).toBeUndefined();
  });

  it('is no longer searched once a confirming guardian rejects the claim', () => {
    const rejection = { vote: voteOf(first, 'reject', {}, federation), knownAt: LATER };
    expect(since(federation, [...votes, rejection], [...fewer, confirmationBy(first, federation)])).toBeUndefined();
  });
});

describe('a confirmation from before a reshare', () => {
  const before = FIRST.indexes.map((index) => confirmationBy(index, FIRST));

  it('still counts, with the approvals of either epoch', () => {
    expect(since(SECOND, approvalsIn(FIRST), before)).toBe(LATER);
    expect(since(SECOND, approvalsIn(SECOND), before)).toBe(LATER);
  });

  it('must be signed again after a theft', () => {
    const after = reshared(FIRST, 2, undefined, undefined, { afterTheft: true });
    expect(since(after, approvalsIn(after), before)).toBeUndefined();
    const again = quorumOf(after).map((index) => confirmationBy(index, after));
    expect(since(after, approvalsIn(after), again)).toBe(LATER);
  });
});

it('lists who has read a name, and searches it from the first quorum of any config', () => {
  const confirmations = FIRST.indexes.map((index) => confirmationBy(index, FIRST));
  const ballots = ballotsWith(approvalsIn(FIRST).toReversed(), FIRST);
  expect(nameStateOf(MAIDEN, { claimId: CLAIM_ID, ballots, confirmations }).confirmedBy).toEqual(quorumOf(FIRST));
  const listing = quorumOf(FIRST).map((index) => approvalBy(index, { names: [MAIDEN] }, FIRST));
  expect(since(SECOND, [...listing, ...approvalsIn(SECOND)], confirmations)).toBe(since(FIRST, listing, []));
});

it.each([DAY, -DAY])('dates an approval from its signing or its arrival %d ms later, whichever is first', (lag) => {
  const votes = quorumOf(FIRST).map((index) => approvalBy(index, { names: [MAIDEN] }, FIRST).vote);
  const { issuedAt } = votes.at(-1)!.statement.body;
  const known = votes.map((vote) => ({ vote, knownAt: issuedAt + (vote === votes.at(-1) ? lag : -2 * DAY) }));
  expect(since(FIRST, known, [])).toBe(issuedAt + Math.min(0, lag));
});

it('confirms only a name that an inheritance claim gives', () => {
  const claim = { kind: 'inheritance', identityDigest: NAME } as Body<'claim'>;
  const confirm = (changes: object) => () =>
    requireClaimedName(confirmationBy(1, FIRST).confirmation.body, { ...claim, ...changes });
  expect(claimedNames(claim)).toEqual([NAME]);
  expect(confirm({ otherDigests: [MAIDEN] })).not.toThrow();
  for (const changes of [{}, { kind: 'recovery', identityDigest: MAIDEN }])
    expect(confirm(changes)).toThrow(expect.objectContaining({ code: 'WRONG_SUBJECT' }));
});

describe('after a reshare that lowers a quorum, a name', () => {
  const readBy = (readers: readonly number[]) => {
    const votes = quorumOf(FIRST).map((index) =>
      approvalBy(index, { names: readers.includes(index) ? [NAME, MAIDEN] : [NAME] }),
    );
    const lowered = { config: SECOND.config, votes: [], since: { epoch: 2, at: 0 } };
    return nameStateOf(MAIDEN, { claimId: CLAIM_ID, ballots: [...ballotsWith(votes), lowered], confirmations: [] });
  };

  it('stays searched if q approvers had read it, and they need not say so again', () => {
    expect(readBy([1, 2, 3])).toEqual({ digest: MAIDEN, confirmedBy: [1, 2, 3], searchedSince: expect.any(Number) });
  });

  it('has lapsed if fewer had read it', () => {
    expect(readBy([1, 2])).toEqual({ digest: MAIDEN, confirmedBy: [], searchedSince: null, hasLapsed: true });
  });

  it('has not lapsed if nobody had read it', () => {
    expect(readBy([])).toEqual({ digest: MAIDEN, confirmedBy: [], searchedSince: null });
  });
});
