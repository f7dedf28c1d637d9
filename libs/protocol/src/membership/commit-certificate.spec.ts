import { describe, expect, it } from '@jest/globals';
import { codeOf, CLAIM_ID } from '../claims/claims.fixture.js';
import {
  commitVotes,
  guardianStatement,
  FIRST,
  flipBitOf,
  successorMembers,
  reshared,
  restored,
  SECOND,
  successorText,
} from './members.fixture.js';
import { verifySuccessorConfig } from './successor-config.js';
import { verifyAbortCertificate, verifyCommitCertificate } from './commit-certificate.js';

/** From the first epoch to the second, and from the second to a third. */
const THIRD = reshared(SECOND);
const STEPS = [
  { epoch: 2, before: FIRST, after: SECOND },
  { epoch: 3, before: SECOND, after: THIRD },
];

describe.each(STEPS)('when a commit certificate for epoch $epoch is verified', ({ before, after }) => {
  const { membership, indexes } = before;
  const { config } = after;
  const q = membership.size.approvalThreshold;
  const votes = (change: object = {}, by: readonly number[] = indexes.slice(0, q)) =>
    commitVotes(before, config.id, change, by);
  const check = (texts: readonly string[], among = membership) =>
    codeOf(() => verifyCommitCertificate(texts, among, config));

  it('accepts q matching votes for the successor', () => {
    const texts = votes({}, indexes.slice(-q));
    const certificate = verifyCommitCertificate(texts, membership, config);
    expect(certificate).toMatchObject({ successorId: config.id, proof: texts });
    expect(certificate.root).toHaveLength(43);
  });

  it('throws QUORUM_NOT_REACHED for q − 1 votes, no votes, and duplicates', async () => {
    const fewer = votes({}, indexes.slice(0, q - 1));
    expect(await check([])).toBe('QUORUM_NOT_REACHED');
    expect(await check(fewer)).toBe('QUORUM_NOT_REACHED');
    expect(await check([...fewer, ...fewer])).toBe('QUORUM_NOT_REACHED');
  });

  it.each(['reshareId', 'courseId', 'root', 'successorId'])(
    'throws CERTIFICATE_INVALID for another %s in one vote',
    async (field) => {
      const [first, ...rest] = votes();
      const [other] = votes({ [field]: CLAIM_ID }, [indexes[0]!]);
      expect(await check([other!, ...rest])).toBe('CERTIFICATE_INVALID');
      expect(await check([first!, ...rest, ...votes({ [field]: CLAIM_ID }, [indexes.at(-1)!])])).toBe(
        'CERTIFICATE_INVALID',
      );
    },
  );

  it('throws CERTIFICATE_INVALID for the certificate of another config', async () => {
    expect(await check(commitVotes(before, CLAIM_ID))).toBe('CERTIFICATE_INVALID');
  });

  it("rejects votes by the successor's own guardians, who cannot certify their own config", async () => {
    expect(await check(commitVotes(after, config.id))).toBe('WRONG_EPOCH');
    expect(await check(commitVotes(after, config.id), after.membership)).toBe('CERTIFICATE_INVALID');
  });

  it('accepts votes from a later ballot, and throws CERTIFICATE_INVALID for mixed ballots', async () => {
    const later = { ballot: 2, promiseIds: [CLAIM_ID] };
    expect(await check(votes(later))).toBe('none');
    expect(await check([...votes().slice(1), ...votes(later, [indexes[0]!])])).toBe('CERTIFICATE_INVALID');
  });

  it('throws SIGNATURE_INVALID for one flipped bit', async () => {
    const [first, ...rest] = votes();
    expect(await check([flipBitOf(first!, config.id), ...rest])).toBe('SIGNATURE_INVALID');
  });

  it('accepts votes by guardians that have since been restored', async () => {
    expect(await check(votes(), restored(before, indexes[0]!).membership)).toBe('none');
  });
});

describe.each(STEPS)('when an abort certificate for epoch $epoch is verified', ({ before }) => {
  const { config, membership, indexes } = before;
  const q = membership.size.approvalThreshold;
  const abort = (by: readonly number[], fields: object = {}) =>
    by.map((index) =>
      guardianStatement(config, index, 'reshare-abort', {
        reshareId: CLAIM_ID,
        ballot: 1,
        promiseIds: [CLAIM_ID],
        ...fields,
      }),
    );
  const check = (texts: readonly string[], reshareId = CLAIM_ID) =>
    codeOf(() => verifyAbortCertificate(texts, membership, reshareId as never));

  it('accepts q votes from one ballot, even if they cite different promises', async () => {
    const [first, ...others] = indexes.slice(0, q);
    expect(await check(abort(indexes.slice(0, q)))).toBe('none');
    expect(await check([...abort([first!], { promiseIds: [config.id] }), ...abort(others)])).toBe('none');
  });

  it('throws QUORUM_NOT_REACHED for q − 1 votes, no votes, and duplicates', async () => {
    const fewer = abort(indexes.slice(0, q - 1));
    expect(await check([])).toBe('QUORUM_NOT_REACHED');
    expect(await check([...fewer, ...fewer])).toBe('QUORUM_NOT_REACHED');
  });

  it('throws CERTIFICATE_INVALID for votes in two ballots, and for another reshare', async () => {
    const [first, ...others] = indexes.slice(0, q);
    expect(await check([...abort([first!], { ballot: 3 }), ...abort(others)])).toBe('CERTIFICATE_INVALID');
    expect(await check(abort(indexes.slice(0, q)), config.id)).toBe('CERTIFICATE_INVALID');
  });

  it('throws WRONG_TYPE for votes to commit', async () => {
    expect(await check(commitVotes(before, CLAIM_ID))).toBe('WRONG_TYPE');
  });
});

describe('when a commit certificate skips an epoch', () => {
  it("throws EPOCH_OVER for votes from an epoch older than the predecessor's", async () => {
    const code = await codeOf(() =>
      verifyCommitCertificate(commitVotes(FIRST, THIRD.config.id), SECOND.membership, THIRD.config),
    );
    expect(code).toBe('EPOCH_OVER');
  });

  it('accepts a successor that skips the epoch number of an aborted reshare', () => {
    const seats = successorMembers(FIRST, 3);
    const config = verifySuccessorConfig(successorText(FIRST, seats, 3), FIRST.membership);
    expect(verifyCommitCertificate(commitVotes(FIRST, config.id), FIRST.membership, config).successorId).toBe(
      config.id,
    );
    expect(reshared(FIRST, 3).membership.chain.map((each) => each.config.epoch)).toEqual([1, 3]);
  });
});
