import { describe, expect, it } from '@jest/globals';
import { codeOf } from '../claims/claims.fixture.js';
import {
  commitVotes,
  FIRST,
  flipBitOf,
  foundedFederation,
  guardianStatement,
  instanceTexts,
  reshared,
  restored,
  SECOND,
  type Federation,
} from './members.fixture.js';
import { parseEnvelope, parseEnvelopeOf } from '../statements/envelope.js';
import { findTerms, verifyTermsVote } from './terms.js';
import {
  groupInstances,
  membershipRecord,
  toMembershipRecord,
  verifyMembership,
  type MembershipRecord,
} from './verify-membership.js';

type Texts = ReturnType<typeof instanceTexts>;

/** Restores in both epochs, some acknowledged by restored guardians, and terms whose signer is restored later. */
function federationWithHistory(): Federation {
  const first = restored(restored(restored(FIRST, 1), 3), 1, 3);
  const second = restored(reshared(first), 6);
  const { config, membership } = second;
  const fields = { configId: config.id, number: 4, name: 'Harbour', policies: config.policies };
  const votes = [1, 3, 4, 5].map((index) =>
    verifyTermsVote(guardianStatement(config, index, 'federation-terms', fields), membership),
  );
  return restored({ ...second, membership: membership.with({ terms: findTerms(votes, membership) }) }, 4);
}

const federation = federationWithHistory();
const record = toMembershipRecord(federation.membership);
const { federationId } = FIRST.membership;
const read = (changed: MembershipRecord, expected = federationId) => codeOf(() => verifyMembership(changed, expected));
/** Flips a bit in the last signature of a text. */
const withBadSignature = (text: string): string => flipBitOf(text, JSON.parse(text).signatures.at(-1).signature);

/** A record does not carry the guardians' X-Wing keys. */
const withoutKemKeys = (membership: object): unknown =>
  JSON.parse(JSON.stringify(membership, (name, value: unknown) => (name === 'kemKey' ? undefined : value)));

describe('when a membership record is verified', () => {
  it('round-trips through JSON', () => {
    const parsed = membershipRecord.parse(JSON.parse(JSON.stringify(record)));
    const membership = verifyMembership(parsed, federationId);
    expect(withoutKemKeys(membership)).toEqual(withoutKemKeys(federation.membership));
    expect(toMembershipRecord(membership)).toEqual(record);
    expect([membership.name, membership.current.id]).toEqual(['Harbour', federation.config.id]);
    expect([membership.generationOf(1, 1), membership.generationOf(2, 6), membership.generationOf(2, 1)]).toEqual([
      3, 2, 1,
    ]);
  });

  it('round-trips a single config, and a chain that skips an epoch', () => {
    for (const each of [FIRST, foundedFederation(3), reshared(FIRST, 7), reshared(SECOND)]) {
      expect(verifyMembership(toMembershipRecord(each.membership)).current.id).toBe(each.config.id);
    }
  });

  it('omits an agreed config that is not yet current', () => {
    const agreed = FIRST.membership.with({ agreed: SECOND.config });
    expect(toMembershipRecord(agreed)).toEqual(toMembershipRecord(FIRST.membership));
  });

  it('verifies when its signers were restored after signing', async () => {
    const first = restored(restored(FIRST, 1), 2);
    const newer = reshared(FIRST);
    const instances = [...first.membership.instances];
    const late = newer.membership.with({ instances });
    expect(await read(toMembershipRecord(late))).toBe('none');
  });

  it("verifies when a past epoch's instance claims another guardian's key of the next epoch", async () => {
    const nextKey = SECOND.seats.get(6)!.publicKey;
    const claim = guardianStatement(FIRST.config, 1, 'instance-claim', { next: 2, nextKey });
    const fields = { claimId: parseEnvelope(claim).id, guardianIndex: 1, next: 2, nextKey };
    const others = [2, 3, 4].map((by) => guardianStatement(FIRST.config, by, 'instance-acknowledgement', fields));
    const planted = { ...toMembershipRecord(SECOND.membership), instances: [[claim, ...others]] };
    expect(await read({ ...planted, successors: [] })).toBe('none');
    expect(await read(planted)).toBe('none');
  });

  it('throws WRONG_FEDERATION for another federation', async () => {
    expect(await read(record, foundedFederation(3).membership.federationId)).toBe('WRONG_FEDERATION');
  });
});

describe('when one part of a membership is altered', () => {
  const [successor] = record.successors as [MembershipRecord['successors'][0]];
  const [instance, ...instances] = record.instances as [string[], ...string[][]];
  const withSuccessor = (change: object) => ({ ...record, successors: [{ ...successor, ...change }] });
  const eachText = (texts: readonly string[]) => {
    expect(texts).not.toHaveLength(0);
    return texts.map((_, at) => texts.with(at, withBadSignature(texts[at]!)));
  };

  it('throws SIGNATURE_INVALID for a flipped bit in the founding config', async () => {
    expect(await read({ ...record, founding: withBadSignature(record.founding) })).toBe('SIGNATURE_INVALID');
  });

  it("rejects a flipped bit in a new or an old guardian's signature on a successor config", async () => {
    expect(await read(withSuccessor({ config: withBadSignature(successor.config) }))).toBe('SIGNATURE_INVALID');
    const { signatures } = JSON.parse(successor.config);
    const few = flipBitOf(successor.config, signatures[1].signature);
    expect(await read(withSuccessor({ config: few }))).toBe('QUORUM_NOT_REACHED');
  });

  it('throws SIGNATURE_INVALID for a flipped bit in any vote of the commit certificate', async () => {
    for (const certificate of eachText(successor.certificate)) {
      expect(await read(withSuccessor({ certificate }))).toBe('SIGNATURE_INVALID');
    }
  });

  it('throws SIGNATURE_INVALID for a flipped bit in an instance claim or acknowledgement', async () => {
    for (const changed of eachText(instance)) {
      expect(await read({ ...record, instances: [changed, ...instances] })).toBe('SIGNATURE_INVALID');
    }
  });

  it('throws SIGNATURE_INVALID for a flipped bit in the terms', async () => {
    for (const terms of eachText(record.terms)) expect(await read({ ...record, terms })).toBe('SIGNATURE_INVALID');
  });

  it('throws QUORUM_NOT_REACHED for a vote too few, CERTIFICATE_INVALID for the votes of another config', async () => {
    expect(await read(withSuccessor({ certificate: successor.certificate.slice(1) }))).toBe('QUORUM_NOT_REACHED');
    expect(await read(withSuccessor({ certificate: commitVotes(FIRST, FIRST.config.id) }))).toBe('CERTIFICATE_INVALID');
  });

  it('throws CONFIG_CHAIN_BROKEN when a config is left out, repeated or put first', async () => {
    const long = toMembershipRecord(reshared(SECOND).membership);
    const [a, b] = long.successors as [typeof successor, typeof successor];
    for (const successors of [[b], [b, a], [a, a]]) {
      expect(await read({ ...long, successors })).toBe('CONFIG_CHAIN_BROKEN');
    }
  });

  it('throws GENERATION_UNKNOWN when a generation that signed another part is omitted', async () => {
    expect(await read({ ...record, instances })).toBe('GENERATION_UNKNOWN');
  });

  it('throws WRONG_EPOCH for an instance of an epoch that it does not have', async () => {
    expect(await read({ ...record, successors: [], terms: [] })).toBe('WRONG_EPOCH');
  });

  it('has no terms below q signatures', () => {
    const few = verifyMembership({ ...record, terms: record.terms.slice(1) }, federationId);
    expect([few.name, few.terms]).toEqual(['Lighthouse', null]);
  });
});

describe('groupInstances', () => {
  it('keeps the order of instance claims, and omits unacknowledged ones', () => {
    const [first, second, third] = [1, 2, 3].map((index) => instanceTexts(FIRST, index)) as [Texts, Texts, Texts];
    const acknowledgements = [second.slice(1), first.slice(1), instanceTexts(FIRST, 4).slice(1)].flat();
    expect(groupInstances([first[0], third[0], second[0]], acknowledgements)).toEqual([first, second]);
  });
});

describe('when a node loads possibly incomplete instances in the order of their claims', () => {
  const newer = restored(FIRST, 2);
  const [second] = toMembershipRecord(newer.membership).instances as [string[]];
  const generationsIn = (instances: string[][]) => {
    const membership = verifyMembership({ ...toMembershipRecord(FIRST.membership), instances }, federationId, {
      partial: true,
    });
    expect(verifyMembership(toMembershipRecord(membership))).toEqual(membership);
    return [1, 2].map((index) => membership.generationOf(1, index));
  };

  it('counts an instance acknowledged by a generation that is listed after it', () => {
    const first = instanceTexts(newer, 1, { by: [2, 3, 4] });
    expect(generationsIn([first, second])).toEqual([2, 2]);
    expect(generationsIn([first])).toEqual([1, 1]);
  });

  it('skips an invalid acknowledgement, and still counts the valid ones', () => {
    const [claim, bad, ...good] = instanceTexts(FIRST, 1) as [string, string, ...string[]];
    expect(generationsIn([[claim, withBadSignature(bad), ...good]])).toEqual([2, 1]);
    expect(generationsIn([[claim, withBadSignature(bad), ...good.slice(1)]])).toEqual([1, 1]);
  });

  it('keeps one acknowledgement of each guardian, however many it signs', () => {
    const [claim, ...others] = instanceTexts(FIRST, 1);
    const { claimId, guardianIndex, next, nextKey } = parseEnvelopeOf(others[0]!, 'instance-acknowledgement').body;
    const fields = { claimId, guardianIndex, next, nextKey };
    const many = Array.from({ length: 51 }, (_, issuedAt) =>
      guardianStatement(FIRST.config, 2, 'instance-acknowledgement', { ...fields, issuedAt }),
    );
    const instances = [[claim, ...others, ...many]];
    const membership = verifyMembership({ ...toMembershipRecord(FIRST.membership), instances }, federationId, {
      partial: true,
    });
    expect(membershipRecord.parse(toMembershipRecord(membership)).instances[0]).toHaveLength(5);
  });
});
