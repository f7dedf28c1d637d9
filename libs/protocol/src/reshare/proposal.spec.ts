import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, codeOf } from '../claims/claims.fixture.js';
import { verifyCard } from '../membership/card.js';
import {
  EPOCHS,
  generationKey,
  guardianStatement,
  ISSUED_AT,
  successorMembers,
  reshared,
  restored,
  successorText,
  type Federation,
  type Seats,
  type TestMember,
} from '../membership/members.fixture.js';
import { signStatement } from '../statements/envelope.js';
import type { StatementId } from '../statements/fields.js';
import { proposalDecision, MAX_PROPOSALS_PER_DAY, RESHARE_MS, verifyReshareProposal } from './proposal.js';

const HOUR_MS = 3_600_000;
/** The config that the first guardian proposes. */
const successorOf = (federation: Federation, by = federation.indexes[0]!, seated = (seats: Seats) => seats): string =>
  successorText(federation, seated(successorMembers(federation)), federation.epoch + 1, {
    keys: [generationKey(federation.config, by, federation.membership.generationOf(federation.epoch, by))],
  });

/** The same seats, with the reshare key removed from the first guardian's card. */
function withoutReshareKey(seats: Seats): Seats {
  const [[index, member], ...others] = [...seats] as [[number, TestMember], ...[number, TestMember][]];
  const { reshareKey: _, ...body } = member.card.body;
  return new Map([[index, { ...member, card: verifyCard(signStatement(body as never, member.key).text) }], ...others]);
}

describe.each(EPOCHS)('a reshare proposal in epoch $epoch', (federation) => {
  const { config, membership, indexes } = federation;
  const keysOf = (among = membership) =>
    config.guardians.map((guardian) => ({ index: guardian.index, key: among.findKey(config, guardian) }));
  const text = (fields: object = {}) =>
    guardianStatement(config, indexes[0]!, 'reshare-proposal', {
      configId: config.id,
      successor: successorOf(federation),
      reason: 'routine',
      deadline: ISSUED_AT + RESHARE_MS,
      keys: keysOf(),
      ...fields,
    });
  const check = (fields: object = {}, among = membership) => codeOf(() => verifyReshareProposal(text(fields), among));

  it("is accepted only with each guardian's newest key", async () => {
    expect(await check()).toBe('none');
    const later = restored(federation, indexes[1]!).membership;
    expect(await check({ keys: keysOf(later) }, later)).toBe('none');
    expect(await check({}, later)).toBe('PROPOSAL_INVALID');
  });

  it.each<[string, () => object]>([
    ['a guardian is missing', () => ({ keys: keysOf().slice(1) })],
    [
      'a guardian has a wrong key',
      () => ({ keys: keysOf().map((each, at) => (at === 0 ? { ...each, key: CLAIM_ID } : each)) }),
    ],
    ['a guardian has a wrong index', () => ({ keys: [...keysOf().slice(0, -1), { ...keysOf().at(-1), index: 99 }] })],
    [
      'its config has a second signature',
      () => ({ successor: successorText(federation, successorMembers(federation), federation.epoch + 1) }),
    ],
    ['its reason is theft but its config lacks afterTheft', () => ({ reason: 'theft' })],
    ['a guardian has no reshare key', () => ({ successor: successorOf(federation, undefined, withoutReshareKey) })],
    ['it ends before it begins', () => ({ deadline: ISSUED_AT })],
    ['it takes longer than a day', () => ({ deadline: ISSUED_AT + RESHARE_MS + 1 })],
  ])('throws PROPOSAL_INVALID when %s', async (_, fields) => {
    expect(await check(fields())).toBe('PROPOSAL_INVALID');
  });

  it('throws EPOCH_OVER once that epoch is over', async () => {
    expect(await check({}, reshared(federation).membership)).toBe('EPOCH_OVER');
  });

  describe('when another guardian is asked to sign it', () => {
    const proposal = verifyReshareProposal(text(), membership);
    const signed = (count: number, change: object = {}) =>
      Array.from({ length: count }, (_, at) => ({
        ...{ reshareId: `other ${at}` as StatementId, epoch: 1, signedAt: ISSUED_AT - HOUR_MS, isAborted: true },
        ...change,
      }));
    const decide = (before: ReturnType<typeof signed>, now = ISSUED_AT) => {
      const verdict = proposalDecision(proposal, before, now);
      return verdict.allowed ? 'yes' : verdict.code;
    };

    it('allows it if all earlier proposals were aborted, or if it has signed this one already', () => {
      expect(decide([])).toBe('yes');
      expect(decide(signed(MAX_PROPOSALS_PER_DAY - 1))).toBe('yes');
      expect(
        decide([{ reshareId: proposal.id, epoch: proposal.successor.epoch, signedAt: ISSUED_AT, isAborted: false }]),
      ).toBe('yes');
    });

    it('gives RESHARE_PENDING while an earlier proposal is not aborted', () => {
      expect(decide(signed(1, { isAborted: false }))).toBe('RESHARE_PENDING');
    });

    it('gives RESHARES_TOO_MANY after eight proposals, until 24 hours have passed', () => {
      expect(decide(signed(MAX_PROPOSALS_PER_DAY))).toBe('RESHARES_TOO_MANY');
      expect(decide(signed(MAX_PROPOSALS_PER_DAY), ISSUED_AT + 23 * HOUR_MS)).toBe('yes');
    });

    it('gives RESHARE_OVER when an aborted proposal had the same target epoch', () => {
      expect(decide(signed(1, { epoch: proposal.successor.epoch }))).toBe('RESHARE_OVER');
      expect(decide(signed(1, { epoch: proposal.successor.epoch - 1 }))).toBe('yes');
    });

    it('gives RESHARE_OVER at the deadline', () => {
      expect(decide([], ISSUED_AT + RESHARE_MS)).toBe('RESHARE_OVER');
    });
  });
});
