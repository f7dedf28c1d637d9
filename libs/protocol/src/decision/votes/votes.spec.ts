import { describe, expect, it } from '@jest/globals';
import { canonicalize } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import {
  EPOCHS,
  FIRST,
  flipBitOf,
  guardianStatement,
  reshared,
  restored,
  SECOND,
} from '../../membership/members.fixture.js';
import type { SignedBy } from '../../membership/membership.js';
import { findQuorumCertificate } from './certificate.js';
import { CLAIM_ID, codeOf, OTHER_CLAIM_ID, voteOf, voteText } from '../../claims/claims.fixture.js';
import { ballotsOf, findEffectiveVote, tallyVotes, verifyVote, verifyVouch, type Vote, type Vouch } from './vote.js';

describe.each(EPOCHS)('when a vote is verified in epoch $epoch', (federation) => {
  const { membership, config, indexes } = federation;
  const expected = { membership, claimId: CLAIM_ID };
  const [one, , three] = indexes as [number, number, number];
  const text = (change: object = {}, common: object = {}, index = one) =>
    voteText(index, 'approve', change, common, federation);

  it('returns the decision, with the guardian and config that signed it', () => {
    const by = { configId: config.id, epoch: config.epoch, index: three, generation: 1 };
    expect(voteOf(three, 'approve', {}, federation)).toMatchObject({ decision: 'approve', guardian: three, by });
    expect(voteOf(one, 'reject', {}, federation)).toMatchObject({ decision: 'reject', guardian: one });
  });

  it('accepts a vote or vouch by a replaced key only if the caller allows it', async () => {
    const later = restored(federation, one).membership;
    const vouch = guardianStatement(config, one, 'vouch', { claimId: CLAIM_ID, voteId: CLAIM_ID });
    for (const superseded of [true, false]) {
      const code = superseded ? 'none' : 'GENERATION_SUPERSEDED';
      expect(await codeOf(() => verifyVote(text(), { ...expected, membership: later, superseded }))).toBe(code);
      expect(await codeOf(() => verifyVouch(vouch, later, { superseded }))).toBe(code);
    }
  });

  it.each<[string, string, string]>([
    ['on another claim', text({ claimId: OTHER_CLAIM_ID }), 'WRONG_SUBJECT'],
    ['of an epoch that has not begun', text({}, { epoch: 9 }), 'WRONG_EPOCH'],
    ['of another federation', text({}, { federationId: CLAIM_ID }), 'WRONG_FEDERATION'],
    ['of another config', text({ configId: CLAIM_ID }), 'WRONG_CONFIG'],
    ['of a generation that nobody acknowledged', text({}, { generation: 2 }), 'GENERATION_UNKNOWN'],
    ['without a document', text({ documents: [] }), 'VOTE_INVALID'],
    ['without a verification method', text({ method: undefined }), 'VOTE_INVALID'],
    ['that approves but has a rejection reason', text({ reason: { kind: 'mistake', text: null } }), 'VOTE_INVALID'],
    ['with a flipped bit', flipBitOf(text(), 'passport'), 'SIGNATURE_INVALID'],
    ["under another guardian's index", text().replace('"index":1', '"index":3'), 'WRONG_SIGNER'],
    ['by an unknown guardian', text({}, {}, 99), 'GUARDIAN_UNKNOWN'],
    [
      'of another type',
      guardianStatement(config, one, 'currency', { nonce: CLAIM_ID, configId: config.id }),
      'WRONG_TYPE',
    ],
  ])('rejects a vote %s', async (_, altered, code) => {
    expect(await codeOf(() => verifyVote(altered, expected))).toBe(code);
  });

  it('throws SIGNATURE_INVALID when the claim id is replaced after signing', async () => {
    const moved = text().replace(CLAIM_ID, OTHER_CLAIM_ID);
    const wanted = { membership, claimId: OTHER_CLAIM_ID };
    expect(await codeOf(() => verifyVote(moved, wanted))).toBe('SIGNATURE_INVALID');
  });

  it('throws GENERATION_SUPERSEDED for an old generation, and accepts the newest', async () => {
    const { membership: later } = restored(federation, one);
    expect(await codeOf(() => verifyVote(text(), { membership: later, claimId: CLAIM_ID }))).toBe(
      'GENERATION_SUPERSEDED',
    );
    const vote = verifyVote(text({}, { generation: 2 }), { membership: later, claimId: CLAIM_ID });
    expect(vote.by).toMatchObject({ index: one, generation: 2 });
  });

  it('accepts a rejection without documents or a method, and returns its reason', () => {
    const reason = { kind: 'not-reached', text: 'Nobody answered for a week' };
    const reject = voteText(one, 'reject', { documents: [], method: undefined, reason }, {}, federation);
    expect(verifyVote(reject, expected).statement.body).toMatchObject({ decision: 'reject', reason });
  });

  it.each<[string, object]>([
    ['of an unknown kind', { kind: 'bribe', text: null }],
    ['with overlong text', { kind: 'mistake', text: 'x'.repeat(201) }],
    ['with a bidi override', { kind: 'mistake', text: 'a\u202Eb' }],
  ])('throws STATEMENT_MALFORMED for a reason %s', async (_, reason) => {
    const { body, signatures } = JSON.parse(voteText(one, 'reject', {}, {}, federation)) as Record<string, object>;
    const reject = canonicalize({ body: { ...body, reason }, signatures });
    expect(await codeOf(() => verifyVote(reject, expected))).toBe('STATEMENT_MALFORMED');
  });
});

describe('when a vote is verified after a reshare', () => {
  it("accepts a leaver's vote in the old config, and throws GUARDIAN_UNKNOWN in the new one", async () => {
    const expected = { membership: SECOND.membership, claimId: CLAIM_ID };
    expect(verifyVote(voteText(2, 'approve'), expected).by).toMatchObject({ configId: FIRST.config.id, index: 2 });
    expect(await codeOf(() => verifyVote(voteText(2, 'approve', {}, {}, SECOND), expected))).toBe('GUARDIAN_UNKNOWN');
  });

  it('throws WRONG_CONFIG for a new-epoch vote that names the old config', async () => {
    const crossed = voteText(1, 'approve', { configId: FIRST.config.id }, {}, SECOND);
    const expected = { membership: SECOND.membership, claimId: CLAIM_ID };
    expect(await codeOf(() => verifyVote(crossed, expected))).toBe('WRONG_CONFIG');
  });
});

describe.each(EPOCHS)('when votes are counted in epoch $epoch', (federation) => {
  const { indexes, config, membership } = federation;
  const q = config.size.approvalThreshold;
  const approve = (index: number, change: object = {}) => voteOf(index, 'approve', change, federation);
  const approvals = (count: number): Vote[] => indexes.slice(0, count).map((index) => approve(index));
  const reject = (index: number) => voteOf(index, 'reject', {}, federation);
  const certificateOf = (votes: Vote[], needed = 0) => findQuorumCertificate(votes, CLAIM_ID, config.size, needed);
  const last = indexes.at(-1)!;

  it('forms a certificate from q distinct approvals, sorted by index', () => {
    const votes = indexes
      .slice(-q)
      .toReversed()
      .map((index) => approve(index));
    const certificate = findQuorumCertificate(votes, CLAIM_ID, config.size);
    expect(certificate?.approvals.map(({ guardian }) => guardian)).toEqual(indexes.slice(-q));
  });

  it('forms no certificate from q − 1 approvals, even if one guardian approves three times', () => {
    expect(findQuorumCertificate(approvals(q - 1), CLAIM_ID, config.size)).toBeNull();
    const again = [approve(indexes[0]!), approve(indexes[0]!, { method: 'video' })];
    expect(findQuorumCertificate([...approvals(q - 1), ...again], CLAIM_ID, config.size)).toBeNull();
  });

  it("lets a rejection cancel the same guardian's approval, in either order", () => {
    expect(certificateOf([...approvals(q), reject(indexes[0]!)])).toBeNull();
    expect(certificateOf([reject(indexes[0]!), ...approvals(q)])).toBeNull();
    expect(certificateOf([reject(indexes[0]!), ...approvals(q + 1)])).not.toBeNull();
  });

  it("requires the policy's number of approvals, clamped between q and n", () => {
    expect(certificateOf(approvals(q), q + 1)).toBeNull();
    expect(certificateOf(approvals(q), 1)).not.toBeNull();
    expect(certificateOf(approvals(q - 1), 1)).toBeNull();
    expect(certificateOf(approvals(indexes.length), 50)).not.toBeNull();
  });

  it('ignores votes on other claims', () => {
    const text = voteText(last, 'approve', { claimId: OTHER_CLAIM_ID }, {}, federation);
    const other = verifyVote(text, { membership, claimId: OTHER_CLAIM_ID });
    expect(certificateOf([...approvals(q - 1), other])).toBeNull();
  });

  it('gives the same tally regardless of order and duplicates', async () => {
    const all = indexes.flatMap((index) => [approve(index), reject(index)]);
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(all.length - 1)), fc.array(fc.nat(all.length - 1)), (chosen, extra) => {
        const votes = chosen.map((at) => all[at]!);
        const again = [...extra.filter((at) => chosen.includes(at)).map((at) => all[at]!), ...votes.toReversed()];
        const [a, b] = [tallyVotes(votes, CLAIM_ID), tallyVotes(again, CLAIM_ID)];
        expect([...a.approvals.keys()].sort()).toEqual([...b.approvals.keys()].sort());
        expect([...a.rejecters].sort()).toEqual([...b.rejecters].sort());
        expect([...a.approvals.keys()].some((guardian) => a.rejecters.has(guardian))).toBe(false);
      }),
    );
  });
});

describe('findEffectiveVote', () => {
  const [yes, again, no] = [voteOf(1), voteOf(1, 'approve', { method: 'video' }), voteOf(1, 'reject')];

  it("returns a guardian's rejection if there is one, and otherwise its last approval", () => {
    expect(findEffectiveVote([voteOf(2, 'reject'), yes, again], 1)).toBe(again);
    expect(findEffectiveVote([yes, no, again], 1)).toBe(no);
    expect(findEffectiveVote([no, yes], 1)).toBe(no);
    expect(findEffectiveVote([yes, no], 2)).toBeNull();
  });
});

describe('when votes of two epochs are sorted into ballots', () => {
  const { membership } = SECOND;
  const vouchOf = (index: number, vote: Vote, federation = SECOND, generation = 1): Vouch => {
    const fields = { claimId: CLAIM_ID, voteId: vote.statement.id };
    return verifyVouch(
      guardianStatement(federation.config, index, 'vouch', fields, { generation }),
      federation.membership,
    );
  };
  const known = (votes: readonly Vote[]) => votes.map((vote) => ({ vote }));
  const asKnownVouches = (vouches: readonly Vouch[]) => vouches.map((vouch) => ({ vouch }));
  const guardiansOf = (votes: readonly Vote[], vouches: readonly Vouch[] = [], among = membership) =>
    ballotsOf(known(votes), asKnownVouches(vouches), among).map((ballot) =>
      ballot.votes.map(({ vote }) => vote.guardian),
    );
  const old = [1, 2, 3].map((index) => voteOf(index));

  it('counts them in their own config, one ballot for each config, oldest first', () => {
    const ballots = ballotsOf(known([voteOf(6, 'approve', {}, SECOND), ...old]), [], membership);
    expect(ballots.map(({ config }) => config.id)).toEqual([FIRST.config.id, SECOND.config.id]);
    expect(ballots.map(({ votes }) => votes.map(({ vote }) => vote.guardian))).toEqual([[1, 2, 3], [6]]);
    expect(ballotsOf([], [], FIRST.membership)).toEqual([
      { config: FIRST.config, since: { epoch: 1, at: 0 }, votes: [] },
    ]);
  });

  it('counts an old vote in the current config too, once its guardian vouches for it', () => {
    expect(guardiansOf(old, [vouchOf(1, old[0]!), vouchOf(3, old[2]!)])).toEqual([
      [1, 2, 3],
      [1, 3],
    ]);
  });

  it("keeps a vouched vote in the vouch's config after that epoch ends, even for a leaver", () => {
    const { membership: later } = reshared(SECOND);
    expect(later.current.guardians.map(({ index }) => index)).not.toContain(3);
    expect(guardiansOf(old, [vouchOf(1, old[0]!), vouchOf(3, old[2]!)], later)).toEqual([[1, 2, 3], [1, 3], []]);
  });

  it('ignores a vouch for another guardian or vote, from the old epoch, or by a superseded key', async () => {
    expect(guardiansOf(old, [vouchOf(3, old[0]!)])[1]).toEqual([]);
    expect(guardiansOf(old, [vouchOf(1, voteOf(1, 'approve', { method: 'video' }))])[1]).toEqual([]);
    expect(guardiansOf(old, [vouchOf(1, old[0]!, FIRST)])[1]).toEqual([]);
    expect(guardiansOf(old, [vouchOf(1, old[0]!)], restored(SECOND, 1).membership)[1]).toEqual([]);
    expect(guardiansOf(old, [vouchOf(1, old[0]!, restored(SECOND, 1), 2)], restored(SECOND, 1).membership)[1]).toEqual([
      1,
    ]);
    expect(await codeOf(() => vouchOf(2, old[1]!))).toBe('GUARDIAN_UNKNOWN');
  });

  it('lets a guardian withdraw its old approval in the new epoch', () => {
    expect(guardiansOf([...old, voteOf(1, 'reject', {}, SECOND)])).toEqual([[2, 3], [1]]);
    expect(guardiansOf([...old, voteOf(1, 'approve', {}, SECOND)])[0]).toEqual([1, 2, 3]);
  });

  it('discards approvals from before a theft, even if vouched for, but keeps rejections', () => {
    const after = reshared(FIRST, 2, undefined, undefined, { afterTheft: true });
    const votes = [...old.slice(0, 2), voteOf(3, 'reject'), voteOf(1, 'approve', {}, after)];
    const vouches = [vouchOf(1, old[0]!, after), vouchOf(3, votes[2]!, after)];
    expect(guardiansOf(votes, vouches, after.membership)).toEqual([[3], [3, 1]]);
  });

  it('never counts a vote twice, nor in a config whose guardian did not sign it, in any order', async () => {
    const all = [
      ...FIRST.indexes.flatMap((index) => [voteOf(index), voteOf(index, 'reject')]),
      ...SECOND.indexes.flatMap((index) => [voteOf(index, 'approve', {}, SECOND), voteOf(index, 'reject', {}, SECOND)]),
    ];
    const vouches = all
      .filter(({ by }) => by.epoch === 1 && SECOND.indexes.includes(by.index))
      .map((vote) => vouchOf(vote.guardian, vote));
    const pick = <T>(from: readonly T[]) =>
      fc.uniqueArray(fc.nat(from.length - 1)).map((at) => at.map((each) => from[each]!));
    const owner = ({ configId, index }: SignedBy) => `${configId}/${String(index)}`;
    let vouchedVotes = 0;
    await fc.assert(
      fc.property(pick(all), pick(vouches), (votes, vouched) => {
        const ballots = ballotsOf(known(votes), asKnownVouches(vouched), membership);
        const again = ballotsOf(known(votes.toReversed()), asKnownVouches(vouched.toReversed()), membership);
        for (const [at, { config, votes: counted }] of ballots.entries()) {
          const ids = counted.map(({ vote }) => vote.statement.id);
          expect(new Set(ids).size).toBe(ids.length);
          expect(new Set(again[at]!.votes.map(({ vote }) => vote.statement.id))).toEqual(new Set(ids));
          for (const { vote } of counted) {
            const isVouched = vouched.some(
              ({ body, by }) => body.voteId === vote.statement.id && by.index === vote.guardian,
            );
            expect(owner(vote.by) === `${config.id}/${String(vote.guardian)}` || isVouched).toBe(true);
            if (vote.by.configId !== config.id) vouchedVotes += 1;
          }
        }
      }),
    );
    expect(vouchedVotes).toBeGreaterThan(0);
  });
});
